import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import type { TestContext } from 'node:test';
import { AgwpClient, IgnoredFieldsError, Outcome } from '@agwp/sdk';
import type { ClaimedJob, Job } from '@agwp/sdk';
import { FileLease } from '@agwp/sdk/lease';
import { aClient, answerJson, aStub, aWorker, eventually, JOB, refused } from './support.js';

/** Starts a server that ignores the fields. It returns the bodies in order, and then repeats the last one. `paths` omits claims. */
async function ignoring(t: TestContext, fields: string, ...bodies: string[]): Promise<{ url: string; paths: () => string[] }> {
  const { url, seen } = await aStub(t, (_seen, response) => {
    answerJson(response, bodies[Math.min(seen.length, bodies.length) - 1], 200, { 'Agwp-Ignored-Fields': fields });
  });
  return { url, paths: () => seen.map((request) => request.url).filter((path) => path !== '/v1/jobs/claim') };
}

test('a_request_declares_the_contract_version', async (t) => {
  let declared: unknown;
  const { url } = await aStub(t, (_seen, response) => {
    declared = response.req.headers['agwp-contract'];
    answerJson(response, JOB);
  });

  await aClient(url).getJob('j1');

  assert.equal(declared, /release (\S+)\. /.exec(readFileSync('agwp.proto', 'utf8'))?.[1] ?? 'no version');
});

test('the_error_has_the_fields_and_the_result_and_is_not_retried', async (t) => {
  const { url, paths } = await ignoring(t, 'priority, request_id', JOB);

  const error = await refused(new AgwpClient(url, { idempotentEnqueue: false }).enqueueJob({ queue: 'q', priority: 1, requestId: 'mine' }));

  assert.ok(error instanceof IgnoredFieldsError);
  assert.deepEqual([error.fields, (error.result as Job).jobId, error.reason], [['priority', 'request_id'], 'j1', 'ignored_fields']);
  const message = 'enqueueJob was applied, but the server ignored fields that it does not know: priority, request_id. Upgrade the server.';
  assert.equal(error.message, message);
  assert.deepEqual(paths(), ['/v1/jobs']);
});

test('a_generated_request_id_causes_no_error', async (t) => {
  const { url } = await ignoring(t, 'jobs[0].request_id', `{"jobs":[${JOB}]}`);

  const { jobs } = await aClient(url).enqueueJobs({ jobs: [{ queue: 'q' }] });

  assert.equal(jobs[0].jobId, 'j1');
});

for (const waiting of [false, true]) {
  test(`a_worker_counts_its_own_requests_as_applied_and_children_throws_with_waiting_${waiting}`, async (t) => {
    const saved = JSON.stringify({ step: { name: 's' }, waiting });
    const { url, paths } = await ignoring(t, 'shelf', `{"jobs":[${JOB}]}`, saved, JOB.replace('{', '{"jobs":[],'));
    let thrown: unknown;
    const handler = async (job: ClaimedJob) => {
      thrown = await job.children('s', [{ queue: 'q' }]).catch((error: unknown) => error);
      return Outcome.passed();
    };

    const { worker, heard } = aWorker(t, aClient(url), { queues: ['q'], handler });
    await eventually('the attempt has ended', () => (waiting ? heard.released : heard.reported).length > 0);
    await worker.close();

    assert.ok(thrown instanceof IgnoredFieldsError);
    assert.deepEqual(paths(), waiting ? ['/v1/jobs/j1/steps'] : ['/v1/jobs/j1/steps', '/v1/jobs/j1/complete']);
  });
}

test('a_file_lease_counts_its_requests_as_applied', async (t) => {
  const { url, paths } = await ignoring(t, 'shelf', '{"lease_id":"l1","fencing_token":1}');

  const lease = await FileLease.acquire(aClient(url), { repo: 'r', holder: 'h', paths: ['a'] });
  await lease.close();

  assert.deepEqual(paths(), ['/v1/leases', '/v1/leases/l1/release']);
});
