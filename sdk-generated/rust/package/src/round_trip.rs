//! Checks that typed values arrive as they are sent.

mod nulls;

use std::any::type_name;
use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::{Error, Object, decode};

/// Decodes JSON and returns whether the result equals the value. The string is the root of the paths in errors.
pub(crate) type Comparison<T> = fn(&str, &T, &Object) -> serde_json::Result<bool>;

/// The queues and types that have had their warning. A job type is usually a constant, so it cannot remember that itself.
static WARNED: Mutex<BTreeSet<(String, &str)>> = Mutex::new(BTreeSet::new());

pub(crate) fn decodes_to<T: DeserializeOwned + PartialEq>(field: &str, sent: &T, json: &Object) -> serde_json::Result<bool> {
    Ok(decode::from_str::<T>(field, json.as_str())? == *sent)
}

/// A difference is an error, or one warning if the job type is lenient.
pub(crate) fn check_payload<T: Serialize>(
    queue: &str,
    sent: &T,
    json: &Object,
    comparison: Option<Comparison<T>>,
    lenient: bool,
) -> Result<(), Error> {
    let Some(difference) = difference("payload", sent, json, comparison) else { return Ok(()) };
    let problem = format!("the payload for queue {queue} would not arrive as sent: {difference}");
    if !lenient {
        return Err(Error::Invalid(problem));
    }
    let is_first = WARNED.lock().unwrap_or_else(PoisonError::into_inner).insert((queue.to_owned(), type_name::<T>()));
    if is_first {
        tracing::warn!("{problem}; a strict job type would reject it");
    }
    Ok(())
}

/// Describes how the value would change on its way, if it would.
pub(crate) fn difference<T: Serialize>(field: &str, sent: &T, json: &Object, comparison: Option<Comparison<T>>) -> Option<String> {
    describe(field, sent, comparison.map(|decodes_to| decodes_to(field, sent, json)))
}

/// Describes the first non-finite float, for a value that has no declared type to arrive in.
pub(crate) fn non_finite(field: &str, sent: &impl Serialize) -> Option<String> {
    nulls::find::<false>(sent).map(|lost| format!("{field}{lost}"))
}

/// Like [`difference`], for a caller that has already decoded the value and compared it.
pub(crate) fn describe(field: &str, sent: &impl Serialize, is_equal: Option<serde_json::Result<bool>>) -> Option<String> {
    let lost = || nulls::find::<true>(sent).map(|lost| format!("{field}{lost}"));
    // A type's own Deserialize may restore what looks lost, so the comparison decides if there is one.
    match is_equal {
        None => lost(),
        Some(Ok(true)) => None,
        Some(Ok(false)) => lost().or_else(|| Some("it decodes to a value that is not equal; check for skipped fields and untagged enums".to_owned())),
        Some(Err(why)) => lost().or_else(|| Some(format!("it does not decode ({why})"))),
    }
}
