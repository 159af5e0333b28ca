import { logError, throttledWarning } from '../warnings.js';
import type { Claim } from './claim.js';
import type { Outcome } from './outcome.js';

const CHECK_INTERVAL_MS = 5_000;

/** Tracks the running handlers. Warns of or abandons those that keep running after their claim is lost. */
export class Watchdog {
  #abandonable: number;
  readonly #warnOccupiesSlot = throttledWarning();
  /** The claims whose handlers are running and not abandoned, each with the function that abandons its handler. */
  readonly #watched = new Map<Claim, () => void>();
  #onIdle: (() => void) | undefined;
  #firstAbandonedId: string | undefined;
  #abandonedCount = 0;

  constructor(maxAbandonedHandlers: number) {
    this.#abandonable = maxAbandonedHandlers;
  }

  /** Resolves with the handler's outcome, or with undefined when the handler is abandoned. `handle` must not reject. */
  watch(claim: Claim, handle: () => Promise<Outcome>): Promise<Outcome | undefined> {
    return new Promise((resolve) => {
      let timer: NodeJS.Timeout | undefined;
      let isAbandoned = false;
      const stillRunning = () => `job ${claim.job.jobId}: the handler is still running after its cancellation (${claim.whyLost})`;
      const unwatch = (outcome: Outcome | undefined) => {
        claim.onLost = undefined;
        clearInterval(timer);
        this.#watched.delete(claim);
        resolve(outcome);
        if (this.#watched.size === 0) {
          this.#onIdle?.();
        }
      };
      const abandon = () => {
        isAbandoned = true;
        this.#abandonable--;
        this.#abandonedCount++;
        this.#firstAbandonedId ??= claim.job.jobId;
        logError(`${stillRunning()}, so it was abandoned and its slot is free`);
        unwatch(undefined);
      };
      const check = () => {
        if (this.#abandonable > 0) {
          abandon();
        } else {
          this.#warnOccupiesSlot(`${stillRunning()} and occupies a slot; set or raise maxAbandonedHandlers to free it`);
        }
      };
      this.#watched.set(claim, abandon);
      claim.onLost = () => {
        // The timer keeps the process alive, as a worker whose slots are all occupied has nothing else that does.
        timer = setInterval(check, CHECK_INTERVAL_MS);
      };
      void handle().then((outcome) => {
        this.#abandonable += isAbandoned ? 1 : 0;
        unwatch(outcome);
      });
    });
  }

  /** The IDs of the jobs whose handlers are running and not abandoned. */
  get runningIds(): string[] {
    return Array.from(this.#watched.keys(), (claim) => claim.job.jobId);
  }

  /** The error with which the worker ends if it has ever abandoned a handler. */
  get failure(): Error | undefined {
    const more = this.#abandonedCount > 1 ? `, and ${this.#abandonedCount - 1} more` : '';
    return this.#firstAbandonedId === undefined ? undefined : new Error(`the worker abandoned the handler of job ${this.#firstAbandonedId}${more}`);
  }

  /** Resolves when every handler has returned or is abandoned. For one caller. */
  async idle(): Promise<void> {
    if (this.#watched.size > 0) {
      await new Promise<void>((resolve) => {
        this.#onIdle = resolve;
      });
    }
  }

  /** Abandons every running handler, and leaves its lease to expire. */
  abandonAll(why: string): void {
    for (const [claim, abandon] of this.#watched) {
      claim.lose(why);
      abandon();
    }
  }
}
