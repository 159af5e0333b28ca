//! Field types whose JSON every SDK can read and write.

use std::fmt;

use jiff::fmt::temporal::SpanParser;
use jiff::{SignedDuration, SpanRelativeTo};
use serde::de::{Error, Unexpected, Visitor};
use serde::{Deserialize, Deserializer, Serialize};

pub(crate) const DURATION: &str = "an ISO 8601 duration such as PT5S (in Go, agwp.Duration)";

/// Bytes that are a standard base64 string in JSON. A plain `Vec<u8>` is an array of numbers, which other languages do not read as bytes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Base64(#[serde(with = "crate::message::base64")] pub Vec<u8>);

/// A duration that is an ISO 8601 string in JSON, such as `PT1M30S`. A day has 24 hours; months and years are rejected.
///
/// [`SignedDuration`] converts to and from [`std::time::Duration`] with `try_into`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(transparent)]
pub struct IsoDuration(pub SignedDuration);

impl<'de> Deserialize<'de> for IsoDuration {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        from.deserialize_str(DurationVisitor)
    }
}

struct DurationVisitor;

impl Visitor<'_> for DurationVisitor {
    type Value = IsoDuration;

    fn expecting(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.write_str(DURATION)
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<IsoDuration, E> {
        // Java puts the sign on every unit, as in PT-1M-30S.
        let has_signed_units = text.starts_with("PT-") && text.matches('-').count() == text.matches(['H', 'M', 'S']).count();
        let parser = SpanParser::new();
        let span = if has_signed_units { parser.parse_span(text.replace('-', "")).map(|span| -span) } else { parser.parse_span(text) };
        let duration = span.and_then(|span| span.to_duration(SpanRelativeTo::days_are_24_hours()));
        duration.map(IsoDuration).map_err(|_| E::invalid_value(Unexpected::Other("string"), &self))
    }
}
