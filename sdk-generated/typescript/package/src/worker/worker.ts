import { Buffer } from 'node:buffer';
import { randomUUID } from 'node:crypto';
import { setMaxListeners } from 'node:events';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { types } from 'node:util';
import { checked, integer } from '../check.js';
import type { Message } from '../check.js';
import { AgwpClient, LenientClient } from '../client.js';
import { AgwpError, isPageOfProxy, mayPass, UnfencedServer } from '../errors.js';
import type { PayloadSchema } from '../job-type.js';
import type { ClaimJobRequest } from '../models/ClaimJobRequest.js';
import type { ClaimJobResponse } from '../models/ClaimJobResponse.js';
import type { EnqueueJobRequest } from '../models/EnqueueJobRequest.js';
import type { Job } from '../models/Job.js';
import { pause, settlesWithin } from '../pause.js';
import { logError, unreachableWarning, warn } from '../warnings.js';
import { outcomeOf } from './attempt.js';
import { Claim } from './claim.js';
import { Heartbeats } from './heartbeats.js';
import { inCharacters, isRetry, TEXT_CHARS_MAX } from './outcome.js';
import type { Outcome } from './outcome.js';
import { Pipeline } from './pipeline.js';
import type { Demand } from './pipeline.js';
import { Reports } from './reports.js';
import type { Report } from './reports.js';
import { Router } from './router.js';
import { ServerSteps } from './server-steps.js';
import { stackTraceOf, wordsOf } from './stack-trace.js';
import { Steps } from './steps.js';
import type { InvalidStepError, StepStore } from './steps.js';
import { wakeAfter, wakeAt } from './wake-time.js';
import { Watchdog } from './watchdog.js';

const LEASE_SECONDS_DEFAULT = 60;
const LEASE_SECONDS_MAX = 86_400;
const WAIT_SECONDS_DEFAULT = 20;
const WAIT_SECONDS_MAX = 60;
/** A worker that does not let the server wait must not keep it busy. */
const EMPTY_CLAIMS_APART_MS_MIN = 100;
const CONCURRENCY_MAX = 1_000;
const PREFETCH_MAX = 1_000;
const PENDING_REPORTS_MAX = 1_000;
const GRACE_SECONDS_DEFAULT = 10;
const GRACE_SECONDS_MAX = 86_400;
const QUEUES_MAX = 32;
const ONE_JOB: Demand = { free: 1, ahead: 0 };
const UNAVAILABLE_PAUSE_MS_MAX = 5_000;
/** A shutdown logs that it is waiting if a cancelled handler takes longer than this to return. */
const QUIET_WAIT_MS = 500;
const RELEASE_WITHIN_MS = 30_000;
/** For reports that are broken off to tell the listener so. */
const TELL_WITHIN_MS = 1_000;
const PERCENT_MAX = 100;
const LABEL = /^[A-Za-z0-9._:/@-]{1,128}$/;
const QUEUE = /^[A-Za-z0-9._:-]{1,128}$/;

/**
 * Works on a job and says how it ended; what it throws ends the attempt as `fail` with the reason `handler_failed`.
 *
 * It runs on the event loop. While it blocks that, a thread sends the heartbeats, but nothing else goes on: ask `job.isLost` between steps.
 */
export type JobHandler = (job: ClaimedJob) => Outcome | Promise<Outcome>;

/** Hears what a Worker does, for logs and progress lines. Be quick; what it throws becomes a process warning. */
export interface WorkerListener {
  /** A job was claimed and its handler begins. */
  claimed?(job: Job): void;
  /** A heartbeat did not get through. It is sent again until the lease has run out. Not of those sent while a handler blocks the event loop. */
  heartbeatFailed?(job: Job, problem: AgwpError): void;
  /** The handler threw; the attempt is about to be reported as failed. Without this method, the worker emits a process warning. */
  handlerFailed?(job: Job, thrown: unknown): void;
  /** The server has taken the outcome: the handler's, or a failure with the reason `invalid_result` or `outcome_refused` if it rejected that. */
  reported?(job: Job, outcome: Outcome): void;
  /** The claim went back unused, since the worker drains, the handler postponed the job, or the job waits for children, a time or a signal. */
  released?(job: Job): void;
  /** The claim was lost or the job timed out, so the handler was stopped and nothing is reported. `why` is in words. */
  lost?(job: Job, why: string): void;
  /** No answer to the outcome, or to the release when there is none, so whether the server has it is not known; the lease will tell. */
  unknown?(job: Job, outcome: Outcome | undefined): void;
  /** The server cannot be reached for a claim; the worker tries again. */
  unavailable?(problem: AgwpError): void;
}

/** What a Worker is made with. */
export interface WorkerOptions {
  /**
   * Names this worker beside others of the same principal, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`; two that run at once need
   * different ones.
   */
  label: string;
  /** The queues to claim from, 1 to 32 names. */
  queues: readonly string[];
  /** Works on each job. */
  handler: JobHandler;
  /** Seconds a claim is held without a heartbeat; one is sent at each third of it. 1..86400. Defaults to 60. */
  leaseSeconds?: number;
  /** Seconds the server holds a claim open while there is no job. 0..60. Defaults to 20. */
  waitSeconds?: number;
  /** How many jobs run at once. 1..1000. Defaults to 1. */
  concurrency?: number;
  /**
   * How many claimed jobs may wait for a free slot. Their leases are renewed, and `close()` releases them. 0..1000. By default the worker
   * claims about 0.1 s of work ahead, or nothing if its handlers are slow, and releases a job that has waited for a second.
   */
  prefetch?: number;
  /**
   * How many outcomes may await the server's acknowledgement without occupying a slot. Their leases are renewed, and `close()` waits for
   * the acknowledgements. The outcome of a last attempt keeps its slot. 0..1000. By default, outcomes free their slots only while the
   * handlers are fast.
   */
  maxPendingReports?: number;
  /** Seconds `close()` lets handlers run before it aborts them. 0..86400. Defaults to 10. */
  graceSeconds?: number;
  /**
   * Works only on servers that say they check fencing tokens: on another the worker hands back what
   * it was given and `run()` rejects with UnfencedServer. Defaults to false: the token is sent anyhow.
   */
  requireFencing?: boolean;
  /** Who hears what the worker does. Defaults to nobody. */
  listener?: WorkerListener;
  /** Whether a handler's error is written to the job's log, with its stack trace and causes. Defaults to true. */
  logStackTraces?: boolean;
  /**
   * How many handlers may keep running without a slot. A handler is abandoned if it is still running 5 seconds after its job timed out or its
   * claim was lost, and `close()` does not wait for it. `run()` then rejects when the worker has closed. 0..1000. Defaults to 0.
   */
  maxAbandonedHandlers?: number;
}

/** The options of a Worker with typed handlers. */
export interface RouterWorkerOptions extends Omit<WorkerOptions, 'queues' | 'handler'> {
  /** Supplies the queues, 1 to 32, and their handlers. */
  router: Router;
}

const OPTIONS: Message<Partial<WorkerOptions & RouterWorkerOptions>> = {
  name: 'the options of Worker',
  fields: Object.keys({
    label: true,
    queues: true,
    handler: true,
    router: true,
    leaseSeconds: true,
    waitSeconds: true,
    concurrency: true,
    prefetch: true,
    maxPendingReports: true,
    graceSeconds: true,
    requireFencing: true,
    listener: true,
    logStackTraces: true,
    maxAbandonedHandlers: true,
  } satisfies Record<keyof WorkerOptions | 'router', true>) as (keyof WorkerOptions)[],
};

/** The log of a job's current attempt. */
export interface LogWriter {
  /**
   * Appends bytes, or a string as UTF-8. It never waits for the network, never throws, and needs no `this`. The worker uploads the output
   * within a second. Output written after the handler has returned or the claim is lost is discarded.
   */
  readonly write: (data: string | Uint8Array) => void;
}

/** What a ClaimedJob needs of its claim. A TestJob supplies it without a server. */
type HeldClaim = Pick<Claim, 'job' | 'fencingToken' | 'signal' | 'signalWasRead' | 'isLost' | 'checkLease' | 'writeLog' | 'progress'>;

/** A job this worker holds. It cannot be copied: give another thread its `payload` or `job`, and make the `Outcome` here, of what comes back. */
export class ClaimedJob {
  readonly #claim: HeldClaim;
  readonly #newStore: () => StepStore;
  #stepsIfUsed: Steps | undefined;

  /** @internal */
  constructor(claim: HeldClaim, newStore: () => StepStore) {
    this.#claim = claim;
    this.#newStore = newStore;
  }

  /** The job as it was when claimed. */
  get job(): Job {
    return this.#claim.job;
  }

  /** The `jobId`. */
  get id(): string {
    return this.#claim.job.jobId;
  }

  /** What to do; the empty object when the producer gave nothing. */
  get payload(): { [key: string]: any } {
    return this.#claim.job.payload ?? {};
  }

  /** Which claim of the job this is, counted from 1. */
  get attempts(): number | bigint {
    return this.#claim.job.attempts;
  }

  /**
   * The fencing token of this claim, 1 to 4294967295: larger than that of every earlier claim of the job. The worker sends it with every
   * call; give it to every store you write to for the job, so that a paused worker cannot write over what its successor wrote.
   */
  get fencingToken(): number | bigint {
    return this.#claim.fencingToken;
  }

  /** The time for which a schedule enqueued the job, which a retry does not change. Undefined for other jobs. */
  get scheduledFor(): Date | undefined {
    return this.#claim.job.scheduledFor;
  }

  /** The log of this attempt, which the worker uploads to the server. */
  get log(): LogWriter {
    return { write: (data) => this.#claim.writeLog(types.isUint8Array(data) ? data : Buffer.from(String(data))) };
  }

  /**
   * Aborted when the handler must stop because the claim is lost, the job times out, the job waits in a step or the worker closes: pass it to
   * whatever the handler awaits. After the grace period, the worker reports a result only if the handler never read this property.
   */
  get signal(): AbortSignal {
    this.#claim.signalWasRead = true;
    return this.#claim.signal;
  }

  /** True once somebody else may work on the job: stop, and touch nothing outside any more. */
  get isLost(): boolean {
    this.#claim.checkLease();
    return this.#claim.isLost;
  }

  /**
   * Says how far the work is; sent with the next heartbeat.
   *
   * @param percent a whole number 0..100
   * @param message for people, at most 4096 characters; without it the last one stays. U+0000 and half a surrogate pair are sent as U+FFFD
   * @throws RangeError when one is out of its range
   */
  progress(percent: number, message?: string): void {
    integer('percent', percent, 0, PERCENT_MAX);
    if (message !== undefined && (typeof message !== 'string' || message.length > TEXT_CHARS_MAX)) {
      throw new RangeError(`message must be a text of at most ${TEXT_CHARS_MAX} characters`);
    }
    // The server would refuse each heartbeat, and the claim would be lost by it.
    this.#claim.progress(percent, message && inCharacters(message));
  }

  /**
   * Calls `run` and saves its value with the job. If an earlier attempt has saved the step, resolves with that value instead.
   *
   * `run` is called again if the attempt ends before the value is saved. If `run` throws, nothing is saved. Transient failures of the server are
   * retried for as long as the claim lasts.
   *
   * @param name unique within the job, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`
   * @param run returns plain JSON of up to 64 KiB, or undefined; may be async
   * @throws InvalidStepError if the value cannot be stored, or would not be restored as it was returned. The job becomes dead
   * @throws TypeError if the name is invalid or was already used in this attempt
   * @throws LostClaim if the claim is lost
   * @throws AgwpError if the server rejects the request for another reason
   */
  step<T>(name: string, run: () => T | PromiseLike<T>): Promise<T>;
  /**
   * A step whose value the schema validates and decodes, like a payload. The value can then contain a `Date`, for example. A saved value that
   * the schema rejects causes an `InvalidStepError`.
   */
  step<Input, Output>(name: string, run: () => Input | PromiseLike<Input>, schema: PayloadSchema<Input, Output>): Promise<Output>;
  step(name: string, run: () => unknown, schema?: PayloadSchema<unknown>): Promise<unknown> {
    return this.#steps.step(name, run, schema);
  }

  /**
   * Enqueues the jobs once, and resolves with them in request order when all have finished, with any outcome.
   *
   * While a child is unfinished, the call releases the claim without using an attempt, and rejects with `WaitingForChildren`. The handler
   * later runs again from its start, so put earlier work in a `step`. The call first waits for steps that are running concurrently.
   * The name and the other errors are as for `step`.
   *
   * @param jobs 0 to 1000 requests, for example from a job type's `request`, without `requestId`, `uniqueKey` or `sequenceKey`
   * @throws InvalidStepError if an earlier attempt enqueued other jobs under this name; their order may differ. The job becomes dead
   */
  children(name: string, jobs: readonly EnqueueJobRequest[]): Promise<Job[]> {
    return this.#steps.children(name, jobs);
  }

  /**
   * Resolves when the duration has passed since the job first made this call. Until then, the call releases the claim and rejects with
   * `WaitingForChildren`, like `children`. The name and the other errors are as for `step`.
   *
   * @param duration `seconds` is rounded up to milliseconds, and a negative value is 0
   * @throws RangeError if `seconds` is missing or exceeds 3,650 days
   */
  async sleep(name: string, duration: { seconds: number }): Promise<void> {
    const { seconds } = checked({ name: 'the duration of sleep', fields: ['seconds'] }, duration);
    return this.#steps.sleep(name, wakeAfter('seconds', seconds));
  }

  /** Like `sleep`, until a time by the database's clock. Only the job's first call with this name sets the time. */
  async sleepUntil(name: string, time: Date): Promise<void> {
    return this.#steps.sleep(name, wakeAt(time));
  }

  /**
   * Resolves when the job has received the signal of this name, and ignores its value. Until then, the call waits like `sleep`, with the
   * same errors.
   *
   * @param options `timeoutSeconds` counts from the job's first call with this name
   * @throws SignalTimeout if the timeout expired first. Every later attempt gets the same error
   */
  waitForSignal(name: string, options: { timeoutSeconds: number }): Promise<void>;
  /**
   * Waits for a signal, and resolves with its value, which the schema decodes like a result.
   *
   * @throws SignalTimeout if the timeout expired first
   * @throws InvalidSignal if the schema rejects the value
   */
  waitForSignal<Output>(name: string, options: { timeoutSeconds: number }, schema: PayloadSchema<unknown, Output>): Promise<Output>;
  async waitForSignal(name: string, options: { timeoutSeconds: number }, schema?: PayloadSchema<unknown>): Promise<unknown> {
    const { timeoutSeconds } = checked({ name: 'the options of waitForSignal', fields: ['timeoutSeconds'] }, options);
    return this.#steps.waitForSignal(name, wakeAfter('timeoutSeconds', timeoutSeconds), schema);
  }

  /** @internal Returns no promise if the handler has used no step. */
  finishSteps(): Promise<InvalidStepError | undefined> | undefined {
    return this.#stepsIfUsed?.finish();
  }

  get #steps(): Steps {
    this.#stepsIfUsed ??= new Steps(this.#newStore());
    return this.#stepsIfUsed;
  }

  /** @internal */
  [Symbol.for('nodejs.util.inspect.custom')](): string {
    return `ClaimedJob { id: '${this.id}', fencingToken: ${this.fencingToken} }`;
  }
}

/**
 * Claims jobs and runs a handler for each, heartbeats meanwhile and reports how it ended.
 *
 * When the server says that a claim is lost, or its lease has run out while the server could not be reached, the handler's signal is
 * aborted and nothing is reported. A worker that is closed claims no more, gives its handlers a grace time, then aborts them and
 * hands their claims back.
 */
export class Worker {
  readonly #client: LenientClient;
  /** Makes the calls of handlers, which receive every error. */
  readonly #stepClient: AgwpClient;
  readonly #label: string;
  readonly #queues: string[];
  readonly #handler: JobHandler;
  readonly #leaseSeconds: number;
  readonly #waitSeconds: number;
  readonly #graceSeconds: number;
  readonly #requireFencing: boolean;
  readonly #listener: WorkerListener;
  readonly #logStackTraces: boolean;
  readonly #watchdog: Watchdog;
  readonly #mask = (text: string) => this.#client.connection.bearer.mask(text);
  readonly #warnUnreachable = unreachableWarning();
  readonly #heartbeats: Heartbeats;
  readonly #reports: Reports;
  readonly #pipeline: Pipeline;
  readonly #closing = new AbortController();
  #wasAnswered = false;
  readonly #ended = new AbortController();
  #claiming: Promise<void> | undefined;
  #closed: Promise<void> | undefined;
  #draining = false;
  #isWaitingForHandlers = false;
  #wake: () => void = () => {};

  /** Creates a worker for the typed handlers of a router. It throws as the other constructor does. */
  constructor(client: AgwpClient, options: RouterWorkerOptions);
  /**
   * @throws TypeError when an option is missing, not known or malformed
   * @throws RangeError when one is out of its range
   */
  constructor(client: AgwpClient, options: WorkerOptions);
  constructor(client: AgwpClient, options: WorkerOptions | RouterWorkerOptions) {
    const given = withoutRouter(checked(OPTIONS, options));
    if (!(client instanceof AgwpClient)) {
      throw new TypeError('a Worker is made with an AgwpClient');
    }
    if (typeof given.label !== 'string' || !LABEL.test(given.label)) {
      throw new TypeError(`label must be 1..128 characters of A-Z a-z 0-9 . _ : / @ -, got ${given.label}`);
    }
    if (!Array.isArray(given.queues) || given.queues.length < 1 || given.queues.length > QUEUES_MAX) {
      throw new TypeError(`queues must be an array of 1..${QUEUES_MAX} names`);
    }
    for (const queue of given.queues as readonly string[]) {
      if (typeof queue !== 'string' || !QUEUE.test(queue)) {
        throw new TypeError(`a queue must be 1..128 characters of A-Z a-z 0-9 . _ : -, got ${queue}`);
      }
    }
    if (typeof given.handler !== 'function') {
      throw new TypeError('handler must be a function of a ClaimedJob');
    }
    this.#client = new LenientClient(client);
    this.#stepClient = client;
    this.#label = given.label;
    this.#queues = [...given.queues];
    this.#handler = given.handler;
    this.#leaseSeconds = integer('leaseSeconds', given.leaseSeconds ?? LEASE_SECONDS_DEFAULT, 1, LEASE_SECONDS_MAX);
    this.#waitSeconds = integer('waitSeconds', given.waitSeconds ?? WAIT_SECONDS_DEFAULT, 0, WAIT_SECONDS_MAX);
    const concurrency = integer('concurrency', given.concurrency ?? 1, 1, CONCURRENCY_MAX);
    this.#graceSeconds = given.graceSeconds ?? GRACE_SECONDS_DEFAULT;
    if (!(this.#graceSeconds >= 0 && this.#graceSeconds <= GRACE_SECONDS_MAX)) {
      throw new RangeError(`graceSeconds must be 0..${GRACE_SECONDS_MAX}, got ${this.#graceSeconds}`);
    }
    this.#requireFencing = given.requireFencing ?? false;
    this.#listener = given.listener ?? {};
    this.#logStackTraces = given.logStackTraces ?? true;
    this.#watchdog = new Watchdog(integer('maxAbandonedHandlers', given.maxAbandonedHandlers ?? 0, 0, CONCURRENCY_MAX));
    this.#pipeline = new Pipeline(
      {
        concurrency,
        prefetch: optionalSize('prefetch', given.prefetch, PREFETCH_MAX),
        maxPendingReports: optionalSize('maxPendingReports', given.maxPendingReports, PENDING_REPORTS_MAX),
      },
      {
        execute: (claim) => this.#execute(claim),
        report: (claim, outcome, claimNext) => this.#report(claim, outcome, claimNext),
        release: (claim) => this.#release(claim),
        onDemand: () => this.#wake(),
      },
    );
    this.#heartbeats = new Heartbeats(this.#client, this.#leaseSeconds, (claim, problem) => {
      this.#warnUnreachable(problem);
      this.#hear(() => this.#listener.heartbeatFailed?.(claim.job, problem));
    });
    this.#reports = new Reports(this.#client, this.#leaseSeconds, this.#ended.signal);
    // Every report that runs listens to them.
    setMaxListeners(0, this.#ended.signal, this.#closing.signal);
  }

  /**
   * Claims and works until `close()`; resolves when the last handler is done. A worker runs once. It also logs the error that stops it.
   *
   * @throws UnfencedServer see `requireFencing`
   * @throws AgwpError when the server refuses the claim for good, for example an argument out of its range
   * @throws Error after the shutdown, if the worker has abandoned a handler
   */
  async run(): Promise<void> {
    if (this.#claiming !== undefined) {
      throw new Error('a worker runs once; make another');
    }
    this.#claiming = this.#claimWhileOpen();
    try {
      await this.#claiming;
      await this.close();
      if (this.#watchdog.failure !== undefined) {
        throw this.#watchdog.failure;
      }
    } catch (error) {
      const status = error instanceof AgwpError ? ` (${error.code}, HTTP ${error.status})` : '';
      logError(this.#mask(`worker ${this.#label} stopped: ${wordsOf(error)}${status}`));
      // A warning is emitted asynchronously, and the caller may exit.
      await Promise.all([this.close(), nextTurn()]);
      throw error;
    }
  }

  /**
   * Runs the worker until SIGTERM, SIGINT or `close()`, and resolves when it has shut down gracefully. Rejects with a fatal error as `run()` does.
   * Further signals are ignored until the worker logs that it is waiting for cancelled handlers. A signal then abandons those handlers.
   */
  async runUntilSignal(): Promise<void> {
    const close = () => (this.#isWaitingForHandlers ? this.#watchdog.abandonAll('the worker received another signal') : void this.close());
    process.on('SIGTERM', close).on('SIGINT', close);
    try {
      await this.run();
    } finally {
      process.off('SIGTERM', close).off('SIGINT', close);
    }
  }

  /**
   * Claims no more; waits for running handlers for the grace time, then aborts their signals and hands their claims back. Resolves when
   * that is done. The worker waits without a limit for a handler that ignores its signal, and renews its lease. An outcome that
   * is unacknowledged 30 seconds after the last handler has returned reaches the listener as `unknown`.
   * A handler may call it but not await it, which would be to wait for itself.
   */
  close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  async #close(): Promise<void> {
    this.#closing.abort();
    this.#pipeline.close();
    this.#wake();
    const done = Promise.allSettled([this.#claiming]).then(() => this.#pipeline.idle());
    if (!(await settlesWithin(this.#graceSeconds * 1000, done))) {
      this.#draining = true;
      for (const claim of this.#pipeline.held) {
        claim.cancel('the worker closes');
      }
      await this.#waitForHandlers();
      await settlesWithin(RELEASE_WITHIN_MS, done);
    }
    this.#ended.abort();
    for (const claim of this.#pipeline.held) {
      claim.lose('the worker closed');
      claim.end();
    }
    this.#heartbeats.standIn.close();
    await settlesWithin(TELL_WITHIN_MS, done);
  }

  async #waitForHandlers(): Promise<void> {
    const idle = this.#watchdog.idle();
    if (!(await settlesWithin(QUIET_WAIT_MS, idle))) {
      this.#isWaitingForHandlers = true;
      warn(`worker ${this.#label} is waiting for the cancelled handlers of these jobs to return: ${this.#watchdog.runningIds.join(', ')}`);
      await idle;
    }
  }

  async #claimWhileOpen(): Promise<void> {
    while (!this.#closing.signal.aborted) {
      const demand = this.#pipeline.demand;
      if (demand === undefined) {
        await new Promise<void>((resolve) => {
          this.#wake = () => {
            this.#wake = () => {};
            resolve();
          };
        });
        // One request claims for all the slots that become free in this turn of the event loop.
        await nextTurn();
        continue;
      }
      const sentMs = performance.now();
      const claims = await this.#claims(this.#request(randomUUID(), this.#waitSeconds, demand), sentMs);
      this.#pipeline.add(claims, demand);
      if (claims.length === 0 && demand.free > 0) {
        await pause(Math.max(0, sentMs + EMPTY_CLAIMS_APART_MS_MIN - performance.now()), this.#closing.signal);
      }
    }
  }

  #request(requestId: string | undefined, waitSeconds: number, { free, ahead }: Demand): ClaimJobRequest {
    return {
      queues: this.#queues,
      worker: this.#label,
      leaseSeconds: this.#leaseSeconds,
      waitSeconds: free > 0 ? waitSeconds : 0,
      maxJobs: free || undefined,
      maxJobsAhead: ahead || undefined,
      requestId,
    };
  }

  /**
   * Repeats one claim request until it is answered: an answer that was lost must not strand the jobs in it.
   *
   * @param sentMs when the jobs may have been given first
   */
  async #claims(request: ClaimJobRequest, sentMs: number): Promise<Claim[]> {
    const signal = this.#closing.signal;
    while (!signal.aborted) {
      let answer: ClaimJobResponse;
      try {
        answer = await this.#client.claimJob(request, { signal });
      } catch (problem) {
        if (signal.aborted) {
          break;
        }
        // A proxy has no route while its servers are replaced; before the first answer the URL is more likely wrong.
        if (!(problem instanceof AgwpError && ((this.#wasAnswered && isPageOfProxy(problem)) || mayPass(problem)))) {
          throw problem;
        }
        this.#warnUnreachable(problem);
        this.#hear(() => this.#listener.unavailable?.(problem));
        await pause(problem.retryAfterMs + Math.random() * UNAVAILABLE_PAUSE_MS_MAX, signal);
        continue;
      }
      this.#wasAnswered = true;
      const late = this.#isLate(sentMs, request.waitSeconds ?? 0);
      const claims = this.#heartbeats.standIn.inOneMessage(() => answer.jobs.map((job) => this.#held(job, late)));
      if (this.#requireFencing && answer.fencingEnforced !== true) {
        this.#pipeline.release(claims);
        throw new UnfencedServer();
      }
      return claims;
    }
    await this.#takeBack(request);
    return [];
  }

  // The claim that was broken off may have been given jobs. Asked again under its id the server names them.
  async #takeBack(request: ClaimJobRequest): Promise<void> {
    try {
      const { jobs } = await this.#client.claimJob(this.#request(request.requestId, 0, ONE_JOB), { signal: this.#ended.signal });
      this.#pipeline.release(jobs.map((job) => this.#held(job, false)));
    } catch (unreachable) {
      // Their leases will run out: all that can be done without the server.
      if (!(unreachable instanceof AgwpError)) {
        throw unreachable;
      }
    }
  }

  #isLate(sentMs: number, waitSeconds: number): boolean {
    // A job may be given at the start of a wait as well as at its end, so no wait excuses more than half of the lease.
    return performance.now() - sentMs > Math.min(waitSeconds + this.#leaseSeconds / 3, this.#leaseSeconds / 2) * 1000;
  }

  #held(job: Job, late: boolean): Claim {
    return new Claim(this.#heartbeats, job, this.#label, late);
  }

  async #execute(claim: Claim): Promise<Outcome | undefined> {
    this.#hear(() => this.#listener.claimed?.(claim.job));
    const startedMs = performance.now();
    const outcome = await this.#watchdog.watch(claim, () => this.#outcome(claim));
    this.#pipeline.window.record(performance.now() - startedMs);
    if (outcome === undefined) {
      // The handler is still running, so the job's concurrency key is not freed.
      this.#hear(() => this.#listener.lost?.(claim.job, claim.whyLost));
      return undefined;
    }
    if (!claim.beginEnd()) {
      await this.#endUnreported(claim);
      return undefined;
    }
    if (this.#draining && (isRetry(outcome) || claim.signalWasRead)) {
      if (!isRetry(outcome)) {
        warn(
          `job ${claim.job.jobId}: the outcome was discarded, because the handler may have stopped early for the shutdown; the job will run again`,
        );
      }
      await this.#release(claim);
      return undefined;
    }
    if (outcome.postponeSeconds !== undefined) {
      await this.#release(claim, outcome.postponeSeconds);
      return undefined;
    }
    await claim.log?.close();
    return outcome;
  }

  async #report(claim: Claim, outcome: Outcome, claimsNext: boolean): Promise<Claim | undefined> {
    const requestId = claimsNext ? randomUUID() : undefined;
    const claimNext = requestId === undefined ? undefined : { queues: this.#queues, leaseSeconds: this.#leaseSeconds, requestId };
    const sentMs = performance.now();
    const report: Report = await this.#reports.report(claim, outcome, claimNext).catch(() => ({ result: 'unknown' }));
    if (report.result === 'taken') {
      this.#hear(() => this.#listener.reported?.(claim.job, report.instead ?? outcome));
    } else if (report.result === 'lost') {
      this.#hear(() => this.#listener.lost?.(claim.job, 'the server refused its outcome: the claim was lost before'));
    } else {
      this.#hear(() => this.#listener.unknown?.(claim.job, report.instead ?? outcome));
    }
    return requestId === undefined ? undefined : this.#given(requestId, report.answer, sentMs);
  }

  /** When nobody heard the answer to a report the job is asked for under the same id, which claims one if the report did not. */
  async #given(requestId: string, answer: Job | undefined, sentMs: number): Promise<Claim | undefined> {
    if (answer === undefined) {
      // Refused claims are what the next one of run() will hear too.
      const [given] = await this.#claims(this.#request(requestId, 0, ONE_JOB), sentMs).catch(() => []);
      return given;
    }
    // Every server that returns a next job checks fencing tokens, so requireFencing needs no check here.
    return answer.nextJob === undefined ? undefined : this.#held(answer.nextJob, this.#isLate(sentMs, 0));
  }

  #outcome(claim: Claim): Promise<Outcome> {
    return outcomeOf(
      (job) => this.#handler(job),
      new ClaimedJob(claim, () => new ServerSteps(this.#stepClient, claim)),
      (thrown) => {
        if (!claim.signal.aborted) {
          this.#handlerFailed(claim, thrown);
        }
      },
      this.#mask,
    );
  }

  #handlerFailed(claim: Claim, thrown: unknown): void {
    const trace = this.#mask(stackTraceOf(thrown));
    if (this.#logStackTraces) {
      claim.writeLog(Buffer.from(`\nThe handler failed:\n${trace}\n`));
    }
    if (this.#listener.handlerFailed === undefined) {
      warn(`job ${claim.job.jobId}: the handler failed`, trace);
    }
    this.#hear(() => this.#listener.handlerFailed?.(claim.job, thrown));
  }

  async #endUnreported(claim: Claim): Promise<void> {
    if (claim.isReleased) {
      this.#hear(() => this.#listener.released?.(claim.job));
      return;
    }
    this.#hear(() => this.#listener.lost?.(claim.job, claim.whyLost));
    if (claim.wasCancelled && claim.job.concurrencyKey !== undefined) {
      await this.#reports.freeKey(claim);
    }
  }

  async #release(claim: Claim, delaySeconds?: number): Promise<void> {
    if (!claim.beginEnd()) {
      await this.#endUnreported(claim);
      return;
    }
    await claim.log?.close();
    const { result }: Report = await this.#reports.release(claim, delaySeconds).catch((error) => {
      warn(`job ${claim.job.jobId}: the server rejected its release: ${wordsOf(error)}`);
      return { result: 'unknown' };
    });
    if (result === 'taken') {
      this.#hear(() => this.#listener.released?.(claim.job));
    } else if (result === 'lost') {
      this.#hear(() => this.#listener.lost?.(claim.job, 'the server refused the release: the claim was lost before'));
    } else {
      this.#hear(() => this.#listener.unknown?.(claim.job, undefined));
    }
  }

  /** A listener may be `async`, whatever its type says. */
  #hear(tell: () => unknown): void {
    const warnOf = (thrown: unknown) => warn(this.#mask(`a listener of the worker ${this.#label} threw: ${wordsOf(thrown)}`));
    try {
      const returned = tell();
      if (typeof returned === 'object') {
        Promise.resolve(returned).catch(warnOf);
      }
    } catch (thrown) {
      warnOf(thrown);
    }
  }
}

function optionalSize(name: string, value: number | null | undefined, max: number): number | undefined {
  return value === undefined || value === null ? undefined : integer(name, value, 0, max);
}

function withoutRouter({ router, ...options }: Partial<WorkerOptions & RouterWorkerOptions>): WorkerOptions {
  if (router === undefined) {
    return options as WorkerOptions;
  }
  if (!(router instanceof Router) || router.queues.length < 1 || router.queues.length > QUEUES_MAX) {
    throw new TypeError(`router must be a Router with handlers for 1..${QUEUES_MAX} queues`);
  }
  if (options.queues !== undefined || options.handler !== undefined) {
    throw new TypeError('specify either router, or queues and handler');
  }
  return { ...options, queues: router.queues, handler: router.handler } as WorkerOptions;
}
