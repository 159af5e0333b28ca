use std::fmt;

use hyper::body::Bytes;
use serde::{Deserialize, Serialize};
use serde_json::value::{RawValue, to_raw_value};
use serde_json::{Map, Value};

/// A JSON object of yours: a payload or a result. Where one is asked for, `serde_json::json!({…})` will do.
///
/// It is kept as its text. So every number stays exact, and what a type of yours cannot read fails [`parse`](Self::parse) for that one job, not the
/// answer that brought many. Two are equal when their texts are.
///
/// One thing comes back changed: `serde_json` reads no object that begins with its own key `$serde_json::private::RawValue`, so that
/// gets a second `$`.
#[derive(Clone, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Object(Box<RawValue>);

impl Object {
    /// Writes a value of yours. The server refuses one that does not become an object.
    ///
    /// # Errors
    ///
    /// When it cannot be written as JSON, for example a map whose keys are not texts.
    pub fn new(value: &impl Serialize) -> serde_json::Result<Self> {
        to_raw_value(value).map(Self)
    }

    /// Reads it into a type of yours, or into a [`Value`].
    ///
    /// # Errors
    ///
    /// When it is not what the type asks for. The message names the path and the expected type, never the value.
    pub fn parse<'a, T: Deserialize<'a>>(&'a self) -> serde_json::Result<T> {
        crate::decode::from_str("object", self.as_str())
    }

    /// The JSON text.
    #[must_use]
    pub fn as_str(&self) -> &str {
        self.0.get()
    }
}

/// An answer in which every [`Object`] can be read: one that cannot would cost all jobs of its claim their attempt. Servers write no blanks.
pub(crate) fn readable(answer: Bytes) -> Bytes {
    const RESERVED: &str = r#"{"$serde_json::private::RawValue""#;
    match std::str::from_utf8(&answer) {
        Ok(text) if text.contains(RESERVED) => text.replace(RESERVED, &RESERVED.replace('$', "$$")).into(),
        _ => answer,
    }
}

impl From<Value> for Object {
    fn from(value: Value) -> Self {
        Self::new(&value).expect("a Value is JSON")
    }
}

impl From<Map<String, Value>> for Object {
    fn from(members: Map<String, Value>) -> Self {
        Value::Object(members).into()
    }
}

impl PartialEq for Object {
    fn eq(&self, other: &Self) -> bool {
        self.as_str() == other.as_str()
    }
}

impl fmt::Display for Object {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.write_str(self.as_str())
    }
}

impl fmt::Debug for Object {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.write_str(self.as_str())
    }
}
