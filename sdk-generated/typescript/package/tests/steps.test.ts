/** `step` and `children`: what the conformance scenarios do not cover. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { defineJob, InvalidStepError, LostClaim, Outcome, Router, WaitingForChildren } from '@agwp/sdk';
import type { ClaimedJob } from '@agwp/sdk';
import { TestJob } from '@agwp/sdk/testing';
import { z } from 'zod';
import { CheckDirectory, CheckFile, router as example } from '../examples/steps.mjs';
import { aClient, aQueue, aWorker, eventually, FaultProxy } from './support.js';

const CHILD = { queue: 'parts', payload: { part: 1 } };
const mustNotRun = (): never => assert.fail('the function of a step ran');

test('readme_example_waits_and_passes_only_if_every_child_passes', async () => {
  const first = new TestJob(CheckDirectory.request({ directory: 'grown' }));
  const { outcome, error } = await first.run(example);
  assert.deepEqual([first.isWaiting, outcome, error], [true, Outcome.postpone(0), undefined]);
  assert.deepEqual(first.enqueuedChildren, { check: [CheckFile.request({ path: 'grown/main.ts' })] });

  const failed = Outcome.failed('these files did not pass: main.ts');
  for (const [child, expected] of [
    [{}, Outcome.passed()],
    [{ outcome: 'failed' }, failed],
    [{ state: 'dead' }, failed],
  ] as const) {
    const second = new TestJob(CheckDirectory.request({ directory: 'absent' }), { steps: first.savedSteps, children: { check: [child] } });
    assert.deepEqual([(await second.run(example)).outcome, second.isWaiting], [expected, false]);
  }
});

test('value_that_would_change_is_rejected_and_not_saved', async () => {
  class Point {}
  for (const value of [Number.NaN, [Infinity], new Date(), { at: new Date() }, 1n, 2 ** 60, new Map(), new Point(), [undefined], () => {}, '\0']) {
    const job = new TestJob();
    await assert.rejects(
      job.step('a', () => value),
      /^InvalidStepError: step a cannot be saved/,
    );
    assert.deepEqual(job.savedSteps, {});
  }
});

test('name_is_reusable_only_after_a_failure', async () => {
  const job = new TestJob();
  await assert.rejects(job.step('a', mustNotRun), /the function of a step ran/);
  assert.equal(await job.step('a', async () => 1), 1);
  await assert.rejects(job.children('a', []), /already used/);
});

test('function_does_not_run_with_an_invalid_name_or_a_lost_claim', async () => {
  const job = new TestJob();
  await assert.rejects(job.step('two words', mustNotRun), /a step name must be/);
  job.lose();
  await assert.rejects(job.step('a', mustNotRun), LostClaim);
});

test('saved_value_must_match_the_schema', async () => {
  await assert.rejects(new TestJob({}, { steps: { a: 'one' } }).step('a', mustNotRun, z.number()), /the saved step a does not match its schema/);
});

test('supplied_results_must_match_the_children', async () => {
  const job = new TestJob({}, { children: { parts: [{}, { state: 'dead' }] } });
  await assert.rejects(job.children('parts', [CHILD]), /has 1 children, but the test supplies 2/);
  const ended = (await job.children('parts', [CHILD, CHILD])).map(({ state, outcome, payload }) => `${state} ${outcome} ${payload?.part}`);
  assert.deepEqual(ended, ['succeeded passed 1', 'dead undefined 1']);
});

test('middleware_sees_a_wait_as_a_postponement', async () => {
  const seen: Outcome[] = [];
  const Split = defineJob({ queue: 'split' });
  const router = new Router()
    .use(async (_job, next) => {
      seen.push(await next());
      return Outcome.passed();
    })
    .handle(Split, (_payload, job) => job.children('parts', [CHILD]));

  assert.deepEqual((await new TestJob(Split.request({})).run(router)).outcome, Outcome.postpone(0));
  assert.deepEqual(seen, [Outcome.postpone(0)]);
});

test('values_are_restored_exactly', async (t) => {
  const [client, queue] = [aClient(), aQueue()];
  const numbers = { snake_Case: [2n ** 200n, 0.1 + 0.2, 5e-324, 1e300, null] };
  const invoice = { at: new Date(0), cents: 5n };
  const seen: unknown[] = [];
  const handler = async (job: ClaimedJob) => {
    const once = <T>(value: T) => (job.attempts === 1 ? () => value : mustNotRun);
    const typed: { at: Date } = await job.step('invoice', once(invoice), z.object({ at: z.date(), cents: z.bigint() }));
    seen.push([typed, await job.step('numbers', once(numbers)), await job.step('null', once(null)), await job.step('nothing', once(undefined))]);
    return job.attempts === 1 ? Outcome.postpone(0) : Outcome.passed();
  };
  const { jobId } = await client.enqueueJob({ queue });
  const { heard } = aWorker(t, client, { queues: [queue], handler });

  await eventually('reported', () => heard.reported[0]);
  assert.deepEqual(seen, Array(2).fill([invoice, numbers, null, undefined]));
  assert.deepEqual((await client.listJobSteps(jobId)).steps[1].value, { value: numbers });
});

test('children_are_collected_from_every_page', async (t) => {
  const [client, queue, proxy] = [aClient(), aQueue(), await FaultProxy.start(t)];
  const parts = Array.from({ length: 250 }, (_, part) => part);
  const requests = parts.map((part) => ({ queue, payload: { part } }));
  const handler = async (job: ClaimedJob) =>
    Outcome.passed().withResult(
      'part' in job.payload
        ? { part: job.payload.part, padding: 'x'.repeat(40_000) }
        : { parts: (await job.children('parts', requests)).map((child) => child.result?.part) },
    );
  const { jobId } = await client.enqueueJob({ queue, maxAttempts: 1 });
  aWorker(t, aClient(proxy.url), { queues: [queue], handler, concurrency: 4 });

  assert.deepEqual((await client.awaitJob(jobId, { timeoutSeconds: 120 })).result, { parts });
  assert.ok(proxy.count('/steps/find') > 1);
});

test('concurrent_calls_end_with_the_wait_and_abort_the_signal', async (t) => {
  const [client, queue] = [aClient(), aQueue()];
  const seen: unknown[] = [];
  const handler = async (job: ClaimedJob) => {
    const calls = ['a', 'b'].map((name) => job.children(name, [{ queue: aQueue() }]));
    const ended = await Promise.allSettled([...calls, calls[0].catch(() => job.step('c', mustNotRun))]);
    seen.push(...ended.map((each) => each.status === 'rejected' && each.reason instanceof WaitingForChildren), job.isLost, job.signal.aborted);
    throw new Error('after the release');
  };
  const { jobId } = await client.enqueueJob({ queue });
  const { heard } = aWorker(t, client, { queues: [queue], handler });

  await eventually('released', () => heard.released[0]);
  assert.deepEqual(seen, Array(5).fill(true));
  assert.deepEqual([heard.lost, heard.reported, heard.handlerFailed], [[], [], []]);
  assert.equal((await client.listJobSteps(jobId)).steps.length, 1);
});

test('step_that_races_the_wait_is_not_a_lost_claim', async (t) => {
  const [client, queue, proxy] = [aClient(), aQueue(), await FaultProxy.start(t)];
  const { jobId } = await client.enqueueJob({ queue });
  let hasStepStarted = false;
  // The wait takes effect, but its response is lost until the step has started.
  proxy.fault = ({ url }) => (url.endsWith('/steps') && !hasStepStarted ? 'lost after' : 'none');
  let raised: unknown;
  const handler = async (job: ClaimedJob) => {
    const waiting = job.children('parts', [{ queue: aQueue() }]).catch(() => {});
    await eventually('released', async () => (await client.getJob(jobId)).waitingFor === 'children');
    hasStepStarted = true;
    raised = await job.step('a', mustNotRun).catch((error: unknown) => error);
    await waiting;
    return Outcome.passed();
  };
  const { heard } = aWorker(t, aClient(proxy.url), { queues: [queue], handler });

  await eventually('released', () => heard.released[0]);
  assert.ok(raised instanceof WaitingForChildren, String(raised));
});

test('retries_end_when_the_lease_expires', async (t) => {
  const [queue, proxy] = [aQueue(), await FaultProxy.start(t)];
  let raised: unknown;
  const handler = async (job: ClaimedJob) => {
    proxy.fault = () => 'lost before';
    raised = await job.children('parts', [CHILD]).catch((error: unknown) => error);
    return Outcome.passed();
  };
  await aClient().enqueueJob({ queue });
  const { heard } = aWorker(t, aClient(proxy.url), { queues: [queue], handler, leaseSeconds: 2 });

  await eventually('lost', () => heard.lost[0]);
  proxy.fault = () => 'none';
  assert.ok(raised instanceof LostClaim, String(raised));
  assert.ok(proxy.count('/steps') > 1);
});

test('shutdown_ends_the_retries_and_releases_the_job', async (t) => {
  const [queue, proxy] = [aQueue(), await FaultProxy.start(t)];
  proxy.fault = ({ url }) => (url.endsWith('/find') ? 'lost before' : 'none');
  await aClient().enqueueJob({ queue });
  const { worker, heard } = aWorker(t, aClient(proxy.url), { queues: [queue], handler: (job) => job.step('a', mustNotRun) });

  await eventually('a request', () => proxy.count('/find') > 0);
  await worker.close();
  assert.deepEqual([heard.released.length, heard.lost, heard.reported], [1, [], []]);
});

test('name_cannot_change_between_a_value_and_children', async (t) => {
  const [client, queue] = [aClient(), aQueue()];
  const handler = async (job: ClaimedJob) => {
    await (job.attempts === job.payload.valueIn ? job.step('parts', () => 1) : job.children('parts', []));
    return Outcome.postpone(0);
  };
  aWorker(t, client, { queues: [queue], handler });

  for (const [valueIn, kind] of [
    [1, 'a value, a sleep or a signal'],
    [2, 'children'],
  ]) {
    const { state, lastError } = await client.awaitJob((await client.enqueueJob({ queue, payload: { valueIn } })).jobId, { timeoutSeconds: 30 });
    assert.deepEqual(
      [state, lastError?.reason, lastError?.message],
      ['dead', 'invalid_step', `an earlier attempt used the step name parts for ${kind}`],
    );
  }
});

test('invalid_step_makes_the_job_dead_even_if_it_is_caught', async () => {
  const errors: unknown[] = [];
  const { outcome } = await new TestJob().run(async (job) => {
    for (const call of [() => job.step('a', () => 'x'.repeat(65_536)), () => job.step('b', mustNotRun), () => job.children('c', [])]) {
      errors.push(await call().catch((error: unknown) => error));
    }
    return Outcome.passed();
  });

  assert.deepEqual(outcome, Outcome.dead('invalid_step', 'step a cannot be saved: step has 65548 bytes of JSON, and the limit is 65536'));
  assert.ok(errors.every((error) => error instanceof InvalidStepError && error === errors[0]));
});

test('children_follow_the_order_of_the_call_and_must_match_the_stored_ones', async (t) => {
  const [client, queue] = [aClient(), aQueue()];
  const part = (payload?: object) => ({ queue, type: 'part', payload });
  const seen: unknown[] = [];
  const handler = async (job: ClaimedJob) => {
    if (job.job.type === 'part') {
      return Outcome.passedWith(job.payload.n ?? 0);
    }
    const lists = [
      [part({ n: 1, big: 1e21 }), part({ n: 2 }), part()],
      [part({}), part({ n: 2 }), part({ big: 10n ** 21n, n: 1 })],
      [part({}), part({ n: 'secret' }), part({ n: true })],
    ];
    seen.push(...(await job.children('parts', lists[Number(job.attempts) - 1])).map((child) => child.result?.value));
    return Outcome.postpone(0);
  };
  const { jobId } = await client.enqueueJob({ queue });
  aWorker(t, client, { queues: [queue], handler });

  const { state, lastError } = await client.awaitJob(jobId, { timeoutSeconds: 30 });
  assert.deepEqual([seen, state, lastError?.reason], [[0, 2, 1], 'dead', 'children_mismatch']);
  const child = `\\(queue ${queue}, type part\\)`;
  const difference = `jobs\\[1\\] ${child} is not stored \\(and 1 more\\); the stored child \\S+ ${child} is not requested \\(and 1 more\\);`;
  assert.match(lastError?.message ?? '', new RegExp(`^the children of step parts differ from the stored ones: ${difference}`));
});

test('concurrent_step_runs_once', async (t) => {
  type Call = () => Promise<unknown>;
  const shapes: Record<string, (step: Call, children: Call, job: ClaimedJob) => Promise<unknown>> = {
    before: (step, children) => Promise.all([step(), children()]),
    after: (step, children) => Promise.all([children(), step()]),
    nested: (step, children, job) => Promise.all([job.step('outer', step), children()]),
    enclosing: (step, children, job) =>
      Promise.all([step(), job.step('a', () => children().then(() => 1)), job.step('b', () => job.children('none', []))]),
    failing: (step, _children, job) => Promise.all([step(), job.attempts === 1 && Promise.reject(new Error('disk full'))]),
  };
  const [client, queue] = [aClient(), aQueue()];
  const runs: string[] = [];
  const handler = async (job: ClaimedJob) => {
    const { shape } = job.payload;
    const step = () => job.step('charge', () => sleep(300).then(() => runs.push(shape)));
    await shapes[shape]?.(step, () => job.children('parts', [{ queue }]), job);
    return Outcome.passed();
  };
  const { jobs } = await client.enqueueJobs({ jobs: Object.keys(shapes).map((shape) => ({ queue, payload: { shape }, retryDelaySeconds: 1 })) });
  aWorker(t, client, { queues: [queue], handler, concurrency: 5 });

  for (const { jobId } of jobs) {
    assert.equal((await client.awaitJob(jobId, { timeoutSeconds: 30 })).outcome, 'passed');
  }
  assert.deepEqual(runs.sort(), Object.keys(shapes).sort());
});

test('error_of_a_step_beside_children_fails_the_attempt', async () => {
  const job = new TestJob();
  const fail = () => sleep(10).then(() => Promise.reject(new Error('declined')));

  const { outcome } = await job.run(() => Promise.all([job.step('charge', fail), job.children('parts', [CHILD])]).then(() => Outcome.passed()));

  assert.deepEqual([outcome, job.enqueuedChildren], [Outcome.retry('handler_failed', 'Error: declined'), {}]);
});

test('lost_claim_ends_the_wait_for_a_step', async (t) => {
  const [client, queue] = [aClient(), aQueue()];
  let raised: unknown;
  const handler = async (job: ClaimedJob) => {
    void job.step('hung', () => client.cancelJob(job.id).then(() => new Promise(() => {})));
    raised = await job.children('parts', [CHILD]).catch((error: unknown) => error);
    return Outcome.passed();
  };
  await client.enqueueJob({ queue });
  const { heard } = aWorker(t, client, { queues: [queue], handler, leaseSeconds: 3 });

  await eventually('lost', () => heard.lost[0]);
  assert.ok(raised instanceof LostClaim, String(raised));
});
