//! Outcomes with a typed result.

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::outcome::Report;
use super::{IntoOutcome, Outcome, Verdict};
use crate::models::JobOutcome;
use crate::{BoxError, job_result, round_trip};

/// An outcome whose result has the type `R`.
///
/// [`Verdict::typed_result`] creates one with a summary or an attestation. An `R`, an [`Outcome`] and a [`Verdict`] convert with `into()`, so one
/// handler can return a result for some jobs and postpone others.
#[derive(Clone, Debug, PartialEq)]
#[must_use = "a handler returns its outcome"]
pub struct TypedOutcome<R> {
    outcome: Outcome,
    result: Option<R>,
}

impl Verdict {
    /// Sets a result that is stored as if the handler had returned it; see [`IntoOutcome`]. Call this method last.
    pub fn typed_result<R: Serialize>(self, result: R) -> TypedOutcome<R> {
        TypedOutcome { outcome: self.into(), result: Some(result) }
    }
}

impl<R: Serialize> TypedOutcome<R> {
    fn encode(&mut self) -> Result<(), BoxError> {
        if let (Some(result), Report::Completion(request)) = (&self.result, &mut self.outcome.0) {
            request.result = job_result::encode(result).map_err(|why| format!("the handler's result cannot be serialized as JSON: {why}"))?;
        }
        Ok(())
    }
}

impl<R: Serialize + DeserializeOwned + PartialEq> TypedOutcome<R> {
    /// Converts the outcome, unless a producer would decode another result than the handler's, or none for a job that has passed.
    pub(super) fn into_checked_outcome(mut self) -> Result<Outcome, BoxError> {
        self.encode()?;
        let decoded = job_result::decode::<R>(self.outcome.result());
        let difference = match &self.result {
            Some(sent) => round_trip::describe("result", sent, Some(decoded.map(|decoded| decoded == *sent))),
            None if self.outcome.verdict() == Some(&JobOutcome::Passed) => decoded.err().map(|why| format!("it does not decode ({why})")),
            None => None,
        };
        difference.map_or(Ok(self.outcome), |difference| Err(format!("the handler's result would not arrive as sent: {difference}").into()))
    }
}

impl<R: Serialize> IntoOutcome for TypedOutcome<R> {
    fn into_outcome(mut self) -> Result<Outcome, BoxError> {
        self.encode()?;
        Ok(self.outcome)
    }
}

impl<R: Serialize> From<R> for TypedOutcome<R> {
    fn from(result: R) -> Self {
        Verdict::passed("").typed_result(result)
    }
}

impl<R> From<Outcome> for TypedOutcome<R> {
    fn from(outcome: Outcome) -> Self {
        Self { outcome, result: None }
    }
}

impl<R> From<Verdict> for TypedOutcome<R> {
    fn from(verdict: Verdict) -> Self {
        Self { outcome: verdict.into(), result: None }
    }
}
