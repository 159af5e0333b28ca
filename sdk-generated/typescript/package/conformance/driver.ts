/** Drives the SDK by lines of JSON, so that one set of tests can hold the SDKs of all languages to the same behaviour. */
import { existsSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { AgwpClient, AgwpError, LostClaim, NoAnswer, Outcome, parseJson, SignalTimeout, WaitingForChildren, Worker, writeJson } from '@agwp/sdk';
import type { ClaimedJob } from '@agwp/sdk';
import type { Command } from './typed-jobs.js';

type Line = { [key: string]: any };

/** The latest claim of each job, and how its handler is told what to do. */
const running = new Map<string, { job: ClaimedJob; obey: (line: Line) => void }>();
const clients = new Map<string, AgwpClient>();
const workers: Worker[] = [];

function tell(event: Line): void {
  process.stdout.write(`${writeJson(event)}\n`);
}

function handle(job: ClaimedJob, start: Line): Promise<Outcome> {
  const scheduled = job.scheduledFor && { scheduled_for_ms: job.scheduledFor.getTime() };
  const claimed = { event: 'claimed', job_id: job.id, attempts: job.attempts, fencing_token: job.fencingToken, ...scheduled };
  if (start['quick'] === true && job.payload['hold'] !== true) {
    tell(claimed);
    return Promise.resolve(Outcome.passed());
  }
  const signal = start['blocking'] === true && start['stubborn'] !== true ? undefined : job.signal;
  return new Promise<Outcome>((resolve, reject) => {
    let stepping = Promise.resolve();
    const obey = (line: Line) => {
      if (line['do'] === 'burn') {
        burn(job, line['until']);
        return;
      }
      if (['step', 'children', 'step_beside_children', 'sleep', 'wait_for_signal'].includes(line['do'])) {
        const waits = (waiting: unknown) => (line['swallow'] === true ? resolve(Outcome.passed()) : reject(waiting));
        stepping = stepping.then(() => step(job, line)).catch(waits);
        return;
      }
      signal?.removeEventListener('abort', stop);
      if (['throw', 'panic'].includes(line['outcome'])) {
        reject(new Error(line['summary'] ?? 'thrown on purpose', { cause: new Error('disk full') }));
        return;
      }
      resolve(outcomeOf(line));
    };
    const stop = async () => {
      // A step that is under way reports its error first.
      await stepping;
      if (job.signal.reason instanceof WaitingForChildren) {
        return;
      }
      tell({ event: 'stopped', job_id: job.id });
      if (start['stubborn'] !== true) {
        reject(job.signal.reason);
      }
    };
    running.set(job.id, { job, obey });
    signal?.addEventListener('abort', stop);
    tell(claimed);
  }).finally(() => running.get(job.id)?.job === job && running.delete(job.id));
}

/** Executes a command that uses a step. Rejects only if the job waits, or the command has `uncaught`. */
async function step(job: ClaimedJob, line: Line): Promise<void> {
  const about = { job_id: job.id, name: line['name'] };
  try {
    if (line['do'] === 'step_beside_children') {
      await startStep(job, line['name'], line['until']);
      await step(job, { ...line, do: 'children', name: 'parts' });
      return;
    }
    if (line['do'] === 'children') {
      const children = await job.children(line['name'], fromWire(line['jobs']));
      tell({ event: 'collected', ...about, children: children.map(({ jobId, state, outcome }) => ({ job_id: jobId, state, outcome })) });
      return;
    }
    if (line['do'] === 'sleep') {
      const { name, until_ms: untilMs, milliseconds } = line;
      await (untilMs === undefined ? job.sleep(name, { seconds: milliseconds / 1000 }) : job.sleepUntil(name, new Date(untilMs)));
      tell({ event: 'slept', ...about });
      return;
    }
    if (line['do'] === 'wait_for_signal') {
      const { Division } = await import('./typed-jobs.js');
      tell({ event: 'signalled', ...about, value: await job.waitForSignal(line['name'], { timeoutSeconds: line['milliseconds'] / 1000 }, Division) });
      return;
    }
    let ran = false;
    const run = () => {
      ran = true;
      return line['nan'] === true ? Number.NaN : line['value'];
    };
    const value = await (line['typed'] ? job.step(line['name'], run, (await import('./typed-jobs.js')).Division) : job.step(line['name'], run));
    tell({ event: 'stepped', ...about, ran, value: value ?? null });
  } catch (error) {
    if (error instanceof WaitingForChildren || line['uncaught'] === true) {
      throw error;
    }
    if (error instanceof SignalTimeout) {
      tell({ event: 'signal_timeout', ...about });
      return;
    }
    tell({ event: 'step_error', ...about, message: error instanceof Error ? error.message : String(error) });
  }
}

/** Resolves when the function of the step has started. The function returns when the file exists. */
function startStep(job: ClaimedJob, name: string, until: string): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const run = async () => {
      resolve(tell({ event: 'step_started', job_id: job.id }));
      while (!existsSync(until)) {
        await sleep(20);
      }
      return 1;
    };
    job.step(name, run).then(resolve, reject);
  });
}

function burn(job: ClaimedJob, until: string): void {
  tell({ event: 'burning', job_id: job.id });
  while (!existsSync(until)) {
    // The event loop is all that a handler has.
  }
}

function outcomeOf(line: Line): Outcome {
  if (line['do'] === 'postpone') {
    return Outcome.postpone(line['delay_seconds']);
  }
  if (line['outcome'] === 'retry') {
    return Outcome.retry('asked_to_retry', line['summary'], line['retry_delay_seconds']);
  }
  const verdict = line['outcome'] === 'failed' ? Outcome.failed(line['summary']) : Outcome.passed(line['summary']);
  return line['attestation'] === undefined ? verdict : verdict.withAttestation('text/plain', new TextEncoder().encode(line['attestation']));
}

function start(line: Line): void {
  const client = clients.get(line['server']) ?? new AgwpClient(line['server']);
  clients.set(line['server'], client);
  const worker = new Worker(client, {
    label: line['label'],
    queues: line['queues'],
    leaseSeconds: line['lease_seconds'],
    waitSeconds: line['wait_seconds'],
    concurrency: line['concurrency'],
    prefetch: line['prefetch'],
    maxPendingReports: line['max_pending_reports'],
    graceSeconds: line['grace_seconds'],
    requireFencing: line['require_fencing'],
    logStackTraces: line['log_stack_traces'],
    maxAbandonedHandlers: line['max_abandoned_handlers'],
    handler: (job) => handle(job, line),
    listener: {
      reported: (job, outcome) => tell({ event: 'reported', job_id: job.jobId, outcome: outcome.verdict }),
      lost: (job, why) => tell({ event: 'lost', job_id: job.jobId, why }),
      released: (job) => tell({ event: 'released', job_id: job.jobId }),
      unknown: (job) => tell({ event: 'unknown', job_id: job.jobId }),
      unavailable: (problem) => {
        console.error(problem.message);
        tell({ event: 'unavailable' });
      },
    },
  });
  workers.push(worker);
  worker.run().then(
    () => tell({ event: 'ended' }),
    (error: Error) => tell({ event: 'ended', error: error.message, type: typeOf(error) }),
  );
  tell({ event: 'started' });
}

function typeOf(error: unknown): string {
  if (error instanceof LostClaim || error instanceof NoAnswer) {
    return error.name;
  }
  return error instanceof AgwpError ? 'Agwp' : error instanceof Error ? error.name : 'Error';
}

/** The fields that hold free-form JSON, whose keys are not converted. */
const FREE_FORM = ['payload', 'result', 'value'];

// An unknown field goes through for the SDK to refuse, and so does one that is known only under its name in TypeScript.
function fromWire(json: any, key = ''): any {
  if (FREE_FORM.includes(key) || typeof json !== 'object' || json === null) {
    return ['run_at', 'start_by', 'created_after', 'created_before', 'saved_at'].includes(key) ? new Date(json) : json;
  }
  if (Array.isArray(json)) {
    return json.map((item) => fromWire(item));
  }
  return Object.fromEntries(
    Object.entries(json).map(([name, value]) => [
      /[A-Z]/.test(name) ? `"${name}"` : name.replace(/_([a-z])/g, (_match, letter: string) => letter.toUpperCase()),
      fromWire(value, name),
    ]),
  );
}

function toWire(value: any, key = ''): any {
  if (FREE_FORM.includes(key) || typeof value !== 'object' || value === null || value instanceof Date) {
    return value;
  }
  if (value instanceof Uint8Array) {
    return Buffer.from(value).toString('base64');
  }
  if (Array.isArray(value)) {
    return value.map((item) => toWire(item));
  }
  return Object.fromEntries(
    Object.entries(value).map(([name, item]) => [name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`), toWire(item, name)]),
  );
}

function perform(client: AgwpClient, line: Line): Promise<unknown> {
  const methods: Line = client;
  const given = line['request'] ?? line['query'];
  return methods[line['operation']](...line['path'], ...(Object.keys(given).length > 0 || line['request'] !== undefined ? [fromWire(given)] : []));
}

async function call(line: Line): Promise<void> {
  const id = line['id'];
  try {
    tell({ event: 'answer', id, body: toWire(await perform(new AgwpClient(line['server'], { token: line['token'] }), line)) });
  } catch (error) {
    if (error instanceof AgwpError) {
      const { code, reason, status, message } = error;
      tell({ event: 'refused', id, type: typeOf(error), code, reason, status, detail: message });
      return;
    }
    tell({ event: 'invalid', id, message: error instanceof Error ? error.message : String(error) });
  }
}

async function close(): Promise<void> {
  clients.clear();
  await Promise.all(workers.splice(0).map((worker) => worker.close()));
}

const lines = createInterface({ input: process.stdin });
lines.on('line', (text) => {
  if (text.trim() === '') {
    return;
  }
  const line = parseJson(text) as Line;
  switch (line['do']) {
    case 'start':
      start(line);
      break;
    case 'finish':
    case 'postpone':
    case 'burn':
    case 'step':
    case 'children':
    case 'step_beside_children':
    case 'sleep':
    case 'wait_for_signal':
      running.get(line['job_id'])?.obey(line);
      break;
    case 'progress':
      running.get(line['job_id'])?.job.progress(line['percent'], line['message']);
      break;
    case 'log':
      running.get(line['job_id'])?.job.log.write(line['text']);
      break;
    case 'close':
      void close().then(() => tell({ event: 'closed' }));
      break;
    case 'clock':
      tell({ event: 'clock', id: line['id'], now_ms: Date.now() });
      break;
    case 'call':
      void call(line);
      break;
    case 'enqueue_sum':
    case 'enqueue_sample':
    case 'enqueue_named':
    case 'send_signal':
    case 'schedule_sum':
    case 'await_job':
    case 'await_result':
    case 'sign':
    case 'verify':
    case 'serve':
      // Loaded on demand, so that the other scenarios do not wait for Zod and OpenTelemetry.
      void import('./typed-jobs.js').then(({ obey }) => obey(line as Command, tell));
      break;
    default:
      console.error(`not understood: ${text}`);
  }
});
lines.on('close', () => {
  void close().then(() => process.exit(0));
});
tell({ event: 'ready' });
