// A file of its own, since it takes half a minute and files run at the same time.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Outcome } from '@agwp/sdk';
import { aClient, aQueue, aWorker, eventually, FaultProxy } from './support.js';

test('an_outcome_that_the_close_leaves_unanswered_is_told_as_unknown_before_it_ends', async (t) => {
  const queue = aQueue();
  await aClient().enqueueJob({ queue });
  const proxy = await FaultProxy.start(t);
  proxy.fault = (seen) => (seen.url.endsWith('/claim') ? 'none' : 'lost before');
  const { worker, heard } = aWorker(t, aClient(proxy.url), { queues: [queue], handler: () => Outcome.passed() });
  await eventually('it is reported', () => proxy.count('/complete') > 0);

  await worker.close();

  assert.equal(heard.unknown.length, 1);
});
