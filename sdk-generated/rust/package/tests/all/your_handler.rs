use agwp::models::{EnqueueJobRequest, JobOutcome};
use agwp::testing::TestServer;
use agwp::{BoxError, ClaimedJob, Outcome};
use serde_json::{Value, json};

async fn check_name(job: ClaimedJob) -> Result<Outcome, BoxError> {
    let task: Value = job.payload()?;
    Ok(if task["name"] == "" { Outcome::failed("the name is empty") } else { Outcome::passed("") })
}

#[tokio::test]
async fn an_empty_name_does_not_pass() -> Result<(), BoxError> {
    let server = TestServer::start().await?;

    let job = server.attempt(EnqueueJobRequest::new("names").payload(json!({"name": ""})), check_name).await?;

    assert_eq!(job.outcome, Some(JobOutcome::Failed));
    Ok(())
}
