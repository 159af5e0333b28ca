//! Waiting for a job to finish.

use std::time::Duration;

use serde::de::DeserializeOwned;
use tokio::time::{Instant, sleep};

use crate::models::{Job, JobOutcome, JobState, SequenceMode};
use crate::throttle::Throttle;
use crate::{Client, Error, JobTypeWithResult, Refusal, job_result};

/// Proxies commonly time out after 30 or 60 seconds.
const LONG_POLL_MAX: Duration = Duration::from_secs(20);
/// Keeps the loop from spinning after an error or an early response, for example from a server that shuts down.
const RETRY_PAUSE: Duration = Duration::from_secs(1);

impl Client {
    /// Returns the job when it has finished, or when the timeout has passed. In the second case the job has no `finished_at`.
    ///
    /// The timeout is rounded to seconds. Zero reads the job once, and [`Duration::MAX`] waits indefinitely.
    ///
    /// # Errors
    ///
    /// Those of [`get_job`](Self::get_job), if the server rejects the request or is still unreachable when the timeout has passed.
    pub async fn await_job(&self, job_id: impl AsRef<str>, timeout: Duration) -> Result<Job, Error> {
        self.read_job(job_id.as_ref(), timeout, LONG_POLL_MAX).await
    }

    /// Retries transient errors until the timeout. Waits for the job to finish, unless `poll_max` is zero.
    async fn read_job(&self, job_id: &str, timeout: Duration, poll_max: Duration) -> Result<Job, Error> {
        let start = Instant::now();
        let remaining = || timeout.saturating_sub(start.elapsed());
        let unreachable = Throttle::default();
        loop {
            let wait = Duration::from_secs_f64(remaining().min(poll_max).as_secs_f64().round());
            let sent = Instant::now();
            let job = match self.get_job(job_id).wait_seconds(wait.as_secs() as i32).await {
                // A proxy has no route while its servers are replaced.
                Err(error) if !remaining().is_zero() && (error.is_transient() || error.refusal().is_some_and(Refusal::is_page_of_proxy)) => {
                    unreachable.warn_unreachable(&error);
                    sleep(remaining().min(RETRY_PAUSE)).await;
                    continue;
                }
                response => response?,
            };
            if job.finished_at.is_some() || wait.is_zero() {
                return Ok(job);
            }
            if sent.elapsed() < wait {
                sleep(remaining().min(RETRY_PAUSE)).await;
            }
        }
    }

    /// Waits like [`await_job`](Self::await_job), and returns the decoded result of the job.
    ///
    /// If a later job with the sequence mode `replace` has cancelled the job, as in a debounce, the call follows to that job, and so on within
    /// the one timeout. An error holds the last job that was followed.
    ///
    /// # Errors
    ///
    /// - [`Error::InvalidResult`] if the job has another type, whatever its state, or if its result does not decode.
    /// - [`Error::Unfinished`] if the timeout has passed.
    /// - [`Error::NotPassed`] if the job failed, is dead or was cancelled.
    /// - The errors of [`await_job`](Self::await_job).
    pub async fn await_result<P, R>(&self, job_type: &JobTypeWithResult<P, R>, job_id: impl AsRef<str>, timeout: Duration) -> Result<R, Error>
    where
        R: DeserializeOwned,
    {
        let start = Instant::now();
        let remaining = || timeout.saturating_sub(start.elapsed());
        let mut job = self.await_job(job_id, timeout).await?;
        while job.state == JobState::Cancelled && job.r#type.as_deref() == job_type.name() {
            let Some(successor_id) = &job.superseded_by else { break };
            let successor = self.read_job(successor_id, remaining(), Duration::ZERO).await?;
            if successor.sequence_mode != Some(SequenceMode::Replace) {
                break;
            }
            job = successor;
            if job.finished_at.is_none() && job.r#type.as_deref() == job_type.name() {
                job = self.await_job(&job.job_id, remaining()).await?;
            }
        }
        job_type.result_of(&job)
    }
}

impl<P, R: DeserializeOwned> JobTypeWithResult<P, R> {
    /// Returns the decoded result of a job that you already have, such as a child.
    ///
    /// # Errors
    ///
    /// [`Error::InvalidResult`], [`Error::Unfinished`] or [`Error::NotPassed`], as for [`Client::await_result`].
    pub fn result_of(&self, job: &Job) -> Result<R, Error> {
        let id = &job.job_id;
        let copy = || Box::new(job.clone());
        let problem = match (job.r#type.as_deref(), self.name()) {
            (Some(actual), Some(expected)) if actual != expected => format!("job {id} has the type {actual}, not {expected}"),
            (Some(actual), None) => format!("job {id} has the type {actual}, but no type was expected"),
            (None, Some(expected)) => format!("job {id} has no type, but {expected} was expected"),
            _ if job.finished_at.is_none() => return Err(Error::Unfinished(copy())),
            _ if job.outcome != Some(JobOutcome::Passed) => return Err(Error::NotPassed(copy())),
            _ => match job_result::decode(job.result.as_ref()) {
                Ok(result) => return Ok(result),
                Err(why) => format!("the result of job {id} does not decode: {why}"),
            },
        };
        Err(Error::InvalidResult(copy(), problem))
    }
}
