//! Decodes payloads, results and step values. An error names the path and the expected type, never the value.

mod tracked;

use serde::Deserialize;
use serde::de::Error;

use self::tracked::Trail;

/// What `std::time::Duration` expects.
const STD_DURATION: &str = "struct Duration";

/// Decodes JSON whose paths start with `root`, such as `payload`.
pub(crate) fn from_str<'a, T: Deserialize<'a>>(root: &str, json: &'a str) -> serde_json::Result<T> {
    let trail = Trail::default();
    trail.decode(&mut serde_json::Deserializer::from_str(json)).map_err(|error| {
        let (path, type_name) = trail.into_parts();
        Error::custom(format_args!("{root}{path}{}", problem(&error.to_string(), type_name)))
    })
}

/// Keeps only the parts of serde's message that come from the type. A type's own message can quote the value anywhere, so it is replaced.
fn problem(message: &str, type_name: &str) -> String {
    let message = message.rsplit_once(" at line ").map_or(message, |(message, _)| message);
    if let Some(field) = message.strip_prefix("missing field `") {
        return format!(".{} is missing", field.trim_end_matches('`'));
    }
    if message.starts_with("unknown field `") {
        return " is an unknown field".to_owned();
    }
    let is_from_serde = ["invalid type: ", "invalid value: ", "invalid length ", "unknown variant `"].iter().any(|start| message.starts_with(start));
    match message.rsplit_once(", expected ").filter(|_| is_from_serde) {
        Some((_, STD_DURATION)) => format!(": expected {STD_DURATION}; between languages, use agwp::IsoDuration for {}", crate::portable::DURATION),
        Some((_, expected)) => format!(": expected {expected}"),
        // serde generates such types for `deserialize_with`.
        None if type_name.contains("::__") => " is not valid for its type".to_owned(),
        None => format!(" is not a valid {type_name}"),
    }
}
