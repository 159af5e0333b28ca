//! The driver by which the tests of the whole project run this SDK: one JSON object a line on standard input and output.

mod by_name;
mod sample;
mod steps;
mod typed;
mod waits;
mod warnings;
mod wire;

use std::collections::HashMap;
use std::io::Write;
use std::path::PathBuf;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use std::{fmt, io, mem};

use agwp::{BoxError, Cancellation, ClaimedJob, Client, Error, Event, Outcome, Timestamp, Verdict, Worker, WorkerBuilder};
use base64::prelude::{BASE64_STANDARD, Engine};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use tokio::runtime::{Handle, Runtime};
use tokio::sync::{mpsc, oneshot};
use tokio::task::JoinHandle;

/// A line that came in; `what` says which of the fields count.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Order {
    #[serde(rename = "do")]
    what: String,
    id: Option<u64>,

    server: String,
    token: Option<String>,
    label: String,
    queues: Vec<String>,
    lease_seconds: Option<u32>,
    wait_seconds: Option<u32>,
    concurrency: Option<u32>,
    prefetch: Option<u32>,
    max_pending_reports: Option<u32>,
    grace_seconds: Option<f64>,
    require_fencing: bool,
    log_stack_traces: Option<bool>,
    max_abandoned_handlers: u32,
    stubborn: bool,
    blocking: bool,
    quick: bool,

    job_id: String,
    outcome: String,
    summary: String,
    retry_delay_seconds: Option<f64>,
    attestation: Option<String>,
    percent: u8,
    message: String,
    until: PathBuf,
    text: String,
    delay_seconds: u64,
    #[serde(skip)]
    step: Option<steps::Command>,
    #[serde(skip)]
    wait: Option<waits::Command>,

    operation: String,
    path: Vec<String>,
    query: HashMap<String, Value>,
    request: Value,
}

/// The body of an answer.
type Told = Result<Value, BoxError>;

/// Where the orders for the latest claim of each job go.
type Handlers = Arc<Mutex<HashMap<String, mpsc::UnboundedSender<Order>>>>;

#[derive(Default)]
struct Driver {
    clients: HashMap<String, Client>,
    /// To drop the sender closes the worker.
    workers: Vec<(oneshot::Sender<()>, JoinHandle<()>)>,
    handlers: Handlers,
}

/// Reads on this thread, which is none of the handlers' runtime.
fn main() -> io::Result<()> {
    tracing::subscriber::set_global_default(warnings::Warnings).map_err(io::Error::other)?;
    let runtime = Runtime::new()?;
    let _within = runtime.enter();
    let mut driver = Driver::default();
    tell(json!({"event": "ready"}));
    for line in io::stdin().lines() {
        let line = line?;
        if let Err(error) = serde_json::from_str(&line).map_err(BoxError::from).and_then(|order| driver.obey(order, &line)) {
            tell(json!({"event": "invalid", "message": error.to_string()}));
        }
    }
    runtime.block_on(driver.close())?;
    Ok(())
}

fn tell(event: Value) {
    println!("{event}");
}

impl Driver {
    fn obey(&mut self, mut order: Order, line: &str) -> Result<(), BoxError> {
        if matches!(order.what.as_str(), "step" | "children" | "step_beside_children") {
            order.step = Some(serde_json::from_str(line)?);
        }
        if matches!(order.what.as_str(), "sleep" | "wait_for_signal") {
            order.wait = Some(serde_json::from_str(line)?);
        }
        match order.what.as_str() {
            "start" => self.start(&order)?,
            "finish" | "postpone" | "progress" | "log" | "burn" | "step" | "children" | "step_beside_children" | "sleep" | "wait_for_signal" => {
                // The handler may have been stopped since the order was given.
                if let Some(handler) = self.handlers.lock().unwrap().get(&order.job_id) {
                    handler.send(order).ok();
                }
            }
            "close" => drop(self.close()),
            "call" => drop(tokio::spawn(async move { tell(call(&order).await) })),
            "enqueue_sum" | "enqueue_sample" | "enqueue_named" | "await_job" | "await_result" | "sign" | "verify" | "send_signal"
            | "schedule_sum" => drop(tokio::spawn(serde_json::from_str::<typed::Command>(line)?.answer(order.id))),
            "serve" => Handle::current().block_on(serde_json::from_str::<typed::Command>(line)?.answer(order.id)),
            "clock" => tell(json!({"event": "clock", "id": order.id, "now_ms": Timestamp::now().as_millisecond()})),
            other => return Err(format!("unknown command {other}").into()),
        }
        Ok(())
    }

    fn start(&mut self, order: &Order) -> Result<(), Error> {
        let client = self.clients.entry(order.server.clone()).or_insert(Client::new(&order.server)?);
        let worker = Worker::builder(client, &order.label, &order.queues)
            .lease_seconds(order.lease_seconds.unwrap_or(60))
            .wait_seconds(order.wait_seconds.unwrap_or(20))
            .concurrency(order.concurrency.unwrap_or(1))
            .grace(Duration::from_secs_f64(order.grace_seconds.unwrap_or(10.0)))
            .require_fencing(order.require_fencing)
            .log_stack_traces(order.log_stack_traces.unwrap_or(true))
            .max_abandoned_handlers(order.max_abandoned_handlers)
            .on_event(heard);
        let worker = order.prefetch.into_iter().fold(worker, WorkerBuilder::prefetch);
        let worker = order.max_pending_reports.into_iter().fold(worker, WorkerBuilder::max_pending_reports).build()?;
        let (handlers, stubborn, blocking, quick) = (Arc::clone(&self.handlers), order.stubborn, order.blocking, order.quick);
        let (close, closed) = oneshot::channel();
        tell(json!({"event": "started"}));
        let running = tokio::spawn(async move {
            tell(match worker.run_until(move |job| handle(job, Arc::clone(&handlers), stubborn, blocking, quick), closed).await {
                Ok(()) => json!({"event": "ended"}),
                Err(error) => json!({"event": "ended", "error": error.to_string(), "type": type_of(&error)}),
            });
        });
        self.workers.push((close, running));
        Ok(())
    }

    fn close(&mut self) -> JoinHandle<()> {
        let running: Vec<_> = mem::take(&mut self.workers).into_iter().map(|(_close, running)| running).collect();
        self.clients.clear();
        tokio::spawn(async {
            for worker in running {
                worker.await.unwrap();
            }
            tell(json!({"event": "closed"}));
        })
    }
}

fn heard(event: Event) {
    tell(match event {
        Event::Reported(job, outcome) => {
            json!({"event": "reported", "job_id": job.job_id, "outcome": outcome.verdict().map_or("none", |verdict| verdict.as_str())})
        }
        Event::Released(job) => json!({"event": "released", "job_id": job.job_id}),
        Event::Lost(job, why) => json!({"event": "lost", "job_id": job.job_id, "why": why}),
        Event::Unknown(job, _) => json!({"event": "unknown", "job_id": job.job_id}),
        Event::Unavailable(_) => json!({"event": "unavailable"}),
        _ => return,
    });
}

/// Tells that a handler was dropped since it was cancelled.
struct TellsOfStop(ClaimedJob);

impl Drop for TellsOfStop {
    fn drop(&mut self) {
        if self.0.cancellation().is_some_and(|why| !matches!(why, Cancellation::WaitingForChildren | Cancellation::Waiting)) {
            tell(json!({"event": "stopped", "job_id": self.0.id()}));
        }
    }
}

async fn handle(job: ClaimedJob, handlers: Handlers, stubborn: bool, blocking: bool, quick: bool) -> Result<Outcome, BoxError> {
    let mut claimed = json!({"event": "claimed", "job_id": job.id(), "attempts": job.attempts(), "fencing_token": job.fencing_token()});
    if let Some(time) = job.scheduled_for() {
        claimed["scheduled_for_ms"] = time.as_millisecond().into();
    }
    if quick && job.payload::<Value>()?["hold"] != true {
        tell(claimed);
        return Ok(Outcome::passed(""));
    }
    let _stop = (stubborn || !blocking).then(|| TellsOfStop(job.clone()));
    let (handler, orders) = mpsc::unbounded_channel();
    {
        let mut handlers = handlers.lock().unwrap();
        handlers.retain(|_, other| !other.is_closed());
        handlers.insert(job.id().to_owned(), handler);
    }
    tell(claimed);
    if blocking {
        return tokio::task::block_in_place(|| Handle::current().block_on(until_finished(job, orders)));
    }
    // A task of its own goes on when the handler is dropped, as the work of spawn_blocking would.
    if stubborn { tokio::spawn(until_finished(job, orders)).await? } else { until_finished(job, orders).await }
}

async fn until_finished(job: ClaimedJob, mut orders: mpsc::UnboundedReceiver<Order>) -> Result<Outcome, BoxError> {
    while let Some(order) = orders.recv().await {
        match order.what.as_str() {
            "progress" => job.progress(order.percent, order.message)?,
            "log" => job.log().write_all(order.text.as_bytes())?,
            "postpone" => return Ok(Outcome::postpone(Duration::from_secs(order.delay_seconds))),
            "burn" => burn(&job, order.until),
            "step" => order.step.ok_or("no step")?.step(&job).await,
            "step_beside_children" => order.step.ok_or("no step")?.step_beside_children(&job, &order.until).await?,
            "children" => {
                let command = order.step.ok_or("no step")?;
                if let Err(waiting) = command.children(&job).await {
                    return if command.swallow { Ok(Outcome::passed("")) } else { Err(waiting.into()) };
                }
            }
            "sleep" | "wait_for_signal" => {
                if let Some(outcome) = order.wait.ok_or("no wait")?.run(&job).await? {
                    return Ok(outcome);
                }
            }
            _ => return outcome(order),
        }
    }
    // A later claim of the job has taken its orders.
    std::future::pending().await
}

/// Occupies every thread of the handlers' runtime. With one task for each, one more than are needed: the last waits behind this one.
fn burn(job: &ClaimedJob, until: PathBuf) {
    let spin = move || {
        while !until.exists() {
            (0..10_000).for_each(|_| std::hint::spin_loop());
        }
    };
    for _ in 0..Handle::current().metrics().num_workers() {
        let spin = spin.clone();
        tokio::spawn(async move { spin() });
    }
    tell(json!({"event": "burning", "job_id": job.id()}));
    spin();
}

#[derive(Debug)]
struct Thrown(io::Error);

impl fmt::Display for Thrown {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.write_str("thrown by the driver")
    }
}

impl std::error::Error for Thrown {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        Some(&self.0)
    }
}

fn outcome(order: Order) -> Result<Outcome, BoxError> {
    let verdict = match (order.outcome.as_str(), order.retry_delay_seconds) {
        ("passed", _) => Verdict::passed(order.summary),
        ("failed", _) => Verdict::failed(order.summary),
        ("retry", None) => return Ok(Outcome::retry("driver_retry", order.summary)),
        ("retry", Some(seconds)) => return Ok(Outcome::retry_after("driver_retry", order.summary, Duration::from_secs_f64(seconds))),
        ("panic", _) => panic!("thrown by the driver"),
        _ => return Err(Thrown(io::Error::other("disk full")).into()),
    };
    Ok(order.attestation.into_iter().fold(verdict, |verdict, evidence| verdict.attestation("text/plain", evidence)).into())
}

async fn call(order: &Order) -> Value {
    let client = order.token.iter().fold(Client::builder(&order.server), |client, token| client.token(token)).build();
    let error = match async { by_name::call(&client?, order).await }.await {
        Ok(body) => return json!({"event": "answer", "id": order.id, "body": body}),
        Err(error) => error,
    };
    let Some(error) = error.downcast_ref::<Error>().filter(|error| !matches!(error, Error::Invalid(_))) else {
        return json!({"event": "invalid", "id": order.id, "message": error.to_string()});
    };
    let mut told = json!({"event": "refused", "id": order.id, "type": type_of(error), "detail": error.to_string()});
    told["code"] = error.code().map_or("unavailable", |code| code.as_str()).into();
    told["status"] = error.refusal().map_or(0, |refusal| refusal.status).into();
    if let Some(reason) = error.reason() {
        told["reason"] = reason.as_str().into();
    }
    told
}

fn type_of(error: &Error) -> &'static str {
    match error {
        Error::UnfencedServer => "UnfencedServer",
        Error::LostClaim(_) => "LostClaim",
        Error::NoAnswer(_) => "NoAnswer",
        _ => "Agwp",
    }
}

impl Order {
    /// Counted from 1.
    fn in_path(&self, place: usize) -> &str {
        &self.path[place - 1]
    }

    /// Strict: what the SDK's type does not have is an error, as it would be for the compiler.
    fn request<R: DeserializeOwned>(&self) -> serde_json::Result<R> {
        serde_json::from_str(&self.request.to_string())
    }

    fn parameter<P: DeserializeOwned>(&self, name: &str) -> serde_json::Result<P> {
        P::deserialize(self.query.get(name).unwrap_or(&Value::Null))
    }

    /// The call with this parameter, if the order has it.
    fn with<C, P: DeserializeOwned>(&self, call: C, name: &str, set: fn(C, P) -> C) -> serde_json::Result<C> {
        Ok(self.parameter::<Option<P>>(name)?.into_iter().fold(call, set))
    }
}

fn json(answer: &impl Serialize) -> Told {
    Ok(serde_json::from_slice(&serde_json::to_vec(answer)?)?)
}

fn bytes(answer: &[u8]) -> Told {
    Ok(json!({"body": BASE64_STANDARD.encode(answer)}))
}
