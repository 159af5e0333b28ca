//! A worker that counts the lines of the file in each job of the queue `validate`. It runs until SIGTERM or Ctrl-C.

use agwp::{BoxError, ClaimedJob, Client, Failed, JobType, Next, Outcome, Router, Verdict, Worker};
use serde::Deserialize;
use serde_json::json;

#[derive(Deserialize)]
struct Task {
    path: String,
}

const VALIDATE: JobType<Task> = JobType::new("validate").named("lines");

async fn count_lines(_job: ClaimedJob, task: Task) -> Result<Verdict, BoxError> {
    let lines = tokio::fs::read_to_string(task.path).await?.lines().count();
    if lines == 0 {
        return Err(Failed::new("the file is empty").into());
    }
    Ok(Verdict::passed(format!("{lines} lines")).result(json!({"lines": lines})))
}

async fn print_errors(job: ClaimedJob, next: Next) -> Result<Outcome, BoxError> {
    next.run(job.clone()).await.inspect_err(|error| eprintln!("job {}: {error}", job.id()))
}

#[tokio::main]
async fn main() -> Result<(), BoxError> {
    let client = Client::new(std::env::var("AGWP_SERVER")?)?;
    let router = Router::new().middleware(print_errors).route(&VALIDATE, count_lines);
    let worker = Worker::builder(&client, "checker-1", router.queues()).concurrency(2).build()?;
    worker.run_until_signal(router.handler()).await?;
    Ok(())
}
