//! Warns of or abandons the handlers that keep running after their claim is lost. Only a handler that blocks its thread can do that.

use std::sync::{Mutex, MutexGuard};
use std::time::Duration;

use tokio::task::{AbortHandle, JoinHandle};
use tokio::time::timeout;

use super::claim::Claim;
use super::lock;
use crate::Error;
use crate::throttle::Throttle;

const CHECK_INTERVAL: Duration = Duration::from_secs(5);
const STILL_RUNNING: &str = "the handler is still running after its cancellation";

pub(super) struct Watchdog {
    max_abandoned_handlers: usize,
    /// The abandoned handlers with their job IDs.
    left_running: Mutex<Vec<(String, AbortHandle)>>,
    occupies_slot: Throttle,
    abandoned: Throttle,
}

impl Watchdog {
    pub(super) fn new(max_abandoned_handlers: u32) -> Self {
        Self {
            max_abandoned_handlers: max_abandoned_handlers as usize,
            left_running: Mutex::default(),
            occupies_slot: Throttle::default(),
            abandoned: Throttle::default(),
        }
    }

    /// Fails if an abandoned handler is still running, and logs an error for each.
    pub(super) fn check_none_running(&self) -> Result<(), Error> {
        let running = self.still_running();
        for (job_id, _) in running.iter() {
            tracing::error!(job_id, "the worker stops while the abandoned handler of this job continues");
        }
        if running.is_empty() { Ok(()) } else { Err(Error::NotDrained) }
    }

    fn still_running(&self) -> MutexGuard<'_, Vec<(String, AbortHandle)>> {
        let mut running = lock(&self.left_running);
        running.retain(|(_, handler)| !handler.is_finished());
        running
    }

    /// Aborts a handler and waits until it has ended or is abandoned. Returns its result if it finished without being dropped.
    pub(super) async fn stop<T>(&self, claim: &Claim, mut handler: JoinHandle<T>) -> Option<T> {
        handler.abort();
        loop {
            if let Ok(ended) = timeout(CHECK_INTERVAL, &mut handler).await {
                return ended.ok();
            }
            let (job_id, Some(cause)) = (&claim.job.job_id, claim.why_lost()) else { continue };
            if self.still_running().len() < self.max_abandoned_handlers {
                if self.abandoned.is_due() {
                    tracing::warn!(job_id, cause, "{STILL_RUNNING}, so it was abandoned and its slot is free");
                }
                claim.abandon();
                self.still_running().push((job_id.clone(), handler.abort_handle()));
                return None;
            }
            if self.occupies_slot.is_due() {
                tracing::warn!(job_id, cause, "{STILL_RUNNING} and occupies a slot; set or raise max_abandoned_handlers to free it");
            }
        }
    }
}
