//! Estimates from the handlers' durations how many jobs a worker should claim ahead.

use std::time::{Duration, Instant};

pub(super) const WINDOW_MAX: usize = 1_000;
/// The window is the number of jobs that the slots finish in this time.
const WORK_AHEAD: Duration = Duration::from_millis(100);
/// The window is also at most the number of jobs that did finish in about this time, so it grows gradually, and shrinks when the slots are stuck.
const RECENT: Duration = Duration::from_millis(500);
const WEIGHT_OF_LATEST: f64 = 1.0 / 16.0;
const RUNS_MIN: u32 = 8;

/// Reads no clock: the caller passes the current time.
pub(super) struct Window {
    concurrency: u32,
    mean_seconds: Option<f64>,
    /// The decayed count of runs at `updated`.
    recent: f64,
    updated: Instant,
    /// Since the start or the last close.
    runs: u32,
}

impl Window {
    pub(super) fn new(concurrency: u32, now: Instant) -> Self {
        Self { concurrency, mean_seconds: None, recent: 0.0, updated: now, runs: 0 }
    }

    pub(super) fn jobs(&self, now: Instant) -> usize {
        let ahead = WORK_AHEAD.as_secs_f64();
        let Some(mean) = self.mean_seconds.filter(|mean| self.runs >= RUNS_MIN && *mean < ahead) else { return 0 };
        WINDOW_MAX.min(self.recent_at(now).min(f64::from(self.concurrency) * ahead / mean) as usize)
    }

    pub(super) fn record_run(&mut self, duration: Duration, now: Instant) {
        let seconds = duration.as_secs_f64();
        self.mean_seconds = Some(self.mean_seconds.map_or(seconds, |mean| mean + (seconds - mean) * WEIGHT_OF_LATEST));
        (self.recent, self.updated) = (self.recent_at(now) + 1.0, now);
        self.runs = self.runs.saturating_add(1);
    }

    /// Sets the window to 0 until enough handlers have run again.
    pub(super) fn close(&mut self) {
        (self.recent, self.runs) = (0.0, 0);
    }

    fn recent_at(&self, now: Instant) -> f64 {
        self.recent * (-now.duration_since(self.updated).div_duration_f64(RECENT)).exp()
    }
}
