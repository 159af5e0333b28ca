/** Sleeps, signals, typed schedules and debounced results: what the conformance scenarios do not cover. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { defineJob, InvalidResult, InvalidSignal, JobNotFinished, JobNotPassed, Outcome, SignalTimeout, unchecked } from '@agwp/sdk';
import type { ClaimedJob, JobFields } from '@agwp/sdk';
import { TestJob } from '@agwp/sdk/testing';
import { z } from 'zod';
import { Order, pay, router as example } from '../examples/signals.mjs';
import { aClient, aQueue, aWorker, eventually, FaultProxy } from './support.js';

const HOUR = { timeoutSeconds: 3_600 };

test('readme_example_ships_only_after_a_valid_payment', async () => {
  const paid = new TestJob(Order.request({ id: 'o1' }), { signals: { payment: { cents: 5 } } });
  assert.deepEqual((await paid.run(example)).outcome.result, { shipped: 'o1', cents: 5 });
  assert.deepEqual(paid.sleeps, { 'cancellation-period': 3_600 });

  const unpaid = await new TestJob(Order.request({ id: 'o1' })).run(example);
  assert.deepEqual(unpaid.outcome, Outcome.dead('signal_timeout', 'the signal payment did not arrive before its timeout'));

  const { outcome, error } = await new TestJob(Order.request({ id: 'o1' }), { signals: { payment: { cents: 'secret' } } }).run(example);
  assert.ok(error instanceof InvalidSignal);
  assert.deepEqual(outcome, Outcome.dead('invalid_signal', error.message));
  assert.match(error.message, /value\.cents/);
  assert.doesNotMatch(error.message, /secret/);
});

test('readme_example_waits_for_payment_and_then_sleeps', async (t) => {
  const [client, id] = [aClient(), aQueue()];
  const { jobId } = await client.enqueue(Order, { id }, { uniqueKey: id });
  const { heard } = aWorker(t, client, { queues: example.queues, handler: example.handler });
  const waitsFor = (what: string) => eventually(what, async () => (await client.getJob(jobId)).waitingFor === what);

  await waitsFor('signal');
  assert.equal((await pay(client, id)).jobId, jobId);
  await waitsFor('sleep');

  await eventually('two releases', () => heard.released.length === 2);
  assert.deepEqual([heard.reported, heard.lost, heard.handlerFailed], [[], [], []]);
});

test('durations_are_rounded_up_and_validated', async () => {
  const job = new TestJob();
  const expected = { tiny: 0.001, exact: 2.007, negative: 0, until: new Date(5) };
  for (const [name, seconds] of Object.entries({ tiny: 1e-9, exact: 2.007, negative: -1 })) {
    await job.sleep(name, { seconds });
  }
  await job.sleepUntil('until', new Date(5));
  for (const seconds of [Number.NaN, Infinity, 315_360_001, '1' as never]) {
    await assert.rejects(job.sleep('a', { seconds }), RangeError);
  }
  await assert.rejects(job.sleep('a', 1_000 as never), /must be an object/);
  await assert.rejects(job.sleep('two words', { seconds: 1 }), /a step name must be/);
  await assert.rejects(job.sleepUntil('a', new Date(Number.NaN)), RangeError);
  await assert.rejects(job.waitForSignal('a', {} as never), /timeoutSeconds must be/);
  assert.deepEqual(job.sleeps, expected);
});

test('timeout_can_be_caught_and_keeps_the_name_reserved', async () => {
  const { outcome } = await new TestJob().run(async (job) => {
    await assert.rejects(job.waitForSignal('a', HOUR), SignalTimeout);
    await assert.rejects(job.waitForSignal('a', HOUR), /already used/);
    return Outcome.passed();
  });
  assert.deepEqual(outcome, Outcome.passed());
});

test('values_arrive_as_sent_after_a_lost_response', async (t) => {
  const [proxy, queue] = [await FaultProxy.start(t), aQueue()];
  const client = aClient(proxy.url);
  const { jobId } = await client.enqueueJob({ queue });
  const Dated = z.object({ at: z.date(), cents: z.bigint() });
  const dated = { at: new Date(0), cents: 5n };
  proxy.once('signal', 'lost after');
  await client.sendSignal({ jobId }, 'dated', dated, Dated);
  assert.equal(proxy.count('signal'), 2);
  await client.sendSignal({ jobId }, 'list', [1, 2]);
  await client.sendSignal({ jobId }, 'null', null, z.string().nullable());
  await client.sendSignal({ jobId }, 'approval');
  await assert.rejects(client.sendSignal({ jobId }, 'changed', dated), /would not arrive as sent: value\.at/);
  // @ts-expect-error The value must fit the schema.
  await assert.rejects(client.sendSignal({ jobId }, 'rejected', 'one', z.number()), /would not arrive as sent: value/);

  const seen: unknown[] = [];
  const handler = async (job: ClaimedJob) => {
    const typed: { at: Date } = await job.waitForSignal('dated', HOUR, Dated);
    seen.push(typed, await job.waitForSignal('list', HOUR, unchecked<number[]>()));
    seen.push(await job.waitForSignal('null', HOUR, z.string().nullable()), await job.waitForSignal('approval', HOUR));
    return Outcome.passed();
  };
  aWorker(t, client, { queues: [queue], handler });
  await client.awaitJob(jobId, { timeoutSeconds: 20 });
  assert.deepEqual(seen, [dated, [1, 2], null, undefined]);
});

test('name_of_another_kind_of_step_makes_the_job_dead', async (t) => {
  const [client, queue] = [aClient(), aQueue()];
  const calls: Record<string, (job: ClaimedJob) => Promise<unknown>> = {
    step: (job) => job.step('a', () => 1),
    children: (job) => job.children('a', []),
    sleep: (job) => job.sleep('a', { seconds: 0 }),
    signal: (job) => job.waitForSignal('a', { timeoutSeconds: 0 }),
  };
  const handler = async (job: ClaimedJob) => {
    await calls[job.payload['kinds'][Number(job.attempts) - 1]](job).catch(() => {});
    return job.attempts === 1 ? Outcome.postpone(0) : Outcome.passed();
  };
  const pairs = ['sleep step', 'signal children', 'step sleep', 'sleep signal'];
  const { jobs } = await client.enqueueJobs({ jobs: pairs.map((pair) => ({ queue, payload: { kinds: pair.split(' ') } })) });
  aWorker(t, client, { queues: [queue], handler });

  for (const [index, { jobId }] of jobs.entries()) {
    assert.equal((await client.awaitJob(jobId, { timeoutSeconds: 20 })).lastError?.reason, 'invalid_step', pairs[index]);
  }
});

test('schedule_keeps_only_the_defaults_that_it_accepts', async (t) => {
  const [client, name] = [aClient(), aQueue()];
  const Report = defineJob<{ region: string }>({ queue: name, type: 'report', defaults: { priority: 3, delaySeconds: 5, requestId: 'r1' } });
  // tag::schedule
  const schedule = await client.updateSchedule(name, { cron: '0 6 1 1 *', job: Report.scheduled({ region: 'eu' }) });
  // end::schedule
  t.after(() => client.removeSchedule(name));

  assert.deepEqual([schedule.job.type, schedule.job.priority, schedule.job.payload], ['report', 3, { region: 'eu' }]);
  assert.throws(() => Report.scheduled({ region: 'eu' }, { delaySeconds: 1 } as never), /has no field delaySeconds/);
  assert.deepEqual(new TestJob({ scheduledFor: new Date(5) }).scheduledFor, new Date(5));
});

test('await_result_follows_only_a_debounce_of_the_same_type', async (t) => {
  const [client, queue] = [aClient(), aQueue()];
  const Index = defineJob({ queue, type: 'index', result: z.number(), defaults: { sequenceMode: 'replace' } });
  const enqueue = async (n: number, fields: JobFields) => (await client.enqueue(Index, { n }, fields)).jobId;

  const cancelled = await enqueue(0, { sequenceKey: 'cancel' });
  await enqueue(0, { sequenceKey: 'cancel', sequenceMode: 'cancel' });
  await assert.rejects(client.awaitResult(Index, cancelled, HOUR), (error) => error instanceof JobNotPassed && error.job.jobId === cancelled);

  const retyped = await enqueue(0, { sequenceKey: 'type' });
  await client.enqueueJob({ queue, type: 'other', sequenceKey: 'type', sequenceMode: 'replace' });
  await assert.rejects(client.awaitResult(Index, retyped, HOUR), InvalidResult);

  const first = await enqueue(1, { sequenceKey: 'a' });
  const second = await enqueue(2, { sequenceKey: 'a' });
  const unfinished = client.awaitResult(Index, first, { timeoutSeconds: 0 });
  await assert.rejects(unfinished, (error) => error instanceof JobNotFinished && error.job.jobId === second);
  const result = client.awaitResult(Index, first, { timeoutSeconds: 20 });
  await enqueue(3, { sequenceKey: 'a' });
  aWorker(t, client, { queues: [queue], handler: (job) => Outcome.passedWith(job.payload['n']) });
  assert.equal(await result, 3);
  assert.equal((await client.awaitJob(first, HOUR)).state, 'cancelled');
});
