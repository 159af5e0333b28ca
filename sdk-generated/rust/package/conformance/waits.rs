//! The commands for sleeps and signals of compat-tests/drivers.md.

use std::time::Duration;

use agwp::{BoxError, ClaimedJob, Error, Outcome, Timestamp};
use serde::Deserialize;
use serde_json::json;

use crate::tell;
use crate::typed::Division;

#[derive(Deserialize)]
pub(crate) struct Command {
    #[serde(rename = "do")]
    what: String,
    name: String,
    #[serde(default)]
    milliseconds: i64,
    until_ms: Option<i64>,
    #[serde(default)]
    swallow: bool,
    #[serde(default)]
    uncaught: bool,
}

impl Command {
    /// Returns `None` if the handler continues.
    pub(crate) async fn run(&self, job: &ClaimedJob) -> Result<Option<Outcome>, BoxError> {
        // A `Duration` cannot be negative.
        let duration = Duration::from_millis(self.milliseconds.try_into().unwrap_or(0));
        let slept = |()| json!({"event": "slept"});
        let result = match (self.what.as_str(), self.until_ms) {
            ("sleep", Some(time)) => job.sleep_until(&self.name, Timestamp::from_millisecond(time)?).await.map(slept),
            ("sleep", None) => job.sleep(&self.name, duration).await.map(slept),
            _ => job.wait_for_signal::<Division>(&self.name, duration).await.map(|value| json!({"event": "signalled", "value": value})),
        };
        let mut event = match result {
            Ok(event) => event,
            Err(Error::Waiting) if self.swallow => return Ok(Some(Outcome::passed(""))),
            Err(error @ Error::Waiting) => return Err(error.into()),
            Err(error @ (Error::SignalTimeout(_) | Error::InvalidSignal(_))) if self.uncaught => return Err(error.into()),
            Err(Error::SignalTimeout(_)) => json!({"event": "signal_timeout"}),
            Err(error) => json!({"event": "step_error", "message": error.to_string()}),
        };
        event["job_id"] = job.id().into();
        event["name"] = self.name.as_str().into();
        tell(event);
        Ok(None)
    }
}
