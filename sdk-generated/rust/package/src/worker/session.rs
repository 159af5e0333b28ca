use std::any::Any;
use std::pin::pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use futures_util::FutureExt;
use tokio::sync::{Semaphore, mpsc, watch};
use tokio::task::{JoinError, JoinHandle};
use tokio::time::{Instant, sleep, sleep_until, timeout};

use super::claim::{Cancellation, Claim, ClaimedJob};
use super::heartbeats::{Heartbeats, Kept};
use super::log::uploading;
use super::outcome::{Outcome, Report, cut};
use super::pipeline::{ClaimSize, Pipeline, WAIT_MAX};
use super::reports::{Fate, Reports};
use super::steps::StepStore;
use super::watchdog::Watchdog;
use super::{Event, Options};
use crate::message::request_id;
use crate::models::{ClaimJobRequest, ClaimNext, Job};
use crate::transport::up_to;
use crate::{Client, Error, Refusal};

/// Each release is a request with its own connection, and up to 1,000 waiting jobs are released together.
const CONCURRENT_RELEASES_MAX: usize = 16;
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
    pipeline: Pipeline,
    releases: Semaphore,
    /// Has a receiver for each task that holds a claim.
    tasks: watch::Sender<()>,
    watchdog: Watchdog,
    /// Has a receiver for each handler that the worker waits for.
    handlers: watch::Sender<()>,
    phase: watch::Sender<Phase>,
    events: mpsc::UnboundedSender<Event>,
    was_answered: AtomicBool,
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
        let reports = Reports::new(&client, &options, lease);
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
            pipeline,
            releases: Semaphore::new(CONCURRENT_RELEASES_MAX),
            tasks: watch::Sender::new(()),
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
        let claim = async {
            claimed = this.claim_until_closed().await;
            Phase::Closing.begin(&this.phase);
        };
        let release_waiting = async {
            this.reached(Phase::Closing).await;
            this.hand_back(this.pipeline.take_waiting());
        };
        let work = async {
            tokio::join!(claim, release_waiting);
            this.tasks.closed().await;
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
        let mut backlog = false;
        while let Some(size) = self.until_closed(self.pipeline.next_claim(backlog)).await {
            let sent = Instant::now();
            let claims = self.claim(request_id(), self.options.wait_seconds, size, sent).await?;
            backlog = claims.len() > size.now;
            if claims.is_empty() && size.now > 0 {
                sleep_until(sent + EMPTY_CLAIMS_APART_MIN).await;
            }
            self.pipeline.admit(claims).into_iter().for_each(|claim| self.start(claim));
            if self.options.prefetch.is_none() && self.pipeline.has_waiting() {
                let this = Arc::clone(self);
                tokio::spawn(async move {
                    sleep(WAIT_MAX).await;
                    this.hand_back(this.pipeline.take_overdue());
                });
            }
        }
        Ok(())
    }

    fn request(&self, request_id: &str, wait_seconds: u32, size: ClaimSize) -> ClaimJobRequest {
        let unless_zero = |jobs: usize| (jobs > 0).then_some(jobs as i32);
        let request = ClaimJobRequest::new(&self.options.queues, &self.options.label)
            .lease_seconds(self.options.lease_seconds as i32)
            .wait_seconds(wait_seconds as i32)
            .request_id(request_id);
        ClaimJobRequest { max_jobs: unless_zero(size.now), max_jobs_ahead: unless_zero(size.ahead), ..request }
    }

    /// Repeats one claim until it is answered: an answer that was lost must not strand the jobs in it. They may have been given as early as `sent`.
    /// It answers no jobs when the worker closes.
    async fn claim(self: &Arc<Self>, id: String, wait_seconds: u32, size: ClaimSize, sent: Instant) -> Result<Vec<Kept>, Error> {
        // The server does not wait for jobs that are claimed ahead.
        let wait = Duration::from_secs(if size.now > 0 { wait_seconds.into() } else { 0 });
        // A job may be given at the start of a wait as well as at its end, so no wait excuses more than half of the lease.
        let late_after = (wait + self.lease / 3).min(self.lease / 2);
        while let Some(answer) = self.until_closed(self.client.claim_job(self.request(&id, wait_seconds, size))).await {
            let was_answered = self.was_answered.fetch_or(answer.is_ok(), Ordering::Relaxed);
            match answer {
                Ok(answer) if self.options.require_fencing && answer.fencing_enforced != Some(true) => {
                    self.hand_back(self.keep_all(answer.jobs, false));
                    return Err(Error::UnfencedServer);
                }
                Ok(answer) => return Ok(self.keep_all(answer.jobs, sent.elapsed() > late_after)),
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
        match self.client.claim_job(self.request(&id, 0, ClaimSize::ONE)).await {
            Ok(answer) => self.hand_back(self.keep_all(answer.jobs, false)),
            Err(error) => tracing::debug!(%error, "could not ask for the jobs of the last claim, their leases will run out"),
        }
        Ok(Vec::new())
    }

    /// Releases claims whose handlers have not started.
    fn hand_back(self: &Arc<Self>, claims: Vec<Kept>) {
        for claim in claims {
            let this = Arc::clone(self);
            self.spawn(async move {
                let _permit = this.releases.acquire().await;
                claim.lose_if_expired();
                this.release(claim, None).await;
            });
        }
    }

    /// Spawns a task that shutdown waits for.
    fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) {
        let running = self.tasks.subscribe();
        tokio::spawn(task.map(move |()| drop(running)));
    }

    fn keep_all(&self, jobs: Vec<Job>, late: bool) -> Vec<Kept> {
        jobs.into_iter().map(|job| self.keep(job, late)).collect()
    }

    /// Starts the heartbeats of a claim. A `late` claim may be much older than its response.
    fn keep(&self, job: Job, late: bool) -> Kept {
        let first_heartbeat_in = if late { Duration::ZERO } else { self.lease / 3 };
        let store = StepStore::Server(self.handler_client.clone());
        self.heartbeats.keep(Claim::new(job, &self.options.label, self.lease, store), first_heartbeat_in)
    }

    /// Starts a job that has a slot.
    fn start(self: &Arc<Self>, claim: Kept) {
        self.spawn(Arc::clone(self).fill(claim));
    }

    fn leave_slot(self: &Arc<Self>) {
        if let Some(next) = self.pipeline.pass_slot() {
            self.start(next);
        }
    }

    /// Works on a job, and on each job that a report claims for the same slot.
    async fn fill(self: Arc<Self>, first: Kept) {
        let mut next = Some(first);
        while let Some(claim) = next {
            let outcome = self.attempt(&claim).await;
            // A crash would make a job on its last attempt dead, and releases cannot share a request.
            let is_queued = outcome.as_ref().is_some_and(Outcome::is_result) && !claim.is_last_attempt() && self.pipeline.queues_reports();
            let mut end = pin!(self.end(claim, outcome, !is_queued && !self.pipeline.has_waiting()));
            // The report is sent even while the queue is full, but keeps its slot until there is room.
            tokio::select! {
                biased;
                _pending = self.pipeline.queue_report(), if is_queued => {
                    self.leave_slot();
                    end.await;
                    return;
                }
                claimed = &mut end => next = claimed,
            }
        }
        self.leave_slot();
    }

    /// Runs the handler and uploads its log. Returns `None` if the handler was cancelled or did not start.
    async fn attempt(&self, claim: &Arc<Claim>) -> Option<Outcome> {
        // After the process was suspended, a slot can become free before any heartbeat has detected the loss.
        claim.lose_if_expired();
        // The answer and the closing may have crossed.
        if !self.is_claiming() || claim.is_lost() {
            return None;
        }
        let started = Instant::now();
        let outcome = uploading(&self.client, &self.options.label, claim, self.handle(claim)).await;
        self.pipeline.record_run(started.into_std());
        // Even after a cancellation: the next attempt would repeat the work of an invalid step.
        outcome.map_or_else(|| claim.steps.fatal_outcome(), |outcome| Some(claim.final_outcome(outcome)))
    }

    /// Reports the outcome or releases the claim. Returns the job that the report claimed, if any.
    async fn end(self: &Arc<Self>, claim: Kept, outcome: Option<Outcome>, claim_next: bool) -> Option<Kept> {
        match outcome {
            None => self.release(claim, None).await,
            Some(Outcome(Report::Postponement { delay_seconds })) => self.release(claim, Some(delay_seconds)).await,
            Some(outcome) => match claim.begin_end() {
                Ok(()) => return self.report(claim, outcome, claim_next).await,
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

    /// With `claim_next`, returns the next job for the slot, unless the worker is closing.
    async fn report(self: &Arc<Self>, claim: Kept, outcome: Outcome, claim_next: bool) -> Option<Kept> {
        let next_id = (claim_next && self.is_claiming()).then(request_id);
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
            return next.map(|job| self.keep(*job, sent.elapsed() > self.lease / 3));
        }
        // Nobody heard the answer: ask under the same id, which claims a job if the report did not. A refusal the next claim will hear too.
        self.claim(next_id?, 0, ClaimSize::ONE, sent).await.ok()?.pop()
    }

    async fn release(&self, claim: Kept, delay_seconds: Option<i32>) {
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
    async fn until_closed<T>(&self, work: impl IntoFuture<Output = T>) -> Option<T> {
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
