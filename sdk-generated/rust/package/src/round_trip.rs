//! Checks that typed values arrive as they are sent.

mod nulls;

use std::any::type_name;
use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::{Error, Object};

/// Decodes JSON and returns whether the result equals the value. Only a strict job type has the bounds for that.
pub(crate) type Comparison<T> = fn(&T, &Object) -> serde_json::Result<bool>;

/// The fields, queues and types that have had their warning. A job type is usually a constant, so it cannot remember that itself.
static WARNED: Mutex<BTreeSet<(&str, String, &str)>> = Mutex::new(BTreeSet::new());

pub(crate) fn decodes_to<T: DeserializeOwned + PartialEq>(sent: &T, json: &Object) -> serde_json::Result<bool> {
    Ok(json.parse::<T>()? == *sent)
}

/// Checks a value in one field of a queue's jobs, such as `payload`. A difference is an error if the job type is strict, and otherwise causes one
/// warning.
pub(crate) fn check<T: Serialize>(field: &'static str, queue: &str, sent: &T, json: &Object, strict: Option<Comparison<T>>) -> Result<(), Error> {
    let Some(difference) = difference(field, sent, json, strict) else { return Ok(()) };
    let problem = format!("the {field} for queue {queue} would not arrive as sent: {difference}");
    if strict.is_some() {
        return Err(Error::Invalid(problem));
    }
    let is_first = WARNED.lock().unwrap_or_else(PoisonError::into_inner).insert((field, queue.to_owned(), type_name::<T>()));
    if is_first {
        tracing::warn!("{problem}; a strict job type would reject it");
    }
    Ok(())
}

/// Describes how the value would change on its way, if it would.
pub(crate) fn difference<T: Serialize>(field: &str, sent: &T, json: &Object, strict: Option<Comparison<T>>) -> Option<String> {
    describe(field, sent, strict.map(|decodes_to| decodes_to(sent, json)))
}

/// Like [`difference`], for a caller that has already decoded the value and compared it.
pub(crate) fn describe(field: &str, sent: &impl Serialize, is_equal: Option<serde_json::Result<bool>>) -> Option<String> {
    let lost = || nulls::find(sent).map(|lost| format!("{field}{lost}"));
    // A type's own Deserialize may restore what looks lost, so the comparison decides if there is one.
    match is_equal {
        None => lost(),
        Some(Ok(true)) => None,
        Some(Ok(false)) => lost().or_else(|| Some("it decodes to a value that is not equal; check for skipped fields and untagged enums".to_owned())),
        Some(Err(why)) => lost().or_else(|| Some(format!("it does not decode ({why})"))),
    }
}
