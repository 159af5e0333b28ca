// A file of its own, since it takes half a minute and files run at the same time.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ClaimedJob, Outcome } from '@agwp/sdk';
import { aClient, aQueue, aWorker, eventually } from './support.js';

test('a_handler_that_outlasts_the_close_finds_its_claim_lost', async (t) => {
  const queue = aQueue();
  await aClient().enqueueJob({ queue });
  const held: ClaimedJob[] = [];
  const handler = (job: ClaimedJob) => new Promise<Outcome>(() => held.push(job));
  const { worker } = aWorker(t, aClient(), { queues: [queue], graceSeconds: 0, handler });
  const job = await eventually('the handler runs', () => held[0]);

  await worker.close();

  assert.equal(job?.isLost, true);
});
