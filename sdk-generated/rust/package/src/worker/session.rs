use std::any::Any;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use futures_util::future::join_all;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc, watch};
use tokio::task::{JoinError, JoinHandle};
use tokio::time::{Instant, sleep, sleep_until, timeout};

use super::claim::{Cancellation, Claim, ClaimedJob};
use super::heartbeats::{Heartbeats, Kept};
use super::log::uploading;
use super::outcome::{Outcome, Report, cut};
use super::pipeline::Pipeline;
use super::reports::{Fate, Reports};
use super::steps::StepStore;
use super::watchdog::Watchdog;
use super::{Event, Options};
use crate::message::request_id;
use crate::models::{ClaimJobRequest, ClaimNext, Job};
use crate::transport::up_to;
use crate::{Client, Error, Refusal};

const JOBS_PER_CLAIM_MAX: usize = 1_000;
const UNAVAILABLE_PAUSE_MAX: Duration = Duration::from_secs(5);
/// From one claim that brought nothing to the next: a worker that does not let the server wait must not keep it busy.
const EMPTY_CLAIMS_APART_MIN: Duration = Duration::from_millis(100);
const RELEASE_WITHIN: Duration = Duration::from_secs(30);
/// How long cancelled handlers may take before the worker logs that it waits for them.
const CANCEL_WITHIN: Duration = Duration::from_millis(500);
/// How long a handler may take to return after its job has started to wait for children.
const UNWIND_WITHIN: Duration = Duration::from_secs(5);
const DISCARDED: &str = "the outcome was discarded, because the handler may have stopped early for the shutdown; the job will run again";

/// Starts the handler of a job, on the runtime of the user. Its error comes as a text.
pub(super) type Handler = Box<dyn Fn(ClaimedJob) -> JoinHandle<Result<Outcome, String>> + Send + Sync>;

/// What a worker is at. It only goes forward.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Phase {
    Claiming,
    /// Handlers have their grace.
    Closing,
    Cancelling,
}

impl Phase {
    pub(super) fn begin(self, phase: &watch::Sender<Phase>) {
        phase.send_modify(|now| *now = self.max(*now));
    }
}

/// One run of a worker, on its own thread.
pub(super) struct Session {
    client: Client,
    /// For the steps of handlers. A connection runs on the runtime that opened it, so heartbeats must not share these.
    handler_client: Client,
    options: Options,
    lease: Duration,
    handler: Handler,
    heartbeats: Arc<Heartbeats>,
    reports: Reports,
    /// A permit for each job that may yet be claimed.
    slots: Arc<Semaphore>,
    pipeline: Option<Pipeline>,
    watchdog: Watchdog,
    /// Has a receiver for each handler that the worker waits for.
    handlers: watch::Sender<()>,
    phase: watch::Sender<Phase>,
    events: mpsc::UnboundedSender<Event>,
    was_answered: AtomicBool,
}

/// A job that the worker was given.
pub(super) struct Received {
    job: Job,
    /// Whether its claim may be much older than the answer.
    late: bool,
}

/// An outcome on its way. A worker that ends drops the task that reports it, and the listener is to hear of that.
struct Unanswered<'a> {
    session: &'a Session,
    job: Arc<Job>,
    outcome: Option<Outcome>,
}

impl Drop for Unanswered<'_> {
    fn drop(&mut self) {
        if let Some(outcome) = self.outcome.take() {
            self.session.tell(Event::Unknown(Arc::clone(&self.job), outcome));
        }
    }
}

impl Session {
    pub(super) fn new(
        client: &Client,
        options: Options,
        handler: Handler,
        phase: watch::Sender<Phase>,
        events: mpsc::UnboundedSender<Event>,
    ) -> Self {
        let (handler_client, client) = (client.clone(), client.with_own_connections().lenient());
        let lease = Duration::from_secs(options.lease_seconds.into());
        let heartbeats = Arc::new(Heartbeats::new(client.clone(), lease));
        let reports = Reports::new(&client, &options.label, lease);
        let slots = Arc::new(Semaphore::new((options.concurrency + options.prefetch) as usize));
        let pipeline = Pipeline::new(&options);
        let watchdog = Watchdog::new(options.max_abandoned_handlers);
        Self {
            client,
            handler_client,
            options,
            lease,
            handler,
            heartbeats,
            reports,
            slots,
            pipeline,
            watchdog,
            handlers: watch::Sender::new(()),
            phase,
            events,
            was_answered: AtomicBool::new(false),
        }
    }

    pub(super) async fn run(self) -> Result<(), Error> {
        let this = Arc::new(self);
        tokio::spawn(Arc::clone(&this.heartbeats).run());
        let mut claimed = Ok(());
        let work = async {
            claimed = this.claim_until_closed().await;
            Phase::Closing.begin(&this.phase);
            this.slots.acquire_many(this.options.concurrency + this.options.prefetch).await.ok();
            if let Some(pipeline) = &this.pipeline {
                pipeline.flush().await;
            }
        };
        let drained = tokio::select! {
            () = work => Ok(()),
            () = this.overdue() => Err(Error::NotDrained),
        };
        this.heartbeats.give_up();
        claimed.and(drained).and(this.watchdog.check_none_running()).inspect_err(|error| this.log_stop(error))
    }

    fn log_stop(&self, error: &Error) {
        let code = error.refusal().map(|refusal| format!(" ({}, HTTP {})", refusal.code, refusal.status)).unwrap_or_default();
        tracing::error!("worker {} stopped: {}{code}", self.options.label, self.client.transport.mask(&error.to_string()));
    }

    /// Cancels the handlers when their grace is over, waits for them, and ends when their claims should have ended.
    async fn overdue(&self) {
        self.reached(Phase::Closing).await;
        timeout(self.options.grace, self.reached(Phase::Cancelling)).await.ok();
        Phase::Cancelling.begin(&self.phase);
        if timeout(CANCEL_WITHIN, self.handlers.closed()).await.is_err() {
            let (label, count) = (&self.options.label, self.handlers.receiver_count());
            tracing::warn!("worker {label} is waiting for {count} cancelled handlers to return, and keeps renewing their leases");
            self.handlers.closed().await;
        }
        sleep(RELEASE_WITHIN).await;
    }

    async fn claim_until_closed(self: &Arc<Self>) -> Result<(), Error> {
        while let Some(slots) = self.until_closed(self.free_slots()).await {
            let sent = Instant::now();
            let jobs = self.claim(self.request(request_id(), self.options.wait_seconds, slots.len()), sent).await?;
            if jobs.is_empty() {
                sleep_until(sent + EMPTY_CLAIMS_APART_MIN).await;
            }
            for (job, slot) in jobs.into_iter().zip(slots) {
                tokio::spawn(Arc::clone(self).fill(slot, job));
            }
        }
        Ok(())
    }

    /// Waits for one, and takes all that are free.
    async fn free_slots(&self) -> Vec<OwnedSemaphorePermit> {
        let first = Arc::clone(&self.slots).acquire_owned().await.ok();
        first.into_iter().chain(std::iter::from_fn(|| Arc::clone(&self.slots).try_acquire_owned().ok())).take(JOBS_PER_CLAIM_MAX).collect()
    }

    fn request(&self, request_id: String, wait_seconds: u32, jobs_max: usize) -> ClaimJobRequest {
        ClaimJobRequest::new(&self.options.queues, &self.options.label)
            .lease_seconds(self.options.lease_seconds as i32)
            .wait_seconds(wait_seconds as i32)
            .max_jobs(jobs_max as i32)
            .request_id(request_id)
    }

    /// Repeats one claim until it is answered: an answer that was lost must not strand the jobs in it. They may have been given as early as `sent`.
    /// It answers no jobs when the worker closes.
    async fn claim(&self, request: ClaimJobRequest, sent: Instant) -> Result<Vec<Received>, Error> {
        let wait = Duration::from_secs(request.wait_seconds.unwrap_or(0).unsigned_abs().into());
        // A job may be given at the start of a wait as well as at its end, so no wait excuses more than half of the lease.
        let late_after = (wait + self.lease / 3).min(self.lease / 2);
        while let Some(answer) = self.until_closed(self.client.claim_job(request.clone())).await {
            let was_answered = self.was_answered.fetch_or(answer.is_ok(), Ordering::Relaxed);
            match answer {
                Ok(answer) if self.options.require_fencing && answer.fencing_enforced != Some(true) => {
                    self.hand_back(answer.jobs).await;
                    return Err(Error::UnfencedServer);
                }
                Ok(answer) => return Ok(answer.jobs.into_iter().map(|job| Received { job, late: sent.elapsed() > late_after }).collect()),
                // A proxy has no route while its servers are replaced; before the first answer the URL is more likely wrong.
                Err(error) if error.is_transient() || was_answered && error.refusal().is_some_and(Refusal::is_page_of_proxy) => {
                    let pause = error.pause() + up_to(UNAVAILABLE_PAUSE_MAX);
                    self.heartbeats.unreachable.warn_unreachable(&error);
                    self.tell(Event::Unavailable(error));
                    self.until_closed(sleep(pause)).await;
                }
                Err(refused) => return Err(refused),
            }
        }
        // The claim that was broken off may have been given jobs. Asked again under its id the server names them.
        match self.client.claim_job(request.wait_seconds(0)).await {
            Ok(answer) => self.hand_back(answer.jobs).await,
            Err(error) => tracing::debug!(%error, "could not ask for the jobs of the last claim, their leases will run out"),
        }
        Ok(Vec::new())
    }

    async fn hand_back(&self, jobs: Vec<Job>) {
        join_all(jobs.into_iter().map(|job| self.release(self.keep(Received { job, late: false }), None))).await;
    }

    fn keep(&self, received: Received) -> Kept {
        let first_heartbeat_in = if received.late { Duration::ZERO } else { self.lease / 3 };
        let store = StepStore::Server(self.handler_client.clone());
        self.heartbeats.keep(Claim::new(received.job, &self.options.label, self.lease, store), first_heartbeat_in)
    }

    /// Works on a job, and on each that comes with the answer to a report.
    async fn fill(self: Arc<Self>, slot: OwnedSemaphorePermit, first: Received) {
        if let Some(pipeline) = &self.pipeline {
            return pipeline.work(&self, self.keep(first), slot).await;
        }
        let mut next = Some(first);
        while let Some(received) = next {
            let claim = self.keep(received);
            let outcome = self.attempt(&claim).await;
            next = self.end(claim, outcome).await;
        }
    }

    /// Runs the handler and uploads its log. Returns `None` if the handler was cancelled or did not start.
    pub(super) async fn attempt(&self, claim: &Arc<Claim>) -> Option<Outcome> {
        // The answer and the closing may have crossed.
        let outcome = if self.is_claiming() { uploading(&self.client, &self.options.label, claim, self.handle(claim)).await } else { None };
        // Even after a cancellation: the next attempt would repeat the work of an invalid step.
        outcome.map_or_else(|| claim.steps.fatal_outcome(), |outcome| Some(claim.final_outcome(outcome)))
    }

    /// Reports the outcome or releases the claim. Returns the job that the report claimed, if any.
    pub(super) async fn end(&self, claim: Kept, outcome: Option<Outcome>) -> Option<Received> {
        match outcome {
            None => self.release(claim, None).await,
            Some(Outcome(Report::Postponement { delay_seconds })) => self.release(claim, Some(delay_seconds)).await,
            Some(outcome) => match claim.begin_end() {
                Ok(()) => return self.report(claim, outcome).await,
                Err(why) => self.end_lost(&claim, why),
            },
        }
        None
    }

    fn end_lost(&self, claim: &Arc<Claim>, why: String) {
        if claim.is_waiting() {
            return self.tell(Event::Released(Arc::clone(&claim.job)));
        }
        self.tell(Event::Lost(Arc::clone(&claim.job), why));
        if claim.was_cancelled() && claim.job.concurrency_key.is_some() {
            self.reports.free_key(Arc::clone(claim));
        }
    }

    /// The worker's boundary: whatever a handler does ends its attempt, never this program, and never in silence. `None` when it was cancelled.
    async fn handle(&self, claim: &Arc<Claim>) -> Option<Outcome> {
        self.tell(Event::Claimed(Arc::clone(&claim.job)));
        if self.options.one_job_only {
            Phase::Closing.begin(&self.phase);
        }
        let _running = self.handlers.subscribe();
        let mut handler = (self.handler)(claim.for_handler());
        let mut was_dropped = false;
        let why = tokio::select! {
            biased;
            () = claim.cancelled() => Cancellation::ClaimLost,
            why = claim.time_out() => why,
            ended = &mut handler => match ended.map_err(JoinError::try_into_panic) {
                Ok(_) if claim.is_waiting() => return None,
                Ok(Ok(outcome)) => return Some(outcome),
                Ok(Err(error)) => return Some(failed(claim, &error)),
                Err(Ok(panic)) => return Some(failed(claim, &format!("panic: {}", text_of(&*panic)))),
                Err(Err(_runtime_was_shut_down)) => {
                    was_dropped = true;
                    Phase::Closing.begin(&self.phase);
                    Cancellation::WorkerClosed
                }
            },
            () = self.reached(Phase::Cancelling) => Cancellation::WorkerClosed,
        };
        claim.cancel(why);
        if claim.is_waiting() && !was_dropped && timeout(UNWIND_WITHIN, &mut handler).await.is_ok() {
            return None;
        }
        let returned = if was_dropped { None } else { self.watchdog.stop(claim, handler).await };
        if why == Cancellation::WorkerClosed && !claim.is_lost() {
            if let Some(outcome) = returned.and_then(Result::ok).filter(|outcome| !outcome.is_retry()) {
                if !claim.observed.load(Ordering::SeqCst) {
                    return Some(outcome);
                }
                tracing::warn!(job_id = claim.job.job_id, "{DISCARDED}");
            }
            // Handed back any earlier, the job would be worked on twice at once.
            claim.let_go().await;
        }
        None
    }

    /// Takes the next job with the answer, unless the worker closes or has a pipeline.
    async fn report(&self, claim: Kept, outcome: Outcome) -> Option<Received> {
        let next_id = (self.pipeline.is_none() && self.is_claiming()).then(request_id);
        let next = next_id.as_ref().map(|id| ClaimNext::new(&self.options.queues).lease_seconds(self.options.lease_seconds as i32).request_id(id));
        let sent = Instant::now();
        let job = Arc::clone(&claim.job);
        let mut unanswered = Unanswered { session: self, job: Arc::clone(&job), outcome: None };
        let fate = self.reports.report(&claim, unanswered.outcome.insert(outcome), next).await;
        let outcome = unanswered.outcome.take()?;
        drop(claim);
        self.tell(match fate {
            Fate::Answered(_) | Fate::Taken => Event::Reported(job, outcome),
            Fate::Lost => Event::Lost(job, "the server refused its outcome: the claim was lost before".into()),
            Fate::Unknown => Event::Unknown(job, outcome),
        });
        if let Fate::Answered(next) = fate {
            return next.map(|job| Received { job: *job, late: sent.elapsed() > self.lease / 3 });
        }
        // Nobody heard the answer: ask under the same id, which claims a job if the report did not. A refusal the next claim will hear too.
        self.claim(self.request(next_id?, 0, 1), sent).await.ok()?.pop()
    }

    pub(super) async fn release(&self, claim: Kept, delay_seconds: Option<i32>) {
        let job = Arc::clone(&claim.job);
        if let Err(why) = claim.begin_end() {
            return self.end_lost(&claim, why);
        }
        match self.reports.release(&claim, delay_seconds).await {
            Fate::Answered(_) | Fate::Taken => self.tell(Event::Released(job)),
            Fate::Lost => self.tell(Event::Lost(job, "the server refused the release: the claim was lost before".into())),
            Fate::Unknown => tracing::warn!(job_id = job.job_id, "no answer to the release, the lease will run out"),
        }
    }

    fn is_claiming(&self) -> bool {
        *self.phase.borrow() == Phase::Claiming
    }

    async fn reached(&self, phase: Phase) {
        self.phase.subscribe().wait_for(|now| *now >= phase).await.ok();
    }

    /// `None` when the worker closes first.
    pub(super) async fn until_closed<T>(&self, work: impl IntoFuture<Output = T>) -> Option<T> {
        tokio::select! {
            biased;
            () = self.reached(Phase::Closing) => None,
            done = work => Some(done),
        }
    }

    /// Nobody hears it once the future of the worker is dropped.
    fn tell(&self, event: Event) {
        self.events.send(event).ok();
    }
}

pub(super) fn failed(claim: &Claim, error: &str) -> Outcome {
    let error = claim.mask(error);
    tracing::warn!(job_id = claim.job.job_id, error, "the handler failed");
    Outcome::retry("handler_failed", cut(&error.replace('\0', "\u{fffd}")))
}

pub(super) fn text_of(panic: &(dyn Any + Send)) -> &str {
    panic.downcast_ref::<String>().map(String::as_str).or(panic.downcast_ref().copied()).unwrap_or("of another type than text")
}
