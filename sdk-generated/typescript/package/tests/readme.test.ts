import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { before, test } from 'node:test';
import { promisify } from 'node:util';
import { aClient, aFolder, aJava, aQueue } from './support.js';

const README = readFileSync('README.md', 'utf8');
// As a new user has them: the examples in a folder of their own, beside the archive that was installed.
const folder = aFolder();
const RUN = 'Deno' in globalThis ? ['run', '--allow-net', '--allow-env', '--allow-read'] : [];
const run = promisify(execFile);
const example = async (name: string, given: string[] = [], more = {}): Promise<string> =>
  (await run(process.execPath, [...RUN, name, ...given], { cwd: folder, env: { ...process.env, ...more } })).stdout;

before(async () => {
  const archive = `agwp-sdk-${JSON.parse(readFileSync('package.json', 'utf8')).version}.tgz`;
  copyFileSync(join('../dist', archive), join(folder, archive));
  writeFileSync(join(folder, 'package.json'), '{}\n');
  await run('sh', ['-ec', /^npm install .*tgz$/m.exec(README)![0]], { cwd: folder, env: { ...process.env, npm_config_offline: 'true' } });
  cpSync(join(folder, 'node_modules/@agwp/sdk/examples'), folder, { recursive: true });
});

test('every_snippet_is_cut_from_a_file_that_a_test_runs', () => {
  // ReadmeInstallTest runs the commands before the quickstart.
  const snippets = [...README.split('## Quickstart')[1].matchAll(/(?:<!-- snippet: \S+\/(\S+)#\S+ -->\n)?```(\w*)\n.*?```/gs)];
  const here = ['quickstart.mjs', 'worker.mjs', 'producer.mjs', 'retry-dead.mjs', 'errors.mjs', 'retries.mjs', 'greet.test.mjs'];
  here.push('jobs.mjs', 'producer.test.mjs', 'signals.mjs');
  const tests = ['calls', 'router', 'attestation', 'file-lease', 'fencing-guard', 'signals'].map((name) => `${name}.test.ts`);
  assert.deepEqual(snippets.map(([, file]) => file).sort(), [...here, 'typed.ts', 'unit.test.mjs', 'page.mjs', 'steps.mjs', ...tests].sort());
});

test('the_package_brings_no_other', () => {
  assert.deepEqual(Object.keys(JSON.parse(readFileSync(join(folder, 'package-lock.json'), 'utf8')).packages), ['', 'node_modules/@agwp/sdk']);
});

test('the_quickstart_prints_what_the_readme_says', async () => {
  assert.equal(await example('quickstart.mjs'), 'Hello, Ada\n');
  assert.match(README, /`Hello, Ada`/);
});

test('the_worker_does_the_job_of_the_producer_and_ends_at_a_signal', async (t) => {
  const worker = spawn(process.execPath, [...RUN, 'worker.mjs'], { cwd: folder, stdio: 'inherit' });
  t.after(() => worker.kill('SIGKILL'));
  const [jobId] = (await example('producer.mjs')).split(' ');
  // An earlier run on this server may have done that one.
  const own = await aClient().enqueueJob({ queue: 'validate', type: 'check-file', payload: { path: 'package.json' } });

  for (const each of [jobId, own.jobId]) {
    assert.equal((await aClient().getJob(each, { waitSeconds: 60 })).outcome, 'passed');
  }
  // After worker.kill() Deno tells the signal in place of the status.
  process.kill(worker.pid!, 'SIGTERM');
  assert.deepEqual(await once(worker, 'exit'), [0, null]);
});

test('the_installed_command_runs_the_example_module', { skip: 'Deno' in globalThis || 'Bun' in globalThis }, async (t) => {
  const args = /`npx agwp-worker (.*?)`/.exec(README)![1].split(' ');
  const worker = spawn(join(folder, 'node_modules/.bin/agwp-worker'), args, { cwd: folder, stdio: 'inherit' });
  t.after(() => worker.kill('SIGKILL'));
  const { jobId } = await aClient().enqueueJob({ queue: 'greetings', type: 'greet', payload: { name: 'Grace' } });

  assert.deepEqual((await aClient().awaitJob(jobId, { timeoutSeconds: 60 })).result, { value: 'Hello, Grace' });
  worker.kill('SIGTERM');
  assert.deepEqual(await once(worker, 'exit'), [0, null]);
});

test('the_typed_example_handles_its_job_and_exits_on_a_signal', async (t) => {
  const program = spawn(process.execPath, [...RUN, 'build/examples/typed.js'], { stdio: ['ignore', 'pipe', 'inherit'] });
  t.after(() => program.kill('SIGKILL'));
  const [jobId] = await once(program.stdout, 'data');

  assert.deepEqual((await aClient().awaitJob(String(jobId).trim(), { timeoutSeconds: 60 })).result, { quotient: 2 });
  process.kill(program.pid!, 'SIGINT');
  assert.deepEqual(await once(program, 'exit'), [0, null]);
});

test('what_is_dead_is_retried', async () => {
  const client = aClient();
  const queue = aQueue();
  const { jobId } = await client.enqueueJob({ queue });
  await client.claimJob({ queues: [queue], worker: 'w1' });
  await client.failJob(jobId, { worker: 'w1', terminal: true });
  assert.equal(await example('retry-dead.mjs', [queue]), `${jobId}\n`);
  assert.equal((await client.getJob(jobId)).state, 'queued');
});

test('errors_are_told_apart_and_a_call_has_tries_of_its_own', async () => {
  const told = await Promise.all([
    example('errors.mjs', ['none']),
    example('errors.mjs', ['none'], { AGWP_SERVER: 'http://127.0.0.1:2' }),
    example('retries.mjs'),
  ]);
  assert.match(told.join(''), /^no such job\nretry later: .*check the URL and that the server is running.*\nqueued\n$/);
});

test('the_test_of_a_handler_passes_and_leaves_no_process_and_no_file', async () => {
  const home = aJava('java');
  const temporary = join(home, 'tmp');
  mkdirSync(temporary);
  const testing = 'Deno' in globalThis ? ['test', '-A', '--no-check'] : 'Bun' in globalThis ? ['test', '--timeout=120000'] : ['--test'];
  // With that variable Node.js takes itself for a part of this run, and tests nothing.
  const { NODE_TEST_CONTEXT: _ours, ...env } = process.env;

  await run(process.execPath, [...testing, './greet.test.mjs', './unit.test.mjs', './producer.test.mjs'], {
    cwd: folder,
    env: { ...env, JAVA_HOME: home, TMPDIR: temporary },
  });

  assert.ok(existsSync(join(home, 'pid')));
  assert.throws(() => process.kill(Number(readFileSync(join(home, 'pid'), 'utf8')), 0), { code: 'ESRCH' });
  assert.deepEqual(readdirSync(temporary), []);
});
