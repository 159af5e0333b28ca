//! Request IDs for the jobs of an enqueue call, and the warning that the server has ignored a field.

use std::collections::BTreeMap;

use hyper::body::Bytes;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::value::{RawValue, to_raw_value};

use crate::message::request_id;
use crate::throttle::Throttle;

/// A server that supports one of these fields returns it in the job.
const ECHOED: [&str; 5] = ["type", "request_id", "sequence_key", "start_by", "delay_seconds"];

static IGNORED: Throttle = Throttle::new();

/// The fields of a job or of its request. The payload stays as it was written.
type Fields = BTreeMap<String, Box<RawValue>>;

/// The operations that enqueue.
#[derive(Clone, Copy)]
pub(crate) enum Enqueue {
    One,
    Batch,
}

impl Enqueue {
    pub(crate) fn at(path: &str) -> Option<Self> {
        match path {
            "/v1/jobs" => Some(Self::One),
            "/v1/jobs/batch" => Some(Self::Batch),
            _ => None,
        }
    }

    pub(crate) fn with_request_ids(self, request: &[u8]) -> Bytes {
        let mut jobs = self.jobs(request);
        for job in &mut jobs {
            job.entry("request_id".into()).or_insert_with(|| to_raw_value(&request_id()).expect("a string is JSON"));
        }
        match self {
            Self::One => write(&jobs.first()),
            Self::Batch => write(&BTreeMap::from([("jobs", jobs)])),
        }
    }

    pub(crate) fn has_request_ids(self, request: &[u8]) -> bool {
        self.jobs(request).iter().all(|job| job.contains_key("request_id"))
    }

    /// Warns if a job of the response lacks a field of its request.
    pub(crate) fn check_echo(self, request: &[u8], response: &[u8]) {
        for (request, job) in self.jobs(request).iter().zip(self.jobs(response)) {
            let missing = ECHOED.iter().find(|field| request.contains_key(**field) && !job.contains_key(**field));
            // With a unique key, the response may be an existing job that has other fields.
            if let Some(field) = missing.filter(|_| !request.contains_key("unique_key") && IGNORED.is_due()) {
                let job_id = job.get("job_id").map_or("", |id| id.get().trim_matches('"'));
                tracing::warn!("the server ignored the {field} of job {job_id}; upgrade every replica to 1.10.0 or later");
            }
        }
    }

    fn jobs(self, message: &[u8]) -> Vec<Fields> {
        let fields: Fields = read(message);
        match self {
            Self::One => vec![fields],
            Self::Batch => fields.get("jobs").map(|jobs| read(jobs.get().as_bytes())).unwrap_or_default(),
        }
    }
}

fn read<T: DeserializeOwned + Default>(json: &[u8]) -> T {
    serde_json::from_slice(json).unwrap_or_default()
}

fn write(message: &impl Serialize) -> Bytes {
    serde_json::to_vec(message).expect("raw JSON values are JSON").into()
}
