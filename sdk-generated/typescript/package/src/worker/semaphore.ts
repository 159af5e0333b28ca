/** Bounds how many tasks run concurrently. */
export class Semaphore {
  #permits: number;
  readonly #waiters: (() => void)[] = [];

  constructor(permits: number) {
    this.#permits = permits;
  }

  /** Runs the task when a permit is free, and never before this call has returned. */
  async run<T>(task: () => Promise<T>): Promise<T> {
    await (this.#permits-- > 0 ? undefined : new Promise<void>((resolve) => this.#waiters.push(resolve)));
    try {
      return await task();
    } finally {
      this.#permits++;
      this.#waiters.shift()?.();
    }
  }
}
