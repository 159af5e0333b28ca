//! What the conformance scenarios for steps do not cover: typed values, paging, dropping a handler, and `TestJob`.

use std::future::pending;
use std::io::Write;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use agwp::models::{EnqueueJobRequest, JobOutcome, JobState};
use agwp::testing::TestJob;
use agwp::{BoxError, Cancellation, ClaimedJob, Client, Error, Event, JobType, Next, Outcome, Router, Verdict, Worker};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use tokio::sync::Notify;
use tokio::sync::mpsc::unbounded_channel;

use crate::support::Fault::{LoseAnswer, Pass};
use crate::support::{Proxy, WITHIN, a_job, a_name, client, within};

type Handled = Result<Outcome, BoxError>;

async fn step<T: Serialize + DeserializeOwned + PartialEq>(job: &ClaimedJob, name: &str, value: T) -> Result<T, Error> {
    job.step(name, || async { Ok(value) }).await
}

#[track_caller]
fn assert_invalid<T>(result: Result<T, Error>, part: &str) {
    let error = result.err();
    assert!(matches!(&error, Some(Error::Invalid(message)) if message.contains(part)), "{error:?}");
}

#[track_caller]
fn assert_fatal<T>(result: Result<T, Error>, part: &str) {
    let error = result.err();
    assert!(matches!(&error, Some(Error::InvalidStep(message)) if message.contains(part)), "{error:?}");
}

#[tokio::test]
async fn a_parent_resumes_with_exact_numbers_and_every_page_of_its_children() {
    /// 40 of these exceed one page.
    async fn large_result(_: ClaimedJob) -> Handled {
        Ok(Verdict::passed("").result(json!({"text": "x".repeat(250_000)})).into())
    }
    let (client, parent, parts, proxy) = (client(), a_job().await, a_name(), Proxy::with(&[]));
    let queues = [parent.queue.clone(), parts.clone()];
    let handler = move |job: ClaimedJob| {
        let parts = parts.clone();
        async move {
            assert_eq!(step(&job, "id", u128::MAX - u128::from(job.attempts())).await?, u128::MAX - 1);
            let children = job.children("parts", (0..40).map(|part| EnqueueJobRequest::new(&parts).payload(json!({"part": part})))).await?;
            let order = children.iter().map(|child| child.payload.as_ref().unwrap().parse::<Value>().unwrap()["part"].as_u64().unwrap());
            assert!(order.eq(0..40) && children.iter().all(|child| child.state == JobState::Succeeded));
            Handled::Ok(Outcome::passed(""))
        }
    };
    let parents = Worker::builder(&proxy.client(), "w1", &queues[..1]).build().unwrap();
    let children = Worker::builder(&client, "w2", &queues[1..]).build().unwrap();

    let ended = tokio::join!(
        parents.run_until(handler, client.await_job(&parent.job_id, WITHIN)),
        children.run_until(large_result, client.await_job(&parent.job_id, WITHIN)),
    );

    ended.0.and(ended.1).unwrap();
    let parent = client.get_job(&parent.job_id).await.unwrap();
    assert_eq!((parent.outcome, parent.attempts, parent.last_error), (Some(JobOutcome::Passed), 2, None));
    assert!(proxy.seen().iter().any(|request| request.body.contains("page_token")));
}

#[tokio::test]
async fn a_wait_outlasts_the_retries_of_the_client_and_a_handler_that_ignores_it_is_dropped() {
    let (job, proxy) = (a_job().await, Proxy::with(&[Pass, LoseAnswer, LoseAnswer]));
    let (tell, mut events) = unbounded_channel();
    let (observe, mut observed) = unbounded_channel();
    let impatient = Client::builder(&proxy.url).tries_max(1).build().unwrap();
    let worker = Worker::builder(&impatient, "w", [&job.queue]).on_event(move |event| drop(tell.send(event))).build().unwrap();
    let handler = move |job: ClaimedJob| {
        let observe = observe.clone();
        async move {
            let result = job.children("parts", [EnqueueJobRequest::new(a_name())]).await;
            observe.send((result, job.cancellation()))?;
            pending::<Handled>().await
        }
    };
    let released = async {
        assert!(matches!(within(events.recv()).await, Some(Event::Claimed(_))));
        assert!(matches!(within(events.recv()).await, Some(Event::Released(_))));
    };

    worker.run_until(handler, released).await.unwrap();

    assert!(matches!(observed.try_recv(), Ok((Err(Error::WaitingForChildren), Some(Cancellation::WaitingForChildren)))));
    assert_eq!(proxy.seen().iter().filter(|request| request.head.contains("/steps ")).count(), 3);
}

#[tokio::test]
async fn a_second_run_resumes_steps_and_collects_supplied_children() {
    const PARENT: JobType<Value> = JobType::new("parents");
    async fn count_errors(job: ClaimedJob, next: Next) -> Handled {
        let outcome = next.run(job).await;
        ERRORS.fetch_add(outcome.is_err().into(), Ordering::SeqCst);
        outcome
    }
    static ERRORS: AtomicU32 = AtomicU32::new(0);
    let calls = Arc::new(AtomicU32::new(0));
    let router = Router::new().middleware(count_errors).route(&PARENT, move |job: ClaimedJob, _| {
        let calls = Arc::clone(&calls);
        async move {
            write!(job.log(), "started")?;
            let count = job.step("count", || async { Ok::<_, Error>(calls.fetch_add(1, Ordering::SeqCst) + 1) }).await?;
            let [good, bad] = &job.children("parts", ["good", "bad"].map(EnqueueJobRequest::new)).await?[..] else { panic!("not two children") };
            Ok::<_, BoxError>(json!([count, good.outcome, good.result, bad.state, bad.last_error.as_ref().map(|error| &error.reason)]))
        }
    });
    let job = TestJob::new(PARENT.request(&json!({})).unwrap());

    let first = job.run(router.handler()).await;
    let job =
        job.children(|child| if child.queue == "bad" { Outcome::dead("broken", "") } else { Verdict::passed("").result(json!({"n": 3})).into() });
    let second = job.run(router.handler()).await;

    assert_eq!((first.outcome, first.log.as_str()), (Outcome::postpone(Duration::ZERO), "started"));
    assert_eq!(ERRORS.load(Ordering::SeqCst), 0);
    assert_eq!(second.outcome.result().unwrap().as_str(), r#"{"value":[1,"passed",{"n":3},"dead","broken"]}"#);
}

#[tokio::test]
async fn a_step_rejects_values_that_would_change_or_that_the_server_would_reject() {
    #[derive(PartialEq, Serialize, Deserialize)]
    struct Cached {
        #[serde(skip)]
        hits: u32,
    }
    let job = || TestJob::new(EnqueueJobRequest::new("q")).claimed();

    assert_fatal(step(&job(), "a", f64::NAN).await, "would arrive as null instead of NaN");
    assert_fatal(step(&job(), "a", Some(None::<u8>)).await, "None instead of Some");
    assert_fatal(step(&job(), "a", Cached { hits: 1 }).await, "not equal");
    assert_fatal(step(&job(), "a", "x".repeat(64 << 10)).await, "the limit is 65536");
    step(&job(), "a", ()).await.unwrap();
}

#[tokio::test]
async fn a_step_name_is_used_once_unless_its_function_failed() {
    let job = TestJob::new(EnqueueJobRequest::new("q")).claimed();

    assert_eq!(job.step("a", || async { Err::<u8, BoxError>("disk full".into()) }).await.unwrap_err().to_string(), "disk full");
    assert_eq!(step(&job, "a", 2).await.unwrap(), 2);
    assert_invalid(step(&job, "a", 3).await, "already used");
    assert_invalid(step(&job, "a b", 3).await, "a step name must be");
}

#[tokio::test]
async fn a_stored_step_of_another_type_or_kind_is_an_error() {
    let job = TestJob::new(EnqueueJobRequest::new("q"));
    let first = job.claimed();
    step(&first, "value", true).await.unwrap();
    first.children("parts", []).await.unwrap();

    assert_fatal(step(&job.claimed(), "value", 1).await, "does not decode");
    assert_fatal(job.claimed().children("value", []).await, "another value of wait");
    assert_fatal(step(&job.claimed(), "parts", 1).await, "used the name for children");
}

#[tokio::test]
async fn an_invalid_step_makes_the_job_dead_even_if_the_handler_ignores_it() {
    async fn handler(job: ClaimedJob) -> Handled {
        step(&job, "a", f64::NAN).await.ok();
        let later = job.step("b", || async { write!(job.log(), "ran").map_err(BoxError::from) }).await;
        write!(job.log(), "{}", later.is_err())?;
        Ok(Outcome::passed(""))
    }

    let run = TestJob::new(EnqueueJobRequest::new("q")).run(handler).await;

    assert_eq!((run.outcome.is_dead(), run.outcome.reason(), run.log.as_str()), (true, Some("invalid_step"), "true"));
}

#[tokio::test]
async fn children_follow_the_order_of_the_call_and_must_match_the_stored_ones() {
    let part = |payload: Value| EnqueueJobRequest::new("parts").r#type("part").payload(payload);
    let job = TestJob::new(EnqueueJobRequest::new("q")).children(|_| Outcome::passed(""));
    let stored = job.claimed().children("all", [part(json!({"n": 1})), part(json!({"n": 2})), part(json!({"n": 1}))]).await.unwrap();

    let reordered = job.claimed().children("all", [part(json!({"n": 2.0})), part(json!({"n": 1})), part(json!({"n": 1}))]).await.unwrap();
    let run = job
        .run(move |job| async move { job.children("all", [part(json!({"n": 2})), part(json!({"n": true}))]).await.map(|_| Outcome::passed("")) })
        .await;

    assert_eq!(reordered, [1, 0, 2].map(|index| stored[index].clone()));
    let message = format!(
        "the children of step all differ from the stored ones: jobs[1] (queue parts, type part) is not stored; the stored child {} \
         (queue parts, type part) is not requested (and 1 more); compute values that vary between attempts in a step",
        stored[0].job_id
    );
    assert_eq!(run.outcome, Outcome::dead("children_mismatch", message));
}

#[tokio::test]
async fn steps_that_call_children_do_not_wait_for_each_other() {
    let job = TestJob::new(EnqueueJobRequest::new("q")).children(|_| Outcome::passed("")).claimed();
    let both_started = tokio::sync::Barrier::new(2);
    let count = async |name: &str| {
        both_started.wait().await;
        job.children(name, [EnqueueJobRequest::new("parts")]).await.map(|children| children.len())
    };

    let counts = within(async { tokio::try_join!(job.step("a", || count("a.parts")), job.step("b", || count("b.parts"))) }).await;

    assert_eq!(counts.unwrap(), (1, 1));
}

#[tokio::test]
async fn a_step_in_another_task_is_saved_before_a_failure_is_reported() {
    async fn handler(job: ClaimedJob) -> Handled {
        let started = Arc::new(Notify::new());
        let start = Arc::clone(&started);
        let slow = async move || {
            start.notify_one();
            tokio::time::sleep(Duration::from_millis(500)).await;
            Ok::<_, Error>(1)
        };
        tokio::spawn(async move { job.step("slow", slow).await });
        started.notified().await;
        panic!("bug")
    }
    let job = client().enqueue_job(EnqueueJobRequest::new(a_name()).max_attempts(1)).await.unwrap();
    let worker = Worker::builder(&client(), "w", [&job.queue]).build().unwrap();

    worker.run_until(handler, client().await_job(&job.job_id, WITHIN)).await.unwrap();

    assert_eq!(client().list_job_steps(&job.job_id).await.unwrap().steps.len(), 1);
}
