//! The in-toto Statement of a claimed job.

use std::collections::BTreeMap;

use serde::Serialize;
use serde_json::{Value, json};

use super::{Envelope, SigningKey, canonical_json, sha256_hex};
use crate::{ClaimedJob, Error, Object};

/// An in-toto Statement with the predicate `https://agwp.dev/attestation/job/v1`. It names the job's subjects, the claim, the check, the job
/// type, the digest of the whole payload and the result.
#[derive(Clone, Debug, PartialEq)]
pub struct JobStatement(Statement);

#[derive(Clone, Debug, PartialEq, Serialize)]
struct Statement {
    _type: &'static str,
    /// The values are JSON text, so that a signed number has the same digits as in the job's result.
    predicate: BTreeMap<String, Object>,
    #[serde(rename = "predicateType")]
    predicate_type: &'static str,
    subject: Vec<Value>,
}

impl JobStatement {
    /// The media type of an unsigned statement, for [`Verdict::attestation`](crate::Verdict::attestation).
    pub const MEDIA_TYPE: &str = "application/vnd.in-toto+json";

    /// Builds a statement with the result `PASSED`.
    ///
    /// # Errors
    ///
    /// [`Error::Invalid`] if the job has neither `subject` nor `subject_digest`, or if [`canonical_json`] rejects the payload.
    pub fn passed(job: &ClaimedJob) -> Result<Self, Error> {
        Self::new(job, "PASSED")
    }

    /// Builds a statement with the result `FAILED`.
    ///
    /// # Errors
    ///
    /// Those of [`passed`](Self::passed).
    pub fn failed(job: &ClaimedJob) -> Result<Self, Error> {
        Self::new(job, "FAILED")
    }

    fn new(claimed: &ClaimedJob, result: &str) -> Result<Self, Error> {
        let job = claimed.job();
        let digests = job.subject.iter().chain(&job.subject_digest).filter_map(|subject| subject.split_once(':'));
        let mut subjects: Vec<_> = digests.map(|(algorithm, hex)| json!({"name": job.job_id, "digest": {algorithm: hex}})).collect();
        subjects.dedup();
        if subjects.is_empty() {
            return Err(Error::Invalid(format!("job {} has no subject to attest; enqueue it with subject or subject_digest", job.job_id)));
        }
        // A label cannot contain a bar, so the last bar separates the principal from the label.
        let (principal, worker) = job.claimed_by.as_ref().and_then(|holder| holder.rsplit_once('|')).unwrap_or_default();
        let payload = job.payload.as_ref().map_or(Ok("{}".into()), canonical_json)?;
        let mut predicate = json!({
            "job_id": job.job_id,
            "queue": job.queue,
            "fencing_token": claimed.fencing_token(),
            "principal": principal,
            "worker": worker,
            "payload_digest": {"sha256": sha256_hex(payload.as_bytes())},
            "result": result,
        });
        if let Some(name) = &job.name {
            predicate["check"] = json!(name);
        }
        if let Some(job_type) = &job.r#type {
            predicate["job_type"] = json!(job_type);
        }
        Ok(Self(Statement {
            _type: "https://in-toto.io/Statement/v1",
            predicate: serde_json::from_value(predicate).expect("the predicate is an object"),
            predicate_type: "https://agwp.dev/attestation/job/v1",
            subject: subjects,
        }))
    }

    /// Adds a field to the predicate.
    ///
    /// # Errors
    ///
    /// [`Error::Invalid`] if the predicate already has the field, or the name is `check`, which only the job's `name` sets.
    pub fn field(self, name: &str, value: impl Into<Value>) -> Result<Self, Error> {
        self.typed_field(name, &value.into())
    }

    /// Adds a field with any serializable value to the predicate, such as the job's typed result.
    ///
    /// # Errors
    ///
    /// Those of [`field`](Self::field), and [`Error::Invalid`] if the value cannot be serialized as JSON.
    pub fn typed_field(mut self, name: &str, value: &impl Serialize) -> Result<Self, Error> {
        if name == "check" || self.0.predicate.contains_key(name) {
            return Err(Error::Invalid(format!("the predicate field {name} is reserved or already set")));
        }
        let json = Object::new(value).map_err(|why| Error::Invalid(format!("the predicate field {name} cannot be serialized as JSON: {why}")))?;
        self.0.predicate.insert(name.to_owned(), json);
        Ok(self)
    }

    /// Returns the statement as JSON.
    #[must_use]
    pub fn to_json(&self) -> String {
        serde_json::to_string(&self.0).expect("a statement is JSON")
    }

    /// Signs the statement.
    #[must_use]
    pub fn sign(&self, key: &SigningKey) -> Envelope {
        Envelope::sign(self.to_json(), key)
    }
}
