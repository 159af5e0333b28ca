use agwp::{ClaimedJob, Client, Error, JobType, JobTypeWithResult};
use std::time::Duration;

#[derive(serde::Serialize, serde::Deserialize)]
struct Order {
    id: String,
}

#[derive(PartialEq, serde::Serialize, serde::Deserialize)]
struct Payment {
    receipt: String,
}

const FULFIL: JobTypeWithResult<Order, String> = JobType::new("orders").named("fulfil").returns();

async fn fulfil(job: ClaimedJob, order: Order) -> Result<String, Error> {
    let payment: Payment = match job.wait_for_signal("payment", Duration::from_secs(86_400)).await {
        Err(Error::SignalTimeout(_)) => return Ok(format!("{} is unpaid", order.id)),
        received => received?,
    };
    job.sleep("cooling-off", Duration::from_secs(3_600)).await?;
    Ok(format!("shipped {} with receipt {}", order.id, payment.receipt))
}

async fn on_payment(client: &Client, job_id: &str, receipt: String) -> Result<(), Error> {
    client.send_signal(job_id, "payment", &Payment { receipt }).await?;
    Ok(())
}
