//! Job types, and enqueueing them.

use std::borrow::Cow;
use std::fmt;
use std::marker::PhantomData;

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::models::{EnqueueJobRequest, Job};
use crate::round_trip::{self, Comparison};
use crate::{Client, Error, Object, server_limits};

/// A queue, an optional name, the payload type `P` and the default fields of its jobs. Producers and workers share one definition:
///
/// ```
/// # use agwp::JobType;
/// # #[derive(serde::Deserialize)]
/// # struct Email {}
/// const SEND_EMAIL: JobType<Email> = JobType::new("emails").named("send").defaults(|job| job.priority(7).max_attempts(3));
/// ```
pub struct JobType<P> {
    queue: Cow<'static, str>,
    name: Option<&'static str>,
    pub(crate) declares_result: bool,
    defaults: fn(EnqueueJobRequest) -> EnqueueJobRequest,
    comparison: Option<Comparison<P>>,
    pub(crate) lenient: bool,
    payload: PhantomData<fn(P) -> P>,
}

impl<P> JobType<P> {
    /// Defines a job type without defaults. A queue name has 1 to 128 characters of `A-Z a-z 0-9 . _ : -`.
    #[must_use]
    pub const fn new(queue: &'static str) -> Self {
        Self {
            queue: Cow::Borrowed(queue),
            name: None,
            declares_result: false,
            defaults: |request| request,
            comparison: None,
            lenient: false,
            payload: PhantomData,
        }
    }

    /// Sets the name, which becomes the `type` of each job, so that several job types can share a queue.
    ///
    /// # Panics
    ///
    /// Unless the name has 1 to 256 characters of `A-Z a-z 0-9 . _ : -`. In a constant, that is a compile error.
    #[must_use]
    #[track_caller]
    pub const fn named(mut self, name: &'static str) -> Self {
        let mut rest = name.as_bytes();
        while let [b'A'..=b'Z' | b'a'..=b'z' | b'0'..=b'9' | b'.' | b'_' | b':' | b'-', tail @ ..] = rest {
            rest = tail;
        }
        assert!(rest.is_empty() && matches!(name.len(), 1..=256), "the name of a job type must have 1 to 256 characters of A-Z a-z 0-9 . _ : -");
        self.name = Some(name);
        self
    }

    /// Sets the function that adds the default fields to each request, replacing any earlier one.
    #[must_use]
    pub const fn defaults(mut self, defaults: fn(EnqueueJobRequest) -> EnqueueJobRequest) -> Self {
        self.defaults = defaults;
        self
    }

    /// Decodes each payload before it is enqueued, and rejects one that is not equal, such as one with a skipped field or an ambiguous untagged enum.
    ///
    /// Without the bounds of this method, a job type rejects only the values that would become `null`: non-finite floats and `Some(None)`.
    #[must_use]
    pub const fn strict(mut self) -> Self
    where
        P: DeserializeOwned + PartialEq,
    {
        self.comparison = Some(round_trip::decodes_to::<P>);
        self.lenient = false;
        self
    }

    /// Enqueues a payload that would not arrive as sent, with one warning for the job type. A [`TestJob`](crate::testing::TestJob) that runs the
    /// handler of a lenient type is lenient too.
    #[must_use]
    pub const fn lenient(mut self) -> Self {
        self.lenient = true;
        self
    }

    /// Returns the same job type on another queue, for a name that is known only at run time.
    #[must_use]
    pub fn with_queue(&self, queue: impl Into<String>) -> Self {
        Self { queue: Cow::Owned(queue.into()), ..*self }
    }

    /// The name of the queue.
    #[must_use]
    pub fn queue(&self) -> &str {
        &self.queue
    }

    /// The name of the job type, if it has one.
    #[must_use]
    pub fn name(&self) -> Option<&'static str> {
        self.name
    }
}

impl<P: Serialize> JobType<P> {
    /// Builds the request for one job, for [`Client::enqueue_job`] or a batch. The request's builder methods override the defaults.
    ///
    /// # Errors
    ///
    /// [`Error::Invalid`] if the payload does not serialize to a JSON object, if the payload would not arrive as sent and the type is not
    /// [`lenient`](Self::lenient), or if the defaults set `type`.
    pub fn request(&self, payload: &P) -> Result<EnqueueJobRequest, Error> {
        let invalid = |why: &dyn fmt::Display| Error::Invalid(format!("the payload for {} must serialize to a JSON object: {why}", self.queue));
        let json = Object::new(payload).map_err(|why| invalid(&why))?;
        if !json.as_str().starts_with('{') {
            return Err(invalid(&"use a map or a struct with named fields"));
        }
        round_trip::check_payload(self.queue(), payload, &json, self.comparison, self.lenient)?;
        let request = customize(EnqueueJobRequest::new(self.queue()), self.defaults)?;
        Ok(EnqueueJobRequest { r#type: self.name.map(String::from), ..request.payload(json) })
    }

    /// Builds the `job` of a request for [`Client::update_schedule`]. It has the type's defaults, except for the fields that a schedule rejects:
    /// `run_at`, `delay_seconds`, `max_delay_seconds`, `start_by`, `request_id`, `sequence_version`, `name` and `after`.
    ///
    /// # Errors
    ///
    /// Those of [`request`](Self::request).
    pub fn schedule_template(&self, payload: &P) -> Result<EnqueueJobRequest, Error> {
        Ok(EnqueueJobRequest {
            run_at: None,
            delay_seconds: None,
            max_delay_seconds: None,
            start_by: None,
            request_id: None,
            sequence_version: None,
            name: None,
            after: None,
            ..self.request(payload)?
        })
    }

    /// Returns the JSON for the `request` column of an outbox row, which `agwp-server relay` enqueues after your transaction commits. `overrides`
    /// changes the request, as in `|job| job.sequence_key("order-42")`; pass `|job| job` to keep the defaults.
    ///
    /// # Errors
    ///
    /// Those of [`request`](Self::request), and [`Error::Invalid`] if `overrides` changes `type` or the server would reject the payload,
    /// the queue, a key or a label. Roll the transaction back then.
    pub fn outbox_json(&self, payload: &P, overrides: impl FnOnce(EnqueueJobRequest) -> EnqueueJobRequest) -> Result<String, Error> {
        let request = customize(self.request(payload)?, overrides)?;
        server_limits::check_request(&request)?;
        serde_json::to_string(&request).map_err(|why| Error::Invalid(format!("the request is not JSON: {why}")))
    }
}

/// Applies defaults or overrides, which must not change the type.
fn customize(request: EnqueueJobRequest, change: impl FnOnce(EnqueueJobRequest) -> EnqueueJobRequest) -> Result<EnqueueJobRequest, Error> {
    let name = request.r#type.clone();
    let request = change(request);
    if request.r#type != name {
        return Err(Error::Invalid("the type of a job cannot be a default or an override; set it with JobType::named".into()));
    }
    Ok(request)
}

impl Client {
    /// Enqueues a job with the defaults of its type. To override them, or to enqueue a batch, use [`JobType::request`].
    ///
    /// # Errors
    ///
    /// Those of [`JobType::request`] and [`enqueue_job`](Self::enqueue_job).
    pub async fn enqueue<P: Serialize>(&self, job_type: &JobType<P>, payload: &P) -> Result<Job, Error> {
        self.enqueue_job(job_type.request(payload)?).await
    }
}

// Derived implementations would require the same traits of `P`.
impl<P> Clone for JobType<P> {
    fn clone(&self) -> Self {
        Self { queue: self.queue.clone(), ..*self }
    }
}

impl<P> fmt::Debug for JobType<P> {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.debug_struct("JobType").field("queue", &self.queue).field("name", &self.name).finish_non_exhaustive()
    }
}
