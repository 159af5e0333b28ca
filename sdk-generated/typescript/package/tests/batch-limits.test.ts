import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type * as Errors from '../dist/cjs/errors.js';
import type * as Shared from '../dist/cjs/worker/shared.js';

// The package does not export these modules, and the compiled test is one directory deeper than its source.
const { HeartbeatFallbacks }: typeof Shared = await import(new URL('../../dist/worker/shared.js', import.meta.url).href);
const { AgwpError }: typeof Errors = await import(new URL('../../dist/errors.js', import.meta.url).href);

test('at most 100 single heartbeats are in flight after transient failures', async () => {
  const timeout: unknown = Object.assign(Object.create(AgwpError.prototype), { status: 0 });
  const fallbacks = new HeartbeatFallbacks();
  const start = () => fallbacks.tryStart(timeout, async () => {});

  assert.equal(Array.from({ length: 150 }, start).filter(Boolean).length, 100);
  await nextTurn();
  assert.ok(start());
});
