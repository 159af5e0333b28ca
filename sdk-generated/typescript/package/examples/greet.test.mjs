// tag::test
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Outcome, Worker } from '@agwp/sdk';
import { TestServer } from '@agwp/sdk/testing';

/** @type {import('@agwp/sdk').JobHandler} Import this from your application. */
const greet = (job) => Outcome.passed(`Hello, ${job.payload.name}`);

test('a name is greeted', async (t) => {
  const server = await TestServer.start();
  const worker = new Worker(server.client, { label: 'test', queues: ['greetings'], handler: greet });
  t.after(() => worker.close().finally(() => server.close()));
  worker.run();

  const { jobId } = await server.client.enqueueJob({ queue: 'greetings', payload: { name: 'Ada' }, maxAttempts: 1 });
  const job = await server.client.awaitJob(jobId, { timeoutSeconds: 30 });

  assert.equal(job.summary, 'Hello, Ada', job.lastError?.message);
});
// end::test
