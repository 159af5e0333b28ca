// tag::test
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Worker } from '@agwp/sdk';
import { TestServer } from '@agwp/sdk/testing';
import { Greet, router } from './jobs.mjs';

test('a name is greeted', async (t) => {
  const server = await TestServer.start();
  const worker = new Worker(server.client, { label: 'test', router });
  t.after(() => worker.close().finally(() => server.close()));
  worker.run();

  const { jobId } = await server.client.enqueue(Greet, { name: 'Ada' }, { maxAttempts: 1 });
  const job = await server.client.awaitJob(jobId, { timeoutSeconds: 30 });

  assert.deepEqual(job.result, { value: 'Hello, Ada' }, job.lastError?.message);
});
// end::test
