//! The payload of the job type Sample of compat-tests/drivers.md.

use agwp::{Base64, BoxError, Object, Timestamp};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

#[derive(Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Sample {
    field: String,
    /// The number's text, as a decimal type would keep it.
    amount: Option<Object>,
    ratio: Option<f64>,
    #[serde(default)]
    id: i64,
    #[serde(default)]
    text: String,
    #[serde(default)]
    time: Timestamp,
    #[serde(default)]
    bytes: Base64,
    #[serde(default)]
    untyped: Value,
    union: Option<Action>,
    #[serde(skip)]
    excluded: String,
}

#[derive(PartialEq, Serialize, Deserialize)]
#[serde(untagged)]
enum Action {
    Subscribe { topic: String },
    Unsubscribe { topic: String },
}

impl Sample {
    pub(crate) fn new(field: &str, value: String) -> Result<Self, BoxError> {
        let mut sample = Self { field: field.to_owned(), ..Self::default() };
        match field {
            "amount" => sample.amount = Some(serde_json::from_str(&value)?),
            "ratio" => sample.ratio = Some(value.parse()?),
            "id" => sample.id = value.parse()?,
            "text" => sample.text = value,
            "time" => sample.time = Timestamp::from_millisecond(value.parse()?)?,
            "bytes" => sample.bytes = Base64(value.into_bytes()),
            "untyped" => sample.untyped = json!({"n": value.parse::<i64>()?}),
            "union" => sample.union = Some(Action::Unsubscribe { topic: value }),
            _ => sample.excluded = value,
        }
        Ok(sample)
    }

    pub(crate) fn describe(self) -> Result<String, BoxError> {
        Ok(match self.field.as_str() {
            "amount" => self.amount.ok_or("no amount")?.to_string(),
            "ratio" => format!("{:e}", self.ratio.ok_or("no ratio")?),
            "id" => self.id.to_string(),
            "time" => self.time.as_millisecond().to_string(),
            "bytes" => String::from_utf8(self.bytes.0)?,
            "untyped" => self.untyped["n"].to_string(),
            _ => self.text,
        })
    }
}
