import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import type { TestContext } from 'node:test';
import { aClient, aFolder, aQueue, answerJson, aStub, eventually } from './support.js';

const NODE_ONLY = { skip: 'Deno' in globalThis || 'Bun' in globalThis };
const client = aClient();
const cwd = realpathSync(aFolder());
mkdirSync(join(cwd, 'node_modules/@agwp'), { recursive: true });
symlinkSync(resolve('.'), join(cwd, 'node_modules/@agwp/sdk'));

const IMPORT = "import { defineJob, Router } from '@agwp/sdk';";
const ROUTER = "new Router().handle(defineJob({ queue: process.env.QUEUE ?? 'q' }), () => 'done')";
// Before Node.js 20.19, require loads this second copy of the package.
const REQUIRE = "const { defineJob, Router } = require('./node_modules/@agwp/sdk/dist/cjs/index.js');";
const FILES = {
  'default.mjs': `${IMPORT} export default ${ROUTER};`,
  'named.mjs': `${IMPORT} export const mail = ${ROUTER}, empty = new Router(), count = 1;`,
  'whole.cjs': `${REQUIRE} module.exports = ${ROUTER};`,
  'undetected.cjs': `${REQUIRE} Object.assign(exports, { router: ${ROUTER} });`,
  'compiled.js': `${REQUIRE} exports.__esModule = true; exports.default = ${ROUTER};`,
  'dotenv.mjs': `${IMPORT} process.env.AGWP_SERVER = 'from-the-module'; export default ${ROUTER};`,
  'throws.mjs': "throw new Error('no database');",
  'careless.mjs': `${IMPORT} import { once } from 'node:events';
    export const router = new Router().handle(defineJob({ queue: process.env.QUEUE }), async ({ rejects }) => {
      const reject = () => void Promise.reject(new Error('no route to pg://app:hunter2@db'));
      if (rejects === 'now') reject();
      else if (rejects === 'later') setTimeout(reject, 200);
      else await once(process, 'SIGUSR2');
    });`,
  'declines.mjs': `${IMPORT} import { JobFailed } from '@agwp/sdk';
    export const router = new Router().handle(defineJob({ queue: process.env.QUEUE }), (_payload, job) =>
      Promise.all([job.step('charge', () => Promise.reject(new JobFailed('declined'))), job.children('parts', [{ queue: 'unserved' }])]));`,
  'waits.mjs': `${IMPORT} import { once } from 'node:events';
    setInterval(() => {}, 1000);
    export const router = ${ROUTER}.handle(defineJob({ queue: process.env.QUEUE + '.wait' }), async ({ forever }, job) => {
      await (forever ? once(job.signal, 'abort') : once(process, 'SIGUSR2'));
    });`,
};
for (const [name, source] of Object.entries(FILES)) {
  writeFileSync(join(cwd, name), source);
}

function start(t: TestContext, args: string, env: Record<string, string> = {}) {
  const child = spawn(process.execPath, [resolve('bin/agwp-worker.mjs'), ...args.split(' ').filter(Boolean)], {
    cwd,
    env: { ...process.env, ...env },
  });
  t.after(() => child.kill('SIGKILL'));
  const command = { child, output: '', status: once(child, 'close').then(([status]) => status) };
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (text) => {
      command.output += text;
    });
  }
  return command;
}

test('the_router_comes_from_an_es_or_commonjs_module', NODE_ONLY, async (t) => {
  for (const target of ['./default.mjs', 'named.mjs:mail', 'whole.cjs', 'undetected.cjs', 'compiled']) {
    const { jobId, queue } = await client.enqueueJob({ queue: aQueue() });
    const command = start(t, `${target} --log-level warn`, { QUEUE: queue });

    assert.deepEqual((await client.awaitJob(jobId, { timeoutSeconds: 30 })).result, { value: 'done' }, command.output);
    command.child.kill('SIGINT');
    assert.deepEqual([await command.status, command.output], [0, '']);
  }
});

test('a_signal_drains_the_selected_queue_and_ends_a_process_with_open_handles', NODE_ONLY, async (t) => {
  const queue = aQueue();
  const other = await client.enqueueJob({ queue });
  const { jobs } = await client.enqueueJobs({ jobs: [{ queue: `${queue}.wait` }, { queue: `${queue}.wait` }] });
  const command = start(t, `waits.mjs --queue ${queue}.wait --concurrency 2 --label w1 --drain 1m --log-level debug --log-format json`, {
    QUEUE: queue,
  });
  await eventually('two claims', () => command.output.split('was claimed').length === 3);

  command.child.kill('SIGTERM');
  await eventually('draining', () => command.output.includes('worker w1 is stopping; running jobs have 60 s to finish'));
  command.child.kill('SIGUSR2');

  assert.equal(await command.status, 0);
  const entries = command.output
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  for (const { jobId } of jobs) {
    assert.equal((await client.getJob(jobId)).outcome, 'passed');
    const last = entries.filter((entry) => entry.job_id === jobId).at(-1);
    assert.deepEqual([last.level, last.message, typeof last['@timestamp']], ['INFO', `job ${jobId} (${queue}.wait) passed`, 'string']);
  }
  assert.equal((await client.getJob(other.jobId)).attempts, 0);
});

test('a_job_that_outlasts_the_grace_period_is_released', NODE_ONLY, async (t) => {
  const queue = aQueue();
  const { jobId } = await client.enqueueJob({ queue: `${queue}.wait`, payload: { forever: true } });
  const command = start(t, 'waits.mjs --grace 0 --log-level debug', { QUEUE: queue });
  await eventually('the claim', () => command.output.includes('was claimed'));

  command.child.kill('SIGTERM');

  assert.equal(await command.status, 0);
  assert.equal((await client.getJob(jobId)).state, 'queued');
  assert.match(command.output, /Z WARN {2}job \S+ the outcome was discarded/);
});

test('a_handler_that_ignores_the_cancellation_is_awaited_until_another_signal', NODE_ONLY, async (t) => {
  for (const [signal, status, state] of [
    ['SIGUSR2', 0, 'succeeded'],
    ['SIGINT', 70, 'claimed'],
  ] as const) {
    const queue = aQueue();
    const { jobId } = await client.enqueueJob({ queue: `${queue}.wait` });
    const command = start(t, 'waits.mjs --grace 0 --log-level debug', { QUEUE: queue });
    await eventually('the claim', () => command.output.includes('was claimed'));
    command.child.kill('SIGTERM');
    await eventually('the wait', () => command.output.includes(`is waiting for the cancelled handlers of these jobs to return: ${jobId}`));

    command.child.kill(signal);

    assert.deepEqual([await command.status, (await client.getJob(jobId)).state], [status, state]);
    assert.equal(new RegExp(`ERROR job ${jobId}: .* was abandoned`).test(command.output), status !== 0, command.output);
  }
});

test('an_unhandled_rejection_fails_only_the_running_handler_that_caused_it', NODE_ONLY, async (t) => {
  const queue = aQueue();
  const { jobs } = await client.enqueueJobs({ jobs: ['never', 'now', 'later'].map((rejects) => ({ queue, payload: { rejects }, maxAttempts: 1 })) });
  const command = start(t, 'careless.mjs --concurrency 3', { QUEUE: queue });
  await eventually('the late rejection', () => command.output.includes(`ERROR unhandled rejection in the handler of job ${jobs[2].jobId}`));

  command.child.kill('SIGUSR2');

  const ended = await Promise.all(jobs.map(({ jobId }) => client.awaitJob(jobId, { timeoutSeconds: 30 })));
  assert.deepEqual(
    ended.map((job) => job.outcome ?? job.lastError?.message),
    ['passed', 'Error: no route to pg://app:***@db', 'passed'],
  );
  assert.doesNotMatch(command.output, /hunter2/);
});

test('a_step_that_fails_the_job_beside_children_prevents_the_release', NODE_ONLY, async (t) => {
  const { jobId, queue } = await client.enqueueJob({ queue: aQueue() });
  const command = start(t, 'declines.mjs', { QUEUE: queue });

  await eventually('the end of the attempt', () => command.output.includes(jobId));

  assert.deepEqual([(await client.getJob(jobId)).summary, (await client.listJobSteps(jobId)).steps], ['declined', []]);
});

test('a_rejected_token_exits_with_4', NODE_ONLY, async (t) => {
  const { url, seen } = await aStub(t, (_seen, response) => answerJson(response, '{"code":"unauthenticated","detail":"unknown token"}', 401));
  writeFileSync(join(cwd, 'token'), 'from-file\n');

  for (const option of ['', '--token-file token']) {
    const command = start(t, `default.mjs --server ${url} --lease 7 ${option}`, { AGWP_TOKEN: 'from-variable' });
    assert.equal(await command.status, 4);
    assert.match(command.output, /ERROR worker \S+ stopped: AccessRefused: unknown token \(unauthenticated, HTTP 401\)\n$/);
  }

  const [first, second] = seen.map(({ body }) => JSON.parse(body));
  assert.deepEqual([seen[0].authorization, seen[1].authorization, first.lease_seconds], ['Bearer from-variable', 'Bearer from-file', 7]);
  assert.notEqual(first.worker, second.worker);
});

test('no_batching_claims_a_job_only_when_the_previous_one_has_finished', NODE_ONLY, async (t) => {
  const queue = aQueue();
  const { jobs } = await client.enqueueJobs({ jobs: Array.from({ length: 40 }, () => ({ queue })) });
  start(t, 'default.mjs --no-batching', { QUEUE: queue });

  let previousEnd = 0;
  for (const { jobId } of jobs) {
    const { claimedAt, finishedAt } = await client.awaitJob(jobId, { timeoutSeconds: 30 });
    assert.ok(Number(claimedAt) >= previousEnd);
    previousEnd = Number(finishedAt);
  }
});

test('an_invalid_option_module_or_export_exits_with_2', NODE_ONLY, async (t) => {
  for (const [args, message] of [
    ['', 'specify one module, such as ./jobs.js or ./jobs.js:router\n'],
    ['default.mjs --queues q', 'unknown option --queues\n'],
    ['default.mjs --concurrency many', '--concurrency must be an integer 1..1000; got many\n'],
    ['default.mjs --drain 2d', '--drain must be a duration such as 30s or 10m, and at most 1d; got 2d\n'],
    ['default.mjs --log-format xml', '--log-format must be one of text, json; got xml\n'],
    ['default.mjs --token-file none', '--token-file: none is unreadable or empty\n'],
    ['default.mjs --label a|b', 'label must be 1..128 characters of A-Z a-z 0-9 . _ : / @ -, got a|b\n'],
    ['default.mjs --queue other', 'the router has no handler for the queue other; choose from q\n'],
    ['none.js', `cannot find the module ${cwd}/none.js\n`],
    ['throws.mjs', 'cannot load throws.mjs\nError: no database\n'],
    ['named.mjs', 'named.mjs does not export a Router as router or default; use named.mjs:empty or named.mjs:mail\n'],
    ['named.mjs:count', 'named.mjs does not export a Router as count;'],
    ['named.mjs:empty', 'the router of named.mjs has no handlers\n'],
    // The unknown queue ends these commands before any request, even if the server's URL is not checked.
    ['default.mjs --queue other --server http://agwp.invalid', 'the token would be sent unencrypted to http://agwp.invalid; use https, or allow'],
    ['dotenv.mjs --queue other', 'the server must be an http or https URL such as http://127.0.0.1:8080, got from-the-module\n'],
  ]) {
    const command = start(t, args, args.includes('--server') ? { AGWP_TOKEN: 'secret' } : {});
    assert.equal(await command.status, 2, args);
    assert.ok(command.output.includes(message), command.output);
  }
});
