//! The commands for steps and children of compat-tests/drivers.md.

use std::path::Path;
use std::time::Duration;

use agwp::models::EnqueueJobRequest;
use agwp::{ClaimedJob, Error, Object};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use tokio::sync::Notify;

use crate::tell;
use crate::typed::Division;

#[derive(Deserialize)]
pub(crate) struct Command {
    name: String,
    value: Option<Object>,
    #[serde(default)]
    jobs: Vec<EnqueueJobRequest>,
    #[serde(default)]
    pub(crate) swallow: bool,
    #[serde(default)]
    typed: bool,
    #[serde(default)]
    nan: bool,
}

impl Command {
    pub(crate) async fn step(&self, job: &ClaimedJob) {
        let value = || self.value.clone().unwrap_or(Value::Null.into());
        if self.nan {
            self.step_with(job, async { Ok(f64::NAN) }).await;
        } else if self.typed {
            self.step_with(job, async { value().parse::<Division>().map_err(|why| Error::Invalid(why.to_string())) }).await;
        } else {
            self.step_with(job, async { Ok(value()) }).await;
        }
    }

    /// Fails only with the signal to wait.
    pub(crate) async fn step_beside_children(&self, job: &ClaimedJob, until: &Path) -> Result<(), Error> {
        let started = Notify::new();
        let step = self.step_with(job, async {
            tell(json!({"event": "step_started", "job_id": job.id()}));
            started.notify_one();
            while !until.exists() {
                tokio::time::sleep(Duration::from_millis(20)).await;
            }
            Ok(1)
        });
        let children = async {
            started.notified().await;
            self.children_named(job, "parts").await
        };
        tokio::join!(step, children).1
    }

    async fn step_with<T: Serialize + DeserializeOwned + PartialEq>(&self, job: &ClaimedJob, function: impl Future<Output = Result<T, Error>>) {
        let mut ran = false;
        let stored = job.step(&self.name, || {
            ran = true;
            function
        });
        match stored.await.map(|value| Object::new(&value).expect("a stored value is JSON")) {
            // A `Value` would round large numbers.
            Ok(value) => println!(r#"{{"event":"stepped","job_id":{},"name":{},"ran":{ran},"value":{value}}}"#, json!(job.id()), json!(self.name)),
            Err(error) => self.tell_error(job, &error),
        }
    }

    /// Fails only with the signal to wait.
    pub(crate) async fn children(&self, job: &ClaimedJob) -> Result<(), Error> {
        self.children_named(job, &self.name).await
    }

    async fn children_named(&self, job: &ClaimedJob, name: &str) -> Result<(), Error> {
        match job.children(name, self.jobs.clone()).await {
            Ok(jobs) => {
                let children: Value =
                    jobs.iter().map(|child| json!({"job_id": child.job_id, "state": child.state, "outcome": child.outcome})).collect();
                tell(json!({"event": "collected", "job_id": job.id(), "name": name, "children": children}));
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
