use std::collections::VecDeque;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::sync::oneshot;
use tokio::time::{Instant, sleep};

use super::lock;
use crate::models::{ClaimNext, CompleteJobsRequest, FailJobsRequest, Job, JobCompletion, JobFailure, JobResult, JobResults};
use crate::{Answer, Client, Code, Error};

const REPORTS_PER_REQUEST_MAX: usize = 1_000;
const CLAIMS_PER_REQUEST_MAX: usize = 100;
/// Leaves a margin for JSON escapes below the 1 MiB body limit that proxies commonly have.
const BYTES_PER_REQUEST_MAX: usize = 896 << 10;
/// The field names, job ID, label and token of one entry.
const ENTRY_BYTES: usize = 384;
/// Doubled for each further call under way: a server that is slow since it has much to do gets fewer and fuller ones.
const WAIT_MAX: Duration = Duration::from_millis(10);
const WAIT_DOUBLED_MAX: u32 = 3;
/// Lets the reports of quick single-attempt jobs share requests.
const URGENT_REQUESTS_MAX: u32 = 2;

/// The acceptance of a report, with the job that its `claim_next` claimed, or the error.
pub(super) type Acknowledgement = Result<Option<Box<Job>>, Error>;

/// A kind of report that the server takes alone, or with others.
pub(super) trait Shareable: Clone + Send + Sync + 'static {
    fn alone(self, client: &Client) -> Answer<Job>;

    fn together(reports: Vec<Self>, client: &Client) -> Answer<JobResults>;

    fn claim_next(&self) -> Option<&ClaimNext>;

    /// The approximate size, as JSON, of what the handler returned.
    fn outcome_bytes(&self) -> usize;
}

impl Shareable for JobCompletion {
    fn alone(self, client: &Client) -> Answer<Job> {
        client.complete_job(self.job_id, self.completion).into_future()
    }

    fn together(reports: Vec<Self>, client: &Client) -> Answer<JobResults> {
        client.complete_jobs(CompleteJobsRequest::new(reports).omit_jobs(true)).into_future()
    }

    fn claim_next(&self) -> Option<&ClaimNext> {
        self.completion.claim_next.as_ref()
    }

    fn outcome_bytes(&self) -> usize {
        let request = &self.completion;
        let attestation = request.attestation.as_ref().map_or(0, |attestation| attestation.media_type.len() + attestation.body.len() * 4 / 3);
        attestation + request.result.as_ref().map_or(0, |result| result.as_str().len()) + length(&request.summary) + length(&request.log_url)
    }
}

impl Shareable for JobFailure {
    fn alone(self, client: &Client) -> Answer<Job> {
        client.fail_job(self.job_id, self.failure).into_future()
    }

    fn together(reports: Vec<Self>, client: &Client) -> Answer<JobResults> {
        client.fail_jobs(FailJobsRequest::new(reports)).into_future()
    }

    fn claim_next(&self) -> Option<&ClaimNext> {
        self.failure.claim_next.as_ref()
    }

    fn outcome_bytes(&self) -> usize {
        length(&self.failure.reason) + length(&self.failure.message)
    }
}

fn length(text: &Option<String>) -> usize {
    text.as_ref().map_or(0, String::len)
}

/// How many of the first reports fit in one request; at least one.
fn batch_size<'a, R: Shareable>(reports: impl Iterator<Item = &'a R>) -> usize {
    let (mut bytes, mut claims) = (0, 0);
    let fitting = reports.take(REPORTS_PER_REQUEST_MAX).take_while(|report| {
        bytes += ENTRY_BYTES + report.outcome_bytes();
        if let Some(next) = report.claim_next() {
            bytes += next.queues.iter().map(String::len).sum::<usize>();
            claims += 1;
        }
        bytes <= BYTES_PER_REQUEST_MAX && claims <= CLAIMS_PER_REQUEST_MAX
    });
    fitting.count().max(1)
}

/// Sends reports of one kind, those that wait at the same moment in one call (ADR-0030). One that finds none under way is sent at once; those that
/// come meanwhile go together when it is answered, or after 10 to 80 ms: none waits for the lost answer to another.
pub(super) struct SharedCalls<R> {
    client: Client,
    one_per_call: OnePerCall,
    line: Mutex<Line<R>>,
}

struct Line<R> {
    /// One that is dropped without being told is to be sent alone.
    waiting: VecDeque<Waiting<R>>,
    calls_begun: u64,
    calls_under_way: u32,
    /// The calls in flight that carry an urgent report.
    urgent_calls: u32,
}

struct Waiting<R> {
    report: R,
    urgent: bool,
    tell: Told,
}

type Told = oneshot::Sender<Acknowledgement>;

impl<R: Shareable> SharedCalls<R> {
    pub(super) fn new(client: Client, lease: Duration) -> Arc<Self> {
        let line = Line { waiting: VecDeque::new(), calls_begun: 0, calls_under_way: 0, urgent_calls: 0 };
        Arc::new(Self { client, one_per_call: OnePerCall::new(lease), line: Mutex::new(line) })
    }

    /// Returns `None` if the caller must send the report alone. An `urgent` report starts a request immediately, unless two requests with
    /// urgent reports are in flight.
    pub(super) async fn send(self: &Arc<Self>, report: &R, urgent: bool) -> Option<Acknowledgement> {
        if self.one_per_call.holds() { None } else { self.add(report.clone(), urgent).await.ok() }
    }

    fn add(self: &Arc<Self>, report: R, urgent: bool) -> oneshot::Receiver<Acknowledgement> {
        let (tell, told) = oneshot::channel();
        let mut line = lock(&self.line);
        line.waiting.push_back(Waiting { report, urgent, tell });
        let immediately = (urgent && line.urgent_calls < URGENT_REQUESTS_MAX) || line.waiting.len() == REPORTS_PER_REQUEST_MAX;
        if immediately || line.waiting.len() == 1 {
            let wait = line.calls_under_way.checked_sub(1).filter(|_| !immediately).map(|others| WAIT_MAX * (1 << others.min(WAIT_DOUBLED_MAX)));
            // Even without a wait, the reports of the tasks that are already scheduled join the request.
            tokio::spawn(Arc::clone(self).begin_after(wait, line.calls_begun));
        }
        told
    }

    /// Unless another call has taken along what waits.
    async fn begin_after(self: Arc<Self>, wait: Option<Duration>, calls_begun: u64) {
        if let Some(wait) = wait {
            sleep(wait).await;
        }
        let mut line = lock(&self.line);
        if line.calls_begun == calls_begun {
            self.begin(&mut line);
        }
    }

    fn begin(self: &Arc<Self>, line: &mut Line<R>) {
        while !line.waiting.is_empty() {
            let size = batch_size(line.waiting.iter().map(|each| &each.report));
            let urgent = u32::from(line.waiting.iter().take(size).any(|each| each.urgent));
            let reports = line.waiting.drain(..size).map(|each| (each.report, each.tell)).collect();
            line.calls_begun += 1;
            line.calls_under_way += 1;
            line.urgent_calls += urgent;
            let this = Arc::clone(self);
            tokio::spawn(async move {
                this.call(reports).await;
                let mut line = lock(&this.line);
                line.calls_under_way -= 1;
                line.urgent_calls -= urgent;
                this.begin(&mut line);
            });
        }
    }

    async fn call(&self, reports: Vec<(R, Told)>) {
        let (mut reports, told): (Vec<R>, Vec<Told>) = reports.into_iter().unzip();
        let answers = match reports.len() {
            1 => vec![Some(reports.remove(0).alone(&self.client).await.map(|job| job.next_job))],
            _ => self.together(reports).await,
        };
        for (tell, answer) in told.into_iter().zip(answers) {
            if let Some(answer) = answer {
                tell.send(answer).ok();
            }
        }
    }

    /// What each is told, in their order. One that is told nothing is to be sent alone.
    async fn together(&self, reports: Vec<R>) -> Vec<Option<Acknowledgement>> {
        let count = reports.len();
        match R::together(reports, &self.client).await {
            Ok(answer) => {
                // A database that could not be reached is no verdict on the report.
                let is_verdict = |answer: &Acknowledgement| !answer.as_ref().is_err_and(|error| error.code() == Some(&Code::Unavailable));
                answer.results.into_iter().map(|result| Some(acknowledgement(result)).filter(is_verdict)).collect()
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

/// With `omit_jobs`, the result of an accepted report has neither a job nor an error.
fn acknowledgement(result: JobResult) -> Acknowledgement {
    if result.job.is_none() && result.error.is_none() { Ok(None) } else { result.into_result().map(|job| job.next_job) }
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
