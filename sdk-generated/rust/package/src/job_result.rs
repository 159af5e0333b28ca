//! Job types that declare their result, and the stored form of a result.

use std::collections::BTreeMap;
use std::fmt;
use std::marker::PhantomData;
use std::ops::Deref;

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::{JobType, Object, decode};

/// A [`JobType`] whose jobs have a result of type `R`. It dereferences to the job type, so its jobs are enqueued in the same way.
///
/// ```
/// # use agwp::{JobType, JobTypeWithResult};
/// # struct Operands {}
/// const PRODUCT: JobTypeWithResult<Operands, i64> = JobType::new("arithmetic").named("product").returns();
/// ```
///
/// Register its handler with [`Router::route_with_result`](crate::Router::route_with_result), and get the result from
/// [`Client::await_result`](crate::Client::await_result).
pub struct JobTypeWithResult<P, R> {
    job_type: JobType<P>,
    result: PhantomData<fn(R) -> R>,
}

impl<P> JobType<P> {
    /// Declares the result type. Call this method last.
    #[must_use]
    pub const fn returns<R>(mut self) -> JobTypeWithResult<P, R> {
        self.declares_result = true;
        JobTypeWithResult { job_type: self, result: PhantomData }
    }
}

impl<P, R> JobTypeWithResult<P, R> {
    /// Returns the same job type on another queue, for a name that is known only at run time.
    #[must_use]
    pub fn with_queue(&self, queue: impl Into<String>) -> Self {
        self.job_type.with_queue(queue).returns()
    }
}

/// Returns the stored form of a value: an object as it is, no result for null, and otherwise `{"value": ...}`.
pub(crate) fn encode(value: &impl Serialize) -> serde_json::Result<Option<Object>> {
    let json = Object::new(value)?;
    match json.as_str() {
        "null" => Ok(None),
        text if text.starts_with('{') => Ok(Some(json)),
        _ => Object::new(&BTreeMap::from([("value", json)])).map(Some),
    }
}

/// Reverses [`encode`]. If `R` accepts both `{"value": 1}` and `1`, the object wins; the worker rejects a value that this would change.
pub(crate) fn decode<R: DeserializeOwned>(result: Option<&Object>) -> serde_json::Result<R> {
    decode_at("result", result)
}

/// Like [`decode()`], with another root for the paths in errors.
pub(crate) fn decode_at<R: DeserializeOwned>(root: &str, result: Option<&Object>) -> serde_json::Result<R> {
    let Some(result) = result else { return decode::from_str(root, "null") };
    decode::from_str(root, result.as_str()).or_else(|why| {
        let members: BTreeMap<String, Object> = result.parse()?;
        decode::from_str(&format!("{root}.value"), members.get("value").filter(|_| members.len() == 1).ok_or(why)?.as_str())
    })
}

impl<P, R> Deref for JobTypeWithResult<P, R> {
    type Target = JobType<P>;

    fn deref(&self) -> &JobType<P> {
        &self.job_type
    }
}

// Derived implementations would require the same traits of `P` and `R`.
impl<P, R> Clone for JobTypeWithResult<P, R> {
    fn clone(&self) -> Self {
        self.job_type.clone().returns()
    }
}

impl<P, R> fmt::Debug for JobTypeWithResult<P, R> {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.debug_tuple("JobTypeWithResult").field(&self.job_type).finish()
    }
}
