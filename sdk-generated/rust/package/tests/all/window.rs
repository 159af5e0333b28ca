//! Unit tests of the private module that sizes the adaptive prefetch.

#[path = "../../src/worker/window.rs"]
mod unit;

use std::time::{Duration, Instant};

use self::unit::{WINDOW_MAX, Window};

const MS: Duration = Duration::from_millis(1);

/// A window whose handlers have all just finished.
fn after(concurrency: u32, runs: usize, duration: Duration) -> (Window, Instant) {
    let now = Instant::now();
    let mut window = Window::new(concurrency, now);
    (0..runs).for_each(|_| window.record_run(duration, now));
    (window, now)
}

#[test]
fn size_follows_the_runs_the_duration_and_the_concurrency() {
    for (concurrency, runs, duration, expected) in [
        (1, 0, MS, 0),
        (1, 7, MS, 0),
        (1, 8, MS, 8),
        (1, 500, 3 * MS, 33),
        (4, 500, 3 * MS, 133),
        (50, 500, 99 * MS, 50),
        (50, 500, 100 * MS, 0),
        (1, 5_000, Duration::ZERO, WINDOW_MAX),
    ] {
        let (window, now) = after(concurrency, runs, duration);
        assert_eq!(window.jobs(now), expected, "{concurrency} slots, {runs} runs of {duration:?}");
    }
}

#[test]
fn latest_duration_has_a_weight_of_one_sixteenth() {
    let (mut window, now) = after(1, 500, MS);

    window.record_run(33 * MS, now);

    assert_eq!(window.jobs(now), 33);
}

#[test]
fn window_decays_while_no_handler_finishes() {
    let (window, now) = after(1, 100, Duration::ZERO);

    assert_eq!([500, 1_000, 2_500].map(|millis| window.jobs(now + millis * MS)), [36, 13, 0]);
}

#[test]
fn closed_window_reopens_after_eight_runs() {
    let (mut window, now) = after(1, 500, MS);

    window.close();

    for _ in 0..8 {
        assert_eq!(window.jobs(now), 0);
        window.record_run(MS, now);
    }
    assert_eq!(window.jobs(now), 8);
}
