//! Counts a worker's waiting jobs, busy slots and pending reports, and derives the size of the next claim.

use std::collections::VecDeque;
use std::sync::Mutex;
use std::time::{Duration, Instant};

use tokio::sync::{Notify, Semaphore, SemaphorePermit};

use super::heartbeats::Kept;
use super::window::{WINDOW_MAX, Window};
use super::{Options, lock};

/// How long a job may wait for a slot if the prefetch is adaptive.
pub(super) const WAIT_MAX: Duration = Duration::from_secs(1);
/// Waiting jobs and pending reports together fill at most this many windows, so a slow server makes the worker claim less.
const WINDOWS_HELD: usize = 3;

/// A size of `None` is adaptive.
pub(super) struct Pipeline {
    concurrency: usize,
    prefetch: Option<usize>,
    max_pending_reports: Option<usize>,
    report_capacity: usize,
    report_queue: Semaphore,
    state: Mutex<State>,
    /// Notified when the next claim may have become possible.
    changed: Notify,
}

struct State {
    busy: usize,
    /// In the order of their claims, each with its time of arrival. Empty unless all slots are busy.
    waiting: VecDeque<(Kept, Instant)>,
    window: Window,
}

/// How many jobs a claim requests.
#[derive(Clone, Copy)]
pub(super) struct ClaimSize {
    /// For free slots.
    pub(super) now: usize,
    pub(super) ahead: usize,
}

impl ClaimSize {
    pub(super) const ONE: Self = Self { now: 1, ahead: 0 };
}

/// A place in the report queue, which is free again when this is dropped.
pub(super) struct PendingReport<'a> {
    _place: Option<SemaphorePermit<'a>>,
    changed: &'a Notify,
}

impl Drop for PendingReport<'_> {
    fn drop(&mut self) {
        // The claiming task runs on this thread, so it wakes only after the permit is returned.
        self.changed.notify_one();
    }
}

impl Pipeline {
    pub(super) fn new(options: &Options) -> Self {
        let concurrency = options.concurrency as usize;
        let max_pending_reports = options.max_pending_reports.map(|reports| reports as usize);
        let report_capacity = max_pending_reports.unwrap_or(concurrency + WINDOWS_HELD * WINDOW_MAX);
        Self {
            concurrency,
            prefetch: options.prefetch.map(|jobs| jobs as usize),
            max_pending_reports,
            report_capacity,
            report_queue: Semaphore::new(report_capacity),
            state: Mutex::new(State { busy: 0, waiting: VecDeque::new(), window: Window::new(options.concurrency, Instant::now()) }),
            changed: Notify::new(),
        }
    }

    /// Waits until a claim is worth a request. Without a `backlog` on the server, that takes a free slot.
    pub(super) async fn next_claim(&self, backlog: bool) -> ClaimSize {
        loop {
            if let Some(size) = self.claim_size().filter(|size| size.now > 0 || backlog) {
                return size;
            }
            self.changed.notified().await;
        }
    }

    fn claim_size(&self) -> Option<ClaimSize> {
        let state = lock(&self.state);
        let held = state.busy + state.waiting.len();
        let window = state.window.jobs(Instant::now());
        let (limit, room_min) = match self.prefetch {
            Some(prefetch) => (self.concurrency + prefetch, 1),
            None => {
                let pending = if self.max_pending_reports.is_some() { 0 } else { self.report_capacity - self.report_queue.available_permits() };
                let limit = (self.concurrency + WINDOWS_HELD * window).saturating_sub(pending).min(self.concurrency + window);
                (limit, (window / 2).max(1))
            }
        };
        let room = limit.saturating_sub(held);
        let now = self.concurrency.saturating_sub(held).min(room);
        (room >= room_min).then(|| ClaimSize { now, ahead: (room - now).min(WINDOW_MAX) })
    }

    /// Gives the free slots to the first claims, and returns those claims. The others wait.
    pub(super) fn admit(&self, mut claims: Vec<Kept>) -> Vec<Kept> {
        let (mut state, now) = (lock(&self.state), Instant::now());
        let starting = claims.len().min(self.concurrency - state.busy);
        state.busy += starting;
        state.waiting.extend(claims.drain(starting..).map(|claim| (claim, now)));
        claims
    }

    /// Passes a slot to the first waiting claim and returns that claim, or else frees the slot.
    pub(super) fn pass_slot(&self) -> Option<Kept> {
        let mut state = lock(&self.state);
        let next = state.waiting.pop_front();
        if next.is_none() {
            state.busy -= 1;
        }
        self.changed.notify_one();
        next.map(|(claim, _)| claim)
    }

    pub(super) fn has_waiting(&self) -> bool {
        !lock(&self.state).waiting.is_empty()
    }

    pub(super) fn take_waiting(&self) -> Vec<Kept> {
        lock(&self.state).waiting.drain(..).map(|(claim, _)| claim).collect()
    }

    /// Removes the claims that have waited for [`WAIT_MAX`], and closes the window if there are any.
    pub(super) fn take_overdue(&self) -> Vec<Kept> {
        let (mut state, now) = (lock(&self.state), Instant::now());
        let overdue = state.waiting.partition_point(|(_, arrived)| *arrived + WAIT_MAX <= now);
        if overdue > 0 {
            state.window.close();
        }
        state.waiting.drain(..overdue).map(|(claim, _)| claim).collect()
    }

    pub(super) fn record_run(&self, started: Instant) {
        let now = Instant::now();
        lock(&self.state).window.record_run(now - started, now);
    }

    /// Whether a result may leave its slot before the server has acknowledged the result.
    pub(super) fn queues_reports(&self) -> bool {
        self.max_pending_reports.unwrap_or_else(|| lock(&self.state).window.jobs(Instant::now())) > 0
    }

    /// Waits for a place in the report queue.
    pub(super) async fn queue_report(&self) -> PendingReport<'_> {
        PendingReport { _place: self.report_queue.acquire().await.ok(), changed: &self.changed }
    }
}
