use std::collections::{BTreeSet, HashMap};
use std::ops::Deref;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::sync::{Notify, Semaphore};
use tokio::time::{Instant, timeout_at};

use super::claim::Claim;
use super::lock;
use super::shared::OnePerCall;
use crate::models::{HeartbeatJobsRequest, JobHeartbeat};
use crate::throttle::Throttle;
use crate::{Client, Error};

const HEARTBEATS_PER_REQUEST_MAX: usize = 100;
/// Limits the concurrent single heartbeats after transient failures, because a worker may hold thousands of claims.
const FALLBACKS_MAX: usize = 100;
const AGAIN_MIN: Duration = Duration::from_millis(200);

/// Sends the heartbeats of a worker's claims, each at a third of the lease. One that is due takes along those that are due soon, in one call, and
/// none ever waits for another: a call for many that gets no answer, or is refused as a whole, is followed at once by one for each (ADR-0030).
/// After a transient failure, claims beyond [`FALLBACKS_MAX`] are retried in a later batch.
pub(super) struct Heartbeats {
    client: Client,
    lease: Duration,
    one_per_call: OnePerCall,
    fallbacks: Semaphore,
    plan: Mutex<Plan>,
    earlier: Notify,
    /// Also limits the warnings about claim requests.
    pub(super) unreachable: Throttle,
}

/// A claim has a number here, since two claims of one job may overlap.
#[derive(Default)]
struct Plan {
    last_number: u64,
    /// With when its next heartbeat is due, or the one that is under way was.
    kept: HashMap<u64, (Arc<Claim>, Instant)>,
    waiting: BTreeSet<(Instant, u64)>,
}

/// A claim that is heartbeated until this is dropped.
pub(super) struct Kept {
    heartbeats: Arc<Heartbeats>,
    number: u64,
    claim: Arc<Claim>,
}

type Beat = (u64, Arc<Claim>);

impl Heartbeats {
    pub(super) fn new(client: Client, lease: Duration) -> Self {
        Self {
            client,
            lease,
            one_per_call: OnePerCall::new(lease),
            fallbacks: Semaphore::new(FALLBACKS_MAX),
            plan: Mutex::default(),
            earlier: Notify::new(),
            unreachable: Throttle::default(),
        }
    }

    pub(super) fn keep(self: &Arc<Self>, claim: Claim, first_in: Duration) -> Kept {
        let claim = Arc::new(claim);
        let mut plan = lock(&self.plan);
        plan.last_number += 1;
        let number = plan.last_number;
        plan.kept.insert(number, (Arc::clone(&claim), Instant::now()));
        drop(plan);
        self.send_in(first_in, number);
        Kept { heartbeats: Arc::clone(self), number, claim }
    }

    /// For when no more are sent, and nothing would tell work that goes on.
    pub(super) fn give_up(&self) {
        lock(&self.plan).kept.values().for_each(|(claim, _)| claim.lose("its handler did not stop when the worker closed".into()));
    }

    /// Unless the claim has ended.
    fn send_in(&self, wait: Duration, number: u64) {
        let plan = &mut *lock(&self.plan);
        let Some((_, due)) = plan.kept.get_mut(&number) else { return };
        *due = Instant::now() + wait;
        plan.waiting.insert((*due, number));
        if plan.waiting.first() == Some(&(*due, number)) {
            self.earlier.notify_one();
        }
    }

    /// Never ends.
    pub(super) async fn run(self: Arc<Self>) {
        loop {
            let first = lock(&self.plan).waiting.first().map(|(due, _)| *due);
            match first {
                Some(due) if due <= Instant::now() => drop(tokio::spawn(Arc::clone(&self).send(self.take_due()))),
                Some(due) => drop(timeout_at(due, self.earlier.notified()).await),
                None => self.earlier.notified().await,
            }
        }
    }

    /// Looks ahead by half of the time between two heartbeats: once taken along, a claim stays in step with the others.
    fn take_due(&self) -> Vec<Beat> {
        let soon = Instant::now() + self.lease / 6;
        let most = if self.one_per_call.holds() { 1 } else { HEARTBEATS_PER_REQUEST_MAX };
        let plan = &mut *lock(&self.plan);
        let due = std::iter::from_fn(|| plan.waiting.first().is_some_and(|(due, _)| *due <= soon).then(|| plan.waiting.pop_first())?);
        due.take(most).map(|(_, number)| (number, Arc::clone(&plan.kept[&number].0))).collect()
    }

    async fn send(self: Arc<Self>, beats: Vec<Beat>) {
        if beats.len() > 1 && self.send_together(&beats).await {
            return;
        }
        for beat in beats {
            tokio::spawn(Arc::clone(&self).send_alone(beat));
        }
    }

    /// False when each is to be sent alone.
    async fn send_together(self: &Arc<Self>, beats: &[Beat]) -> bool {
        let sent = Instant::now();
        // Half of what one alone may take, so that time is left to send each alone.
        let timeout = beats.iter().map(|(_, claim)| self.may_take(claim)).min().unwrap_or(AGAIN_MIN) / 2;
        let request = HeartbeatJobsRequest::new(beats.iter().map(|(_, claim)| JobHeartbeat::new(&claim.job.job_id, claim.heartbeat())));
        match self.client.heartbeat_jobs(request).timeout(timeout).tries_max(1).await {
            Ok(answer) if answer.results.len() == beats.len() => {
                beats.iter().zip(answer.results).for_each(|(beat, result)| self.told(beat, sent, result.into_result().err().as_ref()));
            }
            // A server that asks to be left alone is not helped by a call for each.
            Err(error) if !error.pause().is_zero() => beats.iter().for_each(|beat| self.told(beat, sent, Some(&error))),
            Err(error) if error.is_transient() => {
                for beat in beats {
                    tokio::spawn(Arc::clone(self).fall_back(beat.clone(), sent, error.clone()));
                }
            }
            Err(error) => {
                tracing::debug!(claims = beats.len(), %error, "heartbeats are sent one by one");
                self.one_per_call.learn(&error);
                return false;
            }
            Ok(_) => return false,
        }
        true
    }

    async fn fall_back(self: Arc<Self>, beat: Beat, batch_sent: Instant, batch_error: Error) {
        match self.fallbacks.try_acquire() {
            Ok(_permit) => Arc::clone(&self).send_alone(beat).await,
            Err(_) => self.told(&beat, batch_sent, Some(&batch_error)),
        }
    }

    async fn send_alone(self: Arc<Self>, beat: Beat) {
        let (sent, claim) = (Instant::now(), &beat.1);
        let answer = self.client.heartbeat_job(&claim.job.job_id, claim.heartbeat()).timeout(self.may_take(claim)).tries_max(1).await;
        self.told(&beat, sent, answer.err().as_ref());
    }

    /// How long a heartbeat may take that is sent now, so that it can be sent again before the lease runs out.
    fn may_take(&self, claim: &Claim) -> Duration {
        claim.lease_left().min(self.lease / 3).max(AGAIN_MIN)
    }

    fn told(&self, (number, claim): &Beat, sent: Instant, error: Option<&Error>) {
        let left = claim.lease_left();
        match error {
            None => {
                // From before the call: the server's lease began later, so this one ends first.
                claim.keep_until(sent + self.lease);
                self.send_in((self.lease / 3).saturating_sub(sent.elapsed()), *number);
            }
            // The step's response decides whether this is a loss. If that response never arrives, a later heartbeat does.
            Some(Error::LostClaim(_)) if claim.steps.may_release() && !left.is_zero() => {
                self.send_in((self.lease / 10).max(AGAIN_MIN).min(left), *number);
            }
            Some(Error::LostClaim(refusal)) => claim.rejected(refusal),
            Some(_) if left.is_zero() => claim.lose("its lease expired while the server was unreachable".into()),
            Some(error) => {
                self.unreachable.warn_unreachable(error);
                // Retry-After is obeyed, but never at the cost of the lease.
                self.send_in(error.pause().min(left / 2).max(self.lease / 10).max(AGAIN_MIN).min(left), *number);
            }
        }
    }
}

impl Deref for Kept {
    type Target = Arc<Claim>;

    fn deref(&self) -> &Arc<Claim> {
        &self.claim
    }
}

impl Drop for Kept {
    fn drop(&mut self) {
        let mut plan = lock(&self.heartbeats.plan);
        if let Some((_, due)) = plan.kept.remove(&self.number) {
            plan.waiting.remove(&(due, self.number));
        }
    }
}
