import { decode, describeIssues } from '../decode.js';
import type { PayloadSchema } from '../job-type.js';
import type { EnqueueJobRequest } from '../models/EnqueueJobRequest.js';
import type { Job } from '../models/Job.js';
import type { Step } from '../models/Step.js';
import { strictProblem } from '../round-trip.js';
import { Outcome } from './outcome.js';

const NAME = /^[A-Za-z0-9._:/@-]{1,128}$/;
const CHILDREN_MAX = 1_000;

/** Unwinds a handler whose claim `job.children` has released. It is not a failure: let it propagate. The worker reports nothing in any case. */
export class WaitingForChildren extends Error {
  /** The outcome that a router's middleware receives in place of this error. */
  readonly outcome: Outcome = Outcome.postpone(0);

  constructor() {
    super('the job waits for its children');
    this.name = 'WaitingForChildren';
  }
}

/** @internal */
export type StoredStep = Pick<Step, 'value' | 'wait'>;

/** @internal Stores the steps of one job. */
export interface StepStore {
  find(name: string): Promise<StoredStep | undefined>;
  save(name: string, value: { value: unknown }): Promise<StoredStep>;
  children(name: string, jobs: EnqueueJobRequest[]): Promise<Job[]>;
}

/** @internal The steps of one attempt: unique names, and the encoding of their values. */
export class Steps {
  readonly #store: StepStore;
  readonly #names = new Set<string>();

  constructor(store: StepStore) {
    this.#store = store;
  }

  step(name: string, run: () => unknown, schema: PayloadSchema<unknown> | undefined): Promise<unknown> {
    return this.#using(name, async () => {
      if (typeof run !== 'function') {
        throw new TypeError(`step ${name} requires a function`);
      }
      const step = (await this.#store.find(name)) ?? (await this.#save(name, await run(), schema));
      if (step.wait) {
        throw new TypeError(`an earlier attempt used the step name ${name} for children`);
      }
      const decoded = await decode(schema, step.value?.value);
      if (decoded.issues) {
        throw new TypeError(`the saved step ${name} does not match its schema: ${describeIssues('value', decoded.issues)}`);
      }
      return decoded.value;
    });
  }

  children(name: string, jobs: readonly EnqueueJobRequest[]): Promise<Job[]> {
    return this.#using(name, () => {
      if (!Array.isArray(jobs) || jobs.length > CHILDREN_MAX) {
        throw new TypeError(`the children of step ${name} must be an array of 0..${CHILDREN_MAX} requests`);
      }
      return this.#store.children(name, [...jobs]);
    });
  }

  #save(name: string, value: unknown, schema: PayloadSchema<unknown> | undefined): Promise<StoredStep> {
    const problem = strictProblem('value', schema, value);
    if (problem !== undefined) {
      throw new TypeError(`step ${name} cannot be saved, because its value would not arrive as sent: ${problem}`);
    }
    return this.#store.save(name, { value });
  }

  /** Reserves the name for the rest of the attempt, unless `call` fails. */
  async #using<T>(name: string, call: () => Promise<T>): Promise<T> {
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
