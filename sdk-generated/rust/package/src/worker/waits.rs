//! Sleeps and waits for signals.

use std::mem;
use std::time::Duration;

use serde::de::DeserializeOwned;

use super::steps::INVALID_STEP;
use super::{ClaimedJob, Outcome};
use crate::error::{causes, in_range};
use crate::models::{SignalState, Step, WaitInStepRequest};
use crate::{BoxError, Error, SignalError, Timestamp, signal};

const WAIT_MILLISECONDS_MAX: u128 = 3_650 * 86_400_000;

impl ClaimedJob {
    /// Sleeps without occupying a worker. The duration is rounded up to milliseconds and is at most 3,650 days. Only the job's first call with
    /// this name sets the wake time. Names, retries and running steps are as for [`children`](Self::children).
    ///
    /// # Errors
    ///
    /// [`Error::Waiting`] until the wake time: the claim has been released without using an attempt. Return that error. At the wake time, the
    /// handler runs again from its start.
    ///
    /// [`Error::InvalidStep`] if the job has another kind of step with this name, and [`Error::Invalid`] if the duration is too long. The other
    /// errors are those of [`step`](Self::step).
    pub async fn sleep(&self, name: &str, duration: Duration) -> Result<(), Error> {
        self.wait(self.wait_request(name).duration_milliseconds(milliseconds(duration)?)).await.map(drop)
    }

    /// Like [`sleep`](Self::sleep), until a time on the database's clock. For a time in the past, the call returns immediately.
    ///
    /// # Errors
    ///
    /// Those of [`sleep`](Self::sleep), and [`Error::InvalidStep`] if the time is over 3,650 days from now.
    pub async fn sleep_until(&self, name: &str, time: Timestamp) -> Result<(), Error> {
        self.wait(self.wait_request(name).until(time)).await.map(drop)
    }

    /// Returns the value that [`Client::send_signal`](crate::Client::send_signal) sent to this job under this name. Until the signal arrives, the
    /// job waits as in [`sleep`](Self::sleep). Every attempt gets the same value, or the same timeout.
    ///
    /// The value is decoded like a typed result. Use `()` to ignore the value, and [`Object`](crate::Object) to accept any value.
    ///
    /// # Errors
    ///
    /// [`Error::SignalTimeout`] if the timeout passed first, and [`Error::InvalidSignal`] if the value is not a `T`. The handler can continue
    /// after either. If the handler returns either, the job becomes dead, because a retry would get the same error.
    ///
    /// The other errors are those of [`sleep`](Self::sleep).
    pub async fn wait_for_signal<T: DeserializeOwned>(&self, name: &str, timeout: Duration) -> Result<T, Error> {
        let step = self.wait(self.wait_request(name).duration_milliseconds(milliseconds(timeout)?).signal(true)).await?;
        match step.signal {
            Some(SignalState::Received) => signal::decode(step.value.as_ref()).map_err(|why| SignalError::invalid(name, &why)),
            Some(SignalState::TimedOut) => Err(SignalError::timeout(name)),
            other => Err(self.claim().steps.fail(INVALID_STEP, format!("the wait for signal {name} ended in the unknown state {other:?}"))),
        }
    }

    fn wait_request(&self, name: &str) -> WaitInStepRequest {
        WaitInStepRequest::new(&self.claim().steps.label, self.fencing_token(), name)
    }

    /// Returns the stored step once its wait has ended.
    async fn wait(&self, request: WaitInStepRequest) -> Result<Step, Error> {
        let (claim, steps) = (self.claim(), &self.claim().steps);
        let reservation = steps.reserve(&request.name)?;
        let saved = steps.when_release_is_allowed(claim, steps.save_wait(claim, &request)).await?;
        if saved.waiting {
            return Err(Error::Waiting);
        }
        mem::forget(reservation);
        Ok(saved.step)
    }
}

fn milliseconds(duration: Duration) -> Result<u64, Error> {
    let milliseconds = duration.as_nanos().div_ceil(1_000_000);
    in_range("the milliseconds of a wait", milliseconds, 0..=WAIT_MILLISECONDS_MAX).map(|()| milliseconds as u64)
}

/// Returns the dead outcome if a handler's error comes from a signal's timeout or value, or else the error.
pub(super) fn dead_after_signal_error(error: BoxError) -> Result<Outcome, BoxError> {
    let outcome = causes(&*error).find_map(|cause| cause.downcast_ref::<SignalError>()).map(|signal| Outcome::fatal(signal.reason, &signal.message));
    outcome.ok_or(error)
}
