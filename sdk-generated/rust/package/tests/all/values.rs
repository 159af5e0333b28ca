//! Decoding rules that are specific to serde, the portable types, and the limits of outbox rows.

use std::collections::BTreeMap;
use std::ffi::CString;
use std::fmt::Debug;
use std::net::IpAddr;
use std::time::Duration;

use agwp::models::EnqueueJobRequest;
use agwp::testing::TestJob;
use agwp::{Base64, IsoDuration, JobType, Object, SignedDuration};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

#[derive(Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
struct Payload<T> {
    value: T,
}

#[derive(Debug, PartialEq, Deserialize)]
enum Shape {
    Point,
    Circle { radius: u8 },
}

fn decode<T: DeserializeOwned>(value: &str) -> Result<T, String> {
    let payload: Object = serde_json::from_str(&format!(r#"{{"value": {value}}}"#)).unwrap();
    let job = TestJob::new(EnqueueJobRequest::new("q").payload(payload)).claimed();
    job.payload().map(|Payload { value }| value).map_err(|error| error.to_string())
}

#[track_caller]
fn assert_rejected<T: DeserializeOwned + Debug>(value: &str, message: &str) {
    assert_eq!(decode::<T>(value).unwrap_err(), message);
}

#[test]
fn an_error_names_the_path_and_the_type_but_not_the_value() {
    assert_rejected::<Vec<Vec<Payload<u8>>>>(r#"[[], [{"value": 1}, {"value": "a, expected secret"}]]"#, "payload.value[1][1].value: expected u8");
    assert_rejected::<BTreeMap<u8, bool>>(r#"{"1": true, "2": 4242}"#, "payload.value.2: expected a boolean");
    assert_rejected::<Payload<u8>>("{}", "payload.value.value is missing");
    assert_rejected::<Payload<u8>>(r#"{"other": "secret"}"#, "payload.value.other is an unknown field");
    assert_rejected::<Shape>(r#""secret""#, "payload.value: expected `Point` or `Circle`");
    assert_rejected::<Shape>(r#"{"Circle": {"radius": 4242}}"#, "payload.value.radius: expected u8");
    assert_rejected::<IpAddr>(r#""secret""#, &format!("payload.value is not a valid {}", std::any::type_name::<IpAddr>()));
}

#[test]
fn a_conversion_that_would_change_a_value_is_rejected() {
    assert_rejected::<Payload<u8>>("[1]", "payload.value: expected struct Payload");
    assert_rejected::<Shape>(r#"{"Circle": [1]}"#, "payload.value: expected struct variant Shape::Circle");
    assert_rejected::<f32>("1e39", "payload.value is not a valid f32");
    assert_rejected::<CString>(r#""aGVsbG8=""#, "payload.value: expected byte array");
    assert_eq!(decode::<CString>("[104, 105]").unwrap(), c"hi".to_owned());
    assert_eq!(decode::<f32>("0.1"), Ok(0.1));
}

#[test]
fn a_number_for_a_duration_names_the_portable_form() {
    for message in [decode::<Duration>("5000000000").unwrap_err(), decode::<IsoDuration>("5000000000").unwrap_err()] {
        assert!(message.ends_with("an ISO 8601 duration such as PT5S (in Go, agwp.Duration)"), "{message}");
    }
}

#[test]
fn portable_types_read_and_write_the_shared_forms() {
    for (text, millis) in [("P1DT2H", 93_600_000), ("-PT0.5S", -500), ("PT-0.5S", -500), ("PT-1M-30S", -90_000)] {
        assert_eq!(decode(&json!(text).to_string()), Ok(IsoDuration(SignedDuration::from_millis(millis))));
    }
    for text in ["P1M", "P1Y", "PT-1M30S", "5s"] {
        assert!(decode::<IsoDuration>(&json!(text).to_string()).is_err(), "{text}");
    }
    assert_eq!(json!((IsoDuration(SignedDuration::from_hours(-26)), Base64(b"hello".to_vec()))), json!(["-PT26H", "aGVsbG8="]));
}

#[test]
fn an_outbox_row_that_the_server_would_reject_is_an_error() {
    const MAIL: JobType<Value> = JobType::new("mail");
    let nested = (0..64).fold(json!(1), |inner, _| json!([inner]));

    for (row, problem) in [
        (MAIL.outbox_json(&json!({"text": "a\0b"}), |job| job), "the payload: it contains U+0000"),
        (MAIL.outbox_json(&json!({"text": "x".repeat(300_000)}), |job| job), "the limit is 262144"),
        (MAIL.outbox_json(&json!({"list": nested}), |job| job), "deeper than 64 levels"),
        (MAIL.outbox_json(&json!({}), |job| job.unique_key("x".repeat(257))), "the unique_key: it is longer than 256 characters"),
        (MAIL.outbox_json(&json!({}), |job| job.non_retryable_reasons("\0")), "the request: it contains U+0000"),
        (MAIL.with_queue("a b").outbox_json(&json!({}), |job| job), "a queue must be"),
    ] {
        let message = row.unwrap_err().to_string();
        assert!(message.contains(problem), "{message}");
    }
    assert!(MAIL.outbox_json(&json!({"text": r"\u0000"}), |job| job.unique_key("é".repeat(256))).is_ok());
}
