//! Detects that an older server ignored fields of a request.

use std::fmt;
use std::sync::Arc;

use hyper::Response;
use hyper::body::Bytes;
use serde::de::DeserializeOwned;

use crate::call::Call;
use crate::object::readable;
use crate::{Client, Error};

/// A request that the server applied without fields that it does not know.
#[derive(Clone)]
pub struct IgnoredFields {
    operation_id: &'static str,
    fields: Vec<String>,
    body: Bytes,
}

impl IgnoredFields {
    /// The ignored fields and query parameters, such as `jobs[0].timezone`. A last item `...` stands for more.
    #[must_use]
    pub fn fields(&self) -> &[String] {
        &self.fields
    }

    /// Decodes the operation's response, such as a [`Job`](crate::models::Job). Returns `None` if the response is not a `T`.
    #[must_use]
    pub fn result<T: DeserializeOwned>(&self) -> Option<T> {
        serde_json::from_slice(&readable(self.body.clone())).ok()
    }

    /// The response of an operation that returns bytes.
    #[must_use]
    pub fn bytes(&self) -> &[u8] {
        &self.body
    }
}

impl fmt::Display for IgnoredFields {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        let fields = self.fields.join(", ");
        write!(to, "{} was applied, but the server ignored fields that it does not know: {fields}. Upgrade the server.", self.operation_id)
    }
}

/// Omits the response, which may contain a payload or a secret.
impl fmt::Debug for IgnoredFields {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.debug_struct("IgnoredFields").field("operation_id", &self.operation_id).field("fields", &self.fields).finish_non_exhaustive()
    }
}

impl Client {
    /// Returns a client that logs ignored fields instead of failing, because a worker or a file lease must act on every applied request.
    pub(crate) fn lenient(&self) -> Self {
        Self { ignored_fields_warning: Some(Arc::default()), ..self.clone() }
    }
}

/// Returns the body of a successful response, or an error if the server ignored fields of the caller.
pub(crate) fn check(call: &Call, response: Response<Bytes>) -> Result<Bytes, Error> {
    let generates_request_ids = call.client.idempotent_enqueue || call.enqueue().is_none();
    let header = response.headers().get("agwp-ignored-fields").and_then(|value| value.to_str().ok()).unwrap_or_default();
    let is_generated = |name: &str| generates_request_ids && name.rsplit('.').next() == Some("request_id");
    let fields: Vec<_> = header.split(',').map(str::trim).filter(|name| !name.is_empty() && !is_generated(name)).map(str::to_owned).collect();
    if fields.is_empty() {
        return Ok(response.into_body());
    }
    let ignored = IgnoredFields { operation_id: call.operation_id, fields, body: response.into_body() };
    let Some(warning) = &call.client.ignored_fields_warning else { return Err(Error::IgnoredFields(Box::new(ignored))) };
    if warning.is_due() {
        tracing::warn!("{ignored}");
    }
    Ok(ignored.body)
}
