//! Rate limits for warnings.

use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use crate::Error;

const INTERVAL: Duration = Duration::from_secs(60);

/// Allows one warning a minute.
#[derive(Debug, Default)]
pub(crate) struct Throttle(Mutex<Option<Instant>>);

impl Throttle {
    pub(crate) fn is_due(&self) -> bool {
        let mut last = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let is_due = last.is_none_or(|last| last.elapsed() >= INTERVAL);
        if is_due {
            *last = Some(Instant::now());
        }
        is_due
    }

    pub(crate) fn warn_unreachable(&self, error: &Error) {
        if self.is_due() {
            tracing::warn!(%error, "the server is unreachable or busy, retrying");
        }
    }
}
