use agwp::models::{EnqueueJobRequest, Job};
use agwp::{BoxError, ClaimedJob, Client, Error, Event, FileLease, Outcome, Worker};
use tokio::sync::mpsc::unbounded_channel;

use crate::support::Fault::{self, Responds};
use crate::support::{Proxy, a_name, within};

const IGNORING: &str = "200 OK\r\nagwp-ignored-fields: priority, request_id";
const JOB: &str = r#"{"job_id": "j1", "queue": "q", "state": "claimed", "priority": 0, "attempts": 1, "max_attempts": 5,
    "run_at": "2026-12-01T10:00:00Z", "created_at": "2026-12-01T10:00:00Z", "updated_at": "2026-12-01T10:00:00Z"}"#;
const LEASE: &str = r#"{"lease_id": "l1", "repo": "r", "paths": ["a"], "holder": "h", "fencing_token": 1, "state": "held",
    "acquired_at": "2026-12-01T10:00:00Z", "expires_at": "2026-12-01T10:00:00Z"}"#;

fn paths_except_claims(proxy: &Proxy) -> String {
    proxy.seen().iter().filter_map(|request| request.head.split(' ').nth(1)).filter(|path| *path != "/v1/jobs/claim").collect::<Vec<_>>().join(" ")
}

#[tokio::test]
async fn request_declares_the_contract_version() {
    let proxy = Proxy::with(&[Fault::Says(JOB)]);

    proxy.client().get_job("j1").await.unwrap();

    let request = proxy.seen().remove(0);
    let declared = request.head.lines().find_map(|line| line.strip_prefix("agwp-contract: ")).unwrap();
    assert!(include_str!("../../agwp.proto").contains(&format!("release {declared}. ")), "{declared}");
}

#[tokio::test]
async fn error_has_the_fields_and_the_result_and_is_not_retried() {
    let proxy = Proxy::with(&[Responds(IGNORING, JOB)]);
    let client = Client::builder(&proxy.url).idempotent_enqueue(false).build().unwrap();

    let error = client.enqueue_job(EnqueueJobRequest::new("q").priority(1).request_id("mine")).await.unwrap_err();

    let Error::IgnoredFields(ignored) = &error else { panic!("{error:?}") };
    assert_eq!(ignored.fields(), ["priority", "request_id"]);
    assert_eq!(ignored.result::<Job>().unwrap().job_id, "j1");
    let message = "enqueueJob was applied, but the server ignored fields that it does not know: priority, request_id. Upgrade the server.";
    assert_eq!(error.to_string(), message);
    assert!(!error.is_transient());
    assert_eq!(paths_except_claims(&proxy), "/v1/jobs");
}

#[tokio::test]
async fn generated_request_id_causes_no_error() {
    let proxy = Proxy::with(&[Responds("200 OK\r\nagwp-ignored-fields: request_id", JOB)]);

    assert_eq!(proxy.client().enqueue_job(EnqueueJobRequest::new("q")).await.unwrap().job_id, "j1");
}

/// Runs a handler that survives the error of `children`. Returns the worker's last event and its requests.
async fn run_children(waiting: bool) -> (Event, String) {
    let step = r#"{"name": "s", "revision": 1, "wait": true, "attempts": 1, "holder": "w", "saved_at": "2026-12-01T10:00:00Z"}"#;
    let mut bodies = vec![format!(r#"{{"jobs": [{JOB}]}}"#), format!(r#"{{"step": {step}, "waiting": {waiting}}}"#)];
    if !waiting {
        bodies.push(JOB.to_owned());
    }
    let proxy = Proxy::with(bodies.into_iter().map(|body| Responds(IGNORING, body.leak())).collect::<Vec<_>>().leak());
    let ((notify, mut events), (observe, mut observed)) = (unbounded_channel(), unbounded_channel());
    let worker = Worker::builder(&proxy.client(), "w", [a_name()]).on_event(move |event| drop(notify.send(event))).build().unwrap();
    let handler = move |job: ClaimedJob| {
        let observe = observe.clone();
        async move {
            observe.send(job.children("s", [EnqueueJobRequest::new("q")]).await)?;
            Ok::<_, BoxError>(Outcome::passed(""))
        }
    };
    let mut last = None;
    let ended = async {
        assert!(matches!(within(events.recv()).await, Some(Event::Claimed(_))));
        last = within(events.recv()).await;
    };

    worker.run_until(handler, ended).await.unwrap();

    assert!(matches!(observed.try_recv(), Ok(Err(Error::IgnoredFields(_)))));
    (last.unwrap(), paths_except_claims(&proxy))
}

#[tokio::test]
async fn worker_counts_its_own_requests_as_applied() {
    let (event, paths) = run_children(false).await;

    assert!(matches!(event, Event::Reported(..)), "{event:?}");
    assert_eq!(paths, "/v1/jobs/j1/steps /v1/jobs/j1/complete");
}

#[tokio::test]
async fn worker_reports_nothing_after_children_released_the_claim() {
    let (event, paths) = run_children(true).await;

    assert!(matches!(event, Event::Released(_)), "{event:?}");
    assert_eq!(paths, "/v1/jobs/j1/steps");
}

#[tokio::test]
async fn file_lease_counts_its_requests_as_applied() {
    let proxy = Proxy::with(&[Responds(IGNORING, LEASE), Responds(IGNORING, LEASE)]);

    FileLease::builder(&proxy.client(), "r", "h", ["a"]).acquire().await.unwrap().release().await.unwrap();

    assert_eq!(paths_except_claims(&proxy), "/v1/leases /v1/leases/l1/release");
}
