// A file of its own, because its handlers block the event loop.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { Outcome, Worker } from '@agwp/sdk';
import type { ClaimedJob } from '@agwp/sdk';
import { aClient, aQueue, aWorker, eventually, FaultProxy } from './support.js';

async function enqueue(queue: string, count: number): Promise<string[]> {
  const { jobs } = await aClient().enqueueJobs({ jobs: Array.from({ length: count }, (_, i) => ({ queue, priority: -i })) });
  return jobs.map((job) => job.jobId);
}

async function states(jobIds: string[]): Promise<Set<string>> {
  const jobs = await Promise.all(jobIds.map((jobId) => aClient().getJob(jobId)));
  return new Set(jobs.map((job) => `${job.state} ${job.attemptsUsed ?? 0}`));
}

function block(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}

test('options_out_of_range_are_rejected', () => {
  for (const option of ['prefetch', 'maxPendingReports']) {
    const create = (value: number) => new Worker(aClient(), { label: 'w1', queues: ['q'], handler: () => Outcome.passed(), [option]: value });
    for (const value of [-1, 1001, 0.5, Number.NaN]) {
      assert.throws(() => create(value), { name: 'RangeError', message: new RegExp(`^${option} `) });
    }
    create(0);
    create(1000);
  }
});

test('the_default_claims_ahead_and_sends_each_report_once_in_batches', async (t) => {
  const queue = aQueue();
  await enqueue(queue, 200);
  const proxy = await FaultProxy.start(t);

  const { heard } = aWorker(t, aClient(proxy.url), { queues: [queue], handler: () => Outcome.passed() });

  await eventually('all jobs are reported', () => heard.reported.length === 200);
  const bodies = proxy.seen.map((seen) => seen.body).join();
  assert.match(bodies, /"max_jobs_ahead"/);
  assert.match(bodies, /"omit_jobs":true/);
  assert.equal(bodies.match(/"outcome"/g)?.length, 200);
});

test('jobs_that_wait_behind_a_slow_handler_are_released', async (t) => {
  const queue = aQueue();
  await enqueue(queue, 100);
  let runs = 0;
  const handler = async (job: ClaimedJob) => {
    if (++runs === 30) {
      await once(job.signal, 'abort');
    }
    return Outcome.passed();
  };

  const { heard } = aWorker(t, aClient(), { queues: [queue], graceSeconds: 0, handler });

  await eventually('a job is released', () => heard.released.length > 0);
  await eventually('only the running job is held', async () => (await aClient().getQueue(queue)).depth.claimed === 1);
});

test('the_report_of_a_last_attempt_keeps_its_slot', async (t) => {
  const queue = aQueue();
  await aClient().enqueueJob({ queue, maxAttempts: 1 });
  const proxy = await FaultProxy.start(t);

  const { heard } = aWorker(t, aClient(proxy.url), { queues: [queue], maxPendingReports: 10, handler: () => Outcome.passed() });

  await eventually('the job is reported', () => heard.reported.length === 1);
  assert.ok(proxy.seen.some((seen) => seen.body.includes('claim_next')));
});

test('each_result_is_stored_although_the_handler_reuses_its_object', async (t) => {
  const queue = aQueue();
  const jobIds = await enqueue(queue, 20);
  const result = { id: '' };
  const handler = (job: ClaimedJob) => Outcome.passed().withResult(Object.assign(result, { id: job.id }));

  const { heard } = aWorker(t, aClient(), { queues: [queue], prefetch: 20, maxPendingReports: 20, handler });

  await eventually('all jobs are reported', () => heard.reported.length === 20);
  const jobs = await Promise.all(jobIds.map((jobId) => aClient().getJob(jobId)));
  assert.deepEqual(
    jobs.map((job) => job.result),
    jobIds.map((id) => ({ id })),
  );
});

test('prefetched_and_queued_claims_outlast_a_blocked_event_loop', async (t) => {
  const queue = aQueue();
  const jobIds = await enqueue(queue, 6);
  const handler = (job: ClaimedJob) => {
    if (job.id === jobIds[2]) {
      block(7_000);
    }
    return Outcome.passed();
  };

  const { heard } = aWorker(t, aClient(), { queues: [queue], leaseSeconds: 6, prefetch: 5, maxPendingReports: 5, handler });

  await eventually('all jobs are reported', () => heard.reported.length === 6);
  assert.deepEqual(heard.lost, []);
  assert.deepEqual(await states(jobIds), new Set(['succeeded 1']));
});

test('blocking_handlers_let_the_event_loop_close_the_worker_and_release_the_rest', async (t) => {
  const queue = aQueue();
  const jobIds = await enqueue(queue, 40);
  const handler = () => {
    setImmediate(() => void worker.close());
    block(20);
    return Outcome.passed();
  };

  const { worker, heard, ran } = aWorker(t, aClient(), { queues: [queue], graceSeconds: 30, prefetch: 39, maxPendingReports: 40, handler });

  assert.equal(await ran, undefined);
  const started = heard.claimed.length;
  assert.ok(started <= 2, `${started} handlers started`);
  assert.deepEqual(await states(jobIds.slice(0, started)), new Set(['succeeded 1']));
  assert.deepEqual(await states(jobIds.slice(started)), new Set(['queued 0']));
});
