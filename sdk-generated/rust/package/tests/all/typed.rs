//! Job types, the router and tests without a server. The conformance suite covers the behaviour that all SDKs share.

use std::collections::HashMap;
use std::io::Write;
use std::time::Duration;
use std::{error, fmt};

use agwp::models::{EnqueueJobRequest, EnqueueJobsRequest};
use agwp::testing::{TestJob, TestRun};
use agwp::{BoxError, ClaimedJob, Error, Failed, IntoOutcome, JobType, Next, Outcome, Router, Worker};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::support::Fault::{Answer, Says};
use crate::support::{Proxy, a_job, a_name, client, within};

#[derive(Serialize, Deserialize)]
struct Count {
    n: u64,
}

const COUNT: JobType<Count> = JobType::new("count").defaults(|job| job.priority(7).max_attempts(3));

async fn run<R: IntoOutcome + 'static>(handler: fn() -> Result<R, BoxError>) -> TestRun {
    let router = Router::new().route(&COUNT, move |_, _| async move { handler() });
    TestJob::new(COUNT.request(&Count { n: 1 }).unwrap()).run(router.handler()).await
}

async fn log_reason(job: ClaimedJob, next: Next) -> Result<Outcome, BoxError> {
    let outcome = next.run(job.clone()).await?;
    write!(job.log(), "reason {}", outcome.reason().unwrap_or("none"))?;
    Ok(outcome)
}

#[tokio::test]
async fn a_batch_has_the_defaults_and_overrides_of_each_request() {
    let count = COUNT.with_queue(a_name());
    let requests = [count.request(&Count { n: 1 }).unwrap(), count.request(&Count { n: u64::MAX }).unwrap().priority(0)];

    let jobs = client().enqueue_jobs(EnqueueJobsRequest::new(requests)).await.unwrap().jobs;

    let fields: Vec<_> = jobs.iter().map(|job| (job.priority, job.max_attempts, job.payload.as_ref().unwrap().parse::<Count>().unwrap().n)).collect();
    assert_eq!(fields, [(7, 3, 1), (0, 3, u64::MAX)]);
}

#[test]
fn a_payload_that_is_not_an_object_is_rejected() {
    let error = JobType::new("numbers").request(&[1, 2]).unwrap_err();

    assert!(matches!(&error, Error::Invalid(why) if why.starts_with("the payload for numbers must serialize to a JSON object")), "{error}");
}

#[test]
#[should_panic(expected = "the queue count already has a handler")]
fn a_queue_cannot_be_registered_twice() {
    let handler = |_, _| async { Ok::<_, BoxError>(()) };
    drop(Router::new().route(&COUNT, handler).route(&COUNT, handler));
}

#[tokio::test]
async fn return_values_become_results() {
    let result = |run: TestRun| run.outcome.result().map(ToString::to_string);

    assert_eq!(result(run(|| Ok(Count { n: 2 })).await).unwrap(), r#"{"n":2}"#);
    assert_eq!(result(run(|| Ok(u128::MAX)).await).unwrap(), format!(r#"{{"value":{}}}"#, u128::MAX));
    assert_eq!(run(|| Ok(None::<u8>)).await.outcome, Outcome::passed(""));
    assert_eq!(run(|| Ok(Outcome::postpone(Duration::from_secs(9)))).await.outcome, Outcome::postpone(Duration::from_secs(9)));
}

#[tokio::test]
async fn errors_and_panics_are_retried() {
    assert_eq!(run::<()>(|| Err("disk full".into())).await.outcome, Outcome::retry("handler_failed", "disk full"));
    assert_eq!(run::<()>(|| panic!("bug")).await.outcome, Outcome::retry("handler_failed", "panic: bug"));
}

#[tokio::test]
async fn an_undeclared_result_that_is_not_json_makes_the_job_dead() {
    assert_eq!(
        run(|| Ok([1.0, f64::NAN])).await.outcome,
        Outcome::dead("invalid_result", "the handler's result would not arrive as sent: result[1] would arrive as null instead of NaN")
    );
    assert_eq!(run(|| Ok([Some(Value::Null)])).await.outcome.reason(), None);
    assert_eq!(
        run(|| Ok(HashMap::from([((1, 2), 3)]))).await.outcome,
        Outcome::dead("invalid_result", "the handler's result cannot be serialized as JSON: key must be a string")
    );
}

/// Hides an error from downcasts, as `anyhow::Error` does.
#[derive(Debug)]
struct Transparent(Failed);

impl fmt::Display for Transparent {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(to)
    }
}

impl error::Error for Transparent {
    fn source(&self) -> Option<&(dyn error::Error + 'static)> {
        self.0.source()
    }
}

#[tokio::test]
async fn failed_is_recognized_in_a_wrapper_and_from_middleware() {
    let router = Router::new().middleware(|_, _| async { Err(Failed::new("denied").into()) });

    assert_eq!(run::<()>(|| Err(Transparent(Failed::new("2 problems")).into())).await.outcome, Outcome::failed("2 problems"));
    assert_eq!(TestJob::new(EnqueueJobRequest::new("any")).run(router.handler()).await.outcome, Outcome::failed("denied"));
    assert_eq!(run::<()>(|| Err(Failed::new("x".repeat(5000)).into())).await.outcome, Outcome::failed("x".repeat(4096)));
}

#[tokio::test]
async fn middleware_sees_an_invalid_payload_whose_message_fits_the_contract() {
    let router = Router::new().route(&JobType::<HashMap<String, u8>>::new("count"), |_, _| async { Ok::<_, BoxError>(()) }).middleware(log_reason);

    let run = TestJob::new(EnqueueJobRequest::new("count").payload(json!({"x".repeat(5000): "secret"}))).run(router.handler()).await;

    assert!(run.outcome.is_dead());
    assert_eq!((run.log.as_str(), run.outcome.text().len()), ("reason invalid_payload", 4096));
}

#[tokio::test]
async fn a_job_of_an_unregistered_queue_is_retried() {
    let run = TestJob::new(EnqueueJobRequest::new("other")).run(Router::new().handler()).await;

    assert_eq!(run.outcome, Outcome::retry("handler_failed", "the queue other has no handler for jobs without a type"));
}

#[test]
fn a_test_job_has_the_fields_of_its_request() {
    let mut test = TestJob::new(COUNT.request(&Count { n: 4 }).unwrap().labels(["a"]).timeout_seconds(5));
    test.job.attempts = 2;

    let job = test.claimed();

    assert_eq!((job.fencing_token(), job.job().priority, job.job().labels.clone()), (2, 7, Some(vec!["a".into()])));
    assert_eq!(job.payload::<Value>().unwrap(), json!({"n": 4}));
}

#[tokio::test]
async fn a_fatal_error_ends_a_worker_without_a_signal() {
    let worker = Worker::builder(&Proxy::with(&[Answer("403 Forbidden")]).client(), "w", [a_name()]).build().unwrap();

    assert!(matches!(within(worker.run_until_signal(Router::new().handler())).await, Err(Error::AccessRefused(_))));
}

#[tokio::test]
async fn awaiting_polls_a_server_that_does_not_wait_and_limits_each_long_poll() {
    let job = a_job().await;
    client().cancel_job(&job.job_id).await.unwrap();
    let proxy = Proxy::with(vec![Says(json!(job).to_string().leak())].leak());

    let job = within(proxy.client().await_job(&job.job_id, Duration::MAX)).await.unwrap();

    assert!(job.finished_at.is_some());
    assert_eq!(proxy.seen().iter().map(|request| request.head.contains("wait_seconds=20 ")).collect::<Vec<_>>(), [true, true]);
}

#[cfg(feature = "opentelemetry")]
#[tokio::test]
async fn the_traceparent_is_the_current_context_across_an_await() {
    use opentelemetry::trace::TraceContextExt;

    let router = Router::new().middleware(agwp::middleware::opentelemetry).route(&COUNT, |job, _| async move {
        tokio::task::yield_now().await;
        let parent = opentelemetry::Context::current().span().span_context().clone();
        write!(job.log(), "00-{}-{}-{:02x}", parent.trace_id(), parent.span_id(), parent.trace_flags())
    });
    let valid = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

    for (traceparent, current) in [(valid, valid), ("malformed", "00-00000000000000000000000000000000-0000000000000000-00")] {
        let job = TestJob::new(COUNT.request(&Count { n: 1 }).unwrap().traceparent(traceparent));
        assert_eq!(job.run(router.handler()).await.log, current);
    }
}
