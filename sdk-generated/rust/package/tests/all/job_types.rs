//! Named job types and typed results.

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::time::Duration;

use agwp::models::{EnqueueJobRequest, JobOutcome};
use agwp::testing::TestJob;
use agwp::{BoxError, ClaimedJob, Error, JobType, JobTypeWithResult, Outcome, Router, TypedOutcome, Verdict, Worker};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::support::{a_name, client, within};

#[derive(Serialize, Deserialize)]
struct Empty {}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
struct Reading {
    value: u8,
}

const UNNAMED: JobType<Empty> = JobType::new("shared");
const FIRST: JobType<Empty> = JobType::new("shared").named("first");
const COUNT: JobTypeWithResult<Empty, u8> = JobType::new("shared").named("count").returns();

async fn own_type(job: ClaimedJob, _: Empty) -> Result<Option<String>, BoxError> {
    Ok(job.job().r#type.clone())
}

/// Returns the outcome of a handler that returns `returned` for a job type with the result type `R`.
async fn outcome_of<R>(returned: impl Into<TypedOutcome<R>> + Clone + Send + Sync + 'static) -> Outcome
where
    R: Serialize + DeserializeOwned + PartialEq,
{
    let router = Router::new().route_with_result(&FIRST.returns::<R>(), move |_, _| std::future::ready(Ok::<_, BoxError>(returned.clone())));
    TestJob::new(FIRST.request(&Empty {}).unwrap()).run(router.handler()).await.outcome
}

/// Ends a job of the type `count` on the server, and returns its ID.
async fn finished_with(outcome: Outcome) -> String {
    let job = client().enqueue(&COUNT.with_queue(a_name()), &Empty {}).await.unwrap();
    let worker = Worker::builder(&client(), "w", [job.queue]).build().unwrap();
    let handler = move |_| std::future::ready(Ok::<_, BoxError>(outcome.clone()));
    within(worker.run_until(handler, client().await_job(&job.job_id, Duration::MAX))).await.unwrap();
    job.job_id
}

async fn assert_arrives<R: Serialize + DeserializeOwned + PartialEq + Clone + Debug + Send + Sync + 'static>(result: R) {
    let job_id = finished_with(outcome_of::<R>(result.clone()).await).await;

    assert_eq!(client().await_result(&UNNAMED.named("count").returns::<R>(), job_id, Duration::ZERO).await.unwrap(), result);
}

#[tokio::test]
async fn the_router_selects_the_handler_by_queue_and_type() {
    let router = Router::new()
        .route(&FIRST, own_type)
        .route(&UNNAMED, |_, _| async { Ok::<_, BoxError>("unnamed") })
        .route(&FIRST.with_queue("other"), |_, _| async { Ok::<_, BoxError>("other") });

    assert_eq!(router.queues().collect::<Vec<_>>(), ["other", "shared"]);
    for (job_type, expected) in [(FIRST, "first"), (UNNAMED, "unnamed"), (FIRST.with_queue("other"), "other")] {
        let run = TestJob::new(job_type.request(&Empty {}).unwrap()).run(router.handler()).await;
        assert_eq!(run.outcome.result(), Some(&json!({"value": expected}).into()));
    }
    let run = TestJob::new(EnqueueJobRequest::new("other")).run(router.handler()).await;
    assert_eq!(run.outcome, Outcome::retry("handler_failed", "the queue other has no handler for jobs without a type"));
}

#[tokio::test]
async fn an_unknown_type_is_postponed_by_its_attempts_up_to_five_minutes() {
    let router = Router::new().route(&UNNAMED, own_type);
    let mut test = TestJob::new(FIRST.request(&Empty {}).unwrap());

    for (attempts, seconds) in [(7, 7), (301, 300)] {
        test.job.attempts = attempts;
        let run = test.run(router.handler()).await;
        assert_eq!(run.outcome, Outcome::postpone(Duration::from_secs(seconds)));
        assert_eq!(run.log, format!("This worker has no handler for the type first, so it postponed the job by {seconds} s.\n"));
    }
}

#[test]
#[should_panic(expected = "the queue shared already has a handler for the type first")]
fn a_type_cannot_be_registered_twice() {
    drop(Router::new().route(&FIRST, own_type).route(&FIRST, own_type));
}

#[test]
#[should_panic(expected = "this job type of the queue shared declares a result; register it with route_with_result")]
fn a_declared_result_cannot_be_registered_unchecked() {
    drop(Router::new().route(&COUNT, own_type));
}

#[test]
fn a_name_has_1_to_256_allowed_characters() {
    let is_valid = |name: String| std::panic::catch_unwind(|| UNNAMED.named(name.leak())).is_ok();

    assert_eq!(["aZ09._:-".into(), "a".repeat(256)].map(is_valid), [true; 2]);
    assert_eq!([String::new(), "a".repeat(257), "a b".into(), "é".into()].map(is_valid), [false; 4]);
}

#[test]
fn defaults_and_overrides_cannot_set_the_type() {
    let in_defaults = FIRST.defaults(|job| job.r#type("second")).request(&Empty {}).unwrap_err();
    let in_overrides = UNNAMED.outbox_json(&Empty {}, |job| job.r#type("second")).unwrap_err();

    for error in [in_defaults, in_overrides] {
        assert_eq!(error.to_string(), "the type of a job cannot be a default or an override; set it with JobType::named");
    }
    assert_eq!(FIRST.outbox_json(&Empty {}, |job| job).unwrap(), r#"{"queue":"shared","payload":{},"type":"first"}"#);
}

#[tokio::test]
async fn jobs_are_listed_and_counted_by_type() {
    let queue = a_name();
    let job = client().enqueue(&FIRST.with_queue(&queue), &Empty {}).await.unwrap();
    client().enqueue(&UNNAMED.with_queue(&queue), &Empty {}).await.unwrap();

    let listed = client().list_jobs().queue(&queue).r#type("first").await.unwrap().jobs;
    let groups = client().count_jobs().queue(&queue).r#type("first").await.unwrap().groups;

    assert_eq!(listed.iter().map(|job| (&job.job_id, job.r#type.as_deref())).collect::<Vec<_>>(), [(&job.job_id, Some("first"))]);
    assert_eq!(groups.iter().map(|group| group.jobs).collect::<Vec<_>>(), [1]);
}

#[tokio::test]
async fn children_of_a_test_job_have_their_type() {
    let job = TestJob::new(EnqueueJobRequest::new("parent")).children(|_| Outcome::passed("")).claimed();

    let children = job.children("all", [FIRST.request(&Empty {}).unwrap()]).await.unwrap();

    assert_eq!(children[0].r#type.as_deref(), Some("first"));
}

#[tokio::test]
async fn results_arrive_as_the_handler_returned_them() {
    assert_arrives(Reading { value: 1 }).await;
    assert_arrives(vec![Reading { value: 1 }]).await;
    assert_arrives(u128::MAX).await;
    assert_arrives(Some("text".to_owned())).await;
    assert_arrives(None::<u8>).await;
    assert_arrives(()).await;
    assert_arrives(BTreeMap::<String, u8>::new()).await;
    assert_arrives(json!({"value": 1})).await;
}

#[tokio::test]
async fn a_result_that_would_change_makes_the_job_dead() {
    let failure = |why: &str| Outcome::dead("invalid_result", format!("the handler's result would not arrive as sent: {why}"));

    assert_eq!(outcome_of::<f64>(f64::NAN).await, failure("result would arrive as null instead of NaN"));
    assert_eq!(outcome_of::<Value>(json!(1)).await, failure("it decodes to a value that is not equal; check for skipped fields and untagged enums"));
    assert_eq!(outcome_of::<u8>(Outcome::passed("")).await, failure("it does not decode (result: expected u8)"));
    assert_eq!(outcome_of::<u8>(Outcome::failed("no")).await, Outcome::failed("no"));
    assert_eq!(outcome_of::<u8>(Outcome::postpone(Duration::ZERO)).await, Outcome::postpone(Duration::ZERO));
}

#[tokio::test]
async fn an_outcome_has_both_a_typed_result_and_an_attestation() {
    let verdict = Verdict::passed("signed").attestation("text/plain", "proof");

    assert_eq!(outcome_of::<u8>(verdict.clone().typed_result(3_u8)).await, verdict.result(json!({"value": 3})).into());
}

#[tokio::test]
async fn awaiting_reports_why_a_job_has_not_passed() {
    let cancelled = client().enqueue(&COUNT.with_queue(a_name()), &Empty {}).await.unwrap().job_id;
    let error = client().await_result(&COUNT, &cancelled, Duration::ZERO).await.unwrap_err();
    assert!(matches!(&error, Error::Unfinished(job) if job.job_id == cancelled));
    assert_eq!(error.to_string(), format!("job {cancelled} has not finished"));
    client().cancel_job(&cancelled).await.unwrap();

    for (job_id, expected) in [
        (cancelled, "was cancelled"),
        (finished_with(Outcome::failed("")).await, "failed"),
        (finished_with(Outcome::failed("2 problems")).await, "failed: 2 problems"),
        (finished_with(Outcome::dead("no_file", "")).await, "is dead: no_file"),
        (finished_with(Outcome::dead("no_file", "a.txt is missing")).await, "is dead: no_file: a.txt is missing"),
    ] {
        let error = client().await_result(&COUNT, &job_id, Duration::ZERO).await.unwrap_err();
        assert!(matches!(&error, Error::NotPassed(job) if job.job_id == job_id));
        assert_eq!(error.to_string(), format!("job {job_id} {expected}"));
    }
}

#[tokio::test]
async fn awaiting_rejects_another_type_before_it_checks_the_outcome() {
    let failed = finished_with(Outcome::failed("")).await;
    let untyped = client().enqueue(&UNNAMED.with_queue(a_name()), &Empty {}).await.unwrap().job_id;

    for (job_type, job_id, expected) in [
        (FIRST, &failed, "has the type count, not first"),
        (UNNAMED, &failed, "has the type count, but no type was expected"),
        (FIRST, &untyped, "has no type, but first was expected"),
    ] {
        let error = client().await_result(&job_type.returns::<u8>(), job_id, Duration::ZERO).await.unwrap_err();
        assert!(matches!(error, Error::InvalidResult(..)));
        assert_eq!(error.to_string(), format!("job {job_id} {expected}"));
    }
}

#[tokio::test]
async fn awaiting_rejects_a_result_that_does_not_decode() {
    for (verdict, expected) in [
        (Verdict::passed(""), "result: expected u8"),
        (Verdict::passed("").result(json!({"value": 256})), "result.value: expected u8"),
        (Verdict::passed("").result(json!({"value": 1, "unit": "m"})), "result: expected u8"),
    ] {
        let job_id = finished_with(verdict.into()).await;
        let error = client().await_result(&COUNT, &job_id, Duration::ZERO).await.unwrap_err();
        assert!(matches!(&error, Error::InvalidResult(job, _) if job.outcome == Some(JobOutcome::Passed)));
        assert!(error.to_string().starts_with(&format!("the result of job {job_id} does not decode: {expected}")), "{error}");
    }
}
