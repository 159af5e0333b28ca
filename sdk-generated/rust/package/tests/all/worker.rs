//! What is Rust's own in the worker.

use std::future::{Future, pending, poll_fn};
use std::io::Write;
use std::pin::pin;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use agwp::models::{EnqueueJobRequest, Job, JobState};
use agwp::{BoxError, Cancellation, ClaimedJob, Client, Error, Event, Outcome, Worker, WorkerBuilder};
use tokio::io::AsyncWrite;
use tokio::sync::mpsc::{UnboundedReceiver, unbounded_channel};
use tokio::sync::{Notify, oneshot};

use crate::support::Fault::{Answer, Pass, Swallow};
use crate::support::{Proxy, a_job, client, given, within};

type Handled = Result<Outcome, BoxError>;

fn a_worker(client: &Client, job: &Job) -> (WorkerBuilder, UnboundedReceiver<Event>) {
    let (tell, events) = unbounded_channel();
    let worker = Worker::builder(client, "w", [&job.queue]).lease_seconds(3).grace(Duration::ZERO);
    (worker.on_event(move |event| drop(tell.send(event))), events)
}

/// The first event after `Claimed`.
async fn end_of_attempt(events: &mut UnboundedReceiver<Event>) -> Event {
    assert!(matches!(within(events.recv()).await, Some(Event::Claimed(_))));
    within(events.recv()).await.unwrap()
}

/// Handlers run where the worker is polled first.
async fn with_handlers_on<T>(runtime: &tokio::runtime::Handle, run: impl Future<Output = T>) -> T {
    let mut run = pin!(run);
    within(poll_fn(|task| {
        let _there = runtime.enter();
        run.as_mut().poll(task)
    }))
    .await
}

/// The runtime of a test has one thread, so the handler blocks all of it.
#[tokio::test]
async fn a_handler_that_blocks_its_runtime_for_longer_than_the_lease_keeps_the_claim() {
    let (job, proxy) = (a_job().await, Proxy::with(&[]));
    let (worker, mut events) = a_worker(&proxy.client(), &job);
    let handler = move |_| {
        proxy.await_heartbeats(4);
        async { Handled::Ok(Outcome::passed("at last")) }
    };

    worker.build().unwrap().run_until(handler, end_of_attempt(&mut events)).await.unwrap();

    let job = client().get_job(&job.job_id).await.unwrap();
    assert_eq!((job.attempts, job.summary.as_deref()), (1, Some("at last")));
}

#[tokio::test]
async fn the_log_accepts_blocking_and_asynchronous_writes() {
    async fn handler(job: ClaimedJob) -> Handled {
        write!(job.log(), "attempt {}", job.attempts())?;
        poll_fn(|task| pin!(job.log()).poll_write(task, &[0, 255])).await?;
        Ok(Outcome::passed(""))
    }
    let job = a_job().await;
    let (worker, mut events) = a_worker(&client(), &job);

    worker.lease_seconds(60).build().unwrap().run_until(handler, end_of_attempt(&mut events)).await.unwrap();

    assert_eq!(client().get_job_log(&job.job_id).await.unwrap().data.unwrap(), b"attempt 1\0\xff");
}

#[test]
fn a_postponement_is_rounded_up_and_limited() {
    assert_eq!(Outcome::postpone(Duration::from_millis(1)), Outcome::postpone(Duration::from_secs(1)));
    assert_eq!(Outcome::postpone(Duration::MAX), Outcome::postpone(Duration::from_secs(2_592_000)));
    assert_ne!(Outcome::postpone(Duration::ZERO), Outcome::postpone(Duration::from_secs(1)));
}

#[tokio::test]
async fn a_panic_fails_the_attempt_and_says_what_it_was() {
    async fn handler(job: ClaimedJob) -> Handled {
        panic!("attempt {} \0{}", job.attempts(), "é".repeat(5_000))
    }
    let job = a_job().await;
    let (worker, mut events) = a_worker(&client(), &job);

    worker.build().unwrap().run_until(handler, end_of_attempt(&mut events)).await.unwrap();

    let error = client().get_job(&job.job_id).await.unwrap().last_error.unwrap();
    assert_eq!(error.reason, "handler_failed");
    assert!(error.message.unwrap().starts_with("panic: attempt 1 \u{fffd}é"));
}

#[tokio::test]
async fn what_the_source_of_a_token_says_is_not_in_the_error_of_a_job() {
    async fn handler(_: ClaimedJob) -> Handled {
        let other = Client::builder("http://localhost:1").token_source(|| async { Err("s3cret has expired".into()) }).build()?;
        let error = other.list_queues().await.unwrap_err();
        Err(if format!("{error:?}").contains("s3cret") { "Debug shows s3cret".into() } else { error.into() })
    }
    let job = a_job().await;
    let (worker, mut events) = a_worker(&client(), &job);

    worker.build().unwrap().run_until(handler, end_of_attempt(&mut events)).await.unwrap();

    let error = client().get_job(&job.job_id).await.unwrap().last_error.unwrap();
    assert_eq!(error.message.unwrap(), "no response from http://localhost:1: the source of the token failed");
}

#[tokio::test]
async fn a_handler_whose_claim_is_lost_is_dropped_and_its_tasks_are_told() {
    let job = a_job().await;
    let (worker, mut events) = a_worker(&client(), &job);
    let (tell, mut told) = unbounded_channel();
    let handler = move |job: ClaimedJob| {
        let (tell, of_task) = (tell.clone(), job.clone());
        async move {
            let (_alive, dropped) = oneshot::channel::<()>();
            tokio::spawn(async move { tell.send((of_task.cancelled().await, dropped.await.is_err())) });
            client().cancel_job(job.id()).await?;
            pending::<Handled>().await
        }
    };
    let lost = async { assert!(matches!(end_of_attempt(&mut events).await, Event::Lost(..))) };

    worker.build().unwrap().run_until(handler, lost).await.unwrap();

    assert_eq!(within(told.recv()).await, Some((Cancellation::ClaimLost, true)));
}

#[tokio::test]
async fn a_worker_that_closes_keeps_the_claim_until_blocking_work_lets_go_of_the_job() {
    let (job, proxy) = (a_job().await, Proxy::with(&[]));
    let (worker, _) = a_worker(&proxy.client(), &job);
    let (began, seeing) = (Arc::new(Notify::new()), proxy.clone());
    let begins = Arc::clone(&began);
    let (tell, mut told) = unbounded_channel();
    let handler = move |job: ClaimedJob| {
        let (proxy, tell) = (seeing.clone(), tell.clone());
        begins.notify_one();
        tokio::task::spawn_blocking(move || {
            proxy.await_heartbeats(2);
            tell.send(job.cancellation()).unwrap();
            Outcome::passed("too late")
        })
    };

    within(worker.build().unwrap().run_until(handler, began.notified())).await.unwrap();

    assert_eq!(told.try_recv(), Ok(Some(Cancellation::WorkerClosed)));
    assert_eq!(client().get_job(&job.job_id).await.unwrap().state, JobState::Queued);
}

#[tokio::test]
async fn so_does_one_whose_handlers_lose_their_runtime() {
    let (job, proxy) = (a_job().await, Proxy::with(&[]));
    let (worker, _) = a_worker(&proxy.client(), &job);
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).build().unwrap();
    let handle = runtime.handle().clone();
    let (runtime, (tell, mut told)) = (Arc::new(Mutex::new(Some(runtime))), unbounded_channel());
    let handler = move |job: ClaimedJob| {
        let (proxy, tell, runtime) = (proxy.clone(), tell.clone(), runtime.lock().unwrap().take().unwrap());
        std::thread::spawn(move || {
            drop(runtime);
            proxy.await_heartbeats(2);
            tell.send(job.cancellation()).unwrap();
        });
        pending::<Handled>()
    };

    with_handlers_on(&handle, worker.build().unwrap().run(handler)).await.unwrap();

    assert_eq!(told.try_recv(), Ok(Some(Cancellation::WorkerClosed)));
    assert_eq!(client().get_job(&job.job_id).await.unwrap().state, JobState::Queued);
}

#[tokio::test]
async fn a_worker_whose_future_is_dropped_hands_its_claims_back() {
    let job = a_job().await;
    let before = client().watch_events().wait_seconds(0).await.unwrap().last_seq;
    let (worker, mut events) = a_worker(&client(), &job);

    tokio::select! {
        ended = worker.grace(Duration::MAX).build().unwrap().run(|_| pending::<Handled>()) => panic!("{ended:?}"),
        _claimed = events.recv() => {}
    }

    let released = client().watch_events().job_id(&job.job_id).kinds("job_released").after(before).wait_seconds(60).await.unwrap();
    assert_eq!(released.events.len(), 1);
}

#[tokio::test]
async fn a_worker_that_is_refused_ends_and_says_so() {
    let worker = Worker::builder(&Proxy::with(&[Answer("403 Forbidden")]).client(), "w", ["q"]).build().unwrap();

    let ended = within(worker.run(|_| pending::<Handled>())).await;

    assert!(matches!(ended, Err(Error::AccessRefused(_))), "{ended:?}");
}

#[test]
fn an_option_out_of_its_range_is_named() {
    let worker = |label, queue| Worker::builder(&client(), label, [queue]);
    for (wrong, told) in [
        (worker("a b", "q"), r#"label must be 1..128 characters of A-Z a-z 0-9 . _ : / @ -, got "a b""#),
        (worker("w", "a/b"), r#"a queue must be 1..128 characters of A-Z a-z 0-9 . _ : -, got "a/b""#),
        (Worker::builder(&client(), "w", ["q"; 33]), "there must be 1..32 queues, got 33"),
        (worker("w", "q").lease_seconds(0), "lease_seconds must be 1..86400, got 0"),
        (worker("w", "q").wait_seconds(61), "wait_seconds must be 0..60, got 61"),
        (worker("w", "q").concurrency(1_001), "concurrency must be 1..1000, got 1001"),
    ] {
        assert_eq!(wrong.build().unwrap_err().to_string(), told);
    }
}

#[tokio::test]
async fn of_an_outcome_that_was_refused_the_listener_hears_the_failure() {
    let job = a_job().await;
    let (worker, mut events) = a_worker(&client(), &job);
    let handler = |_| async { Handled::Ok(Outcome::passed("x".repeat(5_000))) };
    let heard = async {
        let event = end_of_attempt(&mut events).await;
        assert!(matches!(&event, Event::Reported(_, outcome) if outcome.is_dead() && outcome.reason() == Some("outcome_refused")), "{event:?}");
    };

    worker.build().unwrap().run_until(handler, heard).await.unwrap();
}

#[tokio::test]
async fn a_job_that_is_to_end_dead_in_words_that_the_server_refuses_is_not_tried_again() {
    let job = a_job().await;
    let (worker, mut events) = a_worker(&client(), &job);
    let handler = |_| async { Handled::Ok(Outcome::dead("never", "x".repeat(5_000))) };
    let heard = async {
        let event = end_of_attempt(&mut events).await;
        assert!(matches!(&event, Event::Reported(_, outcome) if outcome.reason() == Some("outcome_refused")), "{event:?}");
    };

    worker.build().unwrap().run_until(handler, heard).await.unwrap();

    assert_eq!(client().get_job(&job.job_id).await.unwrap().state, JobState::Dead);
}

#[test]
fn a_server_with_a_wrong_port_or_a_password_is_refused_and_no_password_shown() {
    for server in ["http://h:99999", "http://h:80x", "http://u:secret@h", "http://u:se#secret@h"] {
        assert!(matches!(Client::new(server), Err(Error::Invalid(why)) if !why.contains("secret")), "{server}");
    }
    assert!(Client::new("http://[::1]").is_ok() && Client::new("http://[::1]:8080/behind").is_ok());
}

#[tokio::test]
async fn the_test_kit_tells_when_another_job_ran_in_place_of_the_one_given() {
    let server = agwp::testing::TestServer::start().await.unwrap();
    server.client().enqueue_job(EnqueueJobRequest::new("q")).await.unwrap();

    let attempt = server.attempt(EnqueueJobRequest::new("q"), |_| async { Handled::Ok(Outcome::passed("")) }).await;

    assert!(matches!(attempt, Err(Error::Invalid(why)) if why.contains("a queue of its own")));
}

#[tokio::test]
async fn handlers_that_block_do_not_hide_the_stop() {
    let (client, job) = (client(), a_job().await);
    for _ in 0..40 {
        client.enqueue_job(EnqueueJobRequest::new(&job.queue)).await.unwrap();
    }
    let (worker, _events) = a_worker(&client, &job);
    let (tell, mut begun) = unbounded_channel();
    let (stop, stopped) = oneshot::channel();
    let stop = Mutex::new(Some(stop));
    let handler = move |_| {
        tell.send(()).unwrap();
        if let Some(stop) = stop.lock().unwrap().take() {
            stop.send(()).unwrap();
        }
        // Longer than it takes to report one and to claim the next.
        std::thread::sleep(Duration::from_millis(200));
        async { Handled::Ok(Outcome::passed("")) }
    };

    worker.concurrency(4).build().unwrap().run_until(handler, stopped).await.unwrap();

    let handled = std::iter::from_fn(|| begun.try_recv().ok()).count();
    assert!(handled <= 12, "{handled} handlers ran");
}

#[tokio::test]
async fn a_closing_worker_waits_for_blocking_work_without_a_limit() {
    let job = a_job().await;
    let (worker, _events) = a_worker(&client(), &job);
    let (tell, mut held) = unbounded_channel();
    let handler = move |job| {
        tell.send(job).unwrap();
        pending::<Handled>()
    };
    let (stop, stopped) = oneshot::channel::<()>();
    let running = tokio::spawn(worker.build().unwrap().run_until(handler, stopped));
    let clone: ClaimedJob = within(held.recv()).await.unwrap();

    drop(stop);
    // Longer than the worker waits for its last requests.
    tokio::time::sleep(Duration::from_secs(32)).await;

    assert_eq!((running.is_finished(), clone.cancellation()), (false, Some(Cancellation::WorkerClosed)));
    drop(clone);
    within(running).await.unwrap().unwrap();
    assert_eq!(client().get_job(&job.job_id).await.unwrap().state, JobState::Queued);
}

#[tokio::test]
async fn passwords_and_the_token_are_masked_in_the_error_and_the_log() {
    const LEAK: &str = "redis://:p@ss@h/0 https://h:80/a@b jdbc:x://h?user=u&Password=p?w&ssl=1;pwd=x and t0ken";
    const MASKED: &str = "redis://:***@h/0 https://h:80/a@b jdbc:x://h?user=u&Password=***&ssl=1;pwd=*** and ***";
    let job = a_job().await;
    let with_token = Client::builder(given("AGWP_SERVER")).token_source(|| async { Ok("t0ken".into()) }).build().unwrap();
    let (worker, mut events) = a_worker(&with_token, &job);

    worker.build().unwrap().run_until(|_| async { Handled::Err(LEAK.into()) }, end_of_attempt(&mut events)).await.unwrap();

    assert_eq!(client().get_job(&job.job_id).await.unwrap().last_error.unwrap().message.unwrap(), MASKED);
    assert_eq!(client().get_job_log(&job.job_id).await.unwrap().data.unwrap(), format!("\nThe handler failed:\n{MASKED}\n").into_bytes());
}

#[tokio::test]
async fn an_outcome_that_the_close_leaves_unanswered_is_told_as_unknown_before_it_ends() {
    let (job, proxy) = (a_job().await, Proxy::with(&[Pass, Swallow, Swallow, Swallow]));
    let (worker, mut events) = a_worker(&proxy.client(), &job);
    let reported = tokio::task::spawn_blocking(move || proxy.await_requests(2));

    let ended = worker.lease_seconds(600).build().unwrap().run_until(|_| async { Handled::Ok(Outcome::passed("fine")) }, reported).await;

    assert!(matches!(ended, Err(Error::NotDrained)));
    assert!(matches!(end_of_attempt(&mut events).await, Event::Unknown(_, outcome) if outcome == Outcome::passed("fine")));
}

#[tokio::test]
async fn a_handler_that_fails_since_its_runtime_has_cancelled_what_it_awaited_does_not_fail_its_job() {
    let job = a_job().await;
    let (worker, _) = a_worker(&client(), &job);
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).build().unwrap();
    let handle = runtime.handle().clone();
    let runtime = Mutex::new(Some(runtime));
    let handler = move |_| {
        let awaited = tokio::spawn(pending::<Outcome>());
        runtime.lock().unwrap().take().unwrap().shutdown_background();
        while !awaited.is_finished() {
            std::thread::yield_now();
        }
        awaited
    };

    with_handlers_on(&handle, worker.build().unwrap().run(handler)).await.unwrap();

    let job = client().get_job(&job.job_id).await.unwrap();
    assert_eq!((job.state, job.last_error), (JobState::Queued, None));
}
