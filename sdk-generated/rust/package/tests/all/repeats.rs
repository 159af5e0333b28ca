use std::time::Duration;

use agwp::models::*;
use agwp::{Client, Error};

use crate::support::Fault::{Answer, LoseAnswer, Swallow};
use crate::support::{Proxy, a_job, a_name, client};

fn without_request_ids(proxy: &Proxy) -> Client {
    Client::builder(&proxy.url).idempotent_enqueue(false).build().unwrap()
}

#[tokio::test]
async fn a_lost_response_enqueues_one_job_by_default() {
    let (queue, proxy) = (a_name(), Proxy::with(&[LoseAnswer]));

    proxy.client().enqueue_job(EnqueueJobRequest::new(&queue)).await.unwrap();

    assert_eq!((proxy.seen().len(), client().list_jobs().queue(queue).await.unwrap().jobs.len()), (2, 1));
}

#[tokio::test]
async fn jobs_whose_answer_was_lost_are_enqueued_again_only_when_each_has_a_unique_key() {
    let job = EnqueueJobRequest::new(a_name());
    let (each, not_each) = (Proxy::with(&[LoseAnswer]), Proxy::with(&[LoseAnswer]));

    let repeated = without_request_ids(&each).enqueue_jobs(EnqueueJobsRequest::new([job.clone().unique_key("a"), job.clone().unique_key("b")])).await;
    let not_known = without_request_ids(&not_each).enqueue_jobs(EnqueueJobsRequest::new([job.clone().unique_key("c"), job.clone()])).await;

    assert_eq!((repeated.unwrap().jobs.len(), each.seen().len()), (2, 2));
    assert!(matches!(not_known, Err(Error::NoAnswer(_))));
    assert_eq!(client().list_jobs().queue(job.queue).await.unwrap().jobs.len(), 4);
}

#[tokio::test]
async fn a_claim_whose_answer_was_lost_is_repeated_under_a_name_that_the_client_gave_it() {
    let job = a_job().await;

    let claimed = Proxy::with(&[LoseAnswer]).client().claim_job(ClaimJobRequest::new([&job.queue], "w")).await.unwrap().jobs;

    assert_eq!((&claimed[0].job_id, claimed[0].attempts), (&job.job_id, 1));
}

#[tokio::test]
async fn the_claim_within_a_report_among_many_gets_a_name_too() {
    let proxy = Proxy::with(&[]);
    let failure = FailJobRequest::new("w").claim_next(ClaimNext::new([a_name()]));

    proxy.client().fail_jobs(FailJobsRequest::new([JobFailure::new("none", failure)])).await.unwrap();

    assert!(proxy.seen()[0].body.contains("request_id"));
}

#[tokio::test]
async fn what_is_safe_is_repeated_after_the_502_and_504_of_a_proxy() {
    let proxy = Proxy::with(&[Answer("502 Bad Gateway"), Answer("504 Gateway Timeout")]);

    without_request_ids(&proxy).enqueue_job(EnqueueJobRequest::new(a_name()).unique_key("once")).await.unwrap();

    assert_eq!(proxy.seen().len(), 3);
}

#[tokio::test]
async fn what_is_not_safe_is_repeated_after_429_and_not_after_503() {
    let proxy = Proxy::with(&[Answer("429 Too Many Requests"), Answer("503 Service Unavailable")]);

    let refused = without_request_ids(&proxy).enqueue_job(EnqueueJobRequest::new(a_name())).await.unwrap_err();

    assert_eq!((refused.refusal().unwrap().status, refused.is_transient(), proxy.seen().len()), (503, true, 2));
}

#[tokio::test]
async fn no_repeat_comes_before_retry_after() {
    let proxy = Proxy::with(&[Answer("429 Too Many Requests\r\nretry-after: 1"), Answer("503 Service Unavailable\r\nretry-after: 1")]);

    proxy.client().list_queues().await.unwrap();

    let apart: Vec<_> = proxy.seen().windows(2).map(|two| two[1].at - two[0].at >= Duration::from_secs(1)).collect();
    assert_eq!(apart, [true, true]);
}

#[tokio::test]
async fn a_call_has_a_timeout_and_tries_of_its_own() {
    let proxy = Proxy::with(&[Swallow, Swallow]);

    let error = proxy.client().list_queues().timeout(Duration::from_millis(200)).tries_max(2).await.unwrap_err();

    assert_eq!(error.to_string(), format!("no response from {}: the request timed out", proxy.url));
}

#[tokio::test]
async fn what_a_call_asks_the_server_to_wait_is_added_to_its_timeout() {
    let (job, timeout) = (a_job().await, Duration::from_millis(2_900));

    let in_query = client().get_job(&job.job_id).wait_seconds(3).timeout(timeout).tries_max(1);
    let in_body = client().claim_job(ClaimJobRequest::new([a_name()], "w").wait_seconds(3)).timeout(timeout).tries_max(1);

    tokio::try_join!(in_query, in_body).unwrap();
}
