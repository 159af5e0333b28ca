use std::time::Duration;

use crate::models::{Attestation, CompleteJobRequest, FailJobRequest, JobOutcome};
use crate::server_limits::{self, TEXT_CHARS_MAX};
use crate::{Error, Object, Reason};

pub(super) const INVALID_RESULT: &str = "invalid_result";
const POSTPONE_MAX: Duration = Duration::from_secs(30 * 86_400);

/// How an attempt ended: with a verdict, which completes the job, or without one, which fails the attempt or postpones the job.
///
/// A summary and a message are for people, at most 4096 characters, and may be empty. A reason is a word for programs, 1 to 256 characters. An
/// outcome that the server rejects makes the job dead with the reason `outcome_refused`, except that a rejected [`retry`](Self::retry) is still
/// retried. A result that cannot be stored makes the job dead with the reason `invalid_result`.
#[derive(Clone, Debug, PartialEq)]
#[must_use = "a handler returns its outcome"]
pub struct Outcome(pub(super) Report);

/// An outcome with a verdict, to which evidence can be added. `into()` makes the [`Outcome`].
#[derive(Clone, Debug, PartialEq)]
#[must_use = "a handler returns its outcome"]
pub struct Verdict(CompleteJobRequest);

/// Without what the worker adds: its label, the token, and what it is ready to do next.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Report {
    Completion(CompleteJobRequest),
    Failure(FailJobRequest),
    Postponement { delay_seconds: i32 },
}

impl Outcome {
    /// The validation ran to its end and found nothing wrong. [`Verdict::passed`] takes evidence too.
    pub fn passed(summary: impl Into<String>) -> Self {
        Verdict::passed(summary).into()
    }

    /// The validation ran to its end and found something wrong. [`Verdict::failed`] takes evidence too.
    pub fn failed(summary: impl Into<String>) -> Self {
        Verdict::failed(summary).into()
    }

    /// There is no verdict, and the job is to be tried again after the server's backoff.
    pub fn retry(reason: impl Into<String>, message: impl Into<String>) -> Self {
        Self(Report::Failure(failure(reason.into(), message.into())))
    }

    /// As [`retry`](Self::retry), with the time until the next attempt instead of the server's backoff: 0 to a year, rounded up to whole seconds.
    pub fn retry_after(reason: impl Into<String>, message: impl Into<String>, delay: Duration) -> Self {
        let seconds = delay.as_nanos().div_ceil(1_000_000_000).try_into().unwrap_or(i32::MAX);
        Self(Report::Failure(failure(reason.into(), message.into()).retry_delay_seconds(seconds)))
    }

    /// There is no verdict and never will be one: the job ends dead.
    pub fn dead(reason: impl Into<String>, message: impl Into<String>) -> Self {
        Self(Report::Failure(failure(reason.into(), message.into()).terminal(true)))
    }

    /// Releases the job without using up an attempt, which emits [`Event::Released`](crate::Event::Released). The job can be claimed again after
    /// the delay, which is rounded up to whole seconds and limited to 30 days.
    pub fn postpone(delay: Duration) -> Self {
        Self(Report::Postponement { delay_seconds: delay.min(POSTPONE_MAX).as_nanos().div_ceil(1_000_000_000) as i32 })
    }

    /// Passed or failed; `None` without a verdict.
    #[must_use]
    pub fn verdict(&self) -> Option<&JobOutcome> {
        match &self.0 {
            Report::Completion(request) => Some(&request.outcome),
            Report::Failure(_) | Report::Postponement { .. } => None,
        }
    }

    /// The summary or the message; empty when there is none.
    #[must_use]
    pub fn text(&self) -> &str {
        match &self.0 {
            Report::Completion(request) => request.summary.as_deref().unwrap_or_default(),
            Report::Failure(request) => request.message.as_deref().unwrap_or_default(),
            Report::Postponement { .. } => "",
        }
    }

    /// The word for programs; `None` with a verdict or a postponement.
    #[must_use]
    pub fn reason(&self) -> Option<&str> {
        match &self.0 {
            Report::Completion(_) | Report::Postponement { .. } => None,
            Report::Failure(request) => request.reason.as_deref(),
        }
    }

    /// The result of a passed or failed outcome, if it has one.
    #[must_use]
    pub fn result(&self) -> Option<&Object> {
        let Report::Completion(request) = &self.0 else { return None };
        request.result.as_ref()
    }

    /// The attestation of a passed or failed outcome, if it has one.
    #[must_use]
    pub fn attestation(&self) -> Option<&Attestation> {
        let Report::Completion(request) = &self.0 else { return None };
        request.attestation.as_ref()
    }

    /// Whether the job becomes dead immediately, without a retry.
    #[must_use]
    pub fn is_dead(&self) -> bool {
        matches!(&self.0, Report::Failure(request) if request.terminal == Some(true))
    }

    /// Whether the outcome completes or fails the attempt, unlike a postponement.
    pub(super) fn is_result(&self) -> bool {
        !matches!(self.0, Report::Postponement { .. })
    }

    pub(super) fn is_retry(&self) -> bool {
        self.reason().is_some() && !self.is_dead()
    }

    /// What is reported in its place when the server has refused it.
    pub(super) fn refused(&self, error: &Error) -> Self {
        let why = format!("the outcome was refused: {error}");
        let is_about_result = error.refusal().is_some_and(|refusal| {
            refusal.reason == Some(Reason::ContractViolation) || refusal.field_errors.iter().any(|error| error.field.ends_with("result"))
        });
        let reason = if is_about_result { INVALID_RESULT } else { "outcome_refused" };
        if self.is_retry() { Self::retry(reason, cut(&why)) } else { Self::fatal(reason, &why) }
    }

    /// A dead outcome whose message the server accepts.
    pub(super) fn fatal(reason: &str, message: &str) -> Self {
        Self::dead(reason, cut(&message.replace('\0', "\u{fffd}")))
    }

    /// Replaces an outcome whose result the server would reject, and masks the secrets in the message of a failure.
    pub(super) fn storable(mut self, mask: impl Fn(&str) -> String) -> Self {
        if let Report::Failure(request) = &mut self.0 {
            // A mask can be longer than its secret, which must not make a valid message too long.
            request.message = request.message.as_deref().map(|text| if cut(text) == text { cut(&mask(text)).to_owned() } else { mask(text) });
        }
        server_limits::first([("result", self.result().and_then(server_limits::in_json))]).map_or(self, |why| Self::fatal(INVALID_RESULT, &why))
    }
}

impl Verdict {
    /// The validation ran to its end and found nothing wrong.
    pub fn passed(summary: impl Into<String>) -> Self {
        Self::new(JobOutcome::Passed, summary.into())
    }

    /// The validation ran to its end and found something wrong.
    pub fn failed(summary: impl Into<String>) -> Self {
        Self::new(JobOutcome::Failed, summary.into())
    }

    fn new(outcome: JobOutcome, summary: String) -> Self {
        Self(CompleteJobRequest { summary: unless_empty(summary), ..CompleteJobRequest::new("", outcome) })
    }

    /// Adds the evidence: its media type, for example `application/vnd.in-toto+json`, and 1 byte to 1 MiB, stored byte for byte.
    pub fn attestation(self, media_type: impl Into<String>, body: impl Into<Vec<u8>>) -> Self {
        Self(self.0.attestation(Attestation::new(media_type, body)))
    }

    /// Adds what was found, for programs: at most 256 KiB as JSON.
    pub fn result(self, result: impl Into<Object>) -> Self {
        Self(self.0.result(result))
    }

    /// Adds where the log is, an http or https URL of at most 2048 characters.
    pub fn log_url(self, url: impl Into<String>) -> Self {
        Self(self.0.log_url(url))
    }
}

impl From<Verdict> for Outcome {
    fn from(verdict: Verdict) -> Self {
        Self(Report::Completion(verdict.0))
    }
}

fn failure(reason: String, message: String) -> FailJobRequest {
    FailJobRequest { message: unless_empty(message), ..FailJobRequest::new("").reason(reason) }
}

pub(super) fn unless_empty(text: String) -> Option<String> {
    (!text.is_empty()).then_some(text)
}

/// Shortens a text to what the contract takes. It counts UTF-16 units, the largest count that any server makes of the characters.
pub(super) fn cut(text: &str) -> &str {
    let mut units = 0;
    let too_many = text.char_indices().find(|(_, character)| {
        units += character.len_utf16();
        units > TEXT_CHARS_MAX
    });
    too_many.map_or(text, |(at, _)| &text[..at])
}
