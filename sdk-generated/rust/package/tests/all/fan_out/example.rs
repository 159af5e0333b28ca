use agwp::{BoxError, ClaimedJob, Failed, JobType, JobTypeWithResult};

#[derive(serde::Serialize, serde::Deserialize)]
struct File {
    path: String,
}

const COUNT: JobTypeWithResult<File, u64> = JobType::new("files").named("count").returns();
const COUNT_ALL: JobTypeWithResult<File, u64> = JobType::new("files").named("count-all").returns();

async fn count_all(job: ClaimedJob, list: File) -> Result<u64, BoxError> {
    let paths = job.step("read", || async { Ok::<_, BoxError>(tokio::fs::read_to_string(&list.path).await?) }).await?;
    let requests = paths.lines().map(|path| COUNT.request(&File { path: path.into() })).collect::<Result<Vec<_>, _>>()?;
    let children = job.children("count", requests).await?;
    let total: Result<u64, _> = children.iter().map(|child| COUNT.result_of(child)).sum();
    Ok(total.map_err(|error| Failed::new(error.to_string()))?)
}
