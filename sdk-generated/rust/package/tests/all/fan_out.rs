//! The README's fan-out example.

use agwp::testing::TestJob;
use agwp::{Outcome, Router, Verdict};
use serde_json::json;

include!("fan_out/example.rs");

#[tokio::test]
async fn the_parent_fails_when_a_child_fails() {
    let run = async |last: Outcome| {
        let router = Router::new().route_with_result(&COUNT_ALL, count_all);
        let mut outcomes = [Verdict::passed("").result(json!({"value": 2})).into(), last].into_iter();
        let list = std::env::temp_dir().join(crate::support::a_name());
        std::fs::write(&list, "a.txt\nb.txt\n").unwrap();
        let job = TestJob::new(COUNT_ALL.request(&File { path: list.display().to_string() }).unwrap());
        let run = job.children(move |_| outcomes.next().unwrap()).run(router.handler()).await;
        std::fs::remove_file(list).unwrap();
        run.outcome
    };

    assert_eq!(run(Verdict::passed("").result(json!({"value": 3})).into()).await.result(), Some(&json!({"value": 5}).into()));
    for (child, summary) in [(Outcome::failed("empty"), "failed: empty"), (Outcome::dead("no_file", ""), "is dead: no_file")] {
        let outcome = run(child).await;
        assert!(outcome.verdict() == Some(&agwp::models::JobOutcome::Failed) && outcome.text().ends_with(summary), "{outcome:?}");
    }
}
