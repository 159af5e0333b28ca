use std::time::Duration;

use agwp::models::*;
use agwp::{Client, Error};

use crate::support::Fault::{self, Responds};
use crate::support::{Proxy, within};

const OK: &str = "200 OK\r\nx-request-id: r1";
const JOB: &str = r#"{"job_id": "j1", "queue": "q", "state": "queued", "priority": 0, "attempts": 0, "max_attempts": 5,
    "run_at": "2026-12-01T10:00:00Z", "created_at": "2026-12-01T10:00:00Z", "updated_at": "2026-12-01T10:00:00Z"}"#;
const JOB_OF_VERSION_1: Fault = Responds(OK, JOB);
const NOT_FOUND: Fault = Responds("404 Not Found\r\nx-request-id: r1", r#"{"code": "not_found", "detail": "no such path"}"#);
const VERSION_1_9: Fault = Responds(OK, r#"{"version": "1.9.0"}"#);
const VERSION_1_10: Fault = Responds(OK, r#"{"version": "1.10.0"}"#);
const APPLIED: &str = " The server applied the request, and ignored any field that it does not know.";

async fn enqueue(client: &Client) -> Result<Job, Error> {
    client.enqueue_job(EnqueueJobRequest::new("q")).await
}

fn paths(proxy: &Proxy) -> String {
    proxy.seen().iter().filter_map(|request| request.head.split([' ', '?']).nth(1)).collect::<Vec<_>>().join(" ")
}

#[track_caller]
fn assert_too_old<T>(result: Result<T, Error>, operation: &str, version: &str, suffix: &str) {
    let error = result.err().expect("the call fails");
    let Error::Refused(refusal) = &error else { panic!("{error:?}") };
    assert_eq!((refusal.status, refusal.code.as_str()), (501, "unimplemented"));
    assert_eq!(error.reason().map(Reason::as_str), Some("server_too_old"));
    assert_eq!(refusal.detail, format!("{operation} needs AGWP server 1.10.0 or later, but the server is {version}. Upgrade the server.{suffix}"));
    assert!(!error.is_transient());
}

#[tokio::test]
async fn old_server_is_rejected_until_it_is_upgraded() {
    let proxy = Proxy::with(&[JOB_OF_VERSION_1, VERSION_1_9, VERSION_1_9, VERSION_1_10, JOB_OF_VERSION_1, JOB_OF_VERSION_1]);
    let client = proxy.client();

    assert_too_old(enqueue(&client).await, "enqueueJob", "1.9.0", APPLIED);
    assert_too_old(enqueue(&client).await, "enqueueJob", "1.9.0", "");
    enqueue(&client).await.unwrap();
    enqueue(&client).await.unwrap();

    assert_eq!(paths(&proxy), "/v1/jobs / / / /v1/jobs /v1/jobs");
}

#[tokio::test]
async fn core_calls_work_on_an_old_server() {
    let proxy = Proxy::with(&[JOB_OF_VERSION_1, NOT_FOUND, NOT_FOUND, JOB_OF_VERSION_1, JOB_OF_VERSION_1, JOB_OF_VERSION_1]);
    let client = proxy.client();

    assert_too_old(within(client.await_job("j1", Duration::MAX)).await, "getJob", "older than 1.6.0", "");
    assert_too_old(client.release_job("j1", ReleaseJobRequest::new("w").delay_seconds(1)).await, "releaseJob", "older than 1.6.0", "");
    client.await_job("j1", Duration::ZERO).await.unwrap();
    client.release_job("j1", ReleaseJobRequest::new("w").delay_seconds(0)).await.unwrap();
    client.fail_job("j1", FailJobRequest::new("w")).await.unwrap();

    assert_eq!(paths(&proxy), "/v1/jobs/j1 / / /v1/jobs/j1 /v1/jobs/j1/release /v1/jobs/j1/fail");
}

#[tokio::test]
async fn invalid_core_call_on_an_old_server_keeps_the_servers_detail() {
    let proxy = Proxy::with(&[Responds("400 Bad Request\r\nx-request-id: r1", r#"{"detail": "max_jobs must be 1..100"}"#), VERSION_1_9]);

    assert_too_old(proxy.client().claim_job(ClaimJobRequest::new(["q"], "w")).await, "claimJob", "1.9.0", " max_jobs must be 1..100");
}

#[tokio::test]
async fn missing_operation_of_an_old_server_is_not_a_lost_claim() {
    let proxy = Proxy::with(&[NOT_FOUND, NOT_FOUND]);

    let appended = proxy.client().append_job_log("j1", AppendJobLogRequest::new("w", 0, b"x".to_vec())).await;

    assert_too_old(appended, "appendJobLog", "older than 1.6.0", "");
}

#[tokio::test]
async fn only_a_conclusive_probe_is_remembered() {
    for failure in ["429 Too Many Requests", "503 Unavailable"] {
        let faults = vec![JOB_OF_VERSION_1, Fault::Answer(failure), JOB_OF_VERSION_1, Fault::Answer("404 Not Found"), JOB_OF_VERSION_1];
        let proxy = Proxy::with(faults.leak());
        let client = proxy.client();

        for _ in 0..3 {
            enqueue(&client).await.unwrap();
        }

        assert_eq!(paths(&proxy), "/v1/jobs / /v1/jobs / /v1/jobs");
    }
}

#[tokio::test]
async fn current_server_mock_and_denied_access_cause_no_probe() {
    let proxy = Proxy::with(&[
        Responds("200 OK\r\nx-request-id: r1\r\nagwp-version: 2.0.0", JOB),
        Fault::Says(JOB),
        Fault::Answer("403 Forbidden\r\nx-request-id: r1"),
    ]);
    let client = proxy.client();

    enqueue(&client).await.unwrap();
    enqueue(&client).await.unwrap();
    assert!(matches!(enqueue(&client).await, Err(Error::AccessRefused(_))));

    assert_eq!(paths(&proxy), "/v1/jobs /v1/jobs /v1/jobs");
}
