//! The worker as its user sees it. Handlers run on the user's runtime; all that keeps their claims runs on a thread of its own (ADR-0054).

mod children;
mod claim;
mod heartbeats;
mod log;
mod outcome;
mod pipeline;
mod reports;
mod router;
mod running_steps;
mod session;
mod shared;
mod signals;
mod stack_trace;
mod steps;
pub(crate) mod test_job;
mod test_steps;
mod typed;
mod typed_outcome;
mod waits;
mod watchdog;
mod window;

use std::fmt;
use std::future::poll_fn;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::pin::pin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::Poll;
use std::time::Duration;

use futures_util::FutureExt;
use tokio::runtime::{self, Handle};
use tokio::sync::{mpsc, oneshot, watch};
use tracing::Instrument;

pub use self::claim::{Cancellation, ClaimedJob};
pub use self::log::LogWriter;
pub use self::outcome::{Outcome, Verdict};
pub use self::router::{Next, Router};
use self::session::{Handler, Phase, Session};
pub use self::typed::{Failed, IntoOutcome};
pub use self::typed_outcome::TypedOutcome;
use crate::error::{causes, check_name, in_range};
use crate::models::Job;
use crate::{BoxError, Client, Error};

/// Claims jobs and runs a handler for each, heartbeats meanwhile and reports how it ended.
///
/// Each job is a task on the runtime that [`run`](Self::run) is awaited on. Claims, heartbeats and reports have a thread and connections of their
/// own, so they go on while handlers block or keep every core busy.
///
/// A handler is *cancelled* as futures are: it is dropped where it awaits. That happens when its claim is lost or its job times out, or when the
/// worker closes and its grace is over; nothing is reported of it then. Work that does not await asks [`ClaimedJob::is_cancelled`]. A closing worker
/// still reports the result of a handler that finishes without awaiting or seeing its cancellation.
pub struct Worker(WorkerBuilder);

/// Says how a [`Worker`] works.
#[must_use = "build makes the worker"]
pub struct WorkerBuilder {
    client: Client,
    options: Options,
    on_event: Option<Box<dyn FnMut(Event) + Send>>,
}

#[derive(Debug)]
struct Options {
    label: String,
    queues: Vec<String>,
    lease_seconds: u32,
    wait_seconds: u32,
    concurrency: u32,
    prefetch: Option<u32>,
    max_pending_reports: Option<u32>,
    max_abandoned_handlers: u32,
    log_stack_traces: bool,
    grace: Duration,
    require_fencing: bool,
    one_job_only: bool,
}

/// What a worker did, for logs and progress lines. The job is as it was when claimed.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum Event {
    /// A job was claimed and its handler begins.
    Claimed(Arc<Job>),
    /// The server has taken the outcome: the handler's, or the failure that says why it refused that.
    Reported(Arc<Job>, Outcome),
    /// The claim went back unused, since the worker closes, the handler postponed the job, or the job waits for its children.
    Released(Arc<Job>),
    /// The claim was lost or the job timed out, so the handler was stopped and nothing is reported; the text says why.
    Lost(Arc<Job>, String),
    /// No answer came to the outcome, so whether the server has it is not known; the lease will tell.
    Unknown(Arc<Job>, Outcome),
    /// The server could not be reached for a claim; the worker tries again.
    Unavailable(Error),
}

impl Worker {
    /// Begins a worker for 1 to 32 queues. The label names it beside others of the same principal, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`;
    /// two that run at once need different ones.
    pub fn builder(client: &Client, label: impl Into<String>, queues: impl IntoIterator<Item = impl Into<String>>) -> WorkerBuilder {
        let options = Options {
            label: label.into(),
            queues: queues.into_iter().map(Into::into).collect(),
            lease_seconds: 60,
            wait_seconds: 20,
            concurrency: 1,
            prefetch: None,
            max_pending_reports: None,
            max_abandoned_handlers: 0,
            log_stack_traces: true,
            grace: Duration::from_secs(10),
            require_fencing: false,
            one_job_only: false,
        };
        WorkerBuilder { client: client.clone(), options, on_event: None }
    }

    /// As [`run_until`](Self::run_until), for as long as the future is kept.
    ///
    /// # Errors
    ///
    /// Those of [`run_until`](Self::run_until).
    pub async fn run<F, E>(self, handler: impl Fn(ClaimedJob) -> F + Send + Sync + 'static) -> Result<(), Error>
    where
        F: Future<Output = Result<Outcome, E>> + Send + 'static,
        E: Into<BoxError>,
    {
        self.run_until(handler, std::future::pending::<()>()).await
    }

    /// Claims and works until `stop` is ready, then closes: claims no more, gives its handlers the grace, cancels them and hands their claims back.
    /// It waits without a limit for work that blocks its thread or holds a [`ClaimedJob`], and renews those leases.
    /// When this future is dropped the same happens without a grace, and with nobody waiting for it, if the runtime goes on or is dropped.
    /// `stop` counts from when this future is next polled, which an `on_event` that blocks puts off: until then a report may claim a next job.
    ///
    /// The handler says how the attempt ended. Its error, or its panic, fails the attempt, to be tried again after the server's backoff.
    ///
    /// # Errors
    ///
    /// It closes by itself when the server refuses the claims ([`Error::Refused`]) or the token ([`Error::AccessRefused`]), and with
    /// [`Error::UnfencedServer`] when fencing is required and the server does not check it. A server that cannot be reached is waited for.
    /// [`Error::NotDrained`] means that an abandoned handler is still running, or that a report had no response; such an outcome causes an
    /// [`Event::Unknown`]. Every error is also logged.
    ///
    /// # Panics
    ///
    /// Outside a runtime of tokio, and when the system gives no thread.
    pub async fn run_until<F, E>(self, handler: impl Fn(ClaimedJob) -> F + Send + Sync + 'static, stop: impl IntoFuture) -> Result<(), Error>
    where
        F: Future<Output = Result<Outcome, E>> + Send + 'static,
        E: Into<BoxError>,
    {
        let WorkerBuilder { client, options, on_event } = self.0;
        let closer = CancelsWhenDropped(watch::Sender::new(Phase::Claiming));
        let (events, mut told) = mpsc::unbounded_channel();
        let mut on_event = on_event.unwrap_or_else(|| {
            // Without a listener, no event needs to wake this task.
            told.close();
            Box::new(drop)
        });
        let handler = on_this_runtime(handler, options.log_stack_traces);
        let session = Session::new(&client, options, handler, closer.0.clone(), events);
        let mut ended = on_its_own_thread("agwp-worker", || session.run());
        let mut stop = pin!(stop.into_future().map(drop).fuse());
        loop {
            tokio::select! {
                // All events are told before the end, and `stop` is asked before each.
                biased;
                () = &mut stop => Phase::Closing.begin(&closer.0),
                Some(event) = told.recv() => on_event(event),
                result = &mut ended => {
                    std::iter::from_fn(|| told.try_recv().ok()).for_each(on_event);
                    return result.expect("the thread of the worker does not panic");
                }
            }
        }
    }
}

fn on_this_runtime<F, E>(handler: impl Fn(ClaimedJob) -> F + Send + Sync + 'static, log_stack_traces: bool) -> Handler
where
    F: Future<Output = Result<Outcome, E>> + Send + 'static,
    E: Into<BoxError>,
{
    if log_stack_traces {
        stack_trace::capture_panics();
    }
    let (runtime, handler, parent) = (Handle::current(), Arc::new(handler), tracing::Span::current());
    Box::new(move |job| {
        let span = tracing::info_span!(parent: &parent, "job", job_id = job.id(), attempts = job.attempts());
        let (handler, log) = (Arc::clone(&handler), log_stack_traces.then(|| job.log()));
        let work = async move {
            // Handlers that block follow each other without a gap, and tokio would look at signals and timers only after dozens of them.
            tokio::task::yield_now().await;
            let claim = Arc::clone(job.claim());
            // Called within the task: what it does before its future is the handler's too.
            let ended = catching_panic(async { handler(job).await.map_err(Into::into) }).await;
            // A step in another task must be saved before the claim ends.
            claim.steps.running.until_finished().await;
            let ended = ended.unwrap_or_else(|panic| resume_unwind(panic));
            if ended.is_err() {
                // A runtime that is shutting down has cancelled what the handler awaited, which is no fault of the job. It cancels this too.
                tokio::task::yield_now().await;
            }
            ended.inspect_err(stack_trace::write_error).or_else(waits::dead_after_signal_error).map_err(|error| with_causes(&error))
        };
        runtime.spawn(stack_trace::LOG.scope(log, work).instrument(span))
    })
}

pub(crate) async fn catching_panic<T>(work: impl Future<Output = T>) -> std::thread::Result<T> {
    let mut work = pin!(work);
    poll_fn(|task| catch_unwind(AssertUnwindSafe(|| work.as_mut().poll(task))).map_or_else(|panic| Poll::Ready(Err(panic)), |poll| poll.map(Ok)))
        .await
}

/// Down to an error of this crate, whose text has all that its causes would add.
fn with_causes(error: &BoxError) -> String {
    let told = causes(&**error).position(<dyn std::error::Error>::is::<Error>).map_or(usize::MAX, |ours| ours + 1);
    causes(&**error).take(told).map(ToString::to_string).collect::<Vec<_>>().join(": ")
}

pub(crate) fn on_its_own_thread<F>(name: &str, run: impl FnOnce() -> F + Send + 'static) -> oneshot::Receiver<F::Output>
where
    F: Future<Output: Send + 'static>,
{
    let (end, ended) = oneshot::channel();
    let work = move || {
        let runtime = runtime::Builder::new_current_thread().enable_all().build().expect("the system gives what a runtime needs");
        let result = runtime.block_on(run());
        // Without waiting for the lookup of a host name, which cannot be broken off.
        runtime.shutdown_background();
        end.send(result).ok();
    };
    std::thread::Builder::new().name(name.into()).spawn(work).expect("the system gives a thread");
    ended
}

struct CancelsWhenDropped(watch::Sender<Phase>);

impl Drop for CancelsWhenDropped {
    fn drop(&mut self) {
        Phase::Cancelling.begin(&self.0);
    }
}

impl WorkerBuilder {
    /// For how many seconds a claim is held without a heartbeat; one is sent at each third of it. 1..86400. Defaults to 60.
    pub fn lease_seconds(mut self, seconds: u32) -> Self {
        self.options.lease_seconds = seconds;
        self
    }

    /// For how many seconds the server holds a claim open while there is no job. 0..60. Defaults to 20.
    pub fn wait_seconds(mut self, seconds: u32) -> Self {
        self.options.wait_seconds = seconds;
        self
    }

    /// How many jobs run at once, each as a task of its own. 1..1000. Defaults to 1.
    pub fn concurrency(mut self, jobs: u32) -> Self {
        self.options.concurrency = jobs;
        self
    }

    /// How many claimed jobs may wait for a free slot. 0..1000. By default the worker measures its handlers, claims about 0.1 seconds of work
    /// ahead, and releases a job that has waited for a second.
    ///
    /// The worker renews their leases, starts them in the order of their claims, and releases them on shutdown. With a fixed size, a job waits
    /// without a limit, and no other worker can claim the job, so do not set this for slow handlers.
    pub fn prefetch(mut self, jobs: u32) -> Self {
        self.options.prefetch = Some(jobs);
        self
    }

    /// How many results may await the server's acknowledgement without occupying a slot. 0..1000. By default, up to 3,000 more than the
    /// concurrency while the handlers are fast, and otherwise none. The result of a job's last attempt always keeps its slot.
    ///
    /// The worker renews each lease until the result is acknowledged, and shutdown flushes the pending results. If the process is killed, each of
    /// those jobs uses up an attempt.
    pub fn max_pending_reports(mut self, reports: u32) -> Self {
        self.options.max_pending_reports = Some(reports);
        self
    }

    /// How many handlers may keep running without a slot. 0..1000. Defaults to 0.
    ///
    /// A handler is abandoned if it still blocks its thread 5 seconds after its job timed out or its claim was lost. It keeps that thread of your
    /// runtime. Shutdown does not wait for it, and ends with [`Error::NotDrained`] if it is still running.
    pub fn max_abandoned_handlers(mut self, handlers: u32) -> Self {
        self.options.max_abandoned_handlers = handlers;
        self
    }

    /// Whether a handler's failure is written to the job's log: an error with its causes, and a panic with its backtrace. Defaults to `true`.
    ///
    /// For the backtrace, the worker adds to the process's panic hook. The previous hook still runs.
    pub fn log_stack_traces(mut self, enabled: bool) -> Self {
        self.options.log_stack_traces = enabled;
        self
    }

    /// How long a worker that closes lets its handlers run before it cancels them. Defaults to 10 seconds.
    pub fn grace(mut self, grace: Duration) -> Self {
        self.options.grace = grace;
        self
    }

    /// Works only on servers that say they check fencing tokens: on another the worker hands back what it was
    /// given and ends with [`Error::UnfencedServer`]. Defaults to `false`: the token is sent anyhow.
    pub fn require_fencing(mut self, required: bool) -> Self {
        self.options.require_fencing = required;
        self
    }

    /// Who hears what the worker does. It is called by the future of [`Worker::run`], one event after the other, and holds up no heartbeat.
    /// Events wait for it in memory, with their jobs, so it must keep up with those. Defaults to nobody.
    pub fn on_event(mut self, listener: impl FnMut(Event) + Send + 'static) -> Self {
        self.on_event = Some(Box::new(listener));
        self
    }

    /// For the test kit: it closes as its first handler begins, and waits for that as long as it takes.
    pub(crate) fn one_job_only(mut self) -> Self {
        self.options.one_job_only = true;
        self.grace(Duration::MAX)
    }

    /// Makes the worker; [`Worker::run`] starts it.
    ///
    /// # Errors
    ///
    /// [`Error::Invalid`] when the label, a queue or an option is out of its range; the text says which.
    pub fn build(self) -> Result<Worker, Error> {
        let options = &self.options;
        check_name("label", &options.label, ". _ : / @ -")?;
        if !(1..=32).contains(&options.queues.len()) {
            return Err(Error::Invalid(format!("there must be 1..32 queues, got {}", options.queues.len())));
        }
        options.queues.iter().try_for_each(|queue| check_name("a queue", queue, ". _ : -"))?;
        in_range("lease_seconds", options.lease_seconds, 1..=86_400)?;
        in_range("wait_seconds", options.wait_seconds, 0..=60)?;
        in_range("concurrency", options.concurrency, 1..=1_000)?;
        in_range("prefetch", options.prefetch.unwrap_or(0), 0..=1_000)?;
        in_range("max_pending_reports", options.max_pending_reports.unwrap_or(0), 0..=1_000)?;
        in_range("max_abandoned_handlers", options.max_abandoned_handlers, 0..=1_000)?;
        Ok(Worker(self))
    }
}

/// No lock of the worker is held while code of its user runs, so none is poisoned in the middle of a change.
pub(crate) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl fmt::Debug for Worker {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.debug_struct("Worker").field("client", &self.0.client).field("options", &self.0.options).finish_non_exhaustive()
    }
}

impl fmt::Debug for WorkerBuilder {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.debug_struct("WorkerBuilder").field("client", &self.client).field("options", &self.options).finish_non_exhaustive()
    }
}
