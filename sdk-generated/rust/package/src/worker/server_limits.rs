//! The contract's limits on payloads and outcomes, for tests without a server.

use super::Outcome;
use super::outcome::TEXT_CHARS_MAX;
use crate::Object;

const JSON_BYTES_MAX: usize = 256 * 1024;
const STEP_BYTES_MAX: usize = 64 * 1024;
const DEPTH_MAX: usize = 64;
const HAS_NUL: &str = "contains U+0000";

/// Returns why the server would reject the payload or the outcome, if it would.
pub(super) fn violation(payload: Option<&Object>, outcome: &Outcome) -> Option<String> {
    let problems =
        [("payload", payload.and_then(in_json)), ("result", outcome.result().and_then(in_json)), ("summary or message", in_text(outcome.text()))];
    problems.into_iter().find_map(|(field, problem)| Some(format!("the server would reject the {field}: it {}", problem?)))
}

fn in_text(text: &str) -> Option<String> {
    if text.chars().count() > TEXT_CHARS_MAX {
        return Some(format!("is longer than {TEXT_CHARS_MAX} characters"));
    }
    text.contains('\0').then(|| HAS_NUL.to_owned())
}

/// Returns why the server would reject the value of a step, if it would.
pub(super) fn step_violation(value: &Object) -> Option<String> {
    in_json_up_to(value, STEP_BYTES_MAX)
}

fn in_json(object: &Object) -> Option<String> {
    in_json_up_to(object, JSON_BYTES_MAX)
}

fn in_json_up_to(object: &Object, bytes_max: usize) -> Option<String> {
    let size = object.as_str().len();
    if size > bytes_max {
        return Some(format!("has {size} bytes of JSON, and the limit is {bytes_max}"));
    }
    // Without escaped backslashes and quotes, every second part between quotes is a string.
    let json = object.as_str().replace(r"\\", "_").replace(r#"\""#, "_");
    let mut depth = 0;
    for character in json.split('"').step_by(2).flat_map(str::chars) {
        depth = depth + usize::from("{[".contains(character)) - usize::from("]}".contains(character));
        if depth > DEPTH_MAX {
            return Some(format!("is nested deeper than {DEPTH_MAX} levels"));
        }
    }
    json.contains(r"\u0000").then(|| HAS_NUL.to_owned())
}
