//! Sending typed signals, and the stored form of their values.

use std::{error, fmt};

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::models::{Signal, SignalJobRequest};
use crate::{Client, Error, Object, job_result, round_trip, server_limits};

/// The root of the paths in error messages.
const ROOT: &str = "signal";

impl Client {
    /// Sends a value to the job's [`wait_for_signal`](crate::ClaimedJob::wait_for_signal) of this name. Pass `&()` for a signal without a value.
    /// A signal that arrives before the job waits is kept. The request is idempotent, so the client retries it.
    ///
    /// # Errors
    ///
    /// [`Error::Invalid`] if the value cannot be stored or does not decode to an equal one, and the errors of [`signal_job`](Self::signal_job).
    pub async fn send_signal<T>(&self, job_id: impl Into<String>, name: &str, value: &T) -> Result<Signal, Error>
    where
        T: Serialize + DeserializeOwned + PartialEq,
    {
        self.signal_job(SignalJobRequest::new(name).job_id(job_id).value(encode(name, value)?)).await
    }

    /// Like [`send_signal`](Self::send_signal), for the unfinished job of the queue that has the unique key.
    ///
    /// # Errors
    ///
    /// Those of [`send_signal`](Self::send_signal).
    pub async fn send_signal_by_key<T>(&self, queue: impl Into<String>, unique_key: impl Into<String>, name: &str, value: &T) -> Result<Signal, Error>
    where
        T: Serialize + DeserializeOwned + PartialEq,
    {
        self.signal_job(SignalJobRequest::new(name).queue(queue).unique_key(unique_key).value(encode(name, value)?)).await
    }
}

/// Returns the form of a typed result, except that null is an empty object.
pub(crate) fn encode<T: Serialize + DeserializeOwned + PartialEq>(name: &str, value: &T) -> Result<Object, Error> {
    let invalid = |problem: String| Error::Invalid(format!("the value of signal {name} {problem}"));
    let json = job_result::encode(value).map_err(|why| invalid(format!("cannot be serialized as JSON: {why}")))?;
    let json = json.unwrap_or_else(|| serde_json::Map::new().into());
    if let Some(difference) = round_trip::describe(ROOT, value, Some(decode::<T>(Some(&json)).map(|decoded| decoded == *value))) {
        return Err(invalid(format!("would not arrive as sent: {difference}")));
    }
    server_limits::in_step(&json).map_or(Ok(json), |problem| Err(invalid(format!("cannot be stored: it {problem}"))))
}

/// Reverses [`encode`].
pub(crate) fn decode<T: DeserializeOwned>(value: Option<&Object>) -> serde_json::Result<T> {
    // A handler that wants no value must not fail because an approval came with a note.
    let value = value.filter(|_| std::any::type_name::<T>() != "()");
    job_result::decode_at(ROOT, value).or_else(|why| match value.map(Object::as_str) {
        Some("{}") => job_result::decode_at(ROOT, None).map_err(|_| why),
        _ => Err(why),
    })
}

/// The details of [`Error::SignalTimeout`] or [`Error::InvalidSignal`].
///
/// It is also their `source()`, so that the worker recognizes them inside a transparent wrapper such as `anyhow::Error`.
#[derive(Clone, Debug)]
pub struct SignalError {
    name: String,
    pub(crate) reason: &'static str,
    pub(crate) message: String,
}

impl SignalError {
    /// The name of the signal.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.name
    }

    pub(crate) fn timeout(name: &str) -> Error {
        Error::SignalTimeout(Self { name: name.to_owned(), reason: "signal_timeout", message: format!("the wait for signal {name} timed out") })
    }

    pub(crate) fn invalid(name: &str, why: &serde_json::Error) -> Error {
        let message = format!("the value of signal {name} does not decode: {why}");
        Error::InvalidSignal(Self { name: name.to_owned(), reason: "invalid_signal", message })
    }
}

impl fmt::Display for SignalError {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(to, "every attempt of the job gets the same result for signal {}", self.name)
    }
}

impl error::Error for SignalError {}
