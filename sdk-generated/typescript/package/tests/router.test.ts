import assert from 'node:assert/strict';
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { AgwpClient, defineJob, JobFailed, NoAnswer, openTelemetry, Outcome, Router, Worker } from '@agwp/sdk';
import type { TypedHandler } from '@agwp/sdk';
import { TestJob } from '@agwp/sdk/testing';
import { context, trace } from '@opentelemetry/api';
import { AsyncLocalStorageContextManager } from '@opentelemetry/context-async-hooks';
import { z } from 'zod';
import { aClient, aFolder, aQueue, answerJson, aStub, JOB } from './support.js';

const Plain = defineJob({ queue: 'test' });
const run = (handler: TypedHandler<unknown>, job = new TestJob()) => job.run(new Router().handle(Plain, handler));

test('a_batch_has_the_defaults_and_overrides_of_its_job_type', async () => {
  const Sum = defineJob<{ a: number }>({ queue: aQueue(), defaults: { priority: 7, maxAttempts: 3 } });

  const requests = [Sum.request({ a: 1 }, { priority: undefined }), Sum.request({ a: 2 }, { priority: 0 })];
  const { jobs } = await aClient().enqueueJobs({ jobs: requests });

  assert.deepEqual(
    jobs.map((job) => [job.queue, job.payload, job.priority, job.maxAttempts]),
    [
      [Sum.queue, { a: 1 }, 7, 3],
      [Sum.queue, { a: 2 }, 0, 3],
    ],
  );
});

test('wrong_payload_types_do_not_compile', () => {
  const Sum = defineJob({ queue: 'sum', schema: z.object({ a: z.string().transform(Number), b: z.number().optional() }) });
  void (() => [
    aClient().enqueue(Sum, { a: '1' }),
    new Router().handle(Sum, ({ a }) => a satisfies number),
    // @ts-expect-error
    aClient().enqueue(Sum, { a: 1 }),
    // @ts-expect-error
    aClient().enqueue(Sum, { a: '1', c: 2 }),
    // @ts-expect-error
    new Router().handle(Sum, ({ c }) => c),
  ]);
});

test('a_returned_error_or_generator_does_not_pass', async () => {
  const thrown = await run(() => {
    throw new Error('disk full');
  });

  assert.deepEqual(await run(() => new Error('disk full')), thrown);
  assert.deepEqual(await run(() => new JobFailed('2 problems')), await run(() => Outcome.failed('2 problems')));
  const generated = await run(async function* () {
    yield 1;
  });
  assert.match(JSON.stringify(generated), /returned a generator/);
});

test('an_outcome_from_another_copy_of_the_package_is_recognized', async () => {
  const folder = aFolder();
  cpSync(fileURLToPath(new URL('.', import.meta.resolve('@agwp/sdk'))), folder, { recursive: true });
  writeFileSync(join(folder, 'package.json'), '{"type": "module"}');
  const copy = await import(pathToFileURL(join(folder, 'worker/outcome.js')).href);
  assert.notEqual(copy.Outcome, Outcome);

  assert.equal(JSON.stringify(await run(() => copy.Outcome.failed('bad'))), JSON.stringify(await run(() => Outcome.failed('bad'))));
});

test('invalid_definitions_are_rejected_immediately', () => {
  const router = new Router().handle(Plain, () => {});

  assert.throws(() => router.handle(defineJob({ queue: 'test' }), () => {}), /test already has a handler/);
  assert.throws(() => defineJob({ queue: 'a b' }), /queue must be/);
  // @ts-expect-error
  assert.throws(() => defineJob({ queue: 'q', schema: {} }), /Standard Schema/);
  // @ts-expect-error
  assert.throws(() => defineJob({ queue: 'q', defaults: { max_attempts: 1 } }), /no field max_attempts, but maxAttempts/);
  // @ts-expect-error
  assert.throws(() => Plain.request({}, { queue: 'other' }), /no field queue/);
  // @ts-expect-error
  assert.throws(() => Plain.request('text'), /must be an object/);
  assert.throws(() => new Worker(aClient(), { label: 'w', router: new Router() }), /handlers for 1..32 queues/);
  // @ts-expect-error
  assert.throws(() => new Worker(aClient(), { label: 'w', router, queues: ['q'] }), /either router, or queues/);
});

test('the_json_form_of_a_return_value_decides_the_result', async () => {
  for (const [returned, result] of [
    [null, undefined],
    [false, { value: false }],
    [new Date(0), { value: '1970-01-01T00:00:00.000Z' }],
    [{ id: 2n ** 60n }, { id: 2n ** 60n }],
  ]) {
    const { outcome } = await run(() => returned);
    assert.deepEqual([outcome.verdict, outcome.result], ['passed', result]);
  }
  for (const returned of [new Map(), Number.NaN, () => {}]) {
    const { outcome, error } = await run(() => returned);
    assert.equal(outcome.reason, 'invalid_result');
    assert.match(String(error), /result must be/);
  }
});

test('a_schema_decodes_the_payload_inside_the_middleware', async () => {
  const schema = z.object({ at: z.array(z.iso.date().transform(async (text) => new Date(text))) });
  const Dates = defineJob({ queue: 'dates', schema });
  const router = new Router()
    .handle(Dates, ({ at }) => at[0].getUTCFullYear())
    .use(async (job, next) => {
      const outcome = await next();
      job.log.write(outcome.reason ?? outcome.verdict);
      return outcome;
    });

  const valid = await new TestJob(Dates.request({ at: ['2027-01-04'] })).run(router);
  const invalid = await new TestJob({ queue: 'dates', payload: { at: ['today'] } }).run(router);

  assert.deepEqual([valid.outcome.result, valid.log], [{ value: 2027 }, 'passed']);
  assert.deepEqual([invalid.outcome, invalid.log], [Outcome.dead('invalid_payload', 'payload.at.0: Invalid ISO date'), 'invalid_payload']);
  assert.match(String((await new TestJob().run(router)).error), /test has no handler/);
});

test('job_failed_is_a_failed_outcome_from_a_handler_or_middleware', async () => {
  const fail = () => Promise.reject(new JobFailed('2 problems', { result: { problems: 2 } }));
  const expected = Outcome.failed('2 problems').withResult({ problems: 2 });

  assert.deepEqual((await run(fail)).outcome, expected);
  assert.deepEqual((await new TestJob().run(new Router().use(fail))).outcome, expected);
});

test('a_test_job_records_progress_and_can_lose_its_claim', async () => {
  const job = new TestJob({ attempts: 4 });

  const { outcome, log, progress } = await job.run((claimed) => {
    claimed.progress(50, 'half');
    claimed.log.write('kept');
    job.lose();
    claimed.log.write('discarded');
    return Outcome.passed(`${claimed.fencingToken} ${claimed.isLost} ${claimed.signal.aborted}`);
  });

  assert.deepEqual([outcome.text, log, progress], ['4 true true', 'kept', [{ percent: 50, message: 'half' }]]);
});

test('the_traceparent_becomes_the_active_span_context', async (t) => {
  context.setGlobalContextManager(new AsyncLocalStorageContextManager().enable());
  t.after(() => context.disable());
  // tag::middleware
  const router = new Router().use(openTelemetry({ context, trace })).use(async (job, next) => {
    const outcome = await next();
    job.log.write(`outcome: ${outcome.verdict}\n`);
    return outcome;
  });
  // end::middleware
  router.handle(Plain, () => trace.getSpanContext(context.active()));
  const [traceId, spanId] = ['0af7651916cd43dd8448eb211c80319c', 'b7ad6b7169203331'];

  const traced = await new TestJob({ traceparent: `00-${traceId}-${spanId}-01` }).run(router);

  assert.deepEqual([traced.outcome.result, traced.log], [{ traceId, spanId, traceFlags: 1, isRemote: true }, 'outcome: passed\n']);
  assert.deepEqual((await new TestJob().run(router)).outcome, Outcome.passed());
});

test('run_until_signal_rejects_with_a_fatal_error_and_removes_its_listeners', async (t) => {
  const { url } = await aStub(t, (_seen, response) => answerJson(response, '{"code":"unauthenticated","detail":"no token"}', 401));
  const listeners = () => [process.listenerCount('SIGTERM'), process.listenerCount('SIGINT')];
  const before = listeners();
  const worker = new Worker(new AgwpClient(url), { label: 'w', router: new Router().handle(Plain, () => {}) });

  await assert.rejects(worker.runUntilSignal(), { code: 'unauthenticated' });

  assert.deepEqual(listeners(), before);
});

test('await_job_paces_its_polls_if_the_server_does_not_wait', async (t) => {
  const { url, seen } = await aStub(t, (_seen, response) => answerJson(response, JOB));
  const client = new AgwpClient(url);

  assert.equal((await client.awaitJob('j1', { timeoutSeconds: 2 })).finishedAt, undefined);

  assert.ok(seen.length >= 2 && seen.length <= 3, `${seen.length} requests`);
  await assert.rejects(client.awaitJob('j1', { timeoutSeconds: -1 }), RangeError);
});

test('await_job_limits_each_long_poll_and_can_be_aborted', async (t) => {
  const stop = new AbortController();
  const { url, seen } = await aStub(t, () => stop.abort());

  await assert.rejects(new AgwpClient(url).awaitJob('j1', { timeoutSeconds: Infinity, signal: stop.signal }), NoAnswer);

  assert.match(seen[0].url, /wait_seconds=20$/);
});
