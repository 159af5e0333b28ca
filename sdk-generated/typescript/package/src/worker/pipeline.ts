import type { Claim } from './claim.js';
import { snapshot } from './outcome.js';
import type { Outcome } from './outcome.js';
import { Semaphore } from './semaphore.js';
import { AdaptiveWindow, WINDOW_MAX } from './window.js';

const CONCURRENT_RELEASES = 16;
/** How long handlers may start back to back before the event loop gets a turn for reports, heartbeats and signals. */
const SLICE_MS = 10;
/** Bounds the waiting jobs and the pending reports together, in multiples of the window. */
const WINDOWS_HELD = 3;
/** How long a job waits for a slot before a worker with an adaptive prefetch releases it. */
const SLOT_WAIT_MS_MAX = 1_000;

/** The worker's options that bound a pipeline. An undefined size is adaptive. */
export interface Limits {
  readonly concurrency: number;
  readonly prefetch: number | undefined;
  readonly maxPendingReports: number | undefined;
}

/** The size of a claim request: the jobs for free slots, and the jobs to claim ahead. */
export interface Demand {
  readonly free: number;
  readonly ahead: number;
}

/** What the worker does for a pipeline. No step rejects. */
export interface Steps {
  /** Runs the handler and uploads its log. Resolves with the outcome to report, or with undefined if the claim was released or lost. */
  execute(claim: Claim): Promise<Outcome | undefined>;
  /** Reports the outcome. With `claimNext`, resolves with the job that the report claimed, if any. */
  report(claim: Claim, outcome: Outcome, claimNext: boolean): Promise<Claim | undefined>;
  /** Releases a claim whose handler never started, or notifies the listener if the claim is lost. */
  release(claim: Claim): Promise<void>;
  /** Called when `demand` may have changed. */
  onDemand(): void;
}

/**
 * Assigns claims to handler slots, and decides how many jobs to claim. A claim waits for a slot, runs, and then awaits the acknowledgement
 * of its report, either in its slot or as a pending report.
 */
export class Pipeline {
  readonly window: AdaptiveWindow;
  /** Every claim that is not yet reported, released or lost. */
  readonly held = new Set<Claim>();
  readonly #limits: Limits;
  readonly #steps: Steps;
  /** In claim order. */
  readonly #waiting = new Set<Claim>();
  readonly #releases = new Semaphore(CONCURRENT_RELEASES);
  #slots = 0;
  #pending = 0;
  /** Whether the last response had jobs that were claimed ahead. */
  #backlog = false;
  #sliceEndsMs: number | undefined;
  #closed = false;
  #onIdle: (() => void) | undefined;

  constructor(limits: Limits, steps: Steps) {
    this.#limits = limits;
    this.#steps = steps;
    this.window = new AdaptiveWindow(limits.concurrency);
  }

  /** The size of the next claim request, or undefined if the worker must not claim now. */
  get demand(): Demand | undefined {
    const { prefetch, maxPendingReports } = this.#limits;
    const window = this.window.size;
    const allowed = prefetch ?? (maxPendingReports === undefined ? Math.min(window, WINDOWS_HELD * window - this.#pending) : window);
    const unused = this.#freeSlots - this.#waiting.size;
    const room = unused + allowed;
    const free = Math.min(Math.max(0, unused), room);
    const least = prefetch === undefined ? Math.max(1, Math.floor(window / 2)) : 1;
    return room >= least && (free >= 1 || this.#backlog) ? { free, ahead: Math.min(WINDOW_MAX, room - free) } : undefined;
  }

  /** Starts or queues the claims of one response. */
  add(claims: readonly Claim[], requested: Demand): void {
    if (this.#closed) {
      this.release(claims);
      return;
    }
    this.#backlog = claims.length > requested.free;
    for (const claim of claims) {
      this.held.add(claim);
      this.#waiting.add(claim);
      claim.onLost = () => this.release([claim]);
    }
    if (this.#backlog && this.#limits.prefetch === undefined) {
      setTimeout(() => this.#releaseOverdue(claims), SLOT_WAIT_MS_MAX).unref();
    }
    // A job that was claimed for a free slot may be on its last attempt, so it must not wait.
    this.#startWaiting(requested.free === 0);
  }

  /** Releases claims whose handlers never started. A running handler can call this by detecting a loss, so the listener runs later. */
  release(claims: Iterable<Claim>): void {
    for (const claim of claims) {
      claim.onLost = undefined;
      this.held.add(claim);
      this.#waiting.delete(claim);
      void this.#releases.run(() => this.#steps.release(claim)).then(() => this.#finish(claim));
    }
  }

  /** Starts no more handlers, and releases the waiting claims. */
  close(): void {
    this.#closed = true;
    this.release(this.#waiting);
  }

  /** Resolves when no claim is held. For one caller. */
  async idle(): Promise<void> {
    if (this.held.size > 0) {
      await new Promise<void>((resolve) => {
        this.#onIdle = resolve;
      });
    }
  }

  /** Each pending report beyond the limit occupies a slot. */
  get #freeSlots(): number {
    const { concurrency, maxPendingReports = concurrency + WINDOWS_HELD * WINDOW_MAX } = this.#limits;
    return concurrency - this.#slots - Math.max(0, this.#pending - maxPendingReports);
  }

  #startWaiting(mayYield = true): void {
    while (this.#waiting.size > 0 && this.#freeSlots > 0 && !(this.#isSliceOver() && mayYield)) {
      const [claim] = this.#waiting;
      // After a pause of the process, the claim's timers may not have fired yet.
      claim.checkLease();
      // Detecting a loss can call `onLost`, which removes the claim.
      const isLost = claim.isLost;
      if (!this.#waiting.delete(claim)) {
        continue;
      }
      if (isLost) {
        this.release([claim]);
      } else {
        this.#slots++;
        void this.#run(claim);
      }
    }
  }

  /** Processes a claim in a slot that the caller has counted. */
  async #run(claim: Claim): Promise<void> {
    const outcome = await this.#steps.execute(claim);
    if (outcome !== undefined && this.#mayLeaveSlot(claim)) {
      // The next handler may reuse the result object before this report is sent.
      const reported = this.#steps.report(claim, snapshot(outcome), false);
      this.#slots--;
      this.#pending++;
      this.#advance();
      await reported;
      this.#pending--;
    } else {
      this.#passSlot(outcome && (await this.#steps.report(claim, outcome, this.#waiting.size === 0 && !this.#closed)));
    }
    this.#finish(claim);
  }

  #mayLeaveSlot(claim: Claim): boolean {
    return !claim.isLastAttempt && (this.#limits.maxPendingReports ?? this.window.size) > 0;
  }

  /** Gives a slot to the job that its report claimed, or frees the slot. */
  #passSlot(next: Claim | undefined): void {
    if (next === undefined || this.#closed) {
      this.#slots--;
      this.release(next === undefined ? [] : [next]);
    } else {
      this.held.add(next);
      void this.#run(next);
    }
  }

  #finish(claim: Claim): void {
    this.held.delete(claim);
    if (this.held.size === 0) {
      this.#onIdle?.();
    }
    this.#advance();
  }

  #advance(): void {
    this.#startWaiting();
    this.#steps.onDemand();
  }

  #releaseOverdue(claims: readonly Claim[]): void {
    const overdue = claims.filter((claim) => this.#waiting.has(claim));
    if (overdue.length > 0) {
      this.window.close();
      this.release(overdue);
    }
  }

  #isSliceOver(): boolean {
    if (this.#sliceEndsMs === undefined) {
      this.#sliceEndsMs = performance.now() + SLICE_MS;
      setImmediate(() => {
        this.#sliceEndsMs = undefined;
        this.#startWaiting();
      });
      return false;
    }
    return performance.now() > this.#sliceEndsMs;
  }
}
