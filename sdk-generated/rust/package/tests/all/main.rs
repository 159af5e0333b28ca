//! The crate on a real server, which `AGWP_SERVER` names. What every worker promises is held by the conformance suite in compat-tests.

mod access;
mod attestation;
mod calls;
mod fan_out;
mod fencing_guard;
mod file_lease;
mod ignored_fields;
mod job_types;
mod pipeline;
mod programs;
mod recording;
mod repeats;
mod round_trip;
mod server_support;
mod signals;
mod steps;
mod support;
mod typed;
mod values;
mod window;
mod worker;
mod your_handler;
