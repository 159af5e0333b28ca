//! The steps of a [`TestJob`], in memory.

use std::collections::HashMap;
use std::fmt;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use serde_json::json;

use super::outcome::unless_empty;
use super::test_job::{TestJob, TestSleep};
use super::{Outcome, lock};
use crate::models::{EnqueueJobRequest, FindStepResponse, Job, JobState, SaveStepRequest, SaveStepResponse, SignalState, Step, WaitInStepRequest};
use crate::{Error, Object, Timestamp};

type ChildOutcome = Box<dyn FnMut(&EnqueueJobRequest) -> Outcome + Send>;

/// Clones share their steps.
#[derive(Clone, Default)]
pub(super) struct TestSteps(Arc<Mutex<Memory>>);

#[derive(Default)]
struct Memory {
    saved: HashMap<String, SavedStep>,
    child_outcome: Option<ChildOutcome>,
    signals: HashMap<String, Object>,
    sleeps: Vec<TestSleep>,
}

struct SavedStep {
    step: Step,
    requests: Vec<EnqueueJobRequest>,
    finished: Vec<Job>,
}

impl TestSteps {
    pub(super) fn set_child_outcome(&self, outcome: ChildOutcome) {
        lock(&self.0).child_outcome = Some(outcome);
    }

    pub(super) fn set_signal(&self, name: &str, value: Object) {
        lock(&self.0).signals.insert(name.to_owned(), value);
    }

    pub(super) fn sleeps(&self) -> Vec<TestSleep> {
        lock(&self.0).sleeps.clone()
    }

    pub(super) fn find(&self, name: &str) -> FindStepResponse {
        let memory = lock(&self.0);
        let saved = memory.saved.get(name);
        FindStepResponse {
            step: saved.map(|saved| Box::new(saved.step.clone())),
            children: saved.map(|saved| saved.finished.clone()).unwrap_or_default(),
            next_page_token: None,
            unknown_fields: Default::default(),
        }
    }

    pub(super) fn save(&self, job_id: &str, request: &SaveStepRequest) -> Result<SaveStepResponse, Error> {
        let Memory { saved, child_outcome, .. } = &mut *lock(&self.0);
        let SavedStep { step, requests, finished } = saved.entry(request.name.clone()).or_insert_with(|| SavedStep::new(request));
        if step.wake_at.is_some() {
            return Err(name_in_use(&request.name));
        }
        if step.wait != (request.wait == Some(true)) {
            return Err(Error::InvalidStep(format!("the server would reject step {}: it was saved with another value of wait", request.name)));
        }
        if let Some(outcome) = child_outcome {
            finished.extend(requests[finished.len()..].iter().map(|child| finished_job(job_id, child, &outcome(child))));
        }
        Ok(SaveStepResponse { step: step.clone(), waiting: finished.len() < requests.len(), unknown_fields: Default::default() })
    }

    /// Ends every wait immediately.
    pub(super) fn wait(&self, request: &WaitInStepRequest) -> Result<SaveStepResponse, Error> {
        let Memory { saved, signals, sleeps, .. } = &mut *lock(&self.0);
        let (name, for_signal) = (&request.name, request.signal == Some(true));
        let SavedStep { step, .. } = saved.entry(name.clone()).or_insert_with(|| {
            let mut saved = SavedStep::new(&SaveStepRequest::new(&request.worker, request.fencing_token, name));
            let step = &mut saved.step;
            let wake_at = request.until.unwrap_or_else(|| step.saved_at + Duration::from_millis(request.duration_milliseconds.unwrap_or_default()));
            step.wake_at = Some(wake_at);
            if for_signal {
                step.value = signals.get(name).cloned();
                step.signal = Some(if step.value.is_some() { SignalState::Received } else { SignalState::TimedOut });
            } else {
                sleeps.push(TestSleep {
                    name: name.clone(),
                    duration: wake_at.duration_since(step.saved_at).try_into().unwrap_or_default(),
                    wake_at,
                });
            }
            saved
        });
        if step.wake_at.is_none() || step.signal.is_some() != for_signal {
            return Err(name_in_use(name));
        }
        Ok(SaveStepResponse { step: step.clone(), waiting: false, unknown_fields: Default::default() })
    }
}

fn name_in_use(name: &str) -> Error {
    Error::InvalidStep(format!("the server would reject step {name}: the job has another kind of step with this name"))
}

impl SavedStep {
    fn new(request: &SaveStepRequest) -> Self {
        let step = Step {
            name: request.name.clone(),
            revision: 0,
            value: request.value.clone(),
            children: None,
            wait: request.wait == Some(true),
            attempts: request.fencing_token,
            holder: format!("local|{}", request.worker),
            saved_at: Timestamp::now(),
            wake_at: None,
            signal: None,
            signalled_by: None,
            unknown_fields: Default::default(),
        };
        Self { step, requests: request.jobs.clone().unwrap_or_default(), finished: Vec::new() }
    }
}

fn finished_job(parent_id: &str, request: &EnqueueJobRequest, outcome: &Outcome) -> Job {
    let job = Job { parent_id: Some(parent_id.to_owned()), finished_at: Some(Timestamp::now()), ..TestJob::new(request.clone()).job };
    let text = unless_empty(outcome.text().to_owned());
    if outcome.verdict().is_some() {
        return Job { state: JobState::Succeeded, outcome: outcome.verdict().cloned(), summary: text, result: outcome.result().cloned(), ..job };
    }
    let error = json!({"reason": outcome.reason().unwrap_or_default(), "message": text, "at": job.finished_at});
    Job { state: JobState::Dead, last_error: Some(serde_json::from_value(error).expect("these are the fields of an error")), ..job }
}

impl fmt::Debug for TestSteps {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.debug_struct("TestSteps").finish_non_exhaustive()
    }
}
