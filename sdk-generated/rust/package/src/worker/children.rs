//! Matches the requests of a `children` call with the stored children.

use std::collections::{HashMap, VecDeque};

use crate::Object;
use crate::attestation::canonical_json_without_nulls;
use crate::models::{EnqueueJobRequest, Job};

/// What makes two children the same.
#[derive(PartialEq, Eq, Hash)]
pub(super) struct Identity {
    queue: String,
    r#type: Option<String>,
    name: Option<String>,
    payload: String,
}

impl Identity {
    pub(super) fn of(request: &EnqueueJobRequest) -> Self {
        Self::new(&request.queue, request.r#type.as_deref(), request.name.as_deref(), request.payload.as_ref())
    }

    fn new(queue: &str, r#type: Option<&str>, name: Option<&str>, payload: Option<&Object>) -> Self {
        let payload =
            payload.map_or_else(|| "{}".to_owned(), |payload| canonical_json_without_nulls(payload).unwrap_or_else(|_| payload.to_string()));
        Self { queue: queue.to_owned(), r#type: r#type.map(str::to_owned), name: name.map(str::to_owned), payload }
    }
}

/// Returns the stored children in the order of the requests, or a message that names the difference.
pub(super) fn in_request_order(step: &str, requests: &[Identity], stored: Vec<Job>) -> Result<Vec<Job>, String> {
    let mut unmatched: HashMap<&Identity, VecDeque<usize>> = HashMap::new();
    for (index, request) in requests.iter().enumerate() {
        unmatched.entry(request).or_default().push_back(index);
    }
    let mut children: Vec<Option<Job>> = vec![None; requests.len()];
    let mut extra = Vec::new();
    for job in stored {
        let identity = Identity::new(&job.queue, job.r#type.as_deref(), job.name.as_deref(), job.payload.as_ref());
        match unmatched.get_mut(&identity).and_then(VecDeque::pop_front) {
            Some(index) => children[index] = Some(job),
            None => extra.push(job),
        }
    }
    let missing: Vec<_> = (0..children.len()).filter(|index| children[*index].is_none()).collect();
    if missing.is_empty() && extra.is_empty() {
        return Ok(children.into_iter().flatten().collect());
    }
    let not_stored = missing.first().map(|&index| {
        let request = &requests[index];
        format!("jobs[{index}] {} is not stored{}; ", label(&request.queue, request.r#type.as_deref()), more(missing.len()))
    });
    let not_requested = extra
        .first()
        .map(|job| format!("the stored child {} {} is not requested{}; ", job.job_id, label(&job.queue, job.r#type.as_deref()), more(extra.len())));
    let differences: String = not_stored.into_iter().chain(not_requested).collect();
    Err(format!("the children of step {step} differ from the stored ones: {differences}compute values that vary between attempts in a step"))
}

fn label(queue: &str, r#type: Option<&str>) -> String {
    r#type.map_or_else(|| format!("(queue {queue})"), |name| format!("(queue {queue}, type {name})"))
}

fn more(count: usize) -> String {
    if count > 1 { format!(" (and {} more)", count - 1) } else { String::new() }
}
