import { isOfNoOperation, mayPass } from '../errors.js';
import type { Job } from '../models/Job.js';
import type { JobResults } from '../results.js';

const PER_CALL_MAX = 100;
/** Doubled for each further call under way: a server that is slow since it has much to do gets fewer and fuller ones. */
const WAIT_MS_MAX = 10;
const DOUBLED_MAX = 6;
const LEASES_WITHOUT = 2;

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

interface Waiting<R> {
  readonly report: R;
  /** With the job, or with nothing for a report that is to be sent alone. */
  readonly resolve: (job?: Job) => void;
  readonly reject: (error: unknown) => void;
}

/**
 * Sends reports of one kind, those that wait at the same moment in one call (ADR-0030). One that finds none under way is sent at once; those
 * that come meanwhile go together when it is answered, or after 10 ms: none waits for the lost answer to another.
 */
export class SharedCalls<R> {
  #waiting: Waiting<R>[] = [];
  #sending = 0;

  constructor(
    private readonly one: (report: R) => Promise<Job>,
    private readonly many: (reports: R[]) => Promise<JobResults>,
    private readonly callsForMany: CallsForMany,
  ) {}

  /** Answers and rejects as the call for one does. */
  async send(report: R): Promise<Job> {
    const job = this.callsForMany.areTried ? await this.#shared(report) : undefined;
    return job ?? this.one(report);
  }

  #shared(report: R): Promise<Job | undefined> {
    return new Promise((resolve, reject) => {
      const mine = { report, resolve, reject };
      this.#waiting.push(mine);
      if (this.#sending === 0) {
        this.#begin();
      } else if (this.#waiting.length === 1) {
        setTimeout(() => this.#waiting[0] === mine && this.#begin(), WAIT_MS_MAX << Math.min(this.#sending - 1, DOUBLED_MAX));
      }
    });
  }

  #begin(): void {
    this.#sending++;
    // What else ends in this turn of the event loop goes along.
    setImmediate(async () => {
      const reports = this.#waiting.splice(0, PER_CALL_MAX);
      this.#goOn();
      await this.#sendTogether(reports);
      this.#sending--;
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
        const { job, error } = results[i] ?? {};
        // A database that could not be reached is no verdict on the report.
        if (error === undefined || error.code === 'unavailable') {
          each.resolve(job);
        } else {
          each.reject(error);
        }
      });
    } catch (failed) {
      const passes = mayPass(failed);
      // Else it was refused for the fault of one of them, or by a server without batch operations.
      this.callsForMany.refused(failed);
      waiting.forEach((each) => (passes ? each.reject(failed) : each.resolve()));
    }
  }
}
