import { AsyncLocalStorage } from 'node:async_hooks';
import { setImmediate as nextTurn } from 'node:timers/promises';

interface RunningStep {
  /** How many calls of `children` the step's own function has pending. Such a step cannot finish before the release. */
  pendingReleases: number;
}

/** The steps whose functions have led to the current code. */
const ENCLOSING = new AsyncLocalStorage<readonly RunningStep[]>();

/** Orders the concurrent calls of one attempt, so that its claim is neither released nor reported while a step is running. */
export class StepGate {
  readonly #running = new Set<RunningStep>();
  readonly #waiters: (() => void)[] = [];
  readonly #admit: (isAfterHandler: boolean) => void;
  #calls = 0;
  #isReleasing = false;
  #isDraining = false;
  #isLost = false;

  /** @param admit throws if a call must not start when its turn comes */
  constructor(admit: (isAfterHandler: boolean) => void) {
    this.#admit = admit;
  }

  /** Runs a step, including its save, when no release is in flight. */
  async step<T>(run: () => Promise<T>): Promise<T> {
    const enclosing = this.#enclosing();
    const step = { pendingReleases: 0 };
    this.#calls++;
    try {
      while (this.#isReleasing) {
        await this.#change();
      }
      this.#admit(this.#isDraining && enclosing.length === 0);
      this.#running.add(step);
      return await ENCLOSING.run([...enclosing, step], run);
    } finally {
      this.#running.delete(step);
      this.#leave();
    }
  }

  /** Runs a call that may release the claim, when no other such call and no step is running. */
  async release<T>(run: () => Promise<T>): Promise<T> {
    const enclosing = this.#enclosing();
    this.#calls++;
    for (const step of enclosing) {
      step.pendingReleases++;
    }
    this.#notify();
    try {
      while (!this.#isLost && (this.#isReleasing || [...this.#running].some((step) => step.pendingReleases === 0))) {
        await this.#change();
        // A step's error must reach the handler first, because nothing is reported after a release.
        await nextTurn();
      }
      this.#admit(this.#isDraining && enclosing.length === 0);
      this.#isReleasing = true;
      return await run().finally(() => {
        this.#isReleasing = false;
      });
    } finally {
      for (const step of enclosing) {
        step.pendingReleases--;
      }
      this.#leave();
    }
  }

  /** Waits for the calls that a handler has left running. */
  async drain(): Promise<void> {
    this.#isDraining = true;
    while (!this.#isLost && this.#calls > 0) {
      await this.#change();
    }
    this.#isDraining = false;
  }

  /** Ends the waits for running steps, which cannot be saved without the claim. */
  lose(): void {
    this.#isLost = true;
    this.#notify();
  }

  #enclosing(): RunningStep[] {
    return ENCLOSING.getStore()?.filter((step) => this.#running.has(step)) ?? [];
  }

  #leave(): void {
    this.#calls--;
    this.#notify();
  }

  #change(): Promise<void> {
    return new Promise((resolve) => this.#waiters.push(resolve));
  }

  #notify(): void {
    for (const wake of this.#waiters.splice(0)) {
      wake();
    }
  }
}
