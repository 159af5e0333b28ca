import assert from 'node:assert/strict';
import { test } from 'node:test';
import { defineJob, InvalidResult, JobNotFinished, JobNotPassed, Outcome, Router, resultOf, unchecked } from '@agwp/sdk';
import type { JobType, PayloadSchema, TypedHandler } from '@agwp/sdk';
import { jobStatement } from '@agwp/sdk/attestation';
import { TestJob } from '@agwp/sdk/testing';
import { z } from 'zod';
import { aClient, aQueue } from './support.js';

const client = aClient();
const NOW = { timeoutSeconds: 0 };
const withResult = (result: PayloadSchema<unknown>) => defineJob({ queue: aQueue(), type: 'calc', result });

function handle(schema: PayloadSchema<unknown>, returned: unknown) {
  const type = defineJob({ queue: 'q', result: schema });
  return new TestJob(type.request({})).run(new Router().handle(type, () => returned));
}

/** Completes a job with a stored result, and awaits that result. */
async function awaited(schema: PayloadSchema<unknown>, result: Record<string, unknown> | undefined): Promise<unknown> {
  const type = withResult(schema);
  const { jobId } = await client.enqueue(type, {});
  await client.claimJob({ queues: [type.queue], worker: 'w1' });
  await client.completeJob(jobId, { worker: 'w1', outcome: 'passed', result });
  const decoded = await client.awaitResult(type, jobId, NOW);
  assert.deepEqual(await resultOf(type, await client.getJob(jobId)), decoded);
  return decoded;
}

test('a_type_name_belongs_to_the_job_type', () => {
  const Named = defineJob({ queue: 'q', type: 'a' });
  const router = new Router().handle(Named, () => {}).handle(defineJob({ queue: 'q' }), () => {});

  assert.deepEqual(router.queues, ['q']);
  assert.equal(JSON.parse(Named.outboxJson({})).type, 'a');
  assert.throws(() => router.handle(Named, () => {}), { message: 'the queue q already has a handler for the type a' });
  assert.throws(() => defineJob({ queue: 'q', type: 'a b' }), /type must be 1..256 characters/);
  // @ts-expect-error
  assert.throws(() => defineJob({ queue: 'q', defaults: { type: 'a' } }), /no field type/);
  // @ts-expect-error
  assert.throws(() => Named.request({}, { type: 'b' }), /no field type/);
});

test('an_unknown_type_is_postponed_with_one_warning_and_a_missing_type_is_an_error', async (t) => {
  const warnings: string[] = [];
  const collect = ({ message }: Error) => warnings.push(message);
  process.on('warning', collect);
  t.after(() => process.off('warning', collect));
  const router = new Router().handle(defineJob({ queue: 'q' }), () => {}).handle(defineJob({ queue: 'named', type: 'a' }), () => {});

  for (const attempts of [2, 301]) {
    const { outcome, log } = await new TestJob({ queue: 'q', type: 'power', attempts }).run(router);
    const delay = attempts === 2 ? 2 : 300;
    assert.deepEqual(
      [outcome, log],
      [Outcome.postpone(delay), `This worker has no handler for the type power, so it postponed the job by ${delay} s.\n`],
    );
  }

  assert.equal(String((await new TestJob({ queue: 'named' }).run(router)).error), 'Error: the queue named has no handler for jobs without a type');
  await new Promise((resolve) => setImmediate(resolve));
  assert.deepEqual(warnings, ['the queue q has no handler for the type power, so this worker postpones those jobs']);
});

test('wrong_result_types_do_not_compile', () => {
  const Count = defineJob({ queue: 'q', strict: true, schema: unchecked<{ text: string }>(), result: z.number() });
  const Colour = defineJob({ queue: 'q', result: z.object({ colour: z.enum(['red', 'green']) }) });
  const bytes = new Uint8Array(1);
  void (() => [
    client.awaitResult(Count, 'j1', NOW) satisfies Promise<number>,
    <P, R>(type: JobType<P, P, R>, handler: TypedHandler<P, R>) => new Router().handle(type, handler),
    <P>(type: JobType<P>, handler: TypedHandler<P>) => new Router().handle(type, handler),
    new Router().handle(Count, async ({ text }) => (text === '' ? Outcome.failed('empty') : text.length)),
    new Router().handle(Count, () => Outcome.passedWith(1).withAttestation('text/plain', bytes)),
    new Router().handle(Colour, async () => ({ colour: 'red' })),
    new Router().handle(Colour, () => Outcome.passedWith({ colour: 'red' })),
    // @ts-expect-error
    client.awaitResult(Count, 'j1', NOW) satisfies Promise<string>,
    // @ts-expect-error
    new Router().handle(Count, async ({ text }) => text),
    // @ts-expect-error
    new Router().handle(Count, () => {}),
    // @ts-expect-error
    new Router().handle(Colour, () => ({})),
    // @ts-expect-error
    new Router().handle(Count, () => Outcome.passedWith('1').withAttestation('text/plain', bytes)),
  ]);
});

test('a_declared_result_arrives_as_it_was_returned', async () => {
  const cases: [PayloadSchema<unknown>, unknown][] = [
    [z.number(), 0],
    [z.bigint(), 2n ** 60n + 1n],
    [z.date(), new Date(0)],
    [z.array(z.string()), ['a']],
    [z.number().nullable(), null],
    [z.void(), undefined],
    [z.object({ value: z.number() }), { value: 3 }],
    [z.object({ value: z.number().optional() }), { value: 3 }],
    [z.object({ a: z.number().optional() }).or(z.number()), 3],
    [z.coerce.string(), 'text'],
    [unchecked(), 'text'],
    [unchecked(), { value: { a: 1 } }],
  ];
  for (const [schema, returned] of cases) {
    const { outcome } = await handle(schema, returned);
    assert.equal(outcome.verdict, 'passed', outcome.text);
    assert.deepEqual(await awaited(schema, outcome.result), returned);
  }
});

test('a_result_that_would_change_makes_the_job_dead', async () => {
  const cases: [PayloadSchema<unknown>, unknown, string][] = [
    [z.number(), '1', 'result: Invalid input: expected number, received string'],
    [z.number(), Outcome.passed('no result'), 'result: Invalid input: expected number, received null'],
    [z.object({ value: z.number() }).or(z.number()), 3, 'result would arrive as Object instead of number'],
    [unchecked(), { value: 3 }, 'result would arrive as number instead of Object'],
    [unchecked(), Outcome.passedWith({ at: new Date() }).withLogUrl('https://ci.example/1'), 'result.at would arrive as string instead of Date'],
  ];
  for (const [schema, returned, problem] of cases) {
    const { outcome } = await handle(schema, returned);
    assert.deepEqual(outcome, Outcome.dead('invalid_result', `the result for queue q would not arrive as sent: ${problem}`));
  }
  assert.equal((await handle(z.number(), Outcome.failed('no result'))).outcome.verdict, 'failed');
  assert.deepEqual((await handle(z.string().transform(Number), '1')).outcome.result, { value: '1' });
});

test('a_stored_result_of_another_shape_is_invalid', async () => {
  const invalid = (problem: string) => ({ name: 'InvalidResult', message: new RegExp(`^the result of job \\S+ does not decode: ${problem}$`) });

  await assert.rejects(awaited(unchecked(), undefined), invalid('result: missing'));
  await assert.rejects(awaited(z.number(), { value: 1, more: 2 }), invalid('result: Invalid input: expected number, received object'));
  await assert.rejects(
    awaited(z.object({ a: z.number().optional() }), { value: 1 }),
    invalid('result: Invalid input: expected object, received number'),
  );
});

test('each_error_of_await_result_has_the_job', async () => {
  const type = withResult(z.number());
  const rejects = (jobId: string, kind: typeof JobNotPassed, text: string, expected = type) =>
    assert.rejects(client.awaitResult(expected, jobId, NOW), (error) => {
      assert.ok(error instanceof kind);
      assert.deepEqual([error.message, error.job.jobId], [`job ${jobId} ${text}`, jobId]);
      return true;
    });
  const claimed = async () => {
    const { jobId } = await client.enqueue(type, {});
    await client.claimJob({ queues: [type.queue], worker: 'w1' });
    return jobId;
  };
  const [dead, failed, cancelled] = [await claimed(), await claimed(), await claimed()];
  await rejects(dead, JobNotFinished, 'has not finished');

  await client.failJob(dead, { worker: 'w1', terminal: true, reason: 'broken', message: 'disk full' });
  await client.completeJob(failed, { worker: 'w1', outcome: 'failed' });
  await client.cancelJob(cancelled);

  await rejects(dead, JobNotPassed, 'is dead: broken: disk full');
  await rejects(failed, JobNotPassed, 'failed');
  await rejects(cancelled, JobNotPassed, 'was cancelled');
  await rejects(dead, InvalidResult, 'has the type calc, but no type was expected', defineJob({ queue: type.queue, result: z.number() }));
  await rejects((await client.enqueueJob({ queue: type.queue })).jobId, InvalidResult, 'has no type, but calc was expected');
  await assert.rejects(client.awaitResult(defineJob({ queue: 'q' }), dead, NOW), /declares a result/);
});

test('a_statement_has_the_type_and_typed_fields', () => {
  const job = new TestJob({ type: 'calc', subject: `gitCommit:${'4b'.repeat(20)}` });
  const output = { at: new Date(0) };

  const { predicate } = JSON.parse(new TextDecoder().decode(jobStatement(job, 'passed', { output })));

  assert.deepEqual([predicate.job_type, predicate.output], ['calc', Outcome.passedWith(output).result]);
  assert.throws(() => jobStatement(job, 'passed', { job_type: 'other' }), /job_type is set by jobStatement/);
});

test('the_children_of_a_test_job_have_their_types', async () => {
  const Child = defineJob({ queue: 'q', type: 'child' });

  const [child] = await new TestJob({}, { children: { all: [{}] } }).children('all', [Child.request({})]);

  assert.equal(child.type, 'child');
});
