//! Counts the lines of the file that a job of the queue `validate` names, until Ctrl-C.

use agwp::{BoxError, ClaimedJob, Client, Outcome, Verdict, Worker};
use serde::Deserialize;
use serde_json::json;

#[derive(Deserialize)]
struct Task {
    path: String,
}

async fn count_lines(job: ClaimedJob) -> Result<Outcome, BoxError> {
    let task: Task = match job.payload() {
        Ok(task) => task,
        Err(why) => return Ok(Outcome::dead("bad_payload", why.to_string())),
    };
    let lines = tokio::fs::read_to_string(task.path).await?.lines().count();
    if lines == 0 {
        return Ok(Outcome::failed("the file is empty"));
    }
    Ok(Verdict::passed(format!("{lines} lines")).result(json!({"lines": lines})).into())
}

#[tokio::main]
async fn main() -> Result<(), BoxError> {
    let client = Client::new(std::env::var("AGWP_SERVER")?)?;
    let worker = Worker::builder(&client, "checker-1", ["validate"]).concurrency(2).build()?;
    worker.run_until(count_lines, tokio::signal::ctrl_c()).await?;
    Ok(())
}
