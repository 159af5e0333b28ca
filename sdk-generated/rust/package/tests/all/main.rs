//! The crate on a real server, which `AGWP_SERVER` names. What every worker promises is held by the conformance suite in compat-tests.

mod access;
mod calls;
mod programs;
mod repeats;
mod support;
mod surface;
mod worker;
mod your_handler;
