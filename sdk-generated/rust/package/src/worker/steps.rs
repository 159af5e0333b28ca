//! The saved progress and the children of a claimed job.

use std::collections::HashSet;
use std::mem;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, OnceLock};
use std::time::Duration;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use tokio::time::sleep;

use super::children::{Identity, in_request_order};
use super::claim::{Cancellation, Claim, ClaimedJob};
use super::running_steps::{self, RunningSteps};
use super::test_steps::TestSteps;
use super::{Outcome, lock, log};
use crate::error::check_name;
use crate::models::{EnqueueJobRequest, FindStepRequest, FindStepResponse, Job, SaveStepRequest, SaveStepResponse, Step, WaitInStepRequest};
use crate::transport::up_to;
use crate::{Client, Error, Object, Refusal, decode, round_trip, server_limits};

const RETRY_PAUSE_MAX: Duration = Duration::from_secs(1);
pub(super) const INVALID_STEP: &str = "invalid_step";

#[derive(Debug)]
pub(super) enum StepStore {
    Server(Client),
    Memory(TestSteps),
}

/// The state of one attempt's steps.
#[derive(Debug)]
pub(super) struct Steps {
    pub(super) store: StepStore,
    pub(super) label: String,
    /// Allows one request at a time, so that no request mistakes the release by another for a lost claim.
    turn: tokio::sync::Mutex<()>,
    may_release: AtomicBool,
    used_names: Mutex<HashSet<String>>,
    pub(super) running: RunningSteps,
    /// The reason and the message of the first fatal error.
    fatal: OnceLock<(&'static str, String)>,
}

#[derive(Serialize, Deserialize)]
struct StepValue {
    value: Option<Object>,
}

/// Also runs if a future is dropped or panics.
pub(super) struct OnDrop<F: FnMut()>(F);

impl<F: FnMut()> Drop for OnDrop<F> {
    fn drop(&mut self) {
        (self.0)();
    }
}

impl ClaimedJob {
    /// Returns the value that an earlier attempt of the job saved under this name. If there is none, calls the function and saves the result.
    /// Either way, the stored value is decoded, so every attempt gets the same one. After a crash, the function can run again.
    ///
    /// The name has 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`, and can be used once in an attempt, unless the call fails. The value is at
    /// most 64 KiB as JSON. Transient errors are retried while the claim lasts.
    ///
    /// # Errors
    ///
    /// - The function's error. Nothing is saved.
    /// - [`Error::InvalidStep`] if the value cannot be stored or does not decode to an equal one, or if the stored value is not a `T`. The job
    ///   becomes dead.
    /// - [`Error::Invalid`] if the name is malformed or already used.
    /// - [`Error::LostClaim`] if the claim is lost, and [`Error::Refused`] if the server is too old.
    pub async fn step<T, E, F>(&self, name: &str, function: impl FnOnce() -> F) -> Result<T, E>
    where
        T: Serialize + DeserializeOwned + PartialEq,
        E: From<Error>,
        F: Future<Output = Result<T, E>>,
    {
        let (claim, steps) = (self.claim(), &self.claim().steps);
        let reservation = steps.reserve(name)?;
        let _running = steps.running.enter_step(name);
        let step = match steps.find(claim, name, None).await?.step {
            Some(step) => *step,
            None => {
                steps.check_not_fatal()?;
                let value = encode(name, &running_steps::inside(name, async { function().await }).await?);
                let request = steps.request(claim, name).value(value.map_err(|why| steps.fail(INVALID_STEP, why))?);
                let _turn = steps.turn.lock().await;
                steps.save(claim, request).await?.step
            }
        };
        let stored = stored_value(&step).map_err(|why| steps.fail(INVALID_STEP, why))?;
        mem::forget(reservation);
        Ok(stored)
    }

    /// Enqueues 0 to 1000 jobs once for this name, and returns them in the order of this call when all have finished, with any outcome. A child
    /// cannot have a `request_id`, `unique_key` or `sequence_key`. Names and retries are as for [`step`](Self::step).
    ///
    /// The call first waits for the attempt's running steps, so keep polling those, as `join!` does.
    ///
    /// # Errors
    ///
    /// [`Error::WaitingForChildren`] while a child is unfinished: the claim has been released without using an attempt. Return that error. The
    /// worker emits [`Event::Released`](crate::Event::Released), reports nothing, and drops a handler that is still running after 5 seconds. When
    /// the children have finished, the handler runs again from its start.
    ///
    /// [`Error::InvalidStep`] if the jobs differ from the stored ones in queue, type, name or payload. Their order may differ.
    ///
    /// The other errors are those of [`step`](Self::step).
    pub async fn children(&self, name: &str, jobs: impl IntoIterator<Item = EnqueueJobRequest>) -> Result<Vec<Job>, Error> {
        let (claim, steps) = (self.claim(), &self.claim().steps);
        let reservation = steps.reserve(name)?;
        let request = steps.request(claim, name).jobs(jobs).wait(true);
        let requested: Vec<_> = request.jobs.iter().flatten().map(Identity::of).collect();
        if steps.when_release_is_allowed(claim, steps.save(claim, request)).await?.waiting {
            return Err(Error::WaitingForChildren);
        }
        let mut page = steps.find(claim, name, None).await?;
        let mut children = page.children;
        while page.next_page_token.is_some() {
            page = steps.find(claim, name, page.next_page_token).await?;
            children.append(&mut page.children);
        }
        let children = in_request_order(name, &requested, children).map_err(|why| steps.fail("children_mismatch", why))?;
        mem::forget(reservation);
        Ok(children)
    }
}

fn encode<T: Serialize + DeserializeOwned + PartialEq>(name: &str, value: &T) -> Result<Object, String> {
    let not_json = |why| format!("the value of step {name} cannot be serialized as JSON: {why}");
    let json = Object::new(value).map_err(not_json)?;
    if let Some(difference) = round_trip::difference("value", value, &json, Some(round_trip::decodes_to)) {
        return Err(format!("the value of step {name} would not arrive as sent: {difference}"));
    }
    let stored = Object::new(&StepValue { value: Some(json) }).map_err(not_json)?;
    server_limits::in_step(&stored).map_or(Ok(stored), |problem| Err(format!("the value of step {name} cannot be stored: it {problem}")))
}

fn stored_value<T: DeserializeOwned>(step: &Step) -> Result<T, String> {
    if step.wait {
        return Err(format!("step {} has no value, because an earlier attempt used the name for children", step.name));
    }
    if step.wake_at.is_some() {
        return Err(format!("step {} has no value, because an earlier attempt used the name for a sleep or a signal", step.name));
    }
    serde_json::from_str(step.value.as_ref().map_or("{}", Object::as_str))
        .and_then(|StepValue { value }| decode::from_str("value", value.as_ref().map_or("null", Object::as_str)))
        .map_err(|why| format!("the stored value of step {} does not decode: {why}", step.name))
}

impl Steps {
    pub(super) fn new(store: StepStore, label: &str) -> Self {
        Self {
            store,
            label: label.to_owned(),
            turn: tokio::sync::Mutex::default(),
            may_release: false.into(),
            used_names: Mutex::default(),
            running: RunningSteps::default(),
            fatal: OnceLock::new(),
        }
    }

    /// The dead outcome after a fatal step error.
    pub(super) fn fatal_outcome(&self) -> Option<Outcome> {
        self.fatal.get().map(|(reason, message)| Outcome::fatal(reason, message))
    }

    /// Records a fatal error, unless there is an earlier one.
    pub(super) fn fail(&self, reason: &'static str, message: String) -> Error {
        self.fatal.get_or_init(|| (reason, message.clone()));
        Error::InvalidStep(message)
    }

    fn check_not_fatal(&self) -> Result<(), Error> {
        self.fatal.get().map_or(Ok(()), |(_, message)| Err(Error::InvalidStep(message.clone())))
    }

    /// Whether a step that may release the claim is being saved.
    pub(super) fn may_release(&self) -> bool {
        self.may_release.load(Ordering::SeqCst)
    }

    /// Dropping the result frees the name again.
    pub(super) fn reserve<'a>(&'a self, name: &'a str) -> Result<OnDrop<impl FnMut() + 'a>, Error> {
        self.check_not_fatal()?;
        check_name("a step name", name, ". _ : / @ -")?;
        if !lock(&self.used_names).insert(name.to_owned()) {
            return Err(Error::Invalid(format!("the step name {name} was already used in this attempt; in a loop, add the index to the name")));
        }
        Ok(OnDrop(move || {
            lock(&self.used_names).remove(name);
        }))
    }

    fn request(&self, claim: &Claim, name: &str) -> SaveStepRequest {
        SaveStepRequest::new(&self.label, claim.fencing_token(), name)
    }

    async fn find(&self, claim: &Claim, name: &str, page_token: Option<String>) -> Result<FindStepResponse, Error> {
        let request = FindStepRequest { page_token, ..FindStepRequest::new(&self.label, claim.fencing_token(), name) };
        let _turn = self.turn.lock().await;
        while_held(claim, || async {
            match &self.store {
                StepStore::Server(client) => client.find_step(&claim.job.job_id, request.clone()).await,
                StepStore::Memory(steps) => Ok(steps.find(name)),
            }
        })
        .await
    }

    /// Saves a step that may release the claim, once no other step is running.
    pub(super) async fn when_release_is_allowed<T>(&self, claim: &Claim, save: impl Future<Output = Result<T, Error>>) -> Result<T, Error> {
        let _calling = self.running.enter_children();
        loop {
            tokio::select! {
                () = self.running.until_release_is_allowed() => {}
                () = claim.lost() => claim.check_held()?,
            }
            if matches!(self.store, StepStore::Server(_)) {
                // The server rejects the log once the claim is released.
                log::catch_up(claim).await;
            }
            // A step that starts from here on waits for the turn before it runs its function.
            let _turn = self.turn.lock().await;
            if self.running.allow_release() {
                self.check_not_fatal()?;
                return save.await;
            }
        }
    }

    /// The caller holds the turn.
    async fn save(&self, claim: &Claim, request: SaveStepRequest) -> Result<SaveStepResponse, Error> {
        let saving = while_held(claim, || async {
            match &self.store {
                StepStore::Server(client) => client.save_step(&claim.job.job_id, request.clone()).await,
                StepStore::Memory(steps) => steps.save(&claim.job.job_id, &request),
            }
        });
        let release = (request.wait == Some(true)).then_some(Cancellation::WaitingForChildren);
        self.track_release(claim, release, saving).await.map_err(|error| self.fail_if_invalid(error, &request.name, request.value.is_some()))
    }

    /// The caller holds the turn.
    pub(super) async fn save_wait(&self, claim: &Claim, request: &WaitInStepRequest) -> Result<SaveStepResponse, Error> {
        let saving = while_held(claim, || async {
            match &self.store {
                StepStore::Server(client) => client.wait_in_step(&claim.job.job_id, request.clone()).await,
                StepStore::Memory(steps) => steps.wait(request),
            }
        });
        self.track_release(claim, Some(Cancellation::Waiting), saving).await.map_err(|error| self.fail_if_invalid(error, &request.name, true))
    }

    /// Ends the claim with the cancellation `release` if the server has released it. `None` is for a request that cannot release the claim.
    async fn track_release(
        &self,
        claim: &Claim,
        release: Option<Cancellation>,
        saving: impl Future<Output = Result<SaveStepResponse, Error>>,
    ) -> Result<SaveStepResponse, Error> {
        self.may_release.store(release.is_some(), Ordering::SeqCst);
        let _reset = OnDrop(|| self.may_release.store(false, Ordering::SeqCst));
        let saved = saving.await;
        let is_released = match &saved {
            Ok(saved) => saved.waiting,
            Err(Error::IgnoredFields(applied)) => applied.result().is_some_and(|saved: SaveStepResponse| saved.waiting),
            Err(_) => false,
        };
        if let Some(why) = release.filter(|_| is_released) {
            claim.release_to_wait(why);
        }
        saved
    }

    fn fail_if_invalid(&self, error: Error, name: &str, is_final: bool) -> Error {
        match error {
            Error::InvalidStep(message) => self.fail(INVALID_STEP, message),
            Error::Refused(refusal) if is_fatal(&refusal, is_final) => {
                self.fail(INVALID_STEP, format!("the server rejected step {name}: {}", refusal.detail))
            }
            other => other,
        }
    }
}

/// Whether the server rejected a step's value or a wait, which `is_final` marks, or has stored the name as another kind of step.
fn is_fatal(refusal: &Refusal, is_final: bool) -> bool {
    matches!(refusal.status, 400 | 413) && (is_final || refusal.field_errors.iter().any(|error| matches!(error.field.as_str(), "wait" | "name")))
}

/// Retries transient errors while the claim is held.
async fn while_held<T, F: Future<Output = Result<T, Error>>>(claim: &Claim, send: impl Fn() -> F) -> Result<T, Error> {
    loop {
        claim.check_held()?;
        match send().await {
            Err(error) if error.refusal().is_some_and(Refusal::is_page_of_proxy) => sleep(up_to(RETRY_PAUSE_MAX)).await,
            Err(Error::LostClaim(refusal)) => {
                claim.rejected(&refusal);
                return Err(Error::LostClaim(refusal));
            }
            Err(error) if error.is_transient() => sleep(error.pause() + up_to(RETRY_PAUSE_MAX)).await,
            result => return result,
        }
    }
}
