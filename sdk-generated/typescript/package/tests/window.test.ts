import assert from 'node:assert/strict';
import { test } from 'node:test';
import type * as Module from '../dist/cjs/worker/window.js';

// The package does not export this module, and the compiled test is one directory deeper than its source.
const { AdaptiveWindow }: typeof Module = await import(new URL('../../dist/worker/window.js', import.meta.url).href);

function sizeAfter(series: [count: number, durationMs: number][], idleMs = 0): number {
  let nowMs = 0;
  const window = new AdaptiveWindow(4, () => nowMs);
  for (const [count, durationMs] of series) {
    for (let i = 0; i < count; i++) {
      window.record(durationMs);
    }
  }
  nowMs += idleMs;
  return window.size;
}

test('the_window_opens_after_8_runs_and_is_limited_by_the_recent_runs', () => {
  assert.equal(sizeAfter([[7, 1]]), 0);
  assert.equal(sizeAfter([[8, 1]]), 8);
  assert.equal(sizeAfter([[100, 1]], 500), 36);
});

test('the_window_holds_100_ms_of_work_for_each_slot', () => {
  assert.equal(sizeAfter([[500, 10]]), 40);
  assert.equal(
    sizeAfter([
      [500, 10],
      [1, 170],
    ]),
    20,
  );
  assert.equal(sizeAfter([[2000, 0]]), 1000);
  assert.equal(sizeAfter([[500, 100]]), 0);
});

test('a_closed_window_reopens_after_8_runs', () => {
  const window = new AdaptiveWindow(4, () => 0);
  for (let i = 0; i < 100; i++) {
    window.record(1);
  }
  window.close();
  for (let i = 0; i < 8; i++) {
    assert.equal(window.size, 0);
    window.record(1);
  }
  assert.equal(window.size, 8);
});
