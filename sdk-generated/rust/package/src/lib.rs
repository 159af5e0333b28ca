#![doc = include_str!("../README.md")]
#![forbid(unsafe_code)]
#![deny(missing_docs)]

pub mod attestation;
mod await_job;
mod call;
pub mod calls;
mod client;
mod decode;
mod enqueueing;
mod error;
mod fencing_guard;
mod file_lease;
mod ignored_fields;
mod job_result;
mod job_type;
mod mask;
mod message;
#[cfg(feature = "opentelemetry")]
pub mod middleware;
pub mod models;
mod object;
mod paged;
mod portable;
mod round_trip;
mod server_limits;
mod server_support;
mod signal;
pub mod testing;
mod throttle;
mod token;
mod transport;
mod trust;
mod words;
mod worker;

pub use call::Answer;
pub use client::{Client, ClientBuilder};
pub use error::{BoxError, Error, NoAnswer, Refusal};
pub use fencing_guard::FencingGuard;
pub use file_lease::{FileLease, FileLeaseBuilder};
pub use ignored_fields::IgnoredFields;
pub use jiff::{SignedDuration, Timestamp};
pub use job_result::JobTypeWithResult;
pub use job_type::JobType;
pub use models::{Code, Reason};
pub use object::Object;
pub use paged::Paged;
pub use portable::{Base64, IsoDuration};
pub use signal::SignalError;
pub use worker::{
    Cancellation, ClaimedJob, Event, Failed, IntoOutcome, LogWriter, Next, Outcome, Router, TypedOutcome, Verdict, Worker, WorkerBuilder,
};

/// The release of this crate, which is that of the contract it was made of.
pub const VERSION: &str = env!("CARGO_PKG_VERSION");
