//! Prefetch and asynchronous completion. The conformance suite tests the behaviour that all SDKs share.

use std::collections::HashSet;
use std::sync::Arc;
use std::time::Duration;

use agwp::models::{EnqueueJobRequest, EnqueueJobsRequest, JobState};
use agwp::{BoxError, Error, Event, Outcome, Worker};
use tokio::sync::Notify;
use tokio::sync::mpsc::unbounded_channel;

use crate::support::Fault::{Answer, Pass};
use crate::support::{Proxy, a_name, client, within};

async fn queue_with(jobs: usize) -> String {
    let queue = a_name();
    client().enqueue_jobs(EnqueueJobsRequest::new(vec![EnqueueJobRequest::new(&queue); jobs])).await.unwrap();
    queue
}

#[test]
fn options_above_1000_are_rejected() {
    let worker = || Worker::builder(&client(), "w", ["q"]);

    assert!(worker().prefetch(1_000).max_pending_reports(1_000).build().is_ok());
    assert_eq!(worker().prefetch(1_001).build().unwrap_err().to_string(), "prefetch must be 0..1000, got 1001");
    assert_eq!(worker().max_pending_reports(1_001).build().unwrap_err().to_string(), "max_pending_reports must be 0..1000, got 1001");
}

#[tokio::test]
async fn every_job_is_reported_and_only_the_default_worker_sends_claim_next() {
    const JOBS: usize = 30;
    for (prefetch, max_pending_reports, first_claim) in [(0, 0, 2), (5, 0, 7), (0, 5, 2), (200, 400, 202)] {
        let (queue, proxy) = (queue_with(JOBS).await, Proxy::with(&[]));
        let (sender, mut events) = unbounded_channel();
        let worker = Worker::builder(&proxy.client(), "w", [queue]).concurrency(2).prefetch(prefetch).max_pending_reports(max_pending_reports);
        let worker = worker.on_event(move |event| drop(sender.send(event))).build().unwrap();
        let all_reported = async {
            let mut reported = HashSet::new();
            while reported.len() < JOBS {
                match events.recv().await.unwrap() {
                    Event::Claimed(job) => assert_eq!(job.attempts, 1),
                    Event::Reported(job, _) => assert!(reported.insert(job.job_id.clone())),
                    event => panic!("{event:?}"),
                }
            }
        };

        within(worker.run_until(|_| async { Ok::<_, BoxError>(Outcome::passed("")) }, all_reported)).await.unwrap();

        let requests = proxy.seen();
        assert_eq!(serde_json::from_str::<serde_json::Value>(&requests[0].body).unwrap()["max_jobs"], first_claim);
        assert_eq!(requests.iter().any(|request| request.body.contains("claim_next")), prefetch + max_pending_reports == 0);
    }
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
