//! Outcomes with a typed result.

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::outcome::{INVALID_RESULT, Report};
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
    /// Encodes the result. The outcome is dead if that fails, or if `difference` describes how the result would change.
    fn encode(mut self, difference: impl FnOnce(Option<&R>, &Outcome) -> Option<String>) -> Outcome {
        if let (Some(result), Report::Completion(request)) = (&self.result, &mut self.outcome.0) {
            match job_result::encode(result) {
                Ok(json) => request.result = json,
                Err(why) => return Outcome::fatal(INVALID_RESULT, &format!("the handler's result cannot be serialized as JSON: {why}")),
            }
        }
        match difference(self.result.as_ref(), &self.outcome) {
            Some(difference) => Outcome::fatal(INVALID_RESULT, &format!("the handler's result would not arrive as sent: {difference}")),
            None => self.outcome,
        }
    }
}

impl<R: Serialize + DeserializeOwned + PartialEq> TypedOutcome<R> {
    /// Converts the outcome, unless a producer would decode another result than the handler's, or none for a job that has passed.
    pub(super) fn into_checked_outcome(self) -> Outcome {
        self.encode(|sent, outcome| {
            let decoded = job_result::decode::<R>(outcome.result());
            match sent {
                Some(sent) => round_trip::describe("result", sent, Some(decoded.map(|decoded| decoded == *sent))),
                None if outcome.verdict() == Some(&JobOutcome::Passed) => decoded.err().map(|why| format!("it does not decode ({why})")),
                None => None,
            }
        })
    }
}

impl<R: Serialize> IntoOutcome for TypedOutcome<R> {
    fn into_outcome(self) -> Result<Outcome, BoxError> {
        Ok(self.encode(|sent, _| round_trip::non_finite("result", sent?)))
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
