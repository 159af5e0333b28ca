// tag::unit
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { defineJob, Router } from '@agwp/sdk';
import { TestJob } from '@agwp/sdk/testing';

// Import these from your application.
const Greet = defineJob({ queue: 'greetings', type: 'greet' });
const router = new Router().handle(Greet, ({ name }, job) => {
  job.log.write(`greeting ${name}`);
  return { greeting: `Hello, ${name}` };
});

test('a name is greeted', async () => {
  const { outcome, log } = await new TestJob(Greet.request({ name: 'Ada' })).run(router);

  assert.equal(outcome.verdict, 'passed', outcome.text);
  assert.deepEqual(outcome.result, { greeting: 'Hello, Ada' });
  assert.equal(log, 'greeting Ada');
});
// end::unit
