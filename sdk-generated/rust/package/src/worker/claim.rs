use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use serde::Deserialize;
use tokio::sync::watch;
use tokio::time::{Instant, sleep_until};

use super::lock;
use super::log::{Log, LogWriter};
use super::outcome::{Outcome, cut, unless_empty};
use super::steps::{StepStore, Steps};
use crate::error::in_range;
use crate::models::{HeartbeatJobRequest, Job};
use crate::server_limits::TEXT_CHARS_MAX;
use crate::{Code, Error, Object, Reason, Refusal, Timestamp, decode, mask};

/// A job that this worker holds. A clone is cheap.
///
/// Give one to work that goes on when the handler is dropped, such as that of `spawn_blocking`: it can ask [`is_cancelled`](Self::is_cancelled)
/// then, and a worker that closes keeps the claim until the last clone is gone, without a limit.
#[derive(Clone, Debug)]
pub struct ClaimedJob {
    claim: Arc<Claim>,
    /// Also tells the worker, by being dropped, that this clone is.
    cancellation: watch::Receiver<Option<Cancellation>>,
}

/// Why the work on a job is to stop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Cancellation {
    /// The claim is lost or the job has timed out. Somebody else may work on the job: touch nothing outside any more.
    ClaimLost,
    /// The worker closes and its grace is over. The claim is handed back once the work has stopped.
    WorkerClosed,
    /// [`ClaimedJob::children`] has released the claim. Another attempt may start, so touch nothing outside any more.
    WaitingForChildren,
    /// A sleep or a wait for a signal has released the claim. Another attempt may start, so touch nothing outside any more.
    Waiting,
}

impl ClaimedJob {
    /// The job as it was when claimed.
    #[must_use]
    pub fn job(&self) -> &Job {
        &self.claim.job
    }

    /// Names the job.
    #[must_use]
    pub fn id(&self) -> &str {
        &self.job().job_id
    }

    /// What to do, as a type of yours or a `serde_json::Value`. A job without a payload has an empty object.
    ///
    /// # Errors
    ///
    /// When it is not what the type asks for. No later attempt will read it either: consider [`Outcome::dead`].
    pub fn payload<'a, T: Deserialize<'a>>(&'a self) -> serde_json::Result<T> {
        decode::from_str("payload", self.job().payload.as_ref().map_or("{}", Object::as_str))
    }

    /// Which claim of the job this is, counted from 1.
    #[must_use]
    pub fn attempts(&self) -> u64 {
        self.job().attempts
    }

    /// The number of this claim, 1 to 4294967295: larger than that of every earlier claim of the job. The worker sends it with every call; give it
    /// to every store you write to for the job, so that a paused worker cannot write over what its successor wrote.
    #[must_use]
    pub fn fencing_token(&self) -> u64 {
        self.claim.fencing_token()
    }

    /// The time for which a schedule enqueued the job, which is the same in every attempt. `None` for a job without a schedule.
    #[must_use]
    pub fn scheduled_for(&self) -> Option<Timestamp> {
        self.job().scheduled_for
    }

    /// Says how far the work is, 0 to 100 percent, and what it is doing, for people, at most 4096 characters; empty leaves the last message. It is
    /// sent with the next heartbeat, U+0000 as U+FFFD.
    ///
    /// # Errors
    ///
    /// [`Error::Invalid`] when an argument is out of its range. Nothing changes then.
    pub fn progress(&self, percent: u8, message: impl Into<String>) -> Result<(), Error> {
        // The server would refuse each heartbeat, and the claim would be lost by it.
        let message = message.into().replace('\0', "\u{fffd}");
        in_range("percent", percent, 0..=100)?;
        if cut(&message) != message {
            return Err(Error::Invalid(format!("the message must be at most {TEXT_CHARS_MAX} characters")));
        }
        let heartbeat = &mut lock(&self.claim.now).heartbeat;
        heartbeat.progress = Some(percent.into());
        heartbeat.status_message = unless_empty(message).or(heartbeat.status_message.take());
        Ok(())
    }

    /// The log of this attempt, which the worker uploads to the server: `writeln!(job.log(), "building")?`.
    #[must_use]
    pub fn log(&self) -> LogWriter {
        LogWriter(Arc::clone(&self.claim))
    }

    /// Whether the work is to stop. What the handler returns after it has seen that is not reported.
    #[must_use]
    pub fn is_cancelled(&self) -> bool {
        self.cancellation().is_some()
    }

    /// Why the work is to stop; `None` while it is not.
    #[must_use]
    pub fn cancellation(&self) -> Option<Cancellation> {
        self.cancellation.borrow().inspect(|_| self.claim.observed.store(true, Ordering::SeqCst))
    }

    /// Waits until the work is to stop: for a task that the handler has spawned, since the handler itself is dropped then. For a job that ends
    /// without being cancelled it waits for ever.
    pub async fn cancelled(&self) -> Cancellation {
        let mut cancellation = self.cancellation.clone();
        let why = cancellation.wait_for(Option::is_some).await.ok().and_then(|why| *why);
        self.claim.observed.store(true, Ordering::SeqCst);
        why.expect("the claim, which this holds, keeps the sender")
    }

    pub(super) fn claim(&self) -> &Arc<Claim> {
        &self.claim
    }

    pub(super) fn set_type_lenient(&self, lenient: bool) {
        self.claim.type_lenient.store(lenient, Ordering::SeqCst);
    }
}

/// One claim, from when it was given until it is ended or lost. When the server cannot be reached it is kept until its lease has run out by this
/// machine's own monotonic clock, since until then nobody else gets the job.
#[derive(Debug)]
pub(super) struct Claim {
    pub(super) job: Arc<Job>,
    pub(super) log: Log,
    pub(super) steps: Steps,
    /// Whether the handler has seen its cancellation through a [`ClaimedJob`].
    pub(super) observed: AtomicBool,
    /// Whether a router has passed the job to the handler of a lenient job type.
    pub(super) type_lenient: AtomicBool,
    deadline: Option<Instant>,
    cancellation: watch::Sender<Option<Cancellation>>,
    now: Mutex<Now>,
}

#[derive(Debug)]
struct Now {
    state: State,
    was_cancelled: bool,
    lease_ends: Instant,
    heartbeat: HeartbeatJobRequest,
}

#[derive(Debug)]
enum State {
    Held,
    /// The answer to its report tells whether it is lost; heartbeats only keep it until then.
    Ending,
    Lost(String),
}

impl Claim {
    pub(super) fn new(job: Job, label: &str, lease: Duration, store: StepStore) -> Self {
        let heartbeat = HeartbeatJobRequest::new(label).fencing_token(job.attempts).lease_seconds(lease.as_secs() as i32).omit_payload(true);
        let now = Now { state: State::Held, was_cancelled: false, lease_ends: Instant::now() + lease, heartbeat };
        let deadline = job.timeout_seconds.filter(|seconds| *seconds > 0).map(|seconds| Instant::now() + Duration::from_secs(seconds as u64));
        Self {
            job: Arc::new(job),
            log: Log::default(),
            steps: Steps::new(store, label),
            observed: false.into(),
            type_lenient: false.into(),
            deadline,
            cancellation: watch::Sender::new(None),
            now: Mutex::new(now),
        }
    }

    pub(super) fn fencing_token(&self) -> u64 {
        self.job.attempts
    }

    pub(super) fn is_last_attempt(&self) -> bool {
        self.job.attempts_used.unwrap_or(self.job.attempts) >= self.job.max_attempts
    }

    pub(super) fn for_handler(self: &Arc<Self>) -> ClaimedJob {
        ClaimedJob { claim: Arc::clone(self), cancellation: self.cancellation.subscribe() }
    }

    /// Waits until no [`ClaimedJob`] of it is left.
    pub(super) async fn let_go(&self) {
        self.cancellation.closed().await;
    }

    pub(super) fn heartbeat(&self) -> HeartbeatJobRequest {
        lock(&self.now).heartbeat.clone()
    }

    pub(super) fn lease_left(&self) -> Duration {
        lock(&self.now).lease_ends.saturating_duration_since(Instant::now())
    }

    pub(super) fn until_timeout(&self) -> Duration {
        self.deadline.map_or(Duration::MAX, |deadline| deadline.saturating_duration_since(Instant::now()))
    }

    /// Treats the claim as lost when the job's timeout expires; the server ends the attempt by itself. Never ends for a job without a timeout.
    pub(super) async fn time_out(&self) -> Cancellation {
        let Some(deadline) = self.deadline else { return std::future::pending().await };
        sleep_until(deadline).await;
        self.lose(format!("its timeout of {} s expired", self.job.timeout_seconds.unwrap_or_default()));
        Cancellation::ClaimLost
    }

    /// Treats the claim as lost if the lease has expired on the monotonic clock.
    pub(super) fn lose_if_expired(&self) {
        if self.lease_left().is_zero() {
            self.lose("its lease expired before its handler started".into());
        }
    }

    /// Waits until the claim is lost or its work is cancelled.
    pub(super) async fn cancelled(&self) {
        self.cancellation.subscribe().wait_for(Option::is_some).await.ok();
    }

    /// Waits until the claim is lost or released to wait.
    pub(super) async fn lost(&self) {
        self.cancellation.subscribe().wait_for(|why| why.is_some_and(|why| why != Cancellation::WorkerClosed)).await.ok();
    }

    /// Returns what to report for the handler's outcome. A fatal step error overrides it.
    pub(super) fn final_outcome(&self, outcome: Outcome) -> Outcome {
        self.steps.fatal_outcome().unwrap_or(outcome).storable(|text| self.mask(text))
    }

    /// Masks the worker's token and the passwords in URLs.
    pub(super) fn mask(&self, text: &str) -> String {
        match &self.steps.store {
            StepStore::Server(client) => client.transport.mask(text),
            StepStore::Memory(_) => mask::secrets(text, None),
        }
    }

    pub(super) fn is_lost(&self) -> bool {
        matches!(lock(&self.now).state, State::Lost(_))
    }

    pub(super) fn why_lost(&self) -> Option<String> {
        if let State::Lost(why) = &lock(&self.now).state { Some(why.clone()) } else { None }
    }

    pub(super) fn was_cancelled(&self) -> bool {
        lock(&self.now).was_cancelled
    }

    /// The handler goes on without the worker, so the job's concurrency key must not be freed.
    pub(super) fn abandon(&self) {
        lock(&self.now).was_cancelled = false;
    }

    pub(super) fn keep_until(&self, lease_ends: Instant) {
        lock(&self.now).lease_ends = lease_ends;
    }

    pub(super) fn cancel(&self, why: Cancellation) {
        self.cancellation.send_modify(|now| *now = now.filter(|before| *before != Cancellation::WorkerClosed).or(Some(why)));
    }

    pub(super) fn rejected(&self, refusal: &Refusal) {
        lock(&self.now).was_cancelled |= refusal.reason == Some(Reason::JobCancelled);
        self.lose(refusal.detail.clone());
    }

    pub(super) fn lose(&self, why: String) {
        let mut now = lock(&self.now);
        // A heartbeat that crosses the report finds the claim ended: that is no loss.
        if matches!(now.state, State::Held) {
            now.state = State::Lost(why);
            self.log.stop();
            self.cancel(Cancellation::ClaimLost);
        }
    }

    /// Ends the claim as a loss does, except that the listener receives a release.
    pub(super) fn release_to_wait(&self, why: Cancellation) {
        let mut now = lock(&self.now);
        if matches!(now.state, State::Held) {
            now.state = State::Lost("it was released to wait".into());
            self.log.close();
            self.cancel(why);
        }
    }

    pub(super) fn is_waiting(&self) -> bool {
        matches!(*self.cancellation.borrow(), Some(Cancellation::WaitingForChildren | Cancellation::Waiting))
    }

    pub(super) fn check_held(&self) -> Result<(), Error> {
        match &lock(&self.now).state {
            State::Held => Ok(()),
            State::Ending => Err(Error::Invalid("the handler has already returned".into())),
            State::Lost(_) if *self.cancellation.borrow() == Some(Cancellation::Waiting) => Err(Error::Waiting),
            State::Lost(_) if self.is_waiting() => Err(Error::WaitingForChildren),
            State::Lost(why) => Err(Error::LostClaim(Box::new(Refusal {
                code: Code::NotFound,
                reason: None,
                status: 404,
                detail: format!("the claim was lost: {why}"),
                field_errors: Vec::new(),
                request_id: None,
                retry_after: None,
            }))),
        }
    }

    /// Says that the claim is about to be reported or released. Fails, and says why, when it was lost before: nothing is to be sent then.
    pub(super) fn begin_end(&self) -> Result<(), String> {
        let mut now = lock(&self.now);
        if let State::Lost(why) = &now.state {
            return Err(why.clone());
        }
        now.state = State::Ending;
        Ok(())
    }
}
