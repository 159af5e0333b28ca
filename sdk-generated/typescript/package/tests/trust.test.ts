import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { AgwpClient, NoAnswer, Outcome } from '@agwp/sdk';
import type { ClaimedJob } from '@agwp/sdk';
import { aQueue, aWorker, eventually, refused } from './support.js';

const { AGWP_TLS_SERVER: tlsServer = '', AGWP_TLS_CA: caFile = '', AGWP_TEST_CERT: certificate = '', AGWP_TEST_KEY: key = '' } = process.env;

test('a_ca_file_says_whom_to_trust', async () => {
  const trusting = new AgwpClient(tlsServer, { caFile });
  const queue = aQueue();
  const { jobId } = await trusting.enqueueJob({ queue, payload: { text: 'ä', large: 2n ** 60n } });

  assert.deepEqual((await trusting.getJob(jobId)).payload, { text: 'ä', large: 2n ** 60n });
  assert.equal((await refused(trusting.getJob('no-such-job'))).status, 404);
  const error = await refused(new AgwpClient(tlsServer, { triesMax: 1 }).getJob(jobId));
  assert.ok(error instanceof NoAnswer);
  assert.match(error.message, /its certificate is not trusted/);
});

test('a_call_with_a_ca_file_ends_at_its_time_limit_and_when_it_is_broken_off', async () => {
  const client = new AgwpClient(tlsServer, { caFile, triesMax: 1 });
  const claim = { queues: [aQueue()], worker: 'w1', waitSeconds: 1 };

  assert.match((await refused(client.claimJob({ ...claim, waitSeconds: 60 }, { signal: AbortSignal.timeout(200) }))).message, /gave up/);
  assert.match((await refused(client.getJob('j1', { requestTimeoutSeconds: 0.000_001 }))).message, /timed out/);
  assert.deepEqual((await client.claimJob(claim)).jobs, []);
});

test('a_handler_that_blocks_the_event_loop_hears_of_its_loss_by_a_thread_with_the_same_trust', async (t) => {
  const client = new AgwpClient(tlsServer, { caFile });
  const queue = aQueue();
  await client.enqueueJob({ queue });
  const handler = async (job: ClaimedJob) => {
    await client.cancelJob(job.id);
    for (const giveUpMs = performance.now() + 20_000; !job.isLost && performance.now() < giveUpMs; ) {
      // Nothing is awaited.
    }
    return Outcome.passed();
  };

  // Long enough for a thread to start and shake hands on a busy machine.
  const { heard } = aWorker(t, client, { queues: [queue], leaseSeconds: 12, handler });

  assert.match(await eventually('the loss is heard', () => heard.lost[0]), /cancelled/);
});

test('a_status_that_http_does_not_have_is_an_error_and_ends_no_process', async (t) => {
  const odd = createServer({ cert: readFileSync(certificate), key: readFileSync(key) }, (_, answer) => {
    answer.writeHead(999, { connection: 'close' }).end();
  });
  t.after(() => odd.close());
  await once(odd.listen(0, '127.0.0.1'), 'listening');
  const client = new AgwpClient(`https://127.0.0.1:${(odd.address() as AddressInfo).port}`, { caFile, triesMax: 1 });

  assert.match((await refused(client.getJob('j1'))).message, /999|range/);
});

test('a_ca_file_without_certificates_is_refused_by_name', () => {
  const empty = join(mkdtempSync(join(tmpdir(), 'agwp-')), 'empty.pem');
  writeFileSync(empty, '');
  for (const file of [empty, `${empty}.none`]) {
    assert.throws(() => new AgwpClient('https://127.0.0.1:1', { caFile: file }), { name: 'TypeError', message: /empty\.pem/ });
  }
});
