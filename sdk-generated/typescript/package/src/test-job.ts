import { fail } from 'node:assert';
import { Buffer } from 'node:buffer';
import { checked } from './check.js';
import { parseJson, writeJson } from './json.js';
import { MemorySteps } from './memory-steps.js';
import type { TestHistory } from './memory-steps.js';
import type { EnqueueJobRequest } from './models/EnqueueJobRequest.js';
import type { Job } from './models/Job.js';
import { defaultAttempts, jsonViolation, textViolation } from './server-limits.js';
import { SHAPES } from './shapes.js';
import { warn } from './warnings.js';
import { outcomeOf } from './worker/attempt.js';
import { Outcome, TEXT_CHARS_MAX } from './worker/outcome.js';
import { LENIENT_JOBS, Router } from './worker/router.js';
import { ClaimedJob } from './worker/worker.js';
import type { JobHandler } from './worker/worker.js';

/** What a handler did with a {@link TestJob}. */
export interface TestRun {
  /** The outcome that a worker would report. After an ordinary error, it is a retry with the reason `handler_failed`. */
  outcome: Outcome;
  /** The job's log, decoded as UTF-8. */
  log: string;
  /** What the handler threw, if anything. */
  error: unknown;
  /** The handler's calls of `job.progress`, in order. */
  progress: { percent: number; message: string | undefined }[];
}

class TestClaim {
  readonly stop = new AbortController();
  readonly signal = this.stop.signal;
  readonly chunks: Uint8Array[] = [];
  readonly updates: TestRun['progress'] = [];
  readonly fencingToken: number | bigint;
  signalWasRead = false;

  constructor(readonly job: Job) {
    this.fencingToken = job.attempts;
  }

  get isLost(): boolean {
    return this.signal.aborted;
  }

  checkLease(): void {}

  writeLog(data: Uint8Array): void {
    if (!this.isLost) {
      this.chunks.push(Buffer.from(data));
    }
  }

  progress(percent: number, message: string | undefined): void {
    this.updates.push({ percent, message });
  }
}

/** A claimed job for unit tests, which needs no server. */
export class TestJob extends ClaimedJob {
  readonly #claim: TestClaim;
  readonly #store: MemorySteps;

  /**
   * @param fields a job type's `request(payload)`, or any fields of a `Job`. `attempts` is also the fencing token, and defaults to 1. The
   *   payload is converted to JSON and back, as a server would
   * @param history the saved steps, finished children and signals that the handler finds
   * @throws TypeError if a field is unknown, or JSON cannot represent the payload
   */
  constructor(fields: Partial<Job> = {}, history: TestHistory = {}) {
    const given = checked({ name: 'TestJob', fields: Object.keys(SHAPES.Job) as (keyof Job)[] }, fields);
    const now = new Date();
    const times = { runAt: now, createdAt: now, updatedAt: now, claimedAt: now };
    const maxAttempts = defaultAttempts(given.sequenceKey, given.sequenceMode);
    const defaults = { jobId: 'test-job', queue: 'test', state: 'claimed', priority: 0, attempts: 1, maxAttempts, claimedBy: 'local|test' };
    const claim = new TestClaim({ ...defaults, ...times, ...given, payload: parseJson(writeJson(given.payload ?? {})) as Job['payload'] });
    const store = new MemorySteps(claim.job.jobId, claim.stop, checked({ name: 'TestHistory', fields: ['steps', 'children', 'signals'] }, history));
    super(claim, () => store);
    this.#claim = claim;
    this.#store = store;
  }

  /** The JSON value of each saved step, by name. Pass it as `steps` to another TestJob to resume the job. */
  get savedSteps(): Record<string, unknown> {
    return Object.fromEntries(this.#store.values);
  }

  /** The requests of each call of `children`, by name. */
  get enqueuedChildren(): Record<string, EnqueueJobRequest[]> {
    return Object.fromEntries(this.#store.requests);
  }

  /** The sleeps that were skipped, by name: the seconds of `sleep`, or the time of `sleepUntil`. */
  get sleeps(): Record<string, number | Date> {
    return Object.fromEntries(this.#store.sleeps);
  }

  /** Whether the job waits for children. The outcome of `run` is then `Outcome.postpone(0)`. */
  get isWaiting(): boolean {
    return this.#store.isWaiting;
  }

  /**
   * Runs a router with its middleware, or an untyped handler, on this job.
   *
   * @throws AssertionError if the server would reject the payload, summary or message, for example for U+0000. With `strict: false`, here or in
   *   the handler's job type, that causes a warning instead
   */
  async run(handler: Router | JobHandler, options: { strict?: boolean } = {}): Promise<TestRun> {
    const { strict } = checked({ name: 'the options of run', fields: ['strict'] }, options);
    let error: unknown;
    const returned = await outcomeOf(handler instanceof Router ? handler.handler : handler, this, (thrown) => {
      error = this.isWaiting ? undefined : thrown;
    });
    // A worker ignores whatever the handler does after the release.
    const outcome = this.isWaiting ? Outcome.postpone(0) : returned;
    const problem = jsonViolation('payload', this.payload) ?? textViolation('the summary or message', outcome.text ?? '', TEXT_CHARS_MAX);
    if (problem !== undefined) {
      ((strict ?? !LENIENT_JOBS.has(this)) ? fail : warn)(`the server would reject the job: ${problem}`);
    }
    return { outcome, error, log: Buffer.concat(this.#claim.chunks).toString(), progress: [...this.#claim.updates] };
  }

  /** Simulates a lost claim: aborts `signal`, sets `isLost` and discards further log output. */
  lose(): void {
    this.#claim.stop.abort(new Error('the claim is lost'));
  }
}
