import type { CallOptions } from '../call.js';
import { checked, integer } from '../check.js';
import { LenientClient } from '../client.js';
import type { AgwpClient } from '../client.js';
import { AgwpError, askedMs, isPageOfProxy, mayPass, NoAnswer } from '../errors.js';
import type { Lease } from '../models/Lease.js';
import { pause } from '../pause.js';

const TTL_SECONDS_DEFAULT = 60;
const TTL_SECONDS_MAX = 86_400;
const WAIT_SECONDS_MAX = 60;
const RESPONSE_SECONDS = 10;
const LATE_RENEWALS_MAX = 3;
const RETRY_MS = 200;
/** Longer than a server takes to restart. */
const RELEASE_MS = 5_000;
const RELEASE_TRY_SECONDS = 2;

/** The options of {@link FileLease.acquire}. */
export interface FileLeaseOptions {
  /** The repository that the paths belong to. */
  repo: string;
  /** Identifies this program among those of its principal: 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`. */
  holder: string;
  /** 1 to 1000 files and directories. A directory ends in a slash. */
  paths: readonly string[];
  /** Seconds until the lease expires without a renewal, 1 to 86400. Defaults to 60. */
  ttlSeconds?: number;
  /** Seconds to wait for conflicting leases, 0 or more. Defaults to 0. */
  maxWaitSeconds?: number;
  /** A lease that cannot be renewed is lost this many seconds before it expires, but at most a quarter of its TTL. Defaults to 0. */
  graceSeconds?: number;
  /** Aborts the acquisition. It has no effect on an acquired lease. */
  signal?: AbortSignal;
}

/**
 * An exclusive lease on files and directories, which renews itself every third of its TTL until it is closed or lost.
 *
 * The lease is lost when the server says so, or when it expires on the local monotonic clock. Renewals need the event loop, so do not block
 * the loop for long. A paused program can detect the loss late; only a write that checks the fencing token, such as `integrate`, is safe.
 */
export class FileLease {
  /** The lease as the server granted it. */
  readonly lease: Lease;
  readonly #client: LenientClient;
  readonly #holder: string;
  readonly #ttlMs: number;
  readonly #graceMs: number;
  readonly #lost = new AbortController();
  /** When the last successful request was sent. The server started counting later, so the lease expires here first. */
  #sinceMs: number;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #closed: Promise<void> | undefined;

  private constructor(client: LenientClient, lease: Lease, holder: string, ttlSeconds: number, graceSeconds: number, sinceMs: number) {
    this.lease = lease;
    this.#client = client;
    this.#holder = holder;
    this.#ttlMs = ttlSeconds * 1000;
    this.#graceMs = Math.min(graceSeconds * 1000, this.#ttlMs / 4);
    this.#sinceMs = sinceMs;
  }

  /**
   * Acquires a lease. Once the server has reported a conflict, the wait continues even if the server becomes unreachable.
   *
   * @throws AgwpError with the reason `lease_held` if a conflict remains after the wait
   * @throws NoAnswer if no response arrived in time, or `signal` was aborted
   * @throws RangeError if an option is out of range
   */
  static async acquire(client: AgwpClient, options: FileLeaseOptions): Promise<FileLease> {
    const fields = ['repo', 'holder', 'paths', 'ttlSeconds', 'maxWaitSeconds', 'graceSeconds', 'signal'] as const;
    const given = checked({ name: 'the options of FileLease', fields }, options);
    const { repo, holder, paths, ttlSeconds = TTL_SECONDS_DEFAULT, maxWaitSeconds = 0, graceSeconds = 0, signal } = given;
    integer('ttlSeconds', ttlSeconds, 1, TTL_SECONDS_MAX);
    if (!(maxWaitSeconds >= 0 && graceSeconds >= 0)) {
      throw new RangeError(`maxWaitSeconds and graceSeconds must be 0 or more, got ${maxWaitSeconds} and ${graceSeconds}`);
    }
    // Every try has the same request ID, which recovers a lease whose response was lost.
    const request = { repo, holder, paths: paths as string[], ttlSeconds, requestId: crypto.randomUUID() };
    const startMs = performance.now();
    const deadlineMs = startMs + maxWaitSeconds * 1000;
    const lenient = new LenientClient(client);
    const held = (lease: Lease) => new FileLease(lenient, lease, holder, ttlSeconds, graceSeconds, startMs);
    for (let waiting = false; ; waiting = true) {
      const waitSeconds = waiting ? Math.max(0, Math.min(WAIT_SECONDS_MAX, Math.ceil((deadlineMs - performance.now()) / 1000))) : 0;
      const call = { signal, requestTimeoutSeconds: RESPONSE_SECONDS };
      try {
        return await held(await lenient.acquireLease({ ...request, waitSeconds }, waiting ? { ...call, triesMax: 1 } : call)).#start(call);
      } catch (error) {
        if (signal?.aborted) {
          // The aborted request may have been granted. If it was not, this request gets a lease of one second at most.
          const recovery = lenient.acquireLease({ ...request, ttlSeconds: 1 }, { triesMax: 1, requestTimeoutSeconds: RELEASE_TRY_SECONDS });
          await recovery.then((lease) => held(lease).#release()).catch(() => {});
          throw error;
        }
        const conflict = error instanceof AgwpError && (error.reason === 'lease_held' || error.reason === 'stale_fencing_token');
        if (!(conflict || (waiting && isTransient(error))) || performance.now() >= deadlineMs) {
          throw error;
        }
        await pause(waiting ? RETRY_MS + askedMs(error) : 0, signal);
      }
    }
  }

  /** The fencing token, which is larger for every later lease of the repository. */
  get fencingToken(): number | bigint {
    return this.lease.fencingToken;
  }

  /** Aborted when the lease is lost, with an Error that states why. */
  get signal(): AbortSignal {
    return this.#lost.signal;
  }

  /** Whether another holder may have had the paths. Check it after `close()` too, which can detect a loss. */
  get isLost(): boolean {
    // No timer fires while the event loop is blocked.
    if (this.#isHeld && this.#leftMs <= 0) {
      this.#lose('it was not renewed in time');
    }
    return this.signal.aborted;
  }

  /** Stops renewing and releases the lease. Never rejects: a lease that cannot be released is left to expire, with a process warning. */
  close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  /** The same as `close()`, for `await using`. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  get #isHeld(): boolean {
    return this.#closed === undefined && !this.signal.aborted;
  }

  get #ageMs(): number {
    return performance.now() - this.#sinceMs;
  }

  get #leftMs(): number {
    return this.#ttlMs - this.#graceMs - this.#ageMs;
  }

  async #start(options: CallOptions): Promise<this> {
    // After a wait or a late response, only a renewal shows how much time the lease has left.
    for (let renewals = 0; this.#ageMs > this.#ttlMs / 2 && renewals < LATE_RENEWALS_MAX; renewals++) {
      await this.#renew(options);
    }
    if (this.#leftMs <= 0) {
      await this.#release().catch(() => {});
      throw new NoAnswer(`responses arrive too late to keep a lease of ${this.#ttlMs / 1000} s; increase ttlSeconds`);
    }
    this.#renewIn(this.#ttlMs / 3 - this.#ageMs);
    return this;
  }

  async #renew(options: CallOptions): Promise<void> {
    const sentMs = performance.now();
    const request = { holder: this.#holder, fencingToken: this.fencingToken, ttlSeconds: this.#ttlMs / 1000 };
    await this.#client.renewLease(this.lease.leaseId, request, options);
    this.#sinceMs = sentMs;
  }

  #renewIn(ms: number): void {
    if (this.#isHeld) {
      this.#timer = setTimeout(() => void this.#keepAlive(), Math.max(0, ms));
      this.#timer.unref?.();
    }
  }

  async #keepAlive(): Promise<void> {
    try {
      await this.#renew({ triesMax: 1, requestTimeoutSeconds: Math.max(RETRY_MS, Math.min(this.#ttlMs / 3, this.#leftMs)) / 1000 });
      this.#renewIn(this.#ttlMs / 3 - this.#ageMs);
    } catch (error) {
      const ended = error instanceof AgwpError && !isPageOfProxy(error) && (error.code === 'not_found' || error.code === 'failed_precondition');
      if (!ended && this.#leftMs > 0) {
        this.#renewIn(Math.min(this.#leftMs, Math.max(RETRY_MS, this.#ttlMs / 10)));
      } else if (this.#isHeld) {
        this.#lose(`it could not be renewed: ${error}`);
      }
    }
  }

  #lose(why: string): void {
    clearTimeout(this.#timer);
    this.#lost.abort(new Error(`the lease is lost, because ${why}`));
  }

  async #close(): Promise<void> {
    clearTimeout(this.#timer);
    if (this.signal.aborted) {
      return;
    }
    const hadExpired = this.#leftMs <= 0;
    try {
      await this.#release();
    } catch (error) {
      // The clock of a suspended machine stops, so the lease can go to another holder before it expires here.
      const takenEarly = error instanceof AgwpError && error.reason === 'stale_fencing_token' && this.#ageMs < this.#ttlMs;
      if (hadExpired || takenEarly) {
        this.#lose(`it had ended before its release: ${error}`);
      } else {
        process.emitWarning(`lease ${this.lease.leaseId} was not released, and is left to expire: ${error}`, 'AgwpWarning');
      }
    }
  }

  async #release(): Promise<void> {
    const request = { holder: this.#holder, fencingToken: this.fencingToken };
    const options = { signal: AbortSignal.timeout(RELEASE_MS), triesMax: 1, requestTimeoutSeconds: RELEASE_TRY_SECONDS };
    while (true) {
      try {
        await this.#client.releaseLease(this.lease.leaseId, request, options);
        return;
      } catch (error) {
        if (!isTransient(error) || !(await pause(RETRY_MS, options.signal))) {
          throw error;
        }
      }
    }
  }
}

function isTransient(error: unknown): boolean {
  return error instanceof AgwpError && (isPageOfProxy(error) || mayPass(error));
}
