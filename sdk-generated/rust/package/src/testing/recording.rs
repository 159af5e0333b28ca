//! A client that records enqueued jobs in memory.

use std::collections::BTreeMap;
use std::ops::Deref;
use std::sync::{Arc, Mutex};

use hyper::body::Bytes;
use serde::de::DeserializeOwned;

use super::TestJob;
use crate::call::Call;
use crate::enqueueing::Enqueue;
use crate::models::{EnqueueJobRequest, EnqueueJobsRequest, Job, JobState};
use crate::worker::lock;
use crate::{Client, Error, JobType, Object, decode};

/// Records the jobs that your code enqueues, without a server. It dereferences to a [`Client`], and its clones share one recording.
///
/// The client accepts `enqueue`, `enqueue_job` and `enqueue_jobs`, and returns queued jobs. It does not deduplicate or run them. Every other
/// operation fails with [`Error::Invalid`].
#[derive(Clone, Debug)]
pub struct RecordingClient {
    client: Client,
    requests: Arc<Mutex<Vec<EnqueueJobRequest>>>,
}

impl RecordingClient {
    /// Creates a client with an empty recording.
    #[must_use]
    pub fn new() -> Self {
        let requests = Arc::default();
        let recording = Arc::clone(&requests);
        let mut client = Client::builder("http://recording.invalid").idempotent_enqueue(false).build().expect("the URL and the options are valid");
        client.transport = Arc::new(client.transport.in_memory(Arc::new(move |call| record(call, &recording))));
        Self { client, requests }
    }

    /// Returns a [`Client`] that writes to this recording, for code that owns its client.
    #[must_use]
    pub fn client(&self) -> Client {
        self.client.clone()
    }

    /// Returns the recorded requests in order, with one for each job of a batch.
    #[must_use]
    pub fn requests(&self) -> Vec<EnqueueJobRequest> {
        lock(&self.requests).clone()
    }

    /// Returns the decoded payloads of the requests with the job type's queue and name, in order.
    ///
    /// # Errors
    ///
    /// If a payload does not decode.
    pub fn payloads<P: DeserializeOwned>(&self, job_type: &JobType<P>) -> serde_json::Result<Vec<P>> {
        self.requests()
            .iter()
            .filter(|request| request.queue == job_type.queue() && request.r#type.as_deref() == job_type.name())
            .map(|request| decode::from_str("payload", request.payload.as_ref().map_or("{}", Object::as_str)))
            .collect()
    }

    /// Discards the recorded requests.
    pub fn clear(&self) {
        lock(&self.requests).clear();
    }
}

fn record(call: &Call, recording: &Mutex<Vec<EnqueueJobRequest>>) -> Result<Bytes, Error> {
    let unsupported = || Error::Invalid(format!("a recording client supports only enqueue_job and enqueue_jobs, not {call:?}; use a TestServer"));
    let (operation, body) = call.enqueue().ok_or_else(unsupported)?;
    let requests = match operation {
        Enqueue::One => serde_json::from_slice(body).map(|request| vec![request]),
        Enqueue::Batch => serde_json::from_slice(body).map(|batch: EnqueueJobsRequest| batch.jobs),
    };
    let requests = requests.map_err(|why| Error::Invalid(format!("the request does not decode: {why}")))?;
    let jobs: Vec<_> = requests.iter().cloned().map(queued_job).collect();
    lock(recording).extend(requests);
    let response = match operation {
        Enqueue::One => serde_json::to_vec(&jobs[0]),
        Enqueue::Batch => serde_json::to_vec(&BTreeMap::from([("jobs", jobs)])),
    };
    Ok(response.expect("a job is JSON").into())
}

fn queued_job(request: EnqueueJobRequest) -> Job {
    Job { state: JobState::Queued, attempts: 0, claimed_by: None, claimed_at: None, ..TestJob::new(request).job }
}

impl Default for RecordingClient {
    fn default() -> Self {
        Self::new()
    }
}

impl Deref for RecordingClient {
    type Target = Client;

    fn deref(&self) -> &Client {
        &self.client
    }
}
