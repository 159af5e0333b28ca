use std::fmt::Write;
use std::sync::Arc;
use std::time::Duration;

use ring::digest::{SHA256, digest};
use tokio::sync::Semaphore;
use tokio::time::{Instant, sleep, timeout};

use super::Options;
use super::claim::Claim;
use super::outcome::{Outcome, Report};
use super::shared::{Acknowledgement, Shareable, SharedCalls};
use crate::models::{ClaimNext, CompleteJobRequest, FailJobRequest, Job, JobCompletion, JobFailure, JobState, ReleaseJobRequest};
use crate::transport::up_to;
use crate::{Client, Error, Refusal};

/// A larger outcome is sent alone, so that other reports do not wait for its upload.
const SHARED_BYTES_MAX: usize = 16 << 10;
/// Beyond one for each slot. Thousands of reports can be pending, and each request needs a connection.
const SINGLE_REQUESTS_MAX: usize = 64;
const REPORT_FOR_MIN: Duration = Duration::from_secs(60);
const PAUSE_MAX: Duration = Duration::from_secs(2);
const FREE_KEY_WITHIN: Duration = Duration::from_secs(5);

/// Tells the server how a claim ended. When no answer comes it looks the job up: the report may have been taken, and reporting it again would then be
/// refused; or it was not, and is sent again.
pub(super) struct Reports {
    client: Client,
    label: String,
    lease: Duration,
    completions: Arc<SharedCalls<JobCompletion>>,
    failures: Arc<SharedCalls<JobFailure>>,
    single_requests: Semaphore,
}

/// What became of a report.
pub(super) enum Fate {
    /// Taken, and answered with the job that `claim_next` gave, if it gave one.
    Answered(Option<Box<Job>>),
    /// Taken, as reading the job showed.
    Taken,
    Lost,
    Unknown,
}

impl Reports {
    pub(super) fn new(client: &Client, options: &Options, lease: Duration) -> Self {
        let (completions, failures) = (SharedCalls::new(client.clone(), lease), SharedCalls::new(client.clone(), lease));
        let single_requests = Semaphore::new(options.concurrency as usize + SINGLE_REQUESTS_MAX);
        Self { client: client.clone(), label: options.label.clone(), lease, completions, failures, single_requests }
    }

    /// Tells the outcome, and with it what the worker is ready to do next. One that the server refuses is replaced by a failure that says so.
    pub(super) async fn report(&self, claim: &Claim, outcome: &mut Outcome, next: Option<ClaimNext>) -> Fate {
        let job_id = &claim.job.job_id;
        let error = match self.send(claim, outcome.clone(), next.clone()).await {
            Ok(fate) => return fate,
            // It says nothing of the outcome: to report another one in its place would make a failure of a success.
            Err(error @ Error::AccessRefused(_)) => {
                tracing::warn!(job_id, %error, "the server refuses this worker, the lease will run out");
                return Fate::Unknown;
            }
            Err(error) => error,
        };
        // The outcome itself was refused, for example a summary that is too long. Silence would leave the job to its lease.
        tracing::warn!(job_id, %error, "the outcome was refused");
        *outcome = outcome.refused(&error);
        self.send(claim, outcome.clone(), next).await.unwrap_or_else(|error| {
            tracing::warn!(job_id, %error, "that an outcome was refused was refused too");
            Fate::Unknown
        })
    }

    /// Reports that the work on a cancelled job has stopped, once no clone of the job is left. The server rejects the call, but frees a key that the
    /// queue has kept. After one lease the key is free anyway.
    pub(super) fn free_key(&self, claim: Arc<Claim>) {
        let release = self.client.release_job(&claim.job.job_id, ReleaseJobRequest::new(&self.label).fencing_token(claim.fencing_token()));
        let lease = self.lease;
        tokio::spawn(async move {
            if timeout(lease, claim.let_go()).await.is_ok() {
                release.timeout(FREE_KEY_WITHIN).tries_max(1).await.ok();
            }
        });
    }

    pub(super) async fn release(&self, claim: &Claim, delay_seconds: Option<i32>) -> Fate {
        let job_id = &claim.job.job_id;
        let request = ReleaseJobRequest { delay_seconds, ..ReleaseJobRequest::new(&self.label).fencing_token(claim.fencing_token()) };
        let release = self.client.release_job(job_id, request);
        let was_taken = |now: &Job| now.state == JobState::Queued && now.attempts == claim.job.attempts;
        self.until_known(claim, || async { release.clone().await.map(|_| None) }, was_taken).await.unwrap_or_else(|error| {
            tracing::warn!(job_id, %error, "a release was refused");
            Fate::Unknown
        })
    }

    async fn send(&self, claim: &Claim, outcome: Outcome, claim_next: Option<ClaimNext>) -> Result<Fate, Error> {
        let (worker, fencing_token) = (self.label.clone(), Some(claim.fencing_token()));
        match outcome.0 {
            Report::Completion(request) => self.complete(claim, CompleteJobRequest { worker, fencing_token, claim_next, ..request }).await,
            Report::Failure(request) => self.fail(claim, FailJobRequest { worker, fencing_token, claim_next, ..request }).await,
            Report::Postponement { .. } => unreachable!("the session releases a postponed job"),
        }
    }

    async fn complete(&self, claim: &Claim, request: CompleteJobRequest) -> Result<Fate, Error> {
        let report = JobCompletion::new(&claim.job.job_id, request);
        let request = &report.completion;
        let evidence = request.attestation.as_ref().map(|attestation| attestation.body.as_slice());
        let was_taken = |now: &Job| {
            let says_the_same = now.outcome.as_ref() == Some(&request.outcome) && now.attestation_digest == evidence.map(sha256);
            now.state == JobState::Succeeded && self.is_of_holder(claim, now) && says_the_same
        };
        self.until_known(claim, || self.deliver(claim, &self.completions, &report), was_taken).await
    }

    async fn fail(&self, claim: &Claim, request: FailJobRequest) -> Result<Fate, Error> {
        let report = JobFailure::new(&claim.job.job_id, request);
        let was_taken = |now: &Job| {
            let reason = now.last_error.as_ref().map(|error| &error.reason);
            now.state != JobState::Claimed && now.attempts == claim.job.attempts && reason == report.failure.reason.as_ref()
        };
        self.until_known(claim, || self.deliver(claim, &self.failures, &report), was_taken).await
    }

    async fn deliver<R: Shareable>(&self, claim: &Claim, batches: &Arc<SharedCalls<R>>, report: &R) -> Acknowledgement {
        if report.outcome_bytes() <= SHARED_BYTES_MAX {
            if let Some(acknowledgement) = batches.send(report, claim.is_last_attempt()).await {
                return acknowledgement;
            }
        }
        self.limited(claim, || report.clone().alone(&self.client)).await.map(|job| job.next_job)
    }

    /// Sends a request about one job when few enough such requests are in flight. A last attempt does not wait.
    async fn limited<F: IntoFuture>(&self, claim: &Claim, request: impl FnOnce() -> F) -> F::Output {
        let _permit = if claim.is_last_attempt() { None } else { self.single_requests.acquire().await.ok() };
        request().await
    }

    /// Fails when the request itself was refused.
    async fn until_known<F>(&self, claim: &Claim, send: impl Fn() -> F, was_taken: impl Fn(&Job) -> bool) -> Result<Fate, Error>
    where
        F: Future<Output = Acknowledgement>,
    {
        let give_up = Instant::now() + self.lease.max(REPORT_FOR_MIN);
        loop {
            let error = match send().await {
                Ok(next) => return Ok(Fate::Answered(next)),
                Err(error) if may_pass(&error) || matches!(error, Error::LostClaim(_)) => error,
                Err(refused) => return Err(refused),
            };
            // Also after a refusal: an earlier try may have been taken, and a server of 1.0.0 refuses the repeat.
            match self.look_up(claim).await {
                Some(now) if was_taken(&now) => return Ok(Fate::Taken),
                Some(_) => return Ok(Fate::Lost),
                None if !may_pass(&error) => return Ok(Fate::Lost),
                None if Instant::now() > give_up => return Ok(Fate::Unknown),
                None => sleep(error.pause() + up_to(PAUSE_MAX)).await,
            }
        }
    }

    /// `None` when the job is held as before, or cannot be read.
    async fn look_up(&self, claim: &Claim) -> Option<Job> {
        let job = self.limited(claim, || self.client.get_job(&claim.job.job_id)).await;
        job.ok().filter(|now| now.state != JobState::Claimed || !self.is_of_holder(claim, now))
    }

    fn is_of_holder(&self, claim: &Claim, now: &Job) -> bool {
        // A label holds no bar, so what follows the last one is the label.
        let label = now.claimed_by.as_ref().and_then(|holder| holder.rsplit_once('|')).map(|(_, label)| label);
        now.attempts == claim.job.attempts && label == Some(&self.label)
    }
}

/// Whether the same report may be taken later.
fn may_pass(error: &Error) -> bool {
    error.is_transient() || error.refusal().is_some_and(Refusal::is_page_of_proxy)
}

fn sha256(bytes: &[u8]) -> String {
    digest(&SHA256, bytes).as_ref().iter().fold("sha256:".to_owned(), |mut text, byte| {
        write!(text, "{byte:02x}").ok();
        text
    })
}
