//! The recording client for tests of producers.

use std::time::Duration;

use agwp::models::{EnqueueJobRequest, EnqueueJobsRequest, JobState, SequenceMode};
use agwp::testing::RecordingClient;
use agwp::{Error, JobType, Router, Worker};
use serde::{Deserialize, Serialize};

use crate::support::within;

#[derive(Debug, PartialEq, Serialize, Deserialize)]
struct Mail {
    user: u128,
}

const UNNAMED: JobType<Mail> = JobType::new("mail");
const WELCOME: JobType<Mail> = UNNAMED.named("welcome").defaults(|job| job.priority(7));

#[tokio::test]
async fn requests_are_recorded_in_order_until_cleared() {
    let recorder = RecordingClient::new();
    let requests = [(WELCOME, u128::MAX), (UNNAMED, 2), (WELCOME.with_queue("other"), 3), (WELCOME, 4)]
        .map(|(job_type, user)| job_type.request(&Mail { user }).unwrap());

    let first = tokio::spawn(recorder.client().enqueue_job(requests[0].clone()).into_future()).await.unwrap().unwrap();
    let batch = recorder.enqueue_jobs(EnqueueJobsRequest::new(requests[1..].to_vec())).await.unwrap().jobs;

    assert_eq!((&first.state, first.attempts, first.priority, first.r#type.as_deref()), (&JobState::Queued, 0, 7, Some("welcome")));
    assert_eq!(batch.iter().map(|job| job.queue.as_str()).collect::<Vec<_>>(), ["mail", "other", "mail"]);
    assert_ne!(batch[0].job_id, batch[1].job_id);
    assert_eq!(recorder.requests(), requests);
    assert_eq!(recorder.payloads(&WELCOME).unwrap(), [Mail { user: u128::MAX }, Mail { user: 4 }]);
    assert_eq!(recorder.payloads(&UNNAMED).unwrap(), [Mail { user: 2 }]);

    recorder.clear();
    assert_eq!(recorder.requests(), []);
}

#[tokio::test]
async fn jobs_in_the_mode_wait_default_to_14_attempts() {
    let keyed = EnqueueJobRequest::new("mail").sequence_key("k");
    let in_mode = |mode| keyed.clone().sequence_mode(mode);
    let requests = vec![keyed.clone(), in_mode(SequenceMode::Wait), in_mode(SequenceMode::Replace), EnqueueJobRequest::new("mail")];

    let jobs = RecordingClient::new().enqueue_jobs(EnqueueJobsRequest::new(requests)).await.unwrap().jobs;

    assert_eq!(jobs.iter().map(|job| job.max_attempts).collect::<Vec<_>>(), [14, 14, 5, 5]);
}

#[tokio::test]
async fn invalid_calls_and_other_operations_are_errors() {
    let recorder = RecordingClient::new();
    let worker = Worker::builder(&recorder, "w", ["mail"]).build().unwrap();

    assert!(matches!(recorder.enqueue_job(EnqueueJobRequest::new("mail")).tries_max(0).await, Err(Error::Invalid(_))));
    for (error, call) in [
        (recorder.list_jobs().await.unwrap_err(), "GET /v1/jobs"),
        (within(recorder.await_job("j", Duration::MAX)).await.unwrap_err(), "GET /v1/jobs/j?wait_seconds=20"),
        (within(worker.run(Router::new().handler())).await.unwrap_err(), "POST /v1/jobs/claim"),
    ] {
        assert_eq!(error.to_string(), format!("a recording client supports only enqueue_job and enqueue_jobs, not {call}; use a TestServer"));
    }
    assert_eq!(recorder.requests(), []);
}
