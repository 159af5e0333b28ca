//! The job types for compat-tests/wire-values.yaml.

use agwp::{Base64, BoxError, IsoDuration, JobType, Router, Timestamp};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

#[derive(Deserialize)]
struct Payload<T> {
    value: T,
}

#[derive(Serialize)]
struct Echo<T> {
    text: String,
    echo: T,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Color {
    Red,
    Green,
    Blue,
}

#[derive(Serialize, Deserialize)]
struct Nested {
    n: i64,
}

pub(crate) fn routes(mut router: Router, queue: &str) -> Router {
    router = route(router, queue, "integer", i64::to_string);
    router = route(router, queue, "double", f64::to_string);
    router = route(router, queue, "boolean", bool::to_string);
    router = route(router, queue, "string", String::clone);
    router = route(router, queue, "enum", |color: &Color| format!("{color:?}").to_lowercase());
    router = route(router, queue, "time", |time: &Timestamp| time.as_nanosecond().div_euclid(1_000_000).to_string());
    router = route(router, queue, "duration", |duration: &IsoDuration| duration.0.as_millis().to_string());
    // The standard library has no decimal type.
    router = route(router, queue, "decimal", String::clone);
    router = route(router, queue, "bytes", |bytes: &Base64| bytes.0.iter().map(|byte| format!("{byte:02x}")).collect::<Vec<_>>().concat());
    router = route(router, queue, "list", |list: &Vec<i64>| list.iter().map(i64::to_string).collect::<Vec<_>>().join(","));
    router = route(router, queue, "nested", |nested: &Nested| nested.n.to_string());
    route(router, queue, "optional", |text: &Option<String>| text.clone().unwrap_or("absent".into()))
}

fn route<T: Serialize + DeserializeOwned + Send + 'static>(router: Router, queue: &str, name: &'static str, text: fn(&T) -> String) -> Router {
    let job_type = JobType::new("wire").named(name).with_queue(queue);
    router.route(&job_type, move |_, Payload { value }| async move { Ok::<_, BoxError>(Echo { text: text(&value), echo: value }) })
}
