use std::io::{self, Write};
use std::net::TcpStream;

use agwp::models::*;
use agwp::{Client, Error, Object};
use futures_util::TryStreamExt;
use serde_json::json;

use crate::support::{Fault, Proxy, a_job, a_name, client, given};

#[tokio::test]
async fn every_item_of_a_list_comes_and_a_page_is_asked_for_only_when_it_is_needed() {
    let queue = a_name();
    let mut enqueued = client().enqueue_jobs(EnqueueJobsRequest::new(vec![EnqueueJobRequest::new(&queue); 5])).await.unwrap().jobs;
    let proxy = Proxy::with(&[]);
    let list = proxy.client().list_jobs().queue(&queue).state(JobState::Queued).page_size(2);

    let mut items = list.clone().items();
    let mut listed = vec![items.try_next().await.unwrap().unwrap(), items.try_next().await.unwrap().unwrap()];
    assert_eq!(proxy.seen().len(), 1);
    listed.extend(items.try_collect::<Vec<_>>().await.unwrap());

    listed.sort_by_key(|job| job.job_id.clone());
    enqueued.sort_by_key(|job| job.job_id.clone());
    assert_eq!(listed, enqueued);
    assert_eq!(list.pages().map_ok(|page| page.jobs.len()).try_collect::<Vec<_>>().await.unwrap(), [2, 2, 1]);
}

#[tokio::test]
async fn a_list_that_goes_on_after_a_number_gives_each_item_once() {
    let before = client().watch_events().wait_seconds(0).await.unwrap().last_seq;
    let queue = a_name();
    client().enqueue_jobs(EnqueueJobsRequest::new(vec![EnqueueJobRequest::new(&queue); 5])).await.unwrap();
    let mut sealed = before;
    while sealed < before + 5 {
        sealed = client().watch_events().after(sealed).wait_seconds(20).await.unwrap().last_seq;
    }

    let mut events = client().list_audit_events().after(before).limit(2).items();

    for seq in before + 1..=before + 5 {
        assert_eq!(events.try_next().await.unwrap().unwrap().seq, seq);
    }
}

#[tokio::test]
async fn a_page_that_comes_again_ends_a_list_and_no_item_comes_twice() {
    const PAGE: Fault = Fault::Says(r#"{"groups": [{"value": "a", "jobs": 1}], "next_page_token": "t"}"#);
    let mut groups = Proxy::with(&[PAGE, PAGE]).client().count_jobs().items();

    assert!(groups.try_next().await.unwrap().is_some());
    assert!(groups.try_next().await.unwrap_err().to_string().contains("the same page came again"));
}

#[tokio::test]
async fn an_error_is_the_last_thing_that_a_list_gives() {
    let mut items = client().list_jobs().page_size(-1).items();

    assert_eq!(items.try_next().await.unwrap_err().code(), Some(&Code::InvalidArgument));
    assert_eq!(items.try_next().await.unwrap(), None);
}

#[tokio::test]
async fn a_payload_keeps_numbers_that_no_type_of_rust_holds() {
    let text = r#"{"large":123456789012345678901234567890123456789012345,"last":18446744073709551615}"#;
    let payload: Object = serde_json::from_str(text).unwrap();

    let job = client().enqueue_job(EnqueueJobRequest::new(a_name()).payload(payload)).await.unwrap();

    assert_eq!(job.payload.unwrap().as_str(), text);
}

#[tokio::test]
async fn a_payload_with_the_key_that_serde_json_keeps_for_itself_spoils_no_answer() {
    let queue = a_name();
    // As a producer in another language sends it.
    let job = format!(r#"{{"queue": "{queue}", "payload": {{"a": {{ "$serde_json::private::RawValue": "x"}}}}}}"#);
    let mut server = TcpStream::connect(given("AGWP_SERVER").trim_start_matches("http://").trim_end_matches('/')).unwrap();
    write!(server, "POST /v1/jobs HTTP/1.1\r\nhost: 127.0.0.1\r\nconnection: close\r\ncontent-length: {}\r\n\r\n{job}", job.len()).unwrap();
    assert!(io::read_to_string(server).unwrap().starts_with("HTTP/1.1 201"));

    let jobs = client().list_jobs().queue(queue).await.unwrap().jobs;

    assert_eq!(jobs[0].payload.as_ref().unwrap().as_str(), r#"{"a":{"$$serde_json::private::RawValue":"x"}}"#);
}

#[test]
fn fields_and_words_of_a_later_release_survive_and_absent_stays_absent() {
    let at = "2026-12-01T10:00:00Z";
    let tomorrow = json!({
        "job_id": "j", "queue": "q", "state": "asleep", "priority": 0, "attempts": 1, "max_attempts": 5, "shelf": {"row": u64::MAX},
        "run_at": at, "created_at": at, "updated_at": at,
    });

    let job: Job = serde_json::from_str(&tomorrow.to_string()).unwrap();

    assert_eq!(job.state.as_str(), "asleep");
    assert_eq!(job.unknown_fields["shelf"]["row"], u64::MAX);
    assert_eq!(serde_json::to_value(&job).unwrap(), tomorrow);
}

#[tokio::test]
async fn a_refusal_names_the_field_and_the_request() {
    let Err(Error::Refused(refusal)) = client().enqueue_job(EnqueueJobRequest::new("no spaces")).await else { panic!("it is refused") };

    assert_eq!((refusal.code, refusal.status), (Code::InvalidArgument, 400));
    assert_eq!(refusal.field_errors[0].field, "queue");
    assert!(refusal.request_id.is_some());
}

#[tokio::test]
async fn a_lost_claim_is_told_apart_alone_and_among_many() {
    let (job, other) = (a_job().await, a_job().await);
    client().claim_job(ClaimJobRequest::new([&job.queue, &other.queue], "w").max_jobs(2)).await.unwrap();
    let (stale, held) = (HeartbeatJobRequest::new("w").fencing_token(2), HeartbeatJobRequest::new("w").fencing_token(1));

    let alone = client().heartbeat_job(&job.job_id, stale.clone()).await;
    let many = HeartbeatJobsRequest::new([JobHeartbeat::new(&job.job_id, stale), JobHeartbeat::new(&other.job_id, held)]);
    let mut results = client().heartbeat_jobs(many).await.unwrap().results.into_iter().map(JobResult::into_result);

    for lost in [alone, results.next().unwrap()] {
        assert!(matches!(&lost, Err(Error::LostClaim(refusal)) if refusal.reason == Some(Reason::StaleFencingToken)), "{lost:?}");
    }
    assert_eq!(results.next().unwrap().unwrap().state, JobState::Claimed);
}

#[tokio::test]
async fn a_missing_token_is_no_lost_claim() {
    let job = a_job().await;
    client().update_queue(&job.queue, UpdateQueueRequest::new().require_fencing(true)).await.unwrap();
    client().claim_job(ClaimJobRequest::new([&job.queue], "w")).await.unwrap();

    let refused = client().heartbeat_job(&job.job_id, HeartbeatJobRequest::new("w")).await;

    assert!(matches!(&refused, Err(Error::Refused(refusal)) if refusal.reason == Some(Reason::FencingTokenRequired)), "{refused:?}");
}

#[tokio::test]
async fn an_argument_never_names_another_path() {
    let proxy = Proxy::with(&[]);

    for id in ["", ".", ".."] {
        assert!(matches!(proxy.client().cancel_job(id).await, Err(Error::Invalid(_))));
    }
    proxy.client().get_job("a/b?c").await.unwrap_err();

    assert!(proxy.seen()[0].head.starts_with("GET /v1/jobs/a%2Fb%3Fc "));
}

#[tokio::test]
async fn a_wrong_url_or_option_says_what_to_give() {
    for server in ["127.0.0.1:8080", "ftp://host", "http://host?a=b", "http://", ""] {
        assert!(Client::new(server).unwrap_err().to_string().starts_with("the server must be an http or https URL such as"), "{server}");
    }
    assert!(!Client::new("https://me:secret@host").unwrap_err().to_string().contains("secret"));
    assert_eq!(Client::builder("http://host").tries_max(0).build().unwrap_err().to_string(), "tries_max must be 1..100, got 0");
    assert_eq!(client().list_queues().tries_max(101).await.unwrap_err().to_string(), "tries_max must be 1..100, got 101");
}
