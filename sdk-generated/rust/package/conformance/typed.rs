//! The commands of "Typed jobs" in compat-tests/drivers.md.

use std::io::Write;
use std::path::PathBuf;
use std::time::Duration;

use agwp::attestation::{Envelope, JobStatement, SigningKey, VerificationKey};
use agwp::models::UpdateScheduleRequest;
use agwp::{
    BoxError, ClaimedJob, Client, Error, Failed, IntoOutcome, JobType, JobTypeWithResult, Next, Outcome, Router, TypedOutcome, Verdict, Worker,
};
use opentelemetry::Context;
use opentelemetry::trace::TraceContextExt;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::sample::Sample;
use crate::{tell, wire};

const SUM: JobType<Sum> = JobType::new("sum").defaults(|job| job.priority(7).max_attempts(3));
const SCRIPT: JobType<Script> = JobType::new("script");
const SAMPLE: JobType<Sample> = JobType::new("sample");
const PRODUCT: JobTypeWithResult<Sum, i64> = JobType::new("sum").named("product").returns();
const QUOTIENT: JobTypeWithResult<Sum, Division> = JobType::new("sum").named("quotient").returns();
const SIGNED: JobTypeWithResult<Script, Division> = JobType::new("script").named("signed").returns();

#[derive(Serialize, Deserialize)]
struct Sum {
    a: i64,
    b: i64,
}

#[derive(PartialEq, Serialize, Deserialize)]
pub(crate) struct Division {
    quotient: i64,
    remainder: i64,
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Named {
    Product,
    Quotient,
}

#[derive(Deserialize)]
struct Script {
    action: String,
    until: Option<PathBuf>,
    key: Option<PathBuf>,
}

#[derive(Deserialize)]
#[serde(tag = "do", rename_all = "snake_case")]
pub(crate) enum Command {
    EnqueueSum {
        server: String,
        queue: String,
        a: i64,
        b: i64,
        priority: Option<i32>,
        via: Option<String>,
    },
    EnqueueSample {
        server: String,
        queue: String,
        strict: bool,
        field: String,
        value: String,
    },
    AwaitJob {
        server: String,
        job_id: String,
        timeout_seconds: u64,
    },
    EnqueueNamed {
        server: String,
        queue: String,
        r#type: Named,
        a: i64,
        b: i64,
    },
    AwaitResult {
        server: String,
        queue: String,
        r#type: Named,
        job_id: String,
        timeout_seconds: u64,
    },
    SendSignal {
        server: String,
        name: String,
        quotient: i64,
        remainder: i64,
        job_id: Option<String>,
        queue: Option<String>,
        unique_key: Option<String>,
    },
    ScheduleSum {
        server: String,
        queue: String,
        schedule: String,
        cron: String,
        a: i64,
        b: i64,
    },
    Sign {
        statement: String,
        key: String,
    },
    Verify {
        envelope: String,
        key: String,
    },
    Serve {
        server: String,
        sum_queue: String,
        script_queue: String,
        sample_queue: String,
        wire_queue: Option<String>,
        grace_seconds: f64,
    },
}

impl Command {
    pub(crate) async fn answer(self, id: Option<u64>) {
        tell(match self.run().await {
            Ok(body) => json!({"event": "answer", "id": id, "body": body}),
            Err(error) => json!({"event": "invalid", "id": id, "message": error.to_string()}),
        });
    }

    async fn run(self) -> Result<Value, BoxError> {
        Ok(match self {
            Self::EnqueueSum { queue, a, b, via, .. } if via.as_deref() == Some("outbox") => {
                json!({"row": SUM.with_queue(queue).outbox_json(&Sum { a, b }, |job| job.sequence_key("sums"))?})
            }
            Self::EnqueueSum { server, queue, a, b, via, .. } if via.as_deref() == Some("unidentified") => {
                let client = Client::builder(server).idempotent_enqueue(false).build()?;
                json!({"job_id": client.enqueue(&SUM.with_queue(queue), &Sum { a, b }).await?.job_id})
            }
            Self::EnqueueSum { server, queue, a, b, via: Some(_), .. } => {
                let client = Client::new(server)?;
                let request = SUM.with_queue(queue).request(&Sum { a, b })?;
                let job = client.enqueue_job(request.clone()).await?;
                client.enqueue_jobs(agwp::models::EnqueueJobsRequest::new(vec![request.clone(), request])).await?;
                json!({"job_id": job.job_id})
            }
            Self::EnqueueSum { server, queue, a, b, priority, via: None } => {
                let (client, job_type, payload) = (Client::new(server)?, SUM.with_queue(queue), Sum { a, b });
                let job = match priority {
                    Some(priority) => client.enqueue_job(job_type.request(&payload)?.priority(priority)).await?,
                    None => client.enqueue(&job_type, &payload).await?,
                };
                json!({"job_id": job.job_id})
            }
            Self::EnqueueSample { server, queue, strict, field, value } => {
                match (if strict { SAMPLE.strict() } else { SAMPLE.lenient() }).with_queue(queue).request(&Sample::new(&field, value)?) {
                    Ok(request) => json!({"job_id": Client::new(server)?.enqueue_job(request).await?.job_id}),
                    Err(rejected) => json!({"rejected": rejected.to_string()}),
                }
            }
            Self::AwaitJob { server, job_id, timeout_seconds } => {
                json!({"state": Client::new(server)?.await_job(job_id, Duration::from_secs(timeout_seconds)).await?.state})
            }
            Self::EnqueueNamed { server, queue, r#type, a, b } => {
                let job_type: &JobType<Sum> = match r#type {
                    Named::Product => &PRODUCT,
                    Named::Quotient => &QUOTIENT,
                };
                json!({"job_id": Client::new(server)?.enqueue(&job_type.with_queue(queue), &Sum { a, b }).await?.job_id})
            }
            Self::AwaitResult { server, queue, r#type, job_id, timeout_seconds } => {
                let (client, timeout) = (Client::new(server)?, Duration::from_secs(timeout_seconds));
                match r#type {
                    Named::Product => result_body(client.await_result(&PRODUCT.with_queue(queue), job_id, timeout).await)?,
                    Named::Quotient => result_body(client.await_result(&QUOTIENT.with_queue(queue), job_id, timeout).await)?,
                }
            }
            Self::SendSignal { server, name, quotient, remainder, job_id, queue, unique_key } => {
                let (client, value) = (Client::new(server)?, Division { quotient, remainder });
                let signal = match (job_id, queue.zip(unique_key)) {
                    (Some(job_id), _) => client.send_signal(job_id, &name, &value).await?,
                    (None, Some((queue, key))) => client.send_signal_by_key(queue, key, &name, &value).await?,
                    (None, None) => return Err("job_id is required, or else queue and unique_key".into()),
                };
                json!({"job_id": signal.job_id})
            }
            Self::ScheduleSum { server, queue, schedule, cron, a, b } => {
                let request = UpdateScheduleRequest::new().cron(cron).job(SUM.with_queue(queue).schedule_template(&Sum { a, b })?);
                json!({"schedule": Client::new(server)?.update_schedule(schedule, request).await?.schedule})
            }
            Self::Sign { statement, key } => json!({"envelope": Envelope::sign(statement, &SigningKey::from_pem(key)?).to_json()}),
            Self::Verify { envelope, key } => json!({"signed": Envelope::from_json(envelope)?.is_signed_by(&VerificationKey::from_pem(key)?)}),
            Self::Serve { server, sum_queue, script_queue, sample_queue, wire_queue, grace_seconds } => {
                let router = Router::new()
                    .middleware(agwp::middleware::opentelemetry)
                    .middleware(|job, next| bracket("outer", job, next))
                    .middleware(|job, next| bracket("inner", job, next))
                    .route_with_result(&PRODUCT.with_queue(&sum_queue), |_, Sum { a, b }| async move { Ok::<_, BoxError>(a * b) })
                    .route_with_result(&QUOTIENT.with_queue(&sum_queue), quotient)
                    .route_with_result(&SIGNED.with_queue(&script_queue), signed)
                    .route(&SUM.with_queue(sum_queue), sum)
                    .route(&SAMPLE.with_queue(sample_queue), |_, sample: Sample| async move { sample.describe() })
                    .route(&SCRIPT.with_queue(script_queue), script);
                let router = wire_queue.iter().fold(router, |router, queue| wire::routes(router, queue));
                let worker = Worker::builder(&Client::new(server)?, "typed", router.queues()).concurrency(2).lease_seconds(3);
                let ended = worker.grace(Duration::from_secs_f64(grace_seconds)).build()?.run_until_signal(router.handler()).await;
                std::process::exit(ended.is_err().into())
            }
        })
    }
}

fn result_body(awaited: Result<impl Serialize, Error>) -> Result<Value, Error> {
    let (kind, error) = match awaited {
        Ok(result) => return Ok(json!({"result": result})),
        Err(error @ Error::Unfinished(_)) => ("timeout", error),
        Err(error @ Error::NotPassed(_)) => ("not_passed", error),
        Err(error @ Error::InvalidResult(..)) => ("invalid_result", error),
        Err(error) => return Err(error),
    };
    Ok(json!({"error": kind, "message": error.to_string()}))
}

async fn bracket(name: &str, job: ClaimedJob, next: Next) -> Result<Outcome, BoxError> {
    let mut log = job.log();
    write!(log, "{name}(")?;
    let result = next.run(job).await;
    log.write_all(if result.is_ok() { b")" } else { b"!)" })?;
    result
}

async fn sum(job: ClaimedJob, Sum { a, b }: Sum) -> std::io::Result<i64> {
    write!(job.log(), "sum")?;
    Ok(a + b)
}

async fn quotient(_: ClaimedJob, Sum { a, b }: Sum) -> Result<Division, Failed> {
    if b == 0 {
        return Err(Failed::new("division by zero"));
    }
    Ok(Division { quotient: a / b, remainder: a % b })
}

async fn signed(job: ClaimedJob, script: Script) -> Result<TypedOutcome<Division>, BoxError> {
    let key = SigningKey::from_pem(tokio::fs::read(script.key.ok_or("key is required")?).await?)?;
    let result = Division { quotient: 3, remainder: 1 };
    let envelope = JobStatement::passed(&job)?.typed_field("output", &result)?.sign(&key);
    Ok(Verdict::passed("").attestation(Envelope::MEDIA_TYPE, envelope.to_json()).typed_result(result))
}

async fn script(job: ClaimedJob, script: Script) -> Result<Outcome, BoxError> {
    match script.action.as_str() {
        "object" => json!({"ok": true}).into_outcome(),
        "list" => [1, 2].into_outcome(),
        "nothing" => ().into_outcome(),
        "return_failed" => Ok(Outcome::failed("found 2 problems")),
        "raise_failed" => Err(Failed::new("found 2 problems").into()),
        "error" => Err("disk full".into()),
        "huge" => "x".repeat(300_000).into_outcome(),
        "nan" => f64::NAN.into_outcome(),
        "nul" => "a\0b".into_outcome(),
        "leak" => Err(script.key.ok_or("key is required")?.display().to_string().into()),
        "trace" => Context::current().span().span_context().trace_id().to_string().into_outcome(),
        "wait" => {
            let until = script.until.ok_or("until is required")?;
            tell(json!({"event": "claimed", "job_id": job.id()}));
            while !until.exists() {
                tokio::time::sleep(Duration::from_millis(20)).await;
            }
            ().into_outcome()
        }
        "attest" => {
            let key = SigningKey::from_pem(tokio::fs::read(script.key.ok_or("key is required")?).await?)?;
            Verdict::passed("").attestation(Envelope::MEDIA_TYPE, JobStatement::passed(&job)?.sign(&key).to_json()).into_outcome()
        }
        other => Err(format!("unknown action {other}").into()),
    }
}
