//! Uses what GrownContractTest adds to the contract.

use agwp::models::EnqueueJobRequest;
use agwp::{BoxError, Client, Error};
use futures_util::TryStreamExt;

#[tokio::main]
async fn main() -> Result<(), BoxError> {
    let client = Client::new(std::env::var("AGWP_SERVER")?)?;
    let names: Vec<String> = client.list_shelves("r1").page_size(2).items().map_ok(|shelf| shelf.name).try_collect().await?;
    println!("{}", names.join(" "));
    let job = client.enqueue_job(EnqueueJobRequest::new("q").shelf("top")).await?;
    println!("{}", job.shelf.unwrap_or_default());
    if let Err(Error::Refused(refusal)) = client.list_shelves("locked").await {
        println!("{}: {}", refusal.code, refusal.detail);
    }
    Ok(())
}
