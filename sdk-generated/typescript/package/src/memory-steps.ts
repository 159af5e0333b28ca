import { parseJson, writeJson } from './json.js';
import type { EnqueueJobRequest } from './models/EnqueueJobRequest.js';
import type { Job } from './models/Job.js';
import { checkedMessage } from './requests.js';
import { encodeResult } from './typed-result.js';
import { lostClaim, WaitingForChildren } from './worker/steps.js';
import type { StepStore, StoredStep } from './worker/steps.js';
import type { WakeTime } from './worker/wake-time.js';

/** What happened before the attempt that a `TestJob` simulates. */
export interface TestHistory {
  /** The JSON values that earlier attempts have saved, by step name. */
  steps?: Record<string, unknown>;
  /**
   * By step name, the fields of each finished child, such as `{ result: { lines: 2 } }`. A child has passed unless its fields specify otherwise.
   * For any other name, the job waits.
   */
  children?: Record<string, readonly Partial<Job>[]>;
  /** The value of each signal by name, or undefined for a signal without a value. A wait for any other signal times out immediately. */
  signals?: Record<string, unknown>;
}

/** @internal Stores steps in memory, for tests of handlers. */
export class MemorySteps implements StepStore {
  readonly values: Map<string, unknown>;
  readonly requests = new Map<string, EnqueueJobRequest[]>();
  readonly sleeps = new Map<string, number | Date>();
  readonly #signals: Map<string, Record<string, unknown> | undefined>;
  readonly #results: Map<string, readonly Partial<Job>[]>;
  readonly #jobId: string;
  readonly #stop: AbortController;

  constructor(jobId: string, stop: AbortController, { steps = {}, children = {}, signals = {} }: TestHistory) {
    this.values = new Map(Object.entries(steps).map(([name, value]) => [name, asJson(value)]));
    this.#results = new Map(Object.entries(children));
    this.#signals = new Map(Object.entries(signals).map(([name, value]) => [name, encodeResult(value)]));
    this.#jobId = jobId;
    this.#stop = stop;
  }

  get isWaiting(): boolean {
    return this.#stop.signal.reason instanceof WaitingForChildren;
  }

  async find(name: string): Promise<StoredStep | undefined> {
    this.#requireHeld();
    if (this.#results.has(name)) {
      return { wait: true };
    }
    return this.values.has(name) ? this.#stored(name) : undefined;
  }

  async save(name: string, { value }: { value: unknown }): Promise<StoredStep> {
    this.#requireHeld();
    this.values.set(name, asJson(value));
    return this.#stored(name);
  }

  async children(name: string, jobs: EnqueueJobRequest[]): Promise<Job[] | undefined> {
    this.#requireHeld();
    if (this.values.has(name)) {
      return undefined;
    }
    const requests = jobs.map((job) => checkedMessage('EnqueueJobRequest', job) as EnqueueJobRequest);
    this.requests.set(name, requests);
    if (jobs.length > 0 && !this.#results.has(name)) {
      this.#stop.abort(new WaitingForChildren());
      throw this.#stop.signal.reason;
    }
    const results = this.#results.get(name) ?? [];
    if (results.length !== jobs.length) {
      throw new RangeError(`step ${name} has ${jobs.length} children, but the test supplies ${results.length} results`);
    }
    return requests.map((request, index) => this.#child(request, results[index]));
  }

  async wait(name: string, wake: WakeTime, signal: boolean): Promise<StoredStep | undefined> {
    this.#requireHeld();
    if (this.values.has(name) || this.#results.has(name)) {
      return undefined;
    }
    if (signal) {
      return { wait: false, signal: this.#signals.has(name) ? 'received' : 'timed_out', value: this.#signals.get(name) };
    }
    this.sleeps.set(name, 'until' in wake ? wake.until : wake.durationMilliseconds / 1000);
    return { wait: false };
  }

  onLost(listener: () => void): void {
    this.#stop.signal.addEventListener('abort', listener);
  }

  #requireHeld(): void {
    if (this.#stop.signal.aborted) {
      throw this.isWaiting ? this.#stop.signal.reason : lostClaim('the test called lose()');
    }
  }

  #stored(name: string): StoredStep {
    return { value: { value: this.values.get(name) }, wait: false };
  }

  #child(request: EnqueueJobRequest, result: Partial<Job>): Job {
    const now = new Date();
    const state = result.state ?? 'succeeded';
    const identity = { jobId: crypto.randomUUID(), parentId: this.#jobId, priority: 0, attempts: 1, maxAttempts: 5 };
    const times = { runAt: now, createdAt: now, updatedAt: now, finishedAt: now };
    const end = { state, outcome: state === 'succeeded' ? 'passed' : undefined };
    return { ...identity, ...times, ...end, ...request, payload: asJson(request.payload) as Job['payload'], ...result };
  }
}

function asJson(value: unknown): unknown {
  return value === undefined ? undefined : parseJson(writeJson(value));
}
