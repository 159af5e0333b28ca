import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { AgwpClient, defineJob, Outcome, Router, Worker } from '@agwp/sdk';
import type { JobType, Middleware, PayloadSchema } from '@agwp/sdk';
import { TestJob } from '@agwp/sdk/testing';
import { z } from 'zod';
import { aClient, aQueue, aWorker, serverUrl } from './support.js';

async function received<Input, Output>(type: JobType<Input, Output>, payload: Input): Promise<Output | string | undefined> {
  let value: Output | undefined;
  const router = new Router().handle(type, (decoded) => {
    value = decoded;
  });
  return (await new TestJob(type.request(payload)).run(router)).outcome.text ?? value;
}

async function nextWarning(part: string): Promise<Error & { detail?: string }> {
  while (true) {
    const [warning] = await once(process, 'warning');
    if (warning.message.includes(part)) {
      return warning;
    }
  }
}

test('a_schema_gets_dates_bigints_and_large_numbers_back', async () => {
  const schema = z.object({ times: z.array(z.date()), id: z.bigint(), size: z.number(), text: z.string(), coerced: z.coerce.date() });
  const sent = { times: [new Date(1), new Date(2)], id: 7n, size: 1e18, text: new Date(3).toJSON(), coerced: new Date(4) };

  assert.deepEqual(await received(defineJob({ queue: 'q', schema, strict: true }), sent), sent);
  assert.deepEqual(await received(defineJob({ queue: 'q', schema: schema.refine(async () => true), strict: false }), sent), sent);
});

test('an_invalid_payload_reports_only_its_real_problems', async () => {
  const type = defineJob({ queue: 'q', schema: z.object({ at: z.date(), count: z.number().max(3) }) });
  const router = new Router().handle(type, () => assert.fail());

  const { outcome } = await new TestJob({ queue: 'q', payload: { at: new Date(), count: 4 } }).run(router);

  assert.deepEqual(outcome, Outcome.dead('invalid_payload', 'payload.count: Too big: expected number to be <=3'));
});

test('a_strict_type_accepts_defaults_transforms_and_omitted_fields', async () => {
  const schema = z.object({ id: z.string().default(() => crypto.randomUUID()), at: z.date(), note: z.string().optional() });
  const toYear = defineJob({ queue: 'q', schema: z.object({ at: z.date() }).transform(({ at }) => at.getUTCFullYear()), strict: true });

  assert.deepEqual(defineJob({ queue: 'q', schema, strict: true }).request({ at: new Date(0), note: undefined }).queue, 'q');
  assert.equal(await received(toYear, { at: new Date(0) }), 1970);
});

test('a_strict_type_names_the_field_that_would_change_or_is_invalid', () => {
  const untyped = defineJob({ queue: 'q' });
  const typed = defineJob({ queue: 'q', schema: z.object({ count: z.int(), anything: z.unknown() }), strict: true });
  for (const [request, problem] of [
    [() => untyped.request({ lines: [{ at: new Date() }] }), 'payload.lines[0].at would arrive as string instead of Date'],
    [() => untyped.request({ id: 7n }), 'payload.id would arrive as number instead of bigint'],
    [() => untyped.request({ size: 1e18 }), 'payload.size would arrive as bigint instead of number'],
    [() => untyped.request({ data: new ArrayBuffer(1) }), 'payload.data would arrive as Object instead of ArrayBuffer'],
    [() => untyped.request({ items: [undefined] }), 'payload.items[0] would arrive as null instead of undefined'],
    [() => untyped.request({ lines: [{ ratio: Number.NaN }] }), 'RangeError: payload.lines.0.ratio must be a finite number, got NaN'],
    [() => typed.request({ count: 1, anything: new Date() }), 'payload.anything would arrive as string instead of Date'],
    [() => typed.request({ count: 1.5, anything: 1 }), 'payload.count: Invalid input: expected int, received number'],
  ] as const) {
    assert.throws(request, new TypeError(`the payload for queue q would not arrive as sent: ${problem}`));
  }
});

test('without_a_schema_a_strict_type_compiles_only_for_plain_json', () => {
  type Json = string | number | null | Json[] | { [key: string]: Json };
  interface Order {
    lines: { sku: string; note?: string }[];
    pair: [number, 'a' | 'b'];
    extra: Json;
  }
  const order: Order = { lines: [{ sku: 'a' }], pair: [1, 'a'], extra: [null] };

  assert.equal(defineJob<Order>({ queue: 'q', strict: true }).request(order).payload, order);
  defineJob<{ at: Date }>({ queue: 'q', strict: false });
  // @ts-expect-error
  defineJob<{ at: Date }>({ queue: 'q' });
  // @ts-expect-error
  defineJob<{ ids: bigint[] }>({ queue: 'q', strict: true });
  // @ts-expect-error
  defineJob<{ at: string }, { at: Date }>({ queue: 'q', strict: true });
});

test('an_async_schema_causes_a_warning_only_for_what_it_does_not_restore', async () => {
  const schema = z.object({ at: z.coerce.date(), anything: z.unknown() }).refine(async () => true);
  const warning = nextWarning('queue async');

  defineJob({ queue: 'async', schema, strict: false }).request({ at: new Date(0), anything: new Date(0) });

  assert.match((await warning).message, /payload\.anything would arrive as string instead of Date/);
});

test('with_strict_off_the_schema_does_not_run_for_a_payload_of_plain_json', () => {
  let runs = 0;

  defineJob({ queue: 'q', schema: z.object({ n: z.number().refine(() => ++runs) }), strict: false }).request({ n: 1 });

  assert.equal(runs, 0);
});

const LONGEST = 'é'.repeat((256 * 1024 - '{"value":""}'.length) / 2);
const DEEPEST = JSON.parse(`${'['.repeat(63)}${']'.repeat(63)}`);
const BEYOND_LIMITS: [unknown, string][] = [
  [`${LONGEST}x`, ' has 262145 bytes of JSON, and the limit is 262144'],
  [[{ 'a\0': 1 }], '.value[0] has a key with U+0000 or an unpaired surrogate'],
  ['a\0b', '.value contains U+0000 or an unpaired surrogate'],
  [[DEEPEST], `.value${'[0]'.repeat(63)} is nested deeper than 64 levels`],
];

test('a_result_that_cannot_be_stored_makes_the_job_dead', async () => {
  const run = async (returned: unknown) =>
    (await new TestJob({ queue: 'q' }).run(new Router().handle(defineJob({ queue: 'q' }), () => returned))).outcome;
  for (const [returned, problem] of BEYOND_LIMITS) {
    assert.deepEqual(await run(returned), Outcome.dead('invalid_result', `the result cannot be stored: result${problem}`));
  }
  for (const returned of [LONGEST, DEEPEST, '\\u0000']) {
    assert.equal((await run(returned)).verdict, 'passed');
  }
});

test('an_outbox_row_that_the_server_would_reject_is_an_error', () => {
  const { outboxJson } = defineJob({ queue: 'q', strict: false });
  for (const [value, problem] of BEYOND_LIMITS) {
    assert.throws(() => outboxJson({ value }), new TypeError(`the server would reject the job for queue q: payload${problem}`));
  }
  assert.throws(() => outboxJson({}, { uniqueKey: 'a\0' }), /request\.uniqueKey contains U\+0000/);
  assert.throws(() => outboxJson({}, { sequenceKey: 'x'.repeat(257) }), /sequenceKey must be 1\.\.256 characters/);
  assert.throws(() => outboxJson({}, { requestId: 'a b' }), /requestId must be/);
  assert.throws(() => outboxJson({}, { labels: ['a,b'] }), /labels must be/);
  for (const value of [LONGEST, DEEPEST]) {
    assert.deepEqual(JSON.parse(outboxJson({ value })), { queue: 'q', payload: { value } });
  }
});

test('a_test_job_fails_for_what_the_server_would_reject_unless_strict_is_off', async () => {
  const message = 'the server would reject the job: the summary or message is longer than 4096 characters';
  const handler = () => Outcome.failed('x'.repeat(4097));
  await assert.rejects(new TestJob().run(handler), { name: 'AssertionError', message });
  await assert.rejects(new TestJob({ payload: { name: '\0' } }).run(handler), /payload\.name contains U\+0000/);

  const lenient = new Router().handle(defineJob({ queue: 'test', strict: false }), handler);
  for (const run of [() => new TestJob().run(handler, { strict: false }), () => new TestJob().run(lenient)]) {
    await Promise.all([nextWarning(message), run()]);
  }
});

async function decoded(value: PayloadSchema<unknown>, json: unknown): Promise<unknown> {
  return new TestJob({}, { steps: { a: json } }).step('a', assert.fail, value).catch((error: Error) => error.message.replace(/^.*?schema: /, ''));
}

test('a_date_accepts_every_rfc_3339_time_and_a_string_stays_a_string', async () => {
  for (const [text, instant] of [
    ['2027-03-27T09:00:00Z', '2027-03-27T09:00:00.000Z'],
    ['2027-03-27t09:00:00.5z', '2027-03-27T09:00:00.500Z'],
    ['2027-03-27T14:30:00.123999999+05:30', '2027-03-27T09:00:00.123Z'],
    ['2016-12-31T23:59:60-00:00', '2016-12-31T23:59:59.000Z'],
  ]) {
    const schema = z.object({ at: z.date(), text: z.string() });
    assert.deepEqual(await decoded(schema, { at: text, text }), { at: new Date(instant), text });
  }
  for (const text of ['2027-02-30T09:00:00Z', '2027-03-27T24:00:00Z', '2027-03-27T09:00:00', '2027-03-27T09:00:00+24:00', '2027-03-27']) {
    assert.equal(await decoded(z.date(), text), 'value: Invalid input: expected date, received string');
  }
});

test('a_schema_never_rounds_an_integer', async () => {
  assert.equal(await decoded(z.number(), 2n ** 53n + 1n), 'value: Invalid input: expected number, received bigint');
  assert.match(String(await decoded(z.array(z.coerce.number()), [2n ** 53n + 1n])), /^value\.0: a number would round this integer/);
  assert.equal(await decoded(z.coerce.number(), 2n ** 53n), 2 ** 53);
});

test('a_message_of_a_validator_loses_the_value', async () => {
  for (const [message, expected] of [
    ['Invalid type: Expected number but received "SECRET"', 'Invalid type: Expected number but received ***'],
    ['must be "red" (was {"a":"secret"})', 'must be "red" (was ***)'],
    ['secret is not an address', '*** is not an address'],
  ]) {
    assert.equal(await decoded(z.number(message), 'secret'), `value: ${expected}`);
  }
});

test('a_failure_is_reported_logged_and_printed_without_passwords_and_the_token', async (t) => {
  const [client, queue] = [aClient(), aQueue()];
  const { jobId } = await client.enqueueJob({ queue, maxAttempts: 1 });
  const text = 'pg://app:hunter@2@db/a redis://:hunter2@cache http://h:80/?user=a&pwd=hunter2&b=1 hunter-token';
  // Truncating first would remove the @ that identifies the last password.
  const error = new Error(`${text} ${'x'.repeat(3900)} pg://app:${'hunter'.repeat(50)}@db`, { cause: new Error(text) });
  const warned = nextWarning(`job ${jobId}: the handler failed`);
  const withToken = new AgwpClient(serverUrl(), { token: () => 'hunter-token' });
  aWorker(t, withToken, { queues: [queue], handler: () => Promise.reject(error), listener: {} });

  const message = (await client.awaitJob(jobId, { timeoutSeconds: 30 })).lastError?.message ?? '';

  const log = Buffer.from((await client.getJobLog(jobId)).data ?? '', 'base64').toString();
  for (const output of [message, log, (await warned).detail ?? '']) {
    assert.ok(output.includes('pg://app:***@db/a redis://:***@cache http://h:80/?user=a&pwd=***&b=1 ***'), output);
    assert.doesNotMatch(output, /hunter/);
  }
});

test('the_middleware_that_returns_nothing_is_named', async () => {
  const forgetful = async () => {};
  const router = new Router().use((_job, next) => next()).use(forgetful as unknown as Middleware);

  const { outcome } = await new TestJob().run(router);

  assert.deepEqual(outcome, Outcome.retry('no_outcome', 'middleware 2 (forgetful) returned no outcome; return that of the next handler'));
});

test('a_failure_is_printed_and_logged_with_its_causes_but_without_other_properties', async () => {
  const [client, queue] = [aClient(), aQueue()];
  const { jobId } = await client.enqueueJob({ queue, maxAttempts: 1 });
  const cause = Object.assign(new AggregateError([new RangeError('disk full')], 'all failed'), { headers: { authorization: 'hunter2' } });
  const worker = new Worker(client, { label: 'w', queues: [queue], handler: () => Promise.reject(new Error('no invoice', { cause })) });
  const warned = nextWarning(`job ${jobId}: the handler failed`);

  const running = worker.run();
  await client.awaitJob(jobId, { timeoutSeconds: 30 });
  await Promise.all([worker.close(), running]);

  const log = Buffer.from((await client.getJobLog(jobId)).data ?? '', 'base64').toString();
  assert.match(log, /^\nThe handler failed:\nError: no invoice\n +at .*round-trip.*Caused by: AggregateError: all failed.*Caused by: RangeError/s);
  assert.doesNotMatch(log, /hunter2/);
  assert.match((await warned).detail ?? '', /^Error: no invoice\n +at /);
});
