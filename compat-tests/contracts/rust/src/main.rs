//! Enqueues two charges, works on those and on the job `JOB_ID`, and prints each payment.

use std::env;
use std::time::Duration;

use agwp::{Base64, BoxError, ClaimedJob, Client, IsoDuration, JobType, JobTypeWithResult, Router, SignedDuration, Worker};
use orders::{Charge, Currency, Payment};

// tag::use
mod orders {
    include!(concat!(env!("OUT_DIR"), "/orders.rs"));
}

const CHARGE: JobTypeWithResult<Charge, Payment> = JobType::new("orders").named("charge").strict().returns();

async fn pay(_job: ClaimedJob, charge: Charge) -> Result<Payment, BoxError> {
    let Charge { amount, currency, placed_at, hold_for, signature, note, .. } = charge;
    Ok(Payment { amount, currency, expires_at: placed_at.checked_add(hold_for.0)?, held_for: hold_for, receipt: signature, note })
}
// end::use

#[tokio::main]
async fn main() -> Result<(), BoxError> {
    let plain = Charge {
        order_id: "o-1042".parse()?,
        amount: "0.00000001".parse()?,
        currency: Currency::Eur,
        placed_at: "2027-03-27T09:00:00.123456789Z".parse()?,
        hold_for: IsoDuration(SignedDuration::from_hours(36) + SignedDuration::from_millis(500)),
        signature: Base64(vec![0x00, 0xfb, 0xff, 0x10]),
        note: None,
    };
    let noted = Charge { amount: "12345678901234567.890".parse()?, note: Some("Grüße".into()), ..plain.clone() };

    let client = Client::new(env::var("AGWP_SERVER")?)?;
    let mut job_ids = vec![env::var("JOB_ID")?];
    for charge in [noted, plain] {
        job_ids.push(client.enqueue(&CHARGE, &charge).await?.job_id);
    }
    let router = Router::new().route_with_result(&CHARGE, pay);
    let worker = Worker::builder(&client, "cashier-1", router.queues()).build()?;
    worker.run_until(router.handler(), client.await_job(&job_ids[job_ids.len() - 1], Duration::from_secs(30))).await?;

    for job_id in &job_ids {
        let Payment { amount, currency, expires_at, held_for, receipt, note } = client.await_result(&CHARGE, job_id, Duration::ZERO).await?;
        let receipt: String = receipt.0.iter().map(|byte| format!("{byte:02x}")).collect();
        println!("paid {amount} {currency} {expires_at} {} {receipt} {}", held_for.0, if note.is_some() { "noted" } else { "-" });
    }
    Ok(())
}
