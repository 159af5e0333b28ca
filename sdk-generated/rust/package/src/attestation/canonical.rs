//! Canonical JSON. It is computed from the JSON text, because `serde_json::Value` rounds numbers and rejects unpaired surrogates.

use std::collections::BTreeMap;

use crate::{Error, Object};

/// Returns the canonical JSON that a statement's `payload_digest` covers: RFC 8785, except that numbers keep their exact decimal value.
///
/// # Errors
///
/// [`Error::Invalid`] if the exponent of a number does not fit in 64 bits.
pub fn canonical_json(object: &Object) -> Result<String, Error> {
    Parser(object.as_str()).value(false)
}

/// Like [`canonical_json`], without the members that are null.
pub(crate) fn canonical_json_without_nulls(object: &Object) -> Result<String, Error> {
    Parser(object.as_str()).value(true)
}

/// The unread part of a text that `serde_json` has validated.
struct Parser<'a>(&'a str);

impl<'a> Parser<'a> {
    fn value(&mut self, omit_nulls: bool) -> Result<String, Error> {
        if self.skip('{') {
            let mut members = BTreeMap::new();
            while !self.skip('}') {
                self.skip('"');
                let name = self.string();
                self.skip(':');
                members.insert(name, self.value(omit_nulls)?);
                self.skip(',');
            }
            members.retain(|_, value| !omit_nulls || value != "null");
            let members: Vec<_> = members.iter().map(|(name, value)| format!("{}:{value}", quoted(name))).collect();
            Ok(format!("{{{}}}", members.join(",")))
        } else if self.skip('[') {
            let mut items = Vec::new();
            while !self.skip(']') {
                items.push(self.value(omit_nulls)?);
                self.skip(',');
            }
            Ok(format!("[{}]", items.join(",")))
        } else if self.skip('"') {
            Ok(quoted(&self.string()))
        } else {
            match self.take(self.0.find([',', ']', '}']).unwrap_or(self.0.len())).trim_end() {
                literal @ ("true" | "false" | "null") => Ok(literal.to_owned()),
                text => number(text),
            }
        }
    }

    /// Reads the rest of a string as UTF-16 code units, by which keys are sorted.
    fn string(&mut self) -> Vec<u16> {
        let mut units = Vec::new();
        loop {
            units.extend(self.take(self.0.find(['"', '\\']).expect("the JSON is valid")).encode_utf16());
            if self.take(1) == "\"" {
                return units;
            }
            units.push(match self.take(1) {
                "u" => u16::from_str_radix(self.take(4), 16).expect("the JSON is valid"),
                "b" => 0x08,
                "t" => 0x09,
                "n" => 0x0a,
                "f" => 0x0c,
                "r" => 0x0d,
                itself => itself.as_bytes()[0].into(),
            });
        }
    }

    /// Skips white space, and then the token if it is next.
    fn skip(&mut self, token: char) -> bool {
        self.0 = self.0.trim_start();
        self.0.strip_prefix(token).map(|rest| self.0 = rest).is_some()
    }

    fn take(&mut self, bytes: usize) -> &'a str {
        let (taken, rest) = self.0.split_at(bytes);
        self.0 = rest;
        taken
    }
}

fn quoted(units: &[u16]) -> String {
    let mut text = String::from('"');
    for decoded in char::decode_utf16(units.iter().copied()) {
        match decoded {
            Ok('\x08') => text.push_str("\\b"),
            Ok('\x0c') => text.push_str("\\f"),
            Ok(short @ ('"' | '\\' | '\n' | '\r' | '\t')) => text.extend(short.escape_default()),
            Ok(control @ ..' ') => text += &format!("\\u{:04x}", u32::from(control)),
            Ok(other) => text.push(other),
            Err(unpaired) => text += &format!("\\u{:04x}", unpaired.unpaired_surrogate()),
        }
    }
    text + "\""
}

/// Writes the exact value in the layout of ECMAScript's `Number.prototype.toString`.
fn number(text: &str) -> Result<String, Error> {
    let (sign, magnitude) = text.split_at(text.starts_with('-').into());
    let (mantissa, exponent) = magnitude.split_once(['e', 'E']).unwrap_or((magnitude, "0"));
    let (integer, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let padded = format!("{integer}{fraction}");
    let digits = padded.trim_matches('0');
    if digits.is_empty() {
        return Ok("0".into());
    }
    let exponent: i64 = exponent.parse().map_err(|_| Error::Invalid(format!("the exponent of {text} is too large for canonical JSON")))?;
    // The value is 0.DIGITS times 10 to the power of `point`.
    let point = i128::from(exponent) + padded.trim_start_matches('0').len() as i128 - fraction.len() as i128;
    Ok(match point {
        1..=21 if digits.len() <= point as usize => format!("{sign}{digits}{}", "0".repeat(point as usize - digits.len())),
        1..=21 => format!("{sign}{}.{}", &digits[..point as usize], &digits[point as usize..]),
        -5..=0 => format!("{sign}0.{}{digits}", "0".repeat(-point as usize)),
        _ if digits.len() == 1 => format!("{sign}{digits}e{:+}", point - 1),
        _ => format!("{sign}{}.{}e{:+}", &digits[..1], &digits[1..], point - 1),
    })
}
