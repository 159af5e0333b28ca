import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { Outcome } from '@agwp/sdk';
import { aClient, aQueue, aWorker, eventually } from './support.js';

test('close_renews_the_lease_of_a_handler_that_ignores_its_signal_and_reports_its_outcome', async (t) => {
  const queue = aQueue();
  const { jobId } = await aClient().enqueueJob({ queue });
  const { worker, heard, ran } = aWorker(t, aClient(), { queues: [queue], leaseSeconds: 3, handler: () => sleep(4_000, Outcome.passed()) });
  await eventually('the handler runs', () => heard.claimed[0]);

  await worker.close();

  assert.deepEqual([await ran, (await aClient().getJob(jobId)).outcome], [undefined, 'passed']);
});

test('run_rejects_if_the_worker_has_abandoned_a_handler', async (t) => {
  const queue = aQueue();
  const { jobId } = await aClient().enqueueJob({ queue, timeoutSeconds: 1, maxAttempts: 1 });
  const { worker, heard, ran } = aWorker(t, aClient(), { queues: [queue], maxAbandonedHandlers: 1, handler: () => new Promise(() => {}) });
  await eventually('the handler runs', () => heard.claimed[0]);

  await worker.close();

  assert.equal(String(await ran), `Error: the worker abandoned the handler of job ${jobId}`);
});
