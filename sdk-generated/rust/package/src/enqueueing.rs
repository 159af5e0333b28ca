//! Request IDs for the jobs of an enqueue call.

use std::collections::BTreeMap;

use hyper::body::Bytes;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::value::{RawValue, to_raw_value};

use crate::message::request_id;

/// The fields of the request for one job. The payload stays as it was written.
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
