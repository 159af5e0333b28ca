use std::collections::VecDeque;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::sync::oneshot;
use tokio::time::{Instant, sleep};

use super::lock;
use crate::models::{CompleteJobsRequest, FailJobsRequest, Job, JobCompletion, JobFailure, JobResults};
use crate::{Answer, Client, Code, Error};

pub(super) const CALLS_PER_REQUEST_MAX: usize = 100;
/// Doubled for each further call under way: a server that is slow since it has much to do gets fewer and fuller ones.
const WAIT_MAX: Duration = Duration::from_millis(10);
const WAIT_DOUBLED_MAX: u32 = 6;

/// A kind of report that the server takes alone, or with others.
pub(super) trait Shareable: Clone + Send + Sync + 'static {
    fn alone(self, client: &Client) -> Answer<Job>;

    fn together(reports: Vec<Self>, client: &Client) -> Answer<JobResults>;
}

impl Shareable for JobCompletion {
    fn alone(self, client: &Client) -> Answer<Job> {
        client.complete_job(self.job_id, self.completion).into_future()
    }

    fn together(reports: Vec<Self>, client: &Client) -> Answer<JobResults> {
        client.complete_jobs(CompleteJobsRequest::new(reports)).into_future()
    }
}

impl Shareable for JobFailure {
    fn alone(self, client: &Client) -> Answer<Job> {
        client.fail_job(self.job_id, self.failure).into_future()
    }

    fn together(reports: Vec<Self>, client: &Client) -> Answer<JobResults> {
        client.fail_jobs(FailJobsRequest::new(reports)).into_future()
    }
}

/// Sends reports of one kind, those that wait at the same moment in one call (ADR-0030). One that finds none under way is sent at once; those that
/// come meanwhile go together when it is answered, or after 10 ms: none waits for the lost answer to another.
pub(super) struct SharedCalls<R> {
    client: Client,
    one_per_call: OnePerCall,
    line: Mutex<Line<R>>,
}

struct Line<R> {
    /// One that is dropped without being told is to be sent alone.
    waiting: VecDeque<(R, Told)>,
    calls_begun: u64,
    calls_under_way: u32,
}

type Told = oneshot::Sender<Result<Job, Error>>;

impl<R: Shareable> SharedCalls<R> {
    pub(super) fn new(client: Client, lease: Duration) -> Arc<Self> {
        let line = Line { waiting: VecDeque::new(), calls_begun: 0, calls_under_way: 0 };
        Arc::new(Self { client, one_per_call: OnePerCall::new(lease), line: Mutex::new(line) })
    }

    /// Answers as the call for one does.
    pub(super) async fn send(self: &Arc<Self>, report: &R) -> Result<Job, Error> {
        if !self.one_per_call.holds() {
            if let Ok(answer) = self.add(report.clone()).await {
                return answer;
            }
        }
        report.clone().alone(&self.client).await
    }

    fn add(self: &Arc<Self>, report: R) -> oneshot::Receiver<Result<Job, Error>> {
        let (tell, told) = oneshot::channel();
        let mut line = lock(&self.line);
        line.waiting.push_back((report, tell));
        if line.calls_under_way == 0 {
            self.begin(&mut line);
        } else if line.waiting.len() == 1 {
            let wait = WAIT_MAX * (1 << (line.calls_under_way - 1).min(WAIT_DOUBLED_MAX));
            tokio::spawn(Arc::clone(self).begin_after(wait, line.calls_begun));
        }
        told
    }

    /// Unless another call has taken along what waits.
    async fn begin_after(self: Arc<Self>, wait: Duration, calls_begun: u64) {
        sleep(wait).await;
        let mut line = lock(&self.line);
        if line.calls_begun == calls_begun {
            self.begin(&mut line);
        }
    }

    fn begin(self: &Arc<Self>, line: &mut Line<R>) {
        while !line.waiting.is_empty() {
            let reports = line.waiting.drain(..line.waiting.len().min(CALLS_PER_REQUEST_MAX)).collect();
            line.calls_begun += 1;
            line.calls_under_way += 1;
            let this = Arc::clone(self);
            tokio::spawn(async move {
                this.call(reports).await;
                let mut line = lock(&this.line);
                line.calls_under_way -= 1;
                this.begin(&mut line);
            });
        }
    }

    async fn call(&self, reports: Vec<(R, Told)>) {
        let (mut reports, told): (Vec<R>, Vec<Told>) = reports.into_iter().unzip();
        let answers = match reports.len() {
            1 => vec![Some(reports.remove(0).alone(&self.client).await)],
            _ => self.together(reports).await,
        };
        for (tell, answer) in told.into_iter().zip(answers) {
            if let Some(answer) = answer {
                tell.send(answer).ok();
            }
        }
    }

    /// What each is told, in their order. One that is told nothing is to be sent alone.
    async fn together(&self, reports: Vec<R>) -> Vec<Option<Result<Job, Error>>> {
        let count = reports.len();
        match R::together(reports, &self.client).await {
            Ok(answer) => {
                // A database that could not be reached is no verdict on the report.
                let is_verdict = |answer: &Result<Job, Error>| !answer.as_ref().is_err_and(|error| error.code() == Some(&Code::Unavailable));
                answer.results.into_iter().map(|result| Some(result.into_result()).filter(is_verdict)).collect()
            }
            Err(error) if error.is_transient() => vec![Some(Err(error)); count],
            // For the fault of one of them, or by a server without batch calls.
            Err(error) => {
                self.one_per_call.learn(&error);
                Vec::new()
            }
        }
    }
}

/// That the server has no call for many, as a 1.0.0 server. It is believed for two leases only: servers are upgraded under their workers.
pub(super) struct OnePerCall {
    believed_for: Duration,
    learned: Mutex<Option<Instant>>,
}

impl OnePerCall {
    pub(super) fn new(lease: Duration) -> Self {
        Self { believed_for: 2 * lease, learned: Mutex::new(None) }
    }

    pub(super) fn holds(&self) -> bool {
        lock(&self.learned).is_some_and(|learned| learned.elapsed() < self.believed_for)
    }

    pub(super) fn learn(&self, of_call_for_many: &Error) {
        if of_call_for_many.is_of_no_operation() {
            *lock(&self.learned) = Some(Instant::now());
        }
    }
}
