//! The contract's limits, for values that must be checked before a server sees them.

use std::ops::RangeInclusive;

use crate::error::{check_name, in_range};
use crate::models::EnqueueJobRequest;
use crate::{Error, Object};

/// The longest summary or message that the contract takes, in characters.
pub(crate) const TEXT_CHARS_MAX: usize = 4096;
const KEY_CHARS: RangeInclusive<usize> = 1..=256;
const LABEL_CHARS: RangeInclusive<usize> = 1..=128;
const LABELS_MAX: usize = 16;
const JSON_BYTES_MAX: usize = 256 * 1024;
const STEP_BYTES_MAX: usize = 64 * 1024;
const DEPTH_MAX: usize = 64;
const NUL: &str = r"\u0000";
const HAS_NUL: &str = "contains U+0000";

/// Checks the payload, names, keys and labels of a request.
pub(crate) fn check_request(request: &EnqueueJobRequest) -> Result<(), Error> {
    check_name("a queue", &request.queue, ". _ : -")?;
    request.request_id.iter().try_for_each(|id| check_name("request_id", id, ". _ : -"))?;
    let labels = request.labels.as_deref().unwrap_or_default();
    in_range("the number of labels", labels.len(), 0..=LABELS_MAX)?;
    request.max_attempts.map_or(Ok(()), |attempts| in_range("max_attempts", attempts, 1..=1_000_000))?;
    let in_key = |key: &Option<String>| in_string(key.as_deref()?, KEY_CHARS);
    let problems = [
        ("payload", request.payload.as_ref().and_then(in_json)),
        ("unique_key", in_key(&request.unique_key)),
        ("concurrency_key", in_key(&request.concurrency_key)),
        ("sequence_key", in_key(&request.sequence_key)),
        ("label", labels.iter().find_map(|label| in_string(label, LABEL_CHARS))),
        ("request", Object::new(request).is_ok_and(|json| without_escapes(&json).contains(NUL)).then(|| HAS_NUL.to_owned())),
    ];
    first(problems).map_or(Ok(()), |violation| Err(Error::Invalid(violation)))
}

/// Describes the first of the fields' problems.
pub(crate) fn first<'a>(problems: impl IntoIterator<Item = (&'a str, Option<String>)>) -> Option<String> {
    problems.into_iter().find_map(|(field, problem)| Some(format!("the server would reject the {field}: it {}", problem?)))
}

/// Returns the problem of a summary or message, if any.
pub(crate) fn in_text(text: &str) -> Option<String> {
    in_string(text, 0..=TEXT_CHARS_MAX)
}

fn in_string(text: &str, length: RangeInclusive<usize>) -> Option<String> {
    if !length.contains(&text.chars().count()) {
        return Some(if text.is_empty() { "is empty".to_owned() } else { format!("is longer than {} characters", length.end()) });
    }
    text.contains('\0').then(|| HAS_NUL.to_owned())
}

/// Returns the problem of a step's value, if any.
pub(crate) fn in_step(value: &Object) -> Option<String> {
    in_json_up_to(value, STEP_BYTES_MAX)
}

/// Returns the problem of a payload or result, if any.
pub(crate) fn in_json(object: &Object) -> Option<String> {
    in_json_up_to(object, JSON_BYTES_MAX)
}

fn in_json_up_to(object: &Object, bytes_max: usize) -> Option<String> {
    if !object.as_str().starts_with('{') {
        return Some("is not a JSON object".to_owned());
    }
    let size = object.as_str().len();
    if size > bytes_max {
        return Some(format!("has {size} bytes of JSON, and the limit is {bytes_max}"));
    }
    let json = without_escapes(object);
    let mut depth = 0;
    for character in json.split('"').step_by(2).flat_map(str::chars) {
        depth = depth + usize::from("{[".contains(character)) - usize::from("]}".contains(character));
        if depth > DEPTH_MAX {
            return Some(format!("is nested deeper than {DEPTH_MAX} levels"));
        }
    }
    json.contains(NUL).then(|| HAS_NUL.to_owned())
}

/// Without escaped backslashes and quotes, every second part between quotes is a string.
fn without_escapes(object: &Object) -> String {
    object.as_str().replace(r"\\", "_").replace(r#"\""#, "_")
}
