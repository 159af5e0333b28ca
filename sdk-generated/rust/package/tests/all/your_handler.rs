use agwp::models::JobOutcome;
use agwp::testing::TestServer;
use agwp::{ClaimedJob, Failed, JobType, Router};

#[derive(serde::Serialize, serde::Deserialize)]
struct User {
    name: String,
}

const CHECK: JobType<User> = JobType::new("users").named("check");

async fn check_name(_job: ClaimedJob, user: User) -> Result<(), Failed> {
    if user.name.is_empty() { Err(Failed::new("the name is empty")) } else { Ok(()) }
}

#[tokio::test]
async fn an_empty_name_does_not_pass() -> Result<(), agwp::BoxError> {
    let (server, router) = (TestServer::start().await?, Router::new().route(&CHECK, check_name));

    let job = server.attempt(CHECK.request(&User { name: String::new() })?, router.handler()).await?;

    assert_eq!(job.outcome, Some(JobOutcome::Failed));
    Ok(())
}
