//! A call as the generated methods describe it (ADR-0042).

use std::collections::HashMap;
use std::fmt;
use std::pin::Pin;
use std::task::{Context, Poll};
use std::time::Duration;

use futures_core::future::BoxFuture;
use futures_util::stream;
use hyper::Method;
use hyper::body::Bytes;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::value::RawValue;

use crate::enqueueing::Enqueue;
use crate::message::Message;
use crate::object::readable;
use crate::{Client, Error, Paged};

pub(crate) const JSON: &str = "application/json";
const RESERVED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');

/// The future of a [call](crate::calls) that is under way.
#[must_use = "a call is sent only when it is awaited"]
pub struct Answer<T>(BoxFuture<'static, Result<T, Error>>);

#[derive(Clone)]
pub(crate) struct Call {
    pub(crate) client: Client,
    pub(crate) operation_id: &'static str,
    pub(crate) method: Method,
    /// `None` when an argument would have made it another path.
    path: Option<String>,
    query: Vec<(&'static str, String)>,
    pub(crate) body: Option<Bytes>,
    repeat: Repeat,
    /// The parameter or field that says how many seconds the server may wait before it answers.
    long_poll: Option<&'static str>,
    /// Whether a refusal can mean that the caller's claim is lost.
    pub(crate) of_holder: bool,
}

/// Whether a call may be repeated after a lost answer (`x-repeat`).
#[derive(Clone, Copy)]
pub(crate) enum Repeat {
    Always,
    /// With this field, in each item of a list on the way to it.
    With(&'static str),
    Never,
}

/// Of `x-page`: the field that says what is next (of a list: its last item), and the parameter that takes that.
#[derive(Clone, Copy)]
pub(crate) struct Paging {
    pub(crate) next: &'static str,
    pub(crate) parameter: &'static str,
}

impl Call {
    pub(crate) fn new(client: &Client, operation_id: &'static str, method: Method, path: &str, arguments: &[&str]) -> Self {
        let repeat = if method == Method::GET { Repeat::Always } else { Repeat::Never };
        let path = path_of(path, arguments);
        Self { client: client.clone(), operation_id, method, path, query: Vec::new(), body: None, repeat, long_poll: None, of_holder: false }
    }

    /// Takes the place of what was given for that name before.
    pub(crate) fn parameter(mut self, name: &'static str, values: impl IntoIterator<Item = String>) -> Self {
        self.query.retain(|(other, _)| *other != name);
        self.query.extend(values.into_iter().map(|value| (name, value)));
        self
    }

    pub(crate) fn body(mut self, mut request: impl Message + Serialize) -> Self {
        request.name_calls();
        self.body = Some(serde_json::to_vec(&request).expect("a message of the contract is JSON").into());
        self
    }

    pub(crate) fn repeat(self, repeat: Repeat) -> Self {
        Self { repeat, ..self }
    }

    pub(crate) fn long_poll(self, seconds: &'static str) -> Self {
        Self { long_poll: Some(seconds), ..self }
    }

    pub(crate) fn of_holder(self) -> Self {
        Self { of_holder: true, ..self }
    }

    pub(crate) fn timeout(mut self, timeout: Duration) -> Self {
        self.client.patience.timeout = timeout;
        self
    }

    pub(crate) fn tries_max(mut self, tries: u32) -> Self {
        self.client.patience.tries_max = tries;
        self
    }

    pub(crate) fn bytes(self) -> Answer<Vec<u8>> {
        Answer(Box::pin(async move { Ok(self.send("*/*").await?.into()) }))
    }

    pub(crate) fn json<T: DeserializeOwned>(self) -> Answer<T> {
        Answer(Box::pin(async move {
            // Generate IDs when the call runs, so that each clone gets its own.
            let call = self.with_request_ids();
            call.read(&readable(call.send(JSON).await?))
        }))
    }

    /// The operation and its request, if the call enqueues jobs.
    pub(crate) fn enqueue(&self) -> Option<(Enqueue, &[u8])> {
        Some((Enqueue::at(self.path.as_deref()?)?, self.body.as_deref()?))
    }

    fn with_request_ids(mut self) -> Self {
        if let Some((enqueue, request)) = self.enqueue().filter(|_| self.client.idempotent_enqueue) {
            self.body = Some(enqueue.with_request_ids(request));
        }
        self
    }

    pub(crate) fn pages<T: DeserializeOwned + Send + 'static>(self, paging: Paging) -> Paged<T> {
        Paged::new(stream::try_unfold(Some(self), move |call| async move {
            let Some(call) = call else { return Ok(None) };
            let page = readable(call.send(JSON).await?);
            Ok(Some((call.read(&page)?, call.after(&page, paging)?)))
        }))
    }

    /// The call for the page after this one, `None` when it is the last.
    fn after(self, page: &[u8], paging: Paging) -> Result<Option<Self>, Error> {
        let Some(next) = values_at(page, paging.next).pop().flatten() else { return Ok(None) };
        if self.query.iter().any(|(name, asked)| *name == paging.parameter && *asked == next) {
            return Err(Error::no_answer("the same page came again; see that no cache or proxy before the server ignores the query".into(), None));
        }
        Ok(Some(self.parameter(paging.parameter, [next])))
    }

    fn send(&self, accept: &'static str) -> BoxFuture<'_, Result<Bytes, Error>> {
        Box::pin(self.client.transport.tries(self, accept))
    }

    fn read<T: DeserializeOwned>(&self, answer: &[u8]) -> Result<T, Error> {
        serde_json::from_slice(answer).map_err(|why| self.client.transport.not_of_the_contract(&why))
    }

    /// The path with its query.
    pub(crate) fn target(&self) -> Result<String, Error> {
        let mut target = self.path.clone().ok_or_else(|| Error::Invalid(r#"an id or name in the path must not be empty, "." or "..""#.into()))?;
        for (place, (name, value)) in self.query.iter().enumerate() {
            target.extend([if place == 0 { "?" } else { "&" }, name, "="]);
            target.extend(utf8_percent_encode(value, RESERVED));
        }
        Ok(target)
    }

    /// Whether a repeat does no harm when the server has done the call already.
    pub(crate) fn is_safe_to_repeat(&self) -> bool {
        if self.enqueue().is_some_and(|(enqueue, request)| enqueue.has_request_ids(request)) {
            return true;
        }
        match self.repeat {
            Repeat::Always => true,
            Repeat::With(field) => self.body.as_ref().is_some_and(|body| values_at(body, field).iter().all(Option::is_some)),
            Repeat::Never => false,
        }
    }

    /// Whether the call works on a 1.0.0 server, so that a worker can run jobs there.
    pub(crate) fn is_core(&self) -> bool {
        match self.operation_id {
            "claimJob" | "heartbeatJob" | "heartbeatJobs" | "completeJob" | "completeJobs" | "failJob" | "failJobs" => true,
            "releaseJob" => self.body.as_ref().is_none_or(|body| values_at(body, "delay_seconds").iter().all(Option::is_none)),
            "getJob" => self.wait().is_zero(),
            _ => false,
        }
    }

    /// How long the call asks the server to wait.
    pub(crate) fn wait(&self) -> Duration {
        let seconds = self.long_poll.and_then(|name| match &self.body {
            Some(body) => values_at(body, name).pop()?,
            None => self.query.iter().find(|(other, _)| *other == name).map(|(_, value)| value.clone()),
        });
        Duration::from_secs(seconds.and_then(|seconds| seconds.parse().ok()).unwrap_or(0))
    }
}

/// Puts the escaped arguments in the place of the names in the path, in their order.
fn path_of(path: &str, arguments: &[&str]) -> Option<String> {
    let mut arguments = arguments.iter();
    let segments = path.split('/').map(|segment| {
        if !segment.starts_with('{') {
            return Some(segment.to_owned());
        }
        arguments.next().filter(|argument| !matches!(**argument, "" | "." | "..")).map(|argument| utf8_percent_encode(argument, RESERVED).to_string())
    });
    Some(segments.collect::<Option<Vec<_>>>()?.join("/"))
}

/// The values at a path such as `jobs.unique_key`, as texts: one for each item of a list on the way, `None` where there is none. An empty text is
/// none, and so is 0, which no fencing token is. Nothing beside the path is read.
fn values_at(json: &[u8], path: &str) -> Vec<Option<String>> {
    if let Ok(items) = serde_json::from_slice::<Vec<&RawValue>>(json) {
        return items.iter().flat_map(|item| values_at(item.get().as_bytes(), path)).collect();
    }
    if path.is_empty() {
        let text = serde_json::from_slice(json).ok().filter(|text: &String| !text.is_empty());
        return vec![text.or_else(|| serde_json::from_slice(json).ok().filter(|number: &u64| *number != 0).map(|number| number.to_string()))];
    }
    let (name, rest) = path.split_once('.').unwrap_or((path, ""));
    let fields: HashMap<String, &RawValue> = serde_json::from_slice(json).unwrap_or_default();
    fields.get(name).map_or(vec![None], |field| values_at(field.get().as_bytes(), rest))
}

impl<T> Future for Answer<T> {
    type Output = Result<T, Error>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        self.0.as_mut().poll(context)
    }
}

impl<T> fmt::Debug for Answer<T> {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.debug_struct("Answer").finish_non_exhaustive()
    }
}

/// Without the body, which may hold the secret of a webhook.
impl fmt::Debug for Call {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(to, "{} {}", self.method, self.target().unwrap_or_default())
    }
}
