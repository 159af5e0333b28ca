//! The commands `step` and `children` of compat-tests/drivers.md.

use agwp::models::EnqueueJobRequest;
use agwp::{ClaimedJob, Error, Object};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::tell;

#[derive(Deserialize)]
pub(crate) struct Command {
    name: String,
    value: Option<Object>,
    #[serde(default)]
    jobs: Vec<EnqueueJobRequest>,
    #[serde(default)]
    pub(crate) swallow: bool,
}

impl Command {
    pub(crate) async fn step(&self, job: &ClaimedJob) {
        let mut ran = false;
        let stored = job.step(&self.name, || {
            ran = true;
            async { Ok(self.value.clone().unwrap_or(Value::Null.into())) }
        });
        match stored.await {
            // A `Value` would round large numbers.
            Ok(value) => println!(r#"{{"event":"stepped","job_id":{},"name":{},"ran":{ran},"value":{value}}}"#, json!(job.id()), json!(self.name)),
            Err(error) => self.tell_error(job, &error),
        }
    }

    /// Fails only with the signal to wait.
    pub(crate) async fn children(&self, job: &ClaimedJob) -> Result<(), Error> {
        match job.children(&self.name, self.jobs.clone()).await {
            Ok(jobs) => {
                let children: Value =
                    jobs.iter().map(|child| json!({"job_id": child.job_id, "state": child.state, "outcome": child.outcome})).collect();
                tell(json!({"event": "collected", "job_id": job.id(), "name": self.name, "children": children}));
            }
            Err(waiting @ Error::WaitingForChildren) => return Err(waiting),
            Err(error) => self.tell_error(job, &error),
        }
        Ok(())
    }

    fn tell_error(&self, job: &ClaimedJob, error: &Error) {
        tell(json!({"event": "step_error", "job_id": job.id(), "name": self.name, "message": error.to_string()}));
    }
}
