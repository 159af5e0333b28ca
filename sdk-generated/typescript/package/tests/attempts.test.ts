/** Logs, timeouts and postponement, as far as they are specific to TypeScript. The conformance suite covers the rest. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { Outcome } from '@agwp/sdk';
import { aClient, aQueue, aWorker, eventually, FaultProxy } from './support.js';

test('the_log_copies_bytes_and_encodes_strings', async (t) => {
  const queue = aQueue();
  const { jobId } = await aClient().enqueueJob({ queue });

  const { heard } = aWorker(t, aClient(), {
    queues: [queue],
    handler: ({ log: { write } }) => {
      const reused = Uint8Array.of(0, 255);
      write(reused);
      reused.fill(1);
      write('ö');
      return Outcome.passed();
    },
  });

  await eventually('the report', () => heard.reported.length === 1);
  assert.equal(Buffer.from((await aClient().getJobLog(jobId)).data ?? '', 'base64').toString('hex'), '00ffc3b6');
});

test('a_handler_that_blocks_the_event_loop_sees_its_timeout', async (t) => {
  const queue = aQueue();
  const proxy = await FaultProxy.start(t);
  await aClient().enqueueJob({ queue, timeoutSeconds: 1, maxAttempts: 1 });

  const { heard } = aWorker(t, aClient(proxy.url), {
    queues: [queue],
    handler: (job) => {
      while (!job.isLost) {
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
      }
      return Outcome.passed();
    },
  });

  assert.match(await eventually('the loss', () => heard.lost[0]), /timeout of 1 s/);
  assert.equal(proxy.count('/complete'), 0);
});

test('the_longest_timeout_does_not_overflow_a_timer', async (t) => {
  const queue = aQueue();
  const warnings: string[] = [];
  const warned = (warning: Error) => warnings.push(warning.name);
  process.on('warning', warned);
  t.after(() => process.off('warning', warned));
  await aClient().enqueueJob({ queue, timeoutSeconds: 2_592_000 });

  const { heard } = aWorker(t, aClient(), { queues: [queue], handler: () => setTimeout(50, Outcome.passed()) });

  await eventually('the report', () => heard.reported.length === 1);
  assert.ok(!warnings.includes('TimeoutOverflowWarning'));
});

test('postponements_are_compared_and_validated', () => {
  assert.deepEqual(Outcome.postpone(30), Outcome.postpone(30));
  assert.notDeepEqual(Outcome.postpone(30), Outcome.postpone(31));
  assert.throws(() => Outcome.postpone(-1), RangeError);
});
