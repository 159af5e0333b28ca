//! Converts what a typed handler returns to an outcome.

use std::{error, fmt};

use serde::Serialize;

use super::outcome::cut;
use super::{Outcome, Verdict};
use crate::BoxError;
use crate::error::causes;

/// A value that a typed handler can return.
///
/// An [`Outcome`] or a [`Verdict`] ends the job as it specifies. Any [`Serialize`] value passes the job: an object becomes the result, `()` and
/// `None` give no result, and another value becomes `{"value": ...}`. A value that JSON cannot represent, such as NaN, makes the job dead
/// with the reason `invalid_result`.
pub trait IntoOutcome {
    /// Converts the value.
    ///
    /// # Errors
    ///
    /// None in this crate's implementations. After an error of another implementation, the job is retried.
    fn into_outcome(self) -> Result<Outcome, BoxError>;
}

impl IntoOutcome for Outcome {
    fn into_outcome(self) -> Result<Outcome, BoxError> {
        Ok(self)
    }
}

impl IntoOutcome for Verdict {
    fn into_outcome(self) -> Result<Outcome, BoxError> {
        Ok(self.into())
    }
}

impl<T: Serialize> IntoOutcome for T {
    fn into_outcome(self) -> Result<Outcome, BoxError> {
        Verdict::passed("").typed_result(self).into_outcome()
    }
}

/// The error with which a typed handler or middleware ends its job with the outcome `failed`. The job is not retried.
///
/// A [`Router`](crate::Router) also recognizes this error inside another, such as `anyhow::Error`.
#[derive(Clone, Debug)]
pub struct Failed(Summary);

/// The source of a [`Failed`]. Transparent wrappers hide an error from downcasts, but expose its source.
#[derive(Clone, Debug)]
struct Summary(String);

impl Failed {
    /// Creates the error. The summary is truncated to 4096 characters.
    pub fn new(summary: impl Into<String>) -> Self {
        Self(Summary(summary.into()))
    }

    /// Returns the failed outcome that the error stands for, or else the error.
    pub(super) fn recover(error: BoxError) -> Result<Outcome, BoxError> {
        let outcome = causes(&*error).find_map(|cause| cause.downcast_ref::<Summary>()).map(|summary| Outcome::failed(cut(&summary.0)));
        outcome.ok_or(error)
    }
}

impl fmt::Display for Failed {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.write_str("the job's outcome is failed")
    }
}

impl error::Error for Failed {
    fn source(&self) -> Option<&(dyn error::Error + 'static)> {
        Some(&self.0)
    }
}

impl fmt::Display for Summary {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.write_str(&self.0)
    }
}

impl error::Error for Summary {}
