export const WINDOW_MAX = 1_000;
/** The handler time that a window holds for each slot. */
const WORK_AHEAD_MS = 100;
/** The time constant with which past handler runs stop counting. */
const RECENT_DECAY_MS = 500;
const LATEST_RUN_WEIGHT = 1 / 16;
const RUNS_TO_OPEN = 8;

/** Computes how many jobs to claim ahead from the durations and the rate of recent handler runs. */
export class AdaptiveWindow {
  readonly #concurrency: number;
  readonly #nowMs: () => number;
  #meanMs: number | undefined;
  #recent = 0;
  #recentAtMs = 0;
  #runs = 0;

  constructor(concurrency: number, nowMs: () => number = () => performance.now()) {
    this.#concurrency = concurrency;
    this.#nowMs = nowMs;
  }

  get size(): number {
    if (this.#meanMs === undefined || this.#runs < RUNS_TO_OPEN || this.#meanMs >= WORK_AHEAD_MS) {
      return 0;
    }
    return Math.floor(Math.min(WINDOW_MAX, this.#recentRuns(this.#nowMs()), (this.#concurrency * WORK_AHEAD_MS) / this.#meanMs));
  }

  record(durationMs: number): void {
    const nowMs = this.#nowMs();
    this.#meanMs ??= durationMs;
    this.#meanMs += (durationMs - this.#meanMs) * LATEST_RUN_WEIGHT;
    this.#recent = this.#recentRuns(nowMs) + 1;
    this.#recentAtMs = nowMs;
    this.#runs++;
  }

  /** Sets the size to 0 until enough handlers have run again. */
  close(): void {
    this.#recent = 0;
    this.#runs = 0;
  }

  #recentRuns(nowMs: number): number {
    return this.#recent * Math.exp((this.#recentAtMs - nowMs) / RECENT_DECAY_MS);
  }
}
