//! Detects a server older than 1.10.0, which would ignore the fields and lack the operations that it does not know.
//!
//! Every server sends `X-Request-Id`, and servers from 2.0.0 also send `Agwp-Version`. After a response with only the first header, the transport
//! probes `GET /` for the version.

use std::sync::atomic::{AtomicBool, Ordering};

use hyper::body::Bytes;
use hyper::{Method, Response, StatusCode};
use serde_json::Value;

use crate::call::Call;
use crate::{Code, Error, Reason, Refusal};

const OLDEST_SUPPORTED: (u32, u32) = (1, 10);
const SERVER_TOO_OLD: &str = "server_too_old";

/// What the probes of one client have found.
#[derive(Default)]
pub(crate) struct ServerSupport {
    /// Stays set for the life of the client.
    supported: AtomicBool,
    /// The result of the last conclusive probe.
    too_old: AtomicBool,
}

impl ServerSupport {
    /// Whether the call must wait for a probe, because the server was too old and may have been upgraded.
    pub(crate) fn needs_probe_before(&self, call: &Call) -> bool {
        self.too_old.load(Ordering::Relaxed) && !self.supported.load(Ordering::Relaxed) && !call.is_core()
    }

    /// Whether the response may come from a server that is too old for the call.
    pub(crate) fn needs_probe_after(&self, call: &Call, response: &Response<Bytes>) -> bool {
        let (headers, status) = (response.headers(), response.status().as_u16());
        headers.contains_key("x-request-id")
            && !headers.contains_key("agwp-version")
            && !self.supported.load(Ordering::Relaxed)
            && !matches!(status, 401 | 403 | 429 | 500..)
            && (status == 400 || !call.is_core())
    }

    /// Records the response to `GET /`, and returns the server's version if the server is too old.
    pub(crate) fn record_probe(&self, root: &Response<Bytes>) -> Option<String> {
        if matches!(root.status().as_u16(), 429 | 500..) {
            return None;
        }
        let old_version = old_version(root);
        self.too_old.store(old_version.is_some(), Ordering::Relaxed);
        self.supported.fetch_or(old_version.is_none(), Ordering::Relaxed);
        old_version
    }
}

fn old_version(root: &Response<Bytes>) -> Option<String> {
    let body: Value = serde_json::from_slice(root.body()).ok()?;
    if root.status() == StatusCode::NOT_FOUND && body["code"] == "not_found" {
        return Some("older than 1.6.0".to_owned());
    }
    let version = body["version"].as_str()?;
    let mut numbers = version.split('.').map(|number| number.parse::<u32>().ok());
    ((numbers.next()??, numbers.next()??) < OLDEST_SUPPORTED).then(|| version.to_owned())
}

/// Returns the error for a call on a server that is too old. `response` describes the server's response, if the call was sent.
pub(crate) fn too_old(call: &Call, version: &str, response: Option<Refusal>) -> Error {
    let mut detail = format!("{} needs AGWP server 1.10.0 or later, but the server is {version}. Upgrade the server.", call.operation_id);
    match &response {
        Some(Refusal { status: 200..300, .. }) if call.method != Method::GET => {
            detail.push_str(" The server applied the request, and ignored any field that it does not know.");
        }
        Some(Refusal { status: 400, detail: original, .. }) => detail.extend([" ", original]),
        _ => {}
    }
    Error::Refused(Box::new(Refusal {
        code: Code::from("unimplemented"),
        reason: Some(Reason::from(SERVER_TOO_OLD)),
        status: StatusCode::NOT_IMPLEMENTED.as_u16(),
        detail,
        field_errors: Vec::new(),
        request_id: response.and_then(|response| response.request_id),
        retry_after: None,
    }))
}

pub(crate) fn is_too_old(refusal: &Refusal) -> bool {
    refusal.reason.as_ref().is_some_and(|reason| reason.as_str() == SERVER_TOO_OLD)
}
