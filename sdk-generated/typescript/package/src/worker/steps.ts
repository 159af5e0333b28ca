import { decode, describeIssues } from '../decode.js';
import { AgwpError, LostClaim, mayPass } from '../errors.js';
import type { PayloadSchema } from '../job-type.js';
import type { EnqueueJobRequest } from '../models/EnqueueJobRequest.js';
import type { Job } from '../models/Job.js';
import type { Step } from '../models/Step.js';
import { strictProblem } from '../round-trip.js';
import { jsonViolation } from '../server-limits.js';
import { decodeSignal, InvalidSignal, SignalTimeout } from '../signals.js';
import { matchChildren } from './match-children.js';
import { Outcome } from './outcome.js';
import { StepGate } from './step-gate.js';
import type { WakeTime } from './wake-time.js';

const NAME = /^[A-Za-z0-9._:/@-]{1,128}$/;
const CHILDREN_MAX = 1_000;
const VALUE_BYTES_MAX = 64 * 1024;
const REJECTED_CONTENT_STATUSES = [400, 413];

/**
 * Unwinds a handler whose claim `children`, `sleep`, `sleepUntil` or `waitForSignal` has released. It is not a failure: let it propagate. The
 * worker reports nothing in any case.
 */
export class WaitingForChildren extends Error {
  /** The outcome that a router's middleware receives in place of this error. */
  readonly outcome: Outcome = Outcome.postpone(0);

  constructor() {
    super('the job waits for its children, a time or a signal');
    this.name = 'WaitingForChildren';
  }
}

/**
 * A step cannot be saved or replayed, so the job becomes dead without a retry. Catching this error does not change that: later calls of `step` and
 * `children` throw it again, and the handler's outcome is ignored.
 */
export class InvalidStepError extends TypeError {
  /** The reason in the job's `lastError`. */
  readonly reason: 'invalid_step' | 'children_mismatch';

  constructor(message: string, reason: 'invalid_step' | 'children_mismatch' = 'invalid_step') {
    super(message);
    this.name = 'InvalidStepError';
    this.reason = reason;
  }
}

/** @internal The error of a step whose claim is already known to be lost. */
export function lostClaim(why: string): LostClaim {
  return new LostClaim({ status: 0, code: 'not_found', detail: `the claim is lost: ${why}`, fieldErrors: [] });
}

function checkSchema(name: string, schema: PayloadSchema<unknown> | undefined): void {
  if (schema !== undefined && typeof schema?.['~standard']?.validate !== 'function') {
    throw new TypeError(`the schema of step ${name} must implement Standard Schema`);
  }
}

/** @internal */
export type StoredStep = Pick<Step, 'value' | 'wait' | 'wakeAt' | 'signal'>;

/** @internal Stores the steps of one job. */
export interface StepStore {
  find(name: string): Promise<StoredStep | undefined>;
  save(name: string, value: { value: unknown }): Promise<StoredStep>;
  /** Resolves with undefined if the name belongs to another kind of step. */
  children(name: string, jobs: EnqueueJobRequest[]): Promise<Job[] | undefined>;
  /** Resolves when the sleep or the wait for a signal has ended, or with undefined if the name belongs to another kind of step. */
  wait(name: string, wake: WakeTime, signal: boolean): Promise<StoredStep | undefined>;
  /** Sets the function to call when the claim is lost or released. */
  onLost(listener: () => void): void;
}

/** @internal The steps of one attempt: unique names, the encoding of their values, and the errors that make the job dead. */
export class Steps {
  readonly #store: StepStore;
  readonly #names = new Set<string>();
  readonly #gate = new StepGate((isAfterHandler) => this.#admit(isAfterHandler));
  #invalid: InvalidStepError | undefined;

  constructor(store: StepStore) {
    this.#store = store;
    store.onLost(() => this.#gate.lose());
  }

  step(name: string, run: () => unknown, schema: PayloadSchema<unknown> | undefined): Promise<unknown> {
    return this.#using(name, () => {
      if (typeof run !== 'function') {
        throw new TypeError(`step ${name} requires a function`);
      }
      checkSchema(name, schema);
      return this.#gate.step(() => this.#replayOrRun(name, run, schema));
    });
  }

  children(name: string, jobs: readonly EnqueueJobRequest[]): Promise<Job[]> {
    return this.#using(name, () => {
      if (!Array.isArray(jobs) || jobs.length > CHILDREN_MAX) {
        throw new TypeError(`the children of step ${name} must be an array of 0..${CHILDREN_MAX} requests`);
      }
      const requests = [...jobs];
      return this.#gate.release(() => this.#collect(name, requests));
    });
  }

  async sleep(name: string, wake: WakeTime): Promise<void> {
    await this.#wait(name, wake, false);
  }

  async waitForSignal(name: string, timeout: WakeTime, schema: PayloadSchema<unknown> | undefined): Promise<unknown> {
    checkSchema(name, schema);
    // The name stays reserved after either error, because another wait would have the same result.
    const step = await this.#wait(name, timeout, true);
    if (step.signal !== 'received') {
      throw new SignalTimeout(`the signal ${name} did not arrive before its timeout`);
    }
    const decoded = schema && (await decodeSignal(schema, step.value));
    if (decoded?.issues) {
      throw new InvalidSignal(`the signal ${name} does not decode: ${describeIssues('value', decoded.issues)}`);
    }
    return decoded?.value;
  }

  /** Waits for the steps that the handler has left running. Resolves with the error that makes the job dead, if there is one. */
  async finish(): Promise<InvalidStepError | undefined> {
    await this.#gate.drain();
    return this.#invalid;
  }

  async #replayOrRun(name: string, run: () => unknown, schema: PayloadSchema<unknown> | undefined): Promise<unknown> {
    const step = (await this.#store.find(name)) ?? (await this.#save(name, await run(), schema));
    if (step.wakeAt !== undefined) {
      throw this.#invalidate(`an earlier attempt used the step name ${name} for a sleep or a signal`);
    }
    if (step.wait) {
      throw this.#invalidate(`an earlier attempt used the step name ${name} for children`);
    }
    const decoded = await decode(schema, step.value?.value);
    if (decoded.issues) {
      throw this.#invalidate(`the saved step ${name} does not match its schema: ${describeIssues('value', decoded.issues)}`);
    }
    return decoded.value;
  }

  async #save(name: string, value: unknown, schema: PayloadSchema<unknown> | undefined): Promise<StoredStep> {
    const change = strictProblem('value', schema, value);
    if (change !== undefined) {
      throw this.#invalidate(`step ${name} cannot be saved, because its value would not arrive as sent: ${change}`);
    }
    const violation = jsonViolation('step', { value }, VALUE_BYTES_MAX);
    if (violation !== undefined) {
      throw this.#invalidate(`step ${name} cannot be saved: ${violation}`);
    }
    return this.#saving(name, this.#store.save(name, { value }));
  }

  #wait(name: string, wake: WakeTime, signal: boolean): Promise<StoredStep> {
    return this.#using(name, () =>
      this.#gate.release(async () => {
        const step = await this.#saving(name, this.#store.wait(name, wake, signal));
        if (step === undefined) {
          throw this.#invalidate(`an earlier attempt used the step name ${name} for another kind of step`);
        }
        return step;
      }),
    );
  }

  /** Makes the job dead if the server rejects the content of the step. */
  async #saving<T>(name: string, call: Promise<T>): Promise<T> {
    try {
      return await call;
    } catch (error) {
      const isRejected = error instanceof AgwpError && REJECTED_CONTENT_STATUSES.includes(error.status) && !mayPass(error);
      throw isRejected ? this.#invalidate(`step ${name} cannot be saved: ${(error as Error).message}`) : error;
    }
  }

  async #collect(name: string, requests: EnqueueJobRequest[]): Promise<Job[]> {
    const stored = await this.#store.children(name, requests);
    if (stored === undefined) {
      throw this.#invalidate(`an earlier attempt used the step name ${name} for a value, a sleep or a signal`);
    }
    const matched = matchChildren(requests, stored);
    if (typeof matched === 'string') {
      const message = `the children of step ${name} differ from the stored ones: ${matched}; compute values that vary in a step`;
      throw this.#invalidate(message, 'children_mismatch');
    }
    return matched;
  }

  #invalidate(message: string, reason?: InvalidStepError['reason']): InvalidStepError {
    this.#invalid ??= new InvalidStepError(message, reason);
    return this.#invalid;
  }

  #admit(isAfterHandler: boolean): void {
    if (this.#invalid !== undefined || isAfterHandler) {
      throw this.#invalid ?? lostClaim('its handler has returned');
    }
  }

  /** Reserves the name for the rest of the attempt, unless `call` fails. */
  async #using<T>(name: string, call: () => Promise<T>): Promise<T> {
    this.#admit(false);
    if (typeof name !== 'string' || !NAME.test(name)) {
      throw new TypeError(`a step name must be 1..128 characters of A-Z a-z 0-9 . _ : / @ -, got ${name}`);
    }
    if (this.#names.has(name)) {
      throw new TypeError(`the step name ${name} was already used in this attempt; in a loop, add the index to the name`);
    }
    this.#names.add(name);
    try {
      return await call();
    } catch (error) {
      this.#names.delete(name);
      throw error;
    }
  }
}
