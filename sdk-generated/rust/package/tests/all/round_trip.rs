//! Strict job types, and what a test job checks.

use std::collections::BTreeMap;

use agwp::testing::TestJob;
use agwp::{BoxError, JobType, Outcome, Router};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

#[derive(Default, PartialEq, Serialize, Deserialize)]
struct Order {
    lines: Vec<Line>,
    weights: BTreeMap<u8, (f32, Option<f32>)>,
    change: Option<Option<u8>>,
    #[serde(skip)]
    cache: u8,
}

#[derive(PartialEq, Serialize, Deserialize)]
enum Line {
    Gift,
    Priced { price: Option<f64> },
}

const ORDERS: JobType<Order> = JobType::new("orders");

#[test]
fn a_strict_type_rejects_only_what_would_change() {
    let priced = |price| Order { lines: vec![Line::Gift, Line::Priced { price: Some(price) }], ..Order::default() };
    assert!(ORDERS.strict().request(&priced(943.3224744510813)).is_ok());

    for (order, problem) in [
        (priced(f64::INFINITY), "payload.lines[1].price would arrive as null instead of inf"),
        (Order { weights: [(3, (1.0, Some(f32::NAN)))].into(), ..Order::default() }, "payload.weights.3[1] would arrive as null instead of NaN"),
        (Order { change: Some(None), ..Order::default() }, "payload.change would arrive as None instead of Some"),
        (Order { cache: 1, ..Order::default() }, "it decodes to a value that is not equal; check for skipped fields and untagged enums"),
    ] {
        let error = ORDERS.strict().with_queue("other").request(&order).unwrap_err();
        assert_eq!(error.to_string(), format!("the payload for queue other would not arrive as sent: {problem}"));
        // Only a comparison finds the skipped field.
        assert_eq!(ORDERS.request(&order).is_ok(), order.cache == 1);
        assert!(ORDERS.lenient().request(&order).is_ok());
    }
}

#[test]
fn a_strict_type_accepts_a_nested_option_that_its_own_deserializer_restores() {
    fn present<'de, D: serde::Deserializer<'de>>(from: D) -> Result<Option<Option<u8>>, D::Error> {
        Option::deserialize(from).map(Some)
    }
    #[derive(PartialEq, Serialize, Deserialize)]
    struct Patch {
        #[serde(default, deserialize_with = "present", skip_serializing_if = "Option::is_none")]
        limit: Option<Option<u8>>,
    }

    assert!(JobType::<Patch>::new("patches").strict().request(&Patch { limit: Some(None) }).is_ok());
}

/// Returns the message of the panic, if any.
async fn failure(job: TestJob, router: Router) -> Option<String> {
    let ended = tokio::spawn(async move { job.run(router.handler()).await }).await;
    Some(*ended.err()?.into_panic().downcast().unwrap())
}

#[tokio::test]
async fn a_result_that_the_server_would_reject_makes_a_test_job_dead() {
    let outcome_of = async |returned: Value| {
        let router = Router::new().route(&ORDERS, move |_, _| std::future::ready(Ok::<_, BoxError>(returned.clone())));
        TestJob::new(ORDERS.request(&Order::default()).unwrap()).run(router.handler()).await.outcome
    };
    let longest = "é".repeat((256 * 1024 - r#"{"value":""}"#.len()) / 2);
    let nested = (0..63).fold(json!("\"[["), |inner, _| json!([inner]));
    for (returned, problem) in [
        (json!(format!("{longest}x")), "has 262145 bytes of JSON, and the limit is 262144"),
        (json!({"a\\\0": 1}), "contains U+0000"),
        (json!([nested]), "is nested deeper than 64 levels"),
    ] {
        assert_eq!(outcome_of(returned).await, Outcome::dead("invalid_result", format!("the server would reject the result: it {problem}")));
    }
    for returned in [json!(longest), nested, json!(r"\u0000")] {
        assert_eq!(outcome_of(returned).await.reason(), None);
    }
}

#[tokio::test]
async fn a_test_job_panics_for_what_the_server_would_reject_unless_it_or_the_type_is_lenient() {
    let job = || TestJob::new(ORDERS.request(&Order::default()).unwrap());
    let router = |job_type| Router::new().route(&job_type, |_, _| async { Ok::<_, BoxError>(Outcome::passed("\0")) });
    let message = Some("the server would reject the summary or message: it contains U+0000".to_owned());

    assert_eq!(failure(job(), router(ORDERS)).await, message);
    assert_eq!(failure(job().strict(), router(ORDERS.lenient())).await, message);
    assert_eq!(failure(job(), router(ORDERS.lenient())).await, None);
    assert_eq!(failure(job().lenient(), router(ORDERS)).await, None);
}
