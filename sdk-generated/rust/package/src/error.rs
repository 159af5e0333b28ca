use std::fmt;
use std::ops::RangeInclusive;
use std::sync::Arc;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::models::{Code, FieldError, Job, JobResult, JobState, Reason};
use crate::server_support::is_too_old;
use crate::{IgnoredFields, SignalError};

const RETRY_AFTER_MAX: Duration = Duration::from_secs(10);

/// Any error, as a handler or the source of a token may give it.
pub type BoxError = Box<dyn std::error::Error + Send + Sync>;

/// Why a call, or a worker, did not do what was asked. Its text says what to do, and never holds a token.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum Error {
    /// The server refused the call. Decide by [`code`](Self::code) and [`reason`](Self::reason).
    Refused(Box<Refusal>),
    /// The server does not know the caller ([`Code::Unauthenticated`]), or does not let it do this ([`Code::PermissionDenied`]). This try did
    /// nothing, though an earlier one whose answer was lost may have. A repeat with the same token would be refused too.
    AccessRefused(Box<Refusal>),
    /// The caller does not hold the job, or not any more: stop working on it.
    LostClaim(Box<Refusal>),
    /// No answer came, or none of the contract, so whether the server did what was asked is not known: read the job.
    NoAnswer(NoAnswer),
    /// An argument or an option is wrong, and the text says which. Nothing was sent.
    Invalid(String),
    /// A worker that requires fencing met a server that does not say it checks fencing tokens. The jobs it gave were handed back.
    /// Upgrade the servers, all of them, before the workers require it.
    UnfencedServer,
    /// A worker stopped while an abandoned handler was still running, or its last requests had no response 30 seconds after its handlers had
    /// ended. The leases of those jobs will expire.
    NotDrained,
    /// A [`FileLease`](crate::FileLease) was lost, so another holder may have had its paths. The string is the cause.
    LostLease(String),
    /// [`ClaimedJob::children`](crate::ClaimedJob::children) has released the claim until the children finish. This is not a failure; return it
    /// from the handler.
    WaitingForChildren,
    /// A step's value cannot be stored or does not fit its type, or the children differ from the stored ones. The job becomes dead with the
    /// reason `invalid_step` or `children_mismatch`, whatever the handler returns, and every later step of the attempt fails in the same way.
    InvalidStep(String),
    /// The timeout of [`await_result`](crate::Client::await_result) passed before the job finished.
    Unfinished(Box<Job>),
    /// The awaited job has no result because it failed, is dead or was cancelled.
    NotPassed(Box<Job>),
    /// The awaited job has another type, or its result does not decode. The string is the message.
    InvalidResult(Box<Job>, String),
    /// The server applied the request without fields that it does not know. Do not retry the call; upgrade the server.
    IgnoredFields(Box<IgnoredFields>),
    /// A [sleep](crate::ClaimedJob::sleep) or a [wait for a signal](crate::ClaimedJob::wait_for_signal) has released the claim. This is not a
    /// failure; return it from the handler.
    Waiting,
    /// The wait for a signal timed out. If the handler returns this error, the job becomes dead with the reason `signal_timeout`.
    SignalTimeout(SignalError),
    /// A signal's value does not decode. If the handler returns this error, the job becomes dead with the reason `invalid_signal`.
    InvalidSignal(SignalError),
}

/// What the server said when it refused a call.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Refusal {
    /// The kind of problem.
    pub code: Code,
    /// Why a call on a job, a lease or an integration was refused; any call can have [`Reason::SlowBody`]. `None` where none of them is
    /// why. It is `server_too_old`, with status 501, if the SDK detects that the server is too old for the call.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<Reason>,
    /// The HTTP status, 400 to 599; 200 for one call of many, which is refused within an answer.
    #[serde(skip, default = "within_an_answer")]
    pub status: u16,
    /// What was wrong and what to send instead, for people.
    pub detail: String,
    /// The fields at fault; empty where no field is.
    #[serde(rename = "errors", default, skip_serializing_if = "Vec::is_empty")]
    pub field_errors: Vec<FieldError>,
    /// What the server's log calls the request. `None` for one call of many.
    #[serde(skip)]
    pub request_id: Option<String>,
    /// How long the server asks to be left alone (`Retry-After`), in whole seconds.
    #[serde(skip)]
    pub retry_after: Option<Duration>,
}

fn within_an_answer() -> u16 {
    200
}

/// Why no answer came; its text says what to check.
#[derive(Clone)]
pub struct NoAnswer {
    detail: String,
    cause: Option<Arc<dyn std::error::Error + Send + Sync>>,
    of_token_source: Option<Arc<dyn std::error::Error + Send + Sync>>,
}

impl NoAnswer {
    /// The error of the client's `token_source`, where that is why. It may hold a token, so it is not the `source()`, which reports print.
    #[must_use]
    pub fn token_source_error(&self) -> Option<&(dyn std::error::Error + Send + Sync + 'static)> {
        self.of_token_source.as_deref()
    }
}

impl Error {
    /// What the server said, if it refused.
    #[must_use]
    pub fn refusal(&self) -> Option<&Refusal> {
        match self {
            Self::Refused(refusal) | Self::AccessRefused(refusal) | Self::LostClaim(refusal) => Some(refusal),
            _ => None,
        }
    }

    /// The kind of problem, if the server refused.
    #[must_use]
    pub fn code(&self) -> Option<&Code> {
        self.refusal().map(|refusal| &refusal.code)
    }

    /// Why the server refused a call on a job, a lease or an integration.
    #[must_use]
    pub fn reason(&self) -> Option<&Reason> {
        self.refusal()?.reason.as_ref()
    }

    /// Whether the same call may be answered later: no answer came, the call came too slowly, or the server is in trouble or has too much to do.
    /// That does not make a repeat safe; the documentation of each method says when it is.
    #[must_use]
    pub fn is_transient(&self) -> bool {
        matches!(self, Self::NoAnswer(_))
            || self.refusal().is_some_and(|refusal| matches!(refusal.status, 408 | 429 | 500..) && !is_too_old(refusal))
            || self.reason() == Some(&Reason::SlowBody)
    }

    pub(crate) fn no_answer(detail: String, cause: Option<BoxError>) -> Self {
        Self::NoAnswer(NoAnswer { detail, cause: cause.map(Arc::from), of_token_source: None })
    }

    pub(crate) fn no_token(detail: String, of_source: Option<BoxError>) -> Self {
        Self::NoAnswer(NoAnswer { detail, cause: None, of_token_source: of_source.map(Arc::from) })
    }

    /// How long to wait at least before the call is made again.
    pub(crate) fn pause(&self) -> Duration {
        self.refusal().and_then(|refusal| refusal.retry_after).unwrap_or_default().min(RETRY_AFTER_MAX)
    }

    /// Whether the server has no such operation: there is none of this path, or none but those of a job with that name as its id.
    pub(crate) fn is_of_no_operation(&self) -> bool {
        self.refusal().is_some_and(|refusal| refusal.reason.is_none() && matches!(refusal.status, 404 | 405))
    }
}

impl Refusal {
    /// Whether it is a 404 or 409 without a code, or with one that is not spelled as those of the contract: the page of a proxy.
    pub(crate) fn is_page_of_proxy(&self) -> bool {
        let is_spelled_so = self.code.as_str().bytes().all(|letter| letter.is_ascii_lowercase() || letter == b'_');
        matches!(self.status, 404 | 409) && (self.code == Code::Internal || !is_spelled_so)
    }

    /// Whether the reason means that the claim is gone. A missing token, or an attestation that the queue does not take, is no loss.
    pub(crate) fn is_loss(&self) -> bool {
        self.reason.as_ref().is_none_or(|reason| *reason != Reason::FencingTokenRequired && !reason.as_str().starts_with("attestation_"))
    }
}

impl JobResult {
    /// What one call of many would have answered by itself. With `omit_jobs`, an accepted entry has no job, so check the field `error` instead.
    ///
    /// # Errors
    ///
    /// [`Error::LostClaim`] when the caller does not hold the job, or not any more, and [`Error::Refused`] when it was refused for another reason.
    pub fn into_result(self) -> Result<Job, Error> {
        let Some(refusal) = self.error else {
            return self
                .job
                .map(|job| *job)
                .ok_or_else(|| Error::no_answer("the result of one call of many has neither a job nor an error".into(), None));
        };
        let lost = matches!(refusal.code, Code::NotFound | Code::FailedPrecondition) && refusal.is_loss();
        Err(if lost { Error::LostClaim(refusal) } else { Error::Refused(refusal) })
    }
}

impl fmt::Display for Error {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.write_str(match self {
            Self::Refused(refusal) | Self::AccessRefused(refusal) | Self::LostClaim(refusal) => &refusal.detail,
            Self::NoAnswer(none) => &none.detail,
            Self::Invalid(detail) | Self::InvalidStep(detail) | Self::InvalidResult(_, detail) => detail,
            Self::Unfinished(job) => return write!(to, "job {} has not finished", job.job_id),
            Self::NotPassed(job) => return write_not_passed(to, job),
            Self::IgnoredFields(ignored) => return write!(to, "{ignored}"),
            Self::LostLease(why) => return write!(to, "the file lease was lost: {why}"),
            Self::WaitingForChildren => "the job waits for its children",
            Self::Waiting => "the job sleeps or waits for a signal",
            Self::SignalTimeout(signal) | Self::InvalidSignal(signal) => &signal.message,
            Self::UnfencedServer => {
                "the server does not say that it checks fencing tokens (fencing_enforced); \
                 what it gave was handed back. Upgrade the server, or work without require_fencing"
            }
            Self::NotDrained => "an abandoned handler is still running, or a last request had no response within 30s; the leases will expire",
        })
    }
}

fn write_not_passed(to: &mut fmt::Formatter<'_>, job: &Job) -> fmt::Result {
    let error = job.last_error.as_ref();
    let (what, details) = match job.state {
        JobState::Cancelled => ("was cancelled", [None, None]),
        JobState::Dead => ("is dead", [error.map(|error| &error.reason), error.and_then(|error| error.message.as_ref())]),
        _ => ("failed", [job.summary.as_ref(), None]),
    };
    write!(to, "job {} {what}", job.job_id)?;
    details.into_iter().flatten().filter(|detail| !detail.is_empty()).try_for_each(|detail| write!(to, ": {detail}"))
}

impl fmt::Display for NoAnswer {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.write_str(&self.detail)
    }
}

/// Without its causes: what the source of a token says may hold one.
impl fmt::Debug for NoAnswer {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.debug_struct("NoAnswer").field("detail", &self.detail).finish_non_exhaustive()
    }
}

impl std::error::Error for Error {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        match self {
            Self::NoAnswer(NoAnswer { cause: Some(cause), .. }) => Some(cause.as_ref()),
            Self::SignalTimeout(signal) | Self::InvalidSignal(signal) => Some(signal),
            _ => None,
        }
    }
}

/// An error and all that caused it, the innermost last.
pub(crate) fn causes<'a>(error: &'a (dyn std::error::Error + 'static)) -> impl Iterator<Item = &'a (dyn std::error::Error + 'static)> {
    std::iter::successors(Some(error), |each| each.source())
}

pub(crate) fn in_range<N: PartialOrd + fmt::Display>(name: &str, value: N, range: RangeInclusive<N>) -> Result<(), Error> {
    if range.contains(&value) {
        return Ok(());
    }
    Err(Error::Invalid(format!("{name} must be {}..{}, got {value}", range.start(), range.end())))
}

pub(crate) fn check_name(what: &str, name: &str, signs: &str) -> Result<(), Error> {
    if (1..=128).contains(&name.len()) && name.chars().all(|each| each.is_ascii_alphanumeric() || each != ' ' && signs.contains(each)) {
        return Ok(());
    }
    Err(Error::Invalid(format!("{what} must be 1..128 characters of A-Z a-z 0-9 {signs}, got {name:?}")))
}
