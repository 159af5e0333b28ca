import assert from 'node:assert/strict';
import { test } from 'node:test';
import { defineJob } from '@agwp/sdk';
import { RecordingClient, TestJob } from '@agwp/sdk/testing';
import { z } from 'zod';

const Remind = defineJob({ queue: 'mail', type: 'remind', schema: z.object({ at: z.date() }), defaults: { priority: 7 } });

test('jobs_are_recorded_in_order_until_they_are_cleared', async () => {
  const client = new RecordingClient();
  const payload = { at: new Date(0) };

  const first = await client.enqueue(Remind, payload, { runAt: new Date(5) });
  payload.at = new Date(1);
  const { jobs } = await client.enqueueJobs({ jobs: [{ queue: 'mail' }, { queue: 'other', type: 'remind' }, Remind.request(payload)] });

  assert.deepEqual([first.state, first.type, first.priority, first.runAt], ['queued', 'remind', 7, new Date(5)]);
  assert.equal(new Set([first, ...jobs].map((job) => job.jobId)).size, 4);
  assert.deepEqual(
    client.requests.map(({ queue, type }) => `${queue} ${type}`),
    ['mail remind', 'mail undefined', 'other remind', 'mail remind'],
  );
  assert.deepEqual(client.requests[0].payload, { at: '1970-01-01T00:00:00.000Z' });
  assert.deepEqual(await client.payloads(Remind), [{ at: new Date(0) }, { at: new Date(1) }]);
  client.clear();
  assert.deepEqual(client.requests, []);
});

test('jobs_in_the_mode_wait_default_to_14_attempts', async () => {
  const keyed = { queue: 'q', sequenceKey: 'k' };

  const { jobs } = await new RecordingClient().enqueueJobs({
    jobs: [keyed, { ...keyed, sequenceMode: 'wait' }, { ...keyed, sequenceMode: 'replace' }, { queue: 'q' }],
  });

  assert.equal(jobs.map((job) => job.maxAttempts).join(), '14,14,5,5');
  assert.equal(new TestJob(keyed).job.maxAttempts, 14);
});

test('invalid_requests_and_other_operations_are_errors', async () => {
  const client = new RecordingClient();

  // @ts-expect-error
  await assert.rejects(client.enqueueJob({ queue: 'q', max_attempts: 1 }), /no field max_attempts/);
  await assert.rejects(client.enqueueJob({ queue: 'q', payload: { n: Number.NaN } }), RangeError);
  await assert.rejects(client.awaitJob('j1', { timeoutSeconds: Infinity }), {
    message: 'a RecordingClient only enqueues jobs, and does not support GET /v1/jobs/j1; use a TestServer',
  });
  assert.deepEqual(client.requests, []);

  await client.enqueueJob({ queue: 'mail', type: 'remind' });
  await assert.rejects(client.payloads(Remind), /a payload for queue mail does not decode: payload.at: /);
});
