//! Sleeps, signals, typed schedules and debounced results, beyond the conformance scenarios.

use agwp::models::{EnqueueJobRequest, JobState, SequenceMode, UpdateScheduleRequest};
use agwp::testing::TestJob;
use agwp::{BoxError, Event, Object, Outcome, Router, Timestamp, Worker};
use serde_json::{Value, json};
use tokio::sync::mpsc::unbounded_channel;

use crate::support::Fault::LoseAnswer;
use crate::support::{Proxy, WITHIN, a_job, a_name, client, within};

include!("signals/example.rs");

const HOUR: Duration = Duration::from_secs(3_600);

fn test_job() -> TestJob {
    TestJob::new(FULFIL.request(&Order { id: "o-1".into() }).unwrap())
}

#[tokio::test]
async fn the_readme_order_waits_for_its_payment_and_then_sleeps() {
    let (client, job_type) = (client(), FULFIL.with_queue(a_name()));
    let id = client.enqueue(&job_type, &Order { id: "o-1".into() }).await.unwrap().job_id;
    let router = Router::new().route_with_result(&job_type, fulfil);
    let (send, mut events) = unbounded_channel();
    let worker = Worker::builder(&client, "w", router.queues()).on_event(move |event| drop(send.send(event))).build().unwrap();
    let mut next_wait = async || {
        assert!(matches!(within(events.recv()).await, Some(Event::Claimed(_))));
        assert!(matches!(within(events.recv()).await, Some(Event::Released(_))));
        client.get_job(&id).await.unwrap().waiting_step
    };
    let scenario = async {
        assert_eq!(next_wait().await.as_deref(), Some("payment"));
        on_payment(&client, &id, "r-77".into()).await.unwrap();
        assert_eq!(next_wait().await.as_deref(), Some("cooling-off"));
    };

    worker.run_until(router.handler(), scenario).await.unwrap();

    let job = client.get_job(&id).await.unwrap();
    assert_eq!((job.state, job.attempts, job.last_error), (JobState::Queued, 2, None));
}

#[tokio::test]
async fn a_test_job_supplies_signals_and_records_sleeps() {
    let router = Router::new().route_with_result(&FULFIL, fulfil);
    let (paid, unpaid) = (test_job().signal("payment", &Payment { receipt: "r-77".into() }), test_job());

    paid.run(router.handler()).await;
    let (shipped, expired) = (paid.run(router.handler()).await, unpaid.run(router.handler()).await);

    assert_eq!(shipped.outcome.result(), Some(&json!({"value": "shipped o-1 with receipt r-77"}).into()));
    assert_eq!(expired.outcome.result(), Some(&json!({"value": "o-1 is unpaid"}).into()));
    assert_eq!(paid.sleeps().iter().map(|sleep| (sleep.name.as_str(), sleep.duration)).collect::<Vec<_>>(), [("cooling-off", HOUR)]);
    assert!(unpaid.sleeps().is_empty());
}

#[tokio::test]
async fn a_sleep_is_rounded_up_and_limited_and_uses_its_name() {
    let time = Timestamp::from_second(1_000).unwrap();
    let job = test_job().scheduled_for(time);
    let claimed = job.claimed();

    assert!(matches!(claimed.sleep("a", Duration::MAX).await, Err(Error::Invalid(_))));
    claimed.sleep("a", Duration::from_nanos(1)).await.unwrap();
    claimed.sleep_until("b", claimed.scheduled_for().unwrap()).await.unwrap();

    assert!(matches!(claimed.sleep("a", HOUR).await, Err(Error::Invalid(message)) if message.contains("already used")));
    let sleeps = job.sleeps();
    assert_eq!((sleeps[0].duration, sleeps[1].duration, sleeps[1].wake_at), (Duration::from_millis(1), Duration::ZERO, time));
}

#[tokio::test]
async fn signal_values_have_the_form_of_results() {
    let job = test_job().signal("approval", &()).signal("none", &None::<u8>).signal("count", &u128::MAX).signal("raw", &7).claimed();

    job.wait_for_signal::<()>("approval", HOUR).await.unwrap();
    test_job().signal("noted", &"by finance".to_owned()).claimed().wait_for_signal::<()>("noted", HOUR).await.unwrap();
    assert_eq!(job.wait_for_signal::<Option<u8>>("none", HOUR).await.unwrap(), None);
    assert_eq!(job.wait_for_signal::<u128>("count", HOUR).await.unwrap(), u128::MAX);
    assert_eq!(job.wait_for_signal::<Object>("raw", HOUR).await.unwrap().as_str(), r#"{"value":7}"#);
    assert!(matches!(client().send_signal("id", "n", &f64::NAN).await, Err(Error::Invalid(message)) if message.contains("NaN")));
}

#[tokio::test]
async fn a_returned_signal_error_makes_the_job_dead_even_in_a_transparent_wrapper() {
    #[derive(Debug)]
    struct Transparent(Error);
    impl std::fmt::Display for Transparent {
        fn fmt(&self, to: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
            self.0.fmt(to)
        }
    }
    impl std::error::Error for Transparent {
        fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
            self.0.source()
        }
    }
    async fn handler(job: ClaimedJob) -> Result<Outcome, Transparent> {
        job.wait_for_signal::<Payment>("payment", HOUR).await.map(|payment| Outcome::passed(payment.receipt)).map_err(Transparent)
    }

    let timed_out = test_job().run(handler).await;
    let invalid = test_job().signal("payment", &json!({"receipt": 4711})).run(handler).await;

    assert_eq!(timed_out.outcome, Outcome::dead("signal_timeout", "the wait for signal payment timed out"));
    let message = "the value of signal payment does not decode: signal.receipt: expected a string";
    assert_eq!(invalid.outcome, Outcome::dead("invalid_signal", message));
}

#[tokio::test]
async fn a_name_of_another_kind_of_step_is_invalid_on_a_server_and_in_a_test_job() {
    async fn call(job: &ClaimedJob, kind: &str) -> Result<(), Error> {
        match kind {
            "step" => job.step("a", || async { Ok(()) }).await,
            "children" => job.children("a", []).await.map(drop),
            "sleep" => job.sleep("a", Duration::ZERO).await,
            _ => job.wait_for_signal("a", Duration::ZERO).await,
        }
    }
    for (first, second) in [("sleep", "step"), ("sleep", "children"), ("sleep", "signal"), ("step", "sleep")] {
        let handler = move |job: ClaimedJob| async move {
            if job.attempts() == 1 {
                return call(&job, first).await.map(|()| Outcome::postpone(Duration::ZERO));
            }
            call(&job, second).await.ok();
            Ok(Outcome::passed(""))
        };
        let (client, job, mut in_memory) = (client(), a_job().await, test_job());

        let worker = Worker::builder(&client, "w", [&job.queue]).build().unwrap();
        worker.run_until(handler, client.await_job(&job.job_id, WITHIN)).await.unwrap();
        in_memory.run(handler).await;
        in_memory.job.attempts = 2;

        let reason = client.get_job(&job.job_id).await.unwrap().last_error.map(|error| error.reason);
        assert_eq!(reason.as_deref(), Some("invalid_step"), "{second} after {first}");
        assert_eq!(in_memory.run(handler).await.outcome.reason(), Some("invalid_step"), "{second} after {first}");
    }
}

#[tokio::test]
async fn a_signal_is_retried_with_the_same_request_id() {
    let job = client().enqueue_job(EnqueueJobRequest::new(a_name()).unique_key("order-1")).await.unwrap();
    let proxy = Proxy::with(&[LoseAnswer]);

    let signal = proxy.client().send_signal_by_key(&job.queue, "order-1", "approval", &()).await.unwrap();

    let seen = proxy.seen();
    assert_eq!((signal.job_id, seen.len()), (job.job_id, 2));
    assert!(seen[0].body.contains("request_id") && seen[0].body == seen[1].body);
}

#[tokio::test]
async fn a_schedule_takes_a_typed_job_without_the_defaults_that_it_rejects() {
    const REPORT: JobType<Value> = JobType::new("reports").named("report").defaults(|job| job.priority(7).delay_seconds(60).request_id("r"));
    let (client, name) = (client(), a_name());
    let template = REPORT.with_queue(&name).schedule_template(&json!({"pages": 2})).unwrap();

    client.update_schedule(&name, UpdateScheduleRequest::new().cron("@yearly").job(template)).await.unwrap();
    let job = client.run_schedule(&name).await.unwrap();
    client.remove_schedule(&name).await.unwrap();

    assert_eq!((job.r#type.as_deref(), job.priority, job.payload), (Some("report"), 7, Some(json!({"pages": 2}).into())));
    assert!(job.scheduled_for.is_some());
}

#[tokio::test]
async fn await_result_follows_only_the_successors_that_replace_a_job() {
    const ECHO: JobTypeWithResult<Value, Value> = JobType::new("echoes").named("echo").returns();
    let (client, echo) = (client(), ECHO.with_queue(a_name()));
    let request = |key: &str, n: u8, mode| echo.request(&json!({"n": n})).unwrap().sequence_key(key).sequence_mode(mode);
    let enqueue = async |request| client.enqueue_job(request).await.unwrap().job_id;
    let debounced = enqueue(request("a", 1, SequenceMode::Replace)).await;
    enqueue(request("a", 2, SequenceMode::Replace)).await;
    let last = enqueue(request("a", 3, SequenceMode::Replace)).await;
    let cancelled = enqueue(request("b", 1, SequenceMode::Replace)).await;
    enqueue(request("b", 2, SequenceMode::Cancel)).await;
    let retyped = enqueue(request("c", 1, SequenceMode::Replace)).await;
    enqueue(request("c", 2, SequenceMode::Replace).r#type("other").delay_seconds(3_600)).await;

    assert!(matches!(client.await_result(&echo, &debounced, Duration::ZERO).await, Err(Error::Unfinished(job)) if job.job_id == last));
    assert!(matches!(within(client.await_result(&echo, &cancelled, HOUR)).await, Err(Error::NotPassed(job)) if job.job_id == cancelled));
    assert!(matches!(client.await_result(&echo, &retyped, Duration::ZERO).await, Err(Error::InvalidResult(..))));
    assert_eq!(client.await_job(&debounced, WITHIN).await.unwrap().state, JobState::Cancelled);

    let router = Router::new().route_with_result(&echo, |_, payload: Value| async { Ok::<_, BoxError>(payload) });
    let mut result = None;
    let awaited = async { result = Some(client.await_result(&echo, &debounced, WITHIN).await.unwrap()) };
    Worker::builder(&client, "w", router.queues()).build().unwrap().run_until(router.handler(), awaited).await.unwrap();
    assert_eq!(result, Some(json!({"n": 3})));
}
