//! Runs a handler without a server.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::json;

use super::claim::Claim;
use super::session::{failed, text_of};
use super::steps::StepStore;
use super::test_steps::TestSteps;
use super::{ClaimedJob, Outcome, on_this_runtime};
use crate::message::request_id;
use crate::models::{EnqueueJobRequest, Job, SequenceMode};
use crate::server_limits::{first, in_json, in_text};
use crate::{BoxError, Timestamp, signal};

/// A claimed job for unit tests, which needs no server. It keeps its steps in memory and shares them with its clones, so a second run resumes the
/// first.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct TestJob {
    /// The job that the handler sees. Change any field, such as `attempts`, which is also the fencing token.
    pub job: Job,
    /// `None` follows the job type of the handler.
    lenient: Option<bool>,
    steps: TestSteps,
}

/// What a handler did with a [`TestJob`].
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct TestRun {
    /// The outcome that a worker would report. An error or a panic is a retry with the reason `handler_failed`. A job that waits for its
    /// children has a postponement of 0 seconds.
    pub outcome: Outcome,
    /// The output written to the job's log. Invalid UTF-8 is replaced with U+FFFD.
    pub log: String,
}

/// A sleep that a [`TestJob`] skipped.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TestSleep {
    /// The name of the step.
    pub name: String,
    /// How long the job would have slept. Zero for a time in the past.
    pub duration: Duration,
    /// When the job would have woken. Earlier sleeps do not advance the clock.
    pub wake_at: Timestamp,
}

impl TestJob {
    /// Builds the first attempt of the requested job, claimed by the worker `test` of the principal `local`.
    #[must_use]
    pub fn new(mut request: EnqueueJobRequest) -> Self {
        let (payload, now) = (request.payload.take(), Timestamp::now());
        let in_mode_wait = request.sequence_key.is_some() && matches!(request.sequence_mode, None | Some(SequenceMode::Wait));
        let max_attempts = if in_mode_wait { 14 } else { 5 };
        let mut fields = json!({
            "job_id": request_id(), "state": "claimed", "claimed_by": "local|test", "priority": 0, "attempts": 1, "max_attempts": max_attempts,
            "run_at": now, "created_at": now, "updated_at": now, "claimed_at": now,
        });
        for (name, value) in json!(request).as_object().into_iter().flatten() {
            fields[name] = value.clone();
        }
        Self {
            job: Job { payload, ..serde_json::from_value(fields).expect("a job has the fields of its request") },
            lenient: None,
            steps: TestSteps::default(),
        }
    }

    /// Makes [`run`](Self::run) panic for what the server would reject, even for the handler of a [lenient](crate::JobType::lenient) job type.
    #[must_use]
    pub fn strict(self) -> Self {
        Self { lenient: Some(false), ..self }
    }

    /// Makes [`run`](Self::run) print a warning instead of panicking for what the server would reject.
    #[must_use]
    pub fn lenient(self) -> Self {
        Self { lenient: Some(true), ..self }
    }

    /// Supplies the outcome of each [child](ClaimedJob::children); the function is called once for each. Any outcome but passed and failed makes
    /// the child dead. Without this function, children are unfinished, so the job waits for them.
    #[must_use]
    pub fn children(self, outcome: impl FnMut(&EnqueueJobRequest) -> Outcome + Send + 'static) -> Self {
        self.steps.set_child_outcome(Box::new(outcome));
        self
    }

    /// Supplies a [signal](ClaimedJob::wait_for_signal). A wait for any other signal times out immediately, and stays timed out in later runs.
    ///
    /// # Panics
    ///
    /// If [`Client::send_signal`](crate::Client::send_signal) would reject the value.
    #[must_use]
    pub fn signal<T: Serialize + DeserializeOwned + PartialEq>(self, name: &str, value: &T) -> Self {
        self.steps.set_signal(name, signal::encode(name, value).unwrap_or_else(|error| panic!("{error}")));
        self
    }

    /// Sets the time that [`ClaimedJob::scheduled_for`] returns.
    #[must_use]
    pub fn scheduled_for(mut self, time: Timestamp) -> Self {
        self.job.scheduled_for = Some(time);
        self
    }

    /// Returns the [sleeps](ClaimedJob::sleep) of all runs in order, once for each name. A test job does not wait for them.
    #[must_use]
    pub fn sleeps(&self) -> Vec<TestSleep> {
        self.steps.sleeps()
    }

    /// Returns the claimed job, for calling a function directly.
    #[must_use]
    pub fn claimed(&self) -> ClaimedJob {
        self.claim().for_handler()
    }

    /// Runs an untyped handler, or a router's [`handler`](crate::Router::handler) with its middleware. The job's timeout is not enforced.
    ///
    /// As in a worker, a result or step value that cannot be stored makes the outcome dead.
    ///
    /// # Panics
    ///
    /// If the server would reject the payload, summary or message, for example for U+0000, unless this job or the handler's job type is
    /// [lenient](Self::lenient). Also outside a tokio runtime.
    pub async fn run<F, E>(&self, handler: impl Fn(ClaimedJob) -> F + Send + Sync + 'static) -> TestRun
    where
        F: Future<Output = Result<Outcome, E>> + Send + 'static,
        E: Into<BoxError>,
    {
        let claim = self.claim();
        let task = on_this_runtime(handler, false)(claim.for_handler());
        let ended = task.await.unwrap_or_else(|panic| Err(format!("panic: {}", text_of(&*panic.into_panic()))));
        let outcome = if claim.is_waiting() { Outcome::postpone(Duration::ZERO) } else { ended.unwrap_or_else(|error| failed(&claim, &error)) };
        let outcome = claim.final_outcome(outcome);
        if let Some(violation) = first([("payload", self.job.payload.as_ref().and_then(in_json)), ("summary or message", in_text(outcome.text()))]) {
            assert!(self.lenient.unwrap_or(claim.type_lenient.load(Ordering::SeqCst)), "{violation}");
            // A unit test rarely has a subscriber, and the test harness captures this output.
            eprintln!("agwp: warning: {violation}");
        }
        TestRun { outcome, log: String::from_utf8_lossy(&claim.log.buffered()).into_owned() }
    }

    fn claim(&self) -> Arc<Claim> {
        Arc::new(Claim::new(self.job.clone(), "test", Duration::ZERO, StepStore::Memory(self.steps.clone())))
    }
}
