import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TestContext } from 'node:test';
import { AgwpClient } from '@agwp/sdk';
import { answerJson, aStub, JOB, refused } from './support.js';

type Scripted = { status: number; json: string; headers: Record<string, string> } | 'lost';

const OLD = { 'X-Request-Id': 'r1' };
const OLD_JOB = { status: 200, json: JOB, headers: OLD };
const NO_ROOT = problem(404, 'not_found');
const APPLIED = 'The server applied the request, and ignored any field that it does not know.';
const ENQUEUE = { queue: 'q' };

function problem(status: number, code: string, headers: Record<string, string> = OLD): Scripted {
  return { status, json: JSON.stringify({ code, detail: 'the detail' }), headers };
}

function root(version: string): Scripted {
  return { status: 200, json: JSON.stringify({ version }), headers: OLD };
}

function message(operation: string, version: string): string {
  return `${operation} needs AGWP server 1.10.0 or later, but the server is ${version}. Upgrade the server.`;
}

/** Starts a server that returns the responses in order, and then repeats the last one. */
async function scripted(t: TestContext, ...responses: Scripted[]): Promise<{ client: AgwpClient; paths: string[] }> {
  const paths: string[] = [];
  const { url } = await aStub(t, (seen, response) => {
    const next = responses[Math.min(paths.length, responses.length - 1)];
    paths.push(seen.url);
    if (next === 'lost') {
      response.destroy();
    } else {
      // Deno retries a GET that fails on a reused connection.
      answerJson(response, next.json, next.status, { ...next.headers, Connection: 'close' });
    }
  });
  return { client: new AgwpClient(url), paths };
}

async function tooOld(call: Promise<unknown>): Promise<string> {
  const error = await refused(call);
  assert.deepEqual([error.name, error.status, error.code, error.reason], ['AgwpError', 501, 'unimplemented', 'server_too_old']);
  return error.message;
}

test('an_old_server_is_rejected_until_it_is_upgraded', async (t) => {
  const { client, paths } = await scripted(t, OLD_JOB, root('1.9.0'), root('1.9.0'), OLD_JOB, root('1.10.0'), OLD_JOB);

  assert.equal(await tooOld(client.enqueueJob(ENQUEUE)), `${message('enqueueJob', '1.9.0')} ${APPLIED}`);
  assert.equal(await tooOld(client.enqueueJob(ENQUEUE)), message('enqueueJob', '1.9.0'));
  await client.getJob('j1');
  await client.enqueueJob(ENQUEUE);
  await client.enqueueJob(ENQUEUE);

  assert.deepEqual(paths, ['/v1/jobs', '/', '/', '/v1/jobs/j1', '/', '/v1/jobs', '/v1/jobs']);
});

test('a_wait_on_an_old_server_is_not_retried', async (t) => {
  const { client, paths } = await scripted(t, OLD_JOB, NO_ROOT);

  assert.equal(await tooOld(client.awaitJob('j1', { timeoutSeconds: 5 })), message('getJob', 'older than 1.6.0'));
  assert.deepEqual(paths, ['/v1/jobs/j1?wait_seconds=5', '/']);
});

test('core_calls_send_no_probe', async (t) => {
  const { client, paths } = await scripted(t, OLD_JOB);

  await client.heartbeatJob('j1', { worker: 'w1' });
  await client.completeJob('j1', { worker: 'w1', outcome: 'passed' });
  await client.releaseJob('j1', { worker: 'w1', delaySeconds: 0 });
  await client.getJob('j1', { waitSeconds: 0 });

  assert.ok(!paths.includes('/'));
});

test('a_delayed_release_needs_a_current_server', async (t) => {
  const { client } = await scripted(t, OLD_JOB, NO_ROOT);

  assert.equal(await tooOld(client.releaseJob('j1', { worker: 'w1', delaySeconds: 1 })), `${message('releaseJob', 'older than 1.6.0')} ${APPLIED}`);
});

test('an_invalid_core_call_includes_the_detail_of_the_old_server', async (t) => {
  const { client } = await scripted(t, problem(400, 'invalid_argument'), root('1.7.0'));

  assert.equal(await tooOld(client.claimJob({ queues: ['q'], worker: 'w1', maxJobs: 101 })), `${message('claimJob', '1.7.0')} the detail`);
});

test('a_missing_operation_is_not_a_lost_claim', async (t) => {
  const { client } = await scripted(t, NO_ROOT);

  assert.equal(await tooOld(client.findStep('j1', { worker: 'w1', fencingToken: 1, name: 'a' })), message('findStep', 'older than 1.6.0'));
});

test('other_responses_cause_no_probe', async (t) => {
  const current = problem(400, 'invalid_argument', { ...OLD, 'Agwp-Version': '2.0.0' });
  for (const response of [current, problem(404, 'not_found', {}), ...[401, 403, 429, 500].map((status) => problem(status, 'other'))]) {
    const { client, paths } = await scripted(t, response);

    await refused(client.enqueueJob(ENQUEUE, { triesMax: 1 }));

    assert.deepEqual(paths, ['/v1/jobs']);
  }
});

test('a_supported_server_is_probed_once', async (t) => {
  for (const response of [root('1.10.0'), root('2.0.0-SNAPSHOT'), problem(404, 'No Route'), problem(403, 'permission_denied')]) {
    const { client, paths } = await scripted(t, OLD_JOB, response, OLD_JOB);

    await client.enqueueJob(ENQUEUE);
    await client.enqueueJob(ENQUEUE);

    assert.deepEqual(paths, ['/v1/jobs', '/', '/v1/jobs']);
  }
});

test('a_failed_probe_keeps_the_result_and_is_not_remembered', async (t) => {
  for (const response of ['lost' as const, problem(429, 'resource_exhausted'), problem(503, 'unavailable')]) {
    const { client, paths } = await scripted(t, OLD_JOB, response, OLD_JOB, root('1.9.0'));

    assert.equal((await client.enqueueJob(ENQUEUE)).jobId, 'j1');
    await tooOld(client.enqueueJob(ENQUEUE));

    assert.deepEqual(paths, ['/v1/jobs', '/', '/v1/jobs', '/']);
  }
});

test('a_browser_does_not_repeat_a_failed_cross_origin_probe', async (t) => {
  const { client, paths } = await scripted(t, OLD_JOB, 'lost', OLD_JOB);
  const original = globalThis.fetch;
  globalThis.fetch = (async (url, init) => Object.defineProperty(await original(url, init), 'type', { value: 'cors' })) as typeof fetch;
  t.after(() => (globalThis.fetch = original));

  await client.enqueueJob(ENQUEUE);
  await client.enqueueJob(ENQUEUE);

  assert.deepEqual(paths, ['/v1/jobs', '/', '/v1/jobs']);
});
