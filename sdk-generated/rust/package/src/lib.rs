#![doc = include_str!("../README.md")]
#![forbid(unsafe_code)]
#![deny(missing_docs)]

mod call;
pub mod calls;
mod client;
mod error;
mod message;
pub mod models;
mod object;
mod paged;
pub mod testing;
mod token;
mod transport;
mod trust;
mod words;
mod worker;

pub use call::Answer;
pub use client::{Client, ClientBuilder};
pub use error::{BoxError, Error, NoAnswer, Refusal};
pub use jiff::Timestamp;
pub use models::{Code, Reason};
pub use object::Object;
pub use paged::Paged;
pub use worker::{Cancellation, ClaimedJob, Event, LogWriter, Outcome, Verdict, Worker, WorkerBuilder};

/// The release of this crate, which is that of the contract it was made of.
pub const VERSION: &str = env!("CARGO_PKG_VERSION");
