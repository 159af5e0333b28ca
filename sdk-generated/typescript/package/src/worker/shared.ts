import { askedMs, isOfNoOperation, mayPass } from '../errors.js';
import type { Job } from '../models/Job.js';
import type { JobResult, JobResults } from '../results.js';
import type { Semaphore } from './semaphore.js';

const PER_CALL_MAX = 1_000;
const CLAIMS_PER_CALL_MAX = 100;
/** Leaves a margin below the 1 MiB body limit that proxies commonly have, because sizes are estimates. */
const BYTES_PER_CALL_MAX = 768 * 1024;
/** Doubled for each further call under way: a server that is slow since it has much to do gets fewer and fuller ones. */
const WAIT_MS_MAX = 10;
const DOUBLED_MAX = 3;
/** Lets the reports of quick single-attempt jobs share requests. */
const URGENT_CALLS_MAX = 2;
const LEASES_WITHOUT = 2;
const HEARTBEAT_FALLBACKS_MAX = 100;

/** Whether a call for many is worth a try. A 1.0.0 server has none; after two leases it may have been upgraded. */
export class CallsForMany {
  #againMs = 0;

  constructor(private readonly leaseSeconds: number) {}

  get areTried(): boolean {
    return performance.now() >= this.#againMs;
  }

  refused(refusal: unknown): void {
    if (isOfNoOperation(refusal)) {
      this.#againMs = performance.now() + LEASES_WITHOUT * this.leaseSeconds * 1000;
    }
  }
}

/** Limits the concurrent single heartbeats after transient failures of batches, because a worker may hold thousands of claims. */
export class HeartbeatFallbacks {
  #inFlight = 0;

  /** Starts a single heartbeat, or returns false if the claim must be retried in a later batch. */
  tryStart(batchError: unknown, beat: () => Promise<void>): boolean {
    if (askedMs(batchError) > 0 || (mayPass(batchError) && this.#inFlight >= HEARTBEAT_FALLBACKS_MAX)) {
      return false;
    }
    this.#inFlight++;
    void beat().finally(() => this.#inFlight--);
    return true;
  }
}

/** What batching needs to know about a report. */
export interface ReportTraits {
  /** The approximate size of the report as JSON. */
  readonly bytes: number;
  readonly claimsNext: boolean;
  /** Whether the report starts a request immediately, unless `URGENT_CALLS_MAX` requests with urgent reports are in flight. */
  readonly isUrgent: boolean;
}

interface Waiting<R> {
  readonly report: R;
  readonly traits: ReportTraits;
  readonly resolve: (job: Job | undefined | Promise<Job>) => void;
  readonly reject: (error: unknown) => void;
}

/**
 * Sends reports of one kind, those that wait at the same moment in one call (ADR-0030). One that finds none under way is sent at once; those
 * that come meanwhile go together when it is answered, or after 10 ms: none waits for the lost answer to another.
 */
export class SharedCalls<R> {
  #waiting: Waiting<R>[] = [];
  #sending = 0;
  #sendingUrgent = 0;
  #isScheduled = false;

  constructor(
    private readonly one: (report: R) => Promise<Job>,
    private readonly many: (reports: R[]) => Promise<JobResults>,
    private readonly callsForMany: CallsForMany,
    private readonly fallbacks: Semaphore,
  ) {}

  /** Settles as the call for one does, except that the job may be undefined unless the report claims the next job. */
  send(report: R, traits: ReportTraits): Promise<Job | undefined> {
    if (!this.callsForMany.areTried) {
      return this.#sendAlone(report);
    }
    return new Promise((resolve, reject) => {
      const mine = { report, traits, resolve, reject };
      this.#waiting.push(mine);
      if (this.#sending === 0 || (traits.isUrgent && this.#sendingUrgent < URGENT_CALLS_MAX)) {
        this.#begin();
      } else if (this.#waiting.length === 1) {
        setTimeout(() => this.#waiting[0] === mine && this.#begin(), WAIT_MS_MAX << Math.min(this.#sending - 1, DOUBLED_MAX));
      }
    });
  }

  #sendAlone(report: R): Promise<Job> {
    return this.fallbacks.run(() => this.one(report));
  }

  #takeBatch(): Waiting<R>[] {
    const sizeMax = Math.min(this.#waiting.length, PER_CALL_MAX);
    let size = 0;
    for (let bytes = 0, claims = 0; size < sizeMax && bytes < BYTES_PER_CALL_MAX && claims < CLAIMS_PER_CALL_MAX; size++) {
      const { traits } = this.#waiting[size];
      bytes += traits.bytes;
      claims += traits.claimsNext ? 1 : 0;
    }
    return this.#waiting.splice(0, size);
  }

  #begin(): void {
    if (this.#isScheduled) {
      return;
    }
    this.#isScheduled = true;
    this.#sending++;
    // What else ends in this turn of the event loop goes along.
    setImmediate(async () => {
      this.#isScheduled = false;
      const reports = this.#takeBatch();
      const urgent = reports.some((each) => each.traits.isUrgent) ? 1 : 0;
      this.#sendingUrgent += urgent;
      this.#goOn();
      await this.#sendTogether(reports);
      this.#sending--;
      this.#sendingUrgent -= urgent;
      this.#goOn();
    });
  }

  #goOn(): void {
    if (this.#waiting.length > 0) {
      this.#begin();
    }
  }

  async #sendTogether(waiting: Waiting<R>[]): Promise<void> {
    const [first] = waiting;
    if (first === undefined) {
      return;
    }
    if (waiting.length === 1) {
      await this.one(first.report).then(first.resolve, first.reject);
      return;
    }
    try {
      const { results } = await this.many(waiting.map((each) => each.report));
      waiting.forEach((each, i) => {
        const result: JobResult | undefined = results[i];
        // A database that could not be reached is no verdict on the report.
        if (result === undefined || result.error?.code === 'unavailable') {
          each.resolve(this.#sendAlone(each.report));
        } else if (result.error === undefined) {
          each.resolve(result.job);
        } else {
          each.reject(result.error);
        }
      });
    } catch (failed) {
      const passes = mayPass(failed);
      // Else it was refused for the fault of one of them, or by a server without batch operations.
      this.callsForMany.refused(failed);
      waiting.forEach((each) => (passes ? each.reject(failed) : each.resolve(this.#sendAlone(each.report))));
    }
  }
}
