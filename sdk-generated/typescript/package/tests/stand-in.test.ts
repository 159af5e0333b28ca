// A file of its own, since its handlers block the event loop.
import assert from 'node:assert/strict';
import { syncBuiltinESMExports } from 'node:module';
import { test } from 'node:test';
import type { TestContext } from 'node:test';
import { setTimeout as rest } from 'node:timers/promises';
import threads from 'node:worker_threads';
import { Outcome } from '@agwp/sdk';
import type { ClaimedJob } from '@agwp/sdk';
import { aClient, aQueue, aWorker, eventually } from './support.js';

const ONLY_NODE = { skip: 'Deno' in globalThis || 'Bun' in globalThis ? 'only Node.js lets its threads be replaced' : false };

/** Answers how to give them back. */
function takeThreads(t: TestContext): () => void {
  const { Worker } = threads;
  const put = (thread: unknown) => (Object.assign(threads, { Worker: thread }), syncBuiltinESMExports());
  put(function () {
    throw new Error('too many open files');
  });
  t.after(() => put(Worker));
  return () => put(Worker);
}

/** Whether the claim was lost meanwhile. */
function blocks(job: ClaimedJob, seconds: number): boolean {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, seconds * 1000);
  return job.isLost;
}

test('without_a_thread_a_handler_that_has_blocked_past_its_lease_finds_the_claim_lost', ONLY_NODE, async (t) => {
  takeThreads(t);
  const queue = aQueue();
  await aClient().enqueueJob({ queue, maxAttempts: 1 });
  const lost: boolean[] = [];

  aWorker(t, aClient(), { queues: [queue], leaseSeconds: 1, handler: (job) => (lost.push(blocks(job, 1.1)), Outcome.passed()) });

  await eventually('the handler has asked', () => lost.length > 0);
  assert.deepEqual(lost, [true]);
});

test('a_thread_that_has_failed_is_begun_again', ONLY_NODE, async (t) => {
  const giveBack = takeThreads(t);
  const queue = aQueue();
  const { jobId } = await aClient().enqueueJob({ queue, maxAttempts: 1 });
  const handler = async (job: ClaimedJob) => {
    giveBack();
    // Longer than the pause after a failure.
    await rest(200);
    return Outcome.passed(`lost: ${blocks(job, 10)}`);
  };

  aWorker(t, aClient(), { queues: [queue], leaseSeconds: 9, handler });

  const job = await aClient().getJob(jobId, { waitSeconds: 60 });
  assert.deepEqual([job.state, job.summary], ['succeeded', 'lost: false']);
});
