//! Prefetch and asynchronous completion. The conformance suite tests the behaviour that all SDKs share.

use std::collections::HashSet;
use std::future::pending;
use std::sync::Arc;
use std::time::Duration;

use agwp::models::{EnqueueJobRequest, EnqueueJobsRequest, JobState};
use agwp::{BoxError, ClaimedJob, Error, Event, Outcome, Worker, WorkerBuilder};
use serde_json::{Value, json};
use tokio::sync::Notify;
use tokio::sync::mpsc::unbounded_channel;

use crate::support::Fault::{Answer, Pass};
use crate::support::{Proxy, a_name, client, within};

/// Enqueues jobs in claim order, and returns their queue.
async fn queue_of(jobs: usize, job: impl Fn(usize, EnqueueJobRequest) -> EnqueueJobRequest) -> String {
    let queue = a_name();
    let jobs = (0..jobs).map(|index| job(index, EnqueueJobRequest::new(&queue).priority(-(index as i32))));
    client().enqueue_jobs(EnqueueJobsRequest::new(jobs)).await.unwrap();
    queue
}

async fn queue_with(jobs: usize) -> String {
    queue_of(jobs, |_, job| job).await
}

/// Runs the worker until it has reported that many jobs, each on its first claim.
async fn report_all(worker: WorkerBuilder, jobs: usize, summary: &'static str) {
    let (sender, mut events) = unbounded_channel();
    let worker = worker.on_event(move |event| drop(sender.send(event))).build().unwrap();
    let all_reported = async {
        let mut reported = HashSet::new();
        while reported.len() < jobs {
            match events.recv().await.unwrap() {
                Event::Claimed(job) => assert_eq!(job.attempts, 1),
                Event::Reported(job, outcome) => assert!(outcome.verdict().is_some() && reported.insert(job.job_id.clone())),
                event => panic!("{event:?}"),
            }
        }
    };
    within(worker.run_until(move |_| async move { Ok::<_, BoxError>(Outcome::passed(summary)) }, all_reported)).await.unwrap();
}

/// The bodies of the requests whose path ends with the suffix.
fn bodies(proxy: &Proxy, suffix: &str) -> Vec<Value> {
    let matching = proxy.seen().into_iter().filter(|request| request.head.contains(&format!("{suffix} HTTP")));
    matching.map(|request| serde_json::from_str(&request.body).unwrap()).collect()
}

#[test]
fn options_above_1000_are_rejected() {
    let worker = || Worker::builder(&client(), "w", ["q"]);

    assert!(worker().prefetch(1_000).max_pending_reports(1_000).build().is_ok());
    assert_eq!(worker().prefetch(1_001).build().unwrap_err().to_string(), "prefetch must be 0..1000, got 1001");
    assert_eq!(worker().max_pending_reports(1_001).build().unwrap_err().to_string(), "max_pending_reports must be 0..1000, got 1001");
}

#[tokio::test]
async fn fixed_sizes_override_the_adaptive_ones() {
    for (prefetch, max_pending_reports) in [(0, 0), (5, 0), (0, 5), (200, 400)] {
        let (queue, proxy) = (queue_with(30).await, Proxy::with(&[]));
        let worker = Worker::builder(&proxy.client(), "w", [queue]).concurrency(2).prefetch(prefetch).max_pending_reports(max_pending_reports);

        report_all(worker, 30, "").await;

        let claims = bodies(&proxy, "/claim");
        assert_eq!(claims[0]["max_jobs"], 2);
        assert_eq!(claims[0]["max_jobs_ahead"], json!((prefetch > 0).then_some(prefetch)));
        assert!(claims.iter().all(|claim| claim["max_jobs_ahead"].as_u64().unwrap_or(0) <= prefetch.into()), "{claims:?}");
        assert_eq!(proxy.seen().iter().any(|request| request.body.contains("claim_next")), max_pending_reports == 0);
    }
}

#[tokio::test]
async fn by_default_fast_handlers_claim_ahead_and_report_in_batches() {
    let (queue, proxy) = (queue_with(100).await, Proxy::with(&[]));

    report_all(Worker::builder(&proxy.client(), "w", [queue]).concurrency(8), 100, "").await;

    let (claims, batches) = (bodies(&proxy, "/claim"), bodies(&proxy, "/jobs/complete"));
    assert_eq!((&claims[0]["max_jobs"], &claims[0]["max_jobs_ahead"]), (&json!(8), &Value::Null));
    assert!(claims.iter().any(|claim| claim["max_jobs_ahead"].is_u64()), "{claims:?}");
    assert!(!batches.is_empty() && batches.iter().all(|batch| batch["omit_jobs"] == true));
    assert!(proxy.seen().iter().all(|request| !request.head.starts_with("GET")), "an empty result was not treated as an acknowledgement");
}

#[tokio::test]
async fn a_last_attempt_keeps_its_slot_until_its_result_is_acknowledged() {
    let (queue, proxy) = (queue_of(12, |_, job| job.max_attempts(1)).await, Proxy::with(&[]));

    report_all(Worker::builder(&proxy.client(), "w", [queue]).prefetch(5).max_pending_reports(5), 12, "").await;

    let reports = bodies(&proxy, "/complete");
    assert_eq!(reports.len(), 12);
    assert!(reports.iter().all(|report| report["claim_next"].is_object()), "{reports:?}");
}

#[tokio::test]
async fn a_batch_stays_below_one_mebibyte() {
    let (queue, proxy) = (queue_with(300).await, Proxy::with(&[]));

    report_all(Worker::builder(&proxy.client(), "w", [queue]).concurrency(300), 300, "€".repeat(4_000).leak()).await;

    assert!(proxy.seen().iter().all(|request| request.body.len() < 1 << 20));
}

#[tokio::test]
async fn jobs_that_wait_behind_a_stuck_handler_are_released_without_using_an_attempt() {
    let queue = queue_with(200).await;
    let (sender, mut released) = unbounded_channel();
    let listener = move |event| {
        if let Event::Released(job) = event {
            sender.send(job).unwrap();
        }
    };
    let worker = Worker::builder(&client(), "w", [queue]).grace(Duration::ZERO).on_event(listener).build().unwrap();
    let handler = |job: ClaimedJob| async move {
        if job.job().priority == -50 {
            pending::<()>().await;
        }
        Ok::<_, BoxError>(Outcome::passed(""))
    };
    let first_release = async {
        let job = client().get_job(&released.recv().await.unwrap().job_id).await.unwrap();
        assert_eq!((job.state, job.attempts_used), (JobState::Queued, Some(0)));
    };

    within(worker.run_until(handler, first_release)).await.unwrap();
}

#[tokio::test]
async fn a_fatal_error_releases_prefetched_jobs_while_a_handler_still_runs() {
    let (queue, proxy) = (queue_with(2).await, Proxy::with(&[Pass, Answer("403 Forbidden")]));
    let (sender, mut released) = unbounded_channel();
    let finish = Arc::new(Notify::new());
    let may_finish = Arc::clone(&finish);
    let listener = move |event| {
        if let Event::Released(job) = event {
            sender.send(job).unwrap();
            finish.notify_one();
        }
    };
    let handler = move |_| {
        let may_finish = Arc::clone(&may_finish);
        async move {
            may_finish.notified().await;
            Ok::<_, BoxError>(Outcome::passed(""))
        }
    };
    let worker = Worker::builder(&proxy.client(), "w", [queue]).prefetch(2).grace(Duration::MAX).on_event(listener).build().unwrap();

    let ended = within(worker.run(handler)).await;

    assert!(matches!(ended, Err(Error::AccessRefused(_))), "{ended:?}");
    let job = client().get_job(&released.try_recv().unwrap().job_id).await.unwrap();
    assert_eq!((job.state, job.attempts_used), (JobState::Queued, Some(0)));
    assert!(released.try_recv().is_err());
}
