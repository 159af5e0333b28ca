import type { Fields } from './requests.js';
import { throttledWarning } from './warnings.js';

/** A server that supports one of these fields returns it in the job. */
const ECHOED = ['type', 'request_id', 'sequence_key', 'start_by', 'delay_seconds'];

/** Returns the jobs in the JSON of an operation's request or response, or none if the operation does not enqueue. */
export function jobsIn(operation: string, message: Fields | undefined): Fields[] {
  if (operation === 'enqueueJobs') {
    return message?.jobs ?? [];
  }
  return operation === 'enqueueJob' && message !== undefined ? [message] : [];
}

/** Adds request IDs to the jobs of a client's enqueue calls, and warns if the server has ignored a field. */
export class Enqueueing {
  readonly #generatesIds: boolean;
  readonly #warn = throttledWarning();

  constructor(generatesIds: boolean) {
    this.#generatesIds = generatesIds;
  }

  /** Adds the missing request IDs if the client generates them. Returns whether there are jobs, and each has a request ID. */
  prepare(jobs: Fields[]): boolean {
    for (const job of this.#generatesIds ? jobs : []) {
      job.request_id ??= crypto.randomUUID();
    }
    return jobs.length > 0 && jobs.every((job) => job.request_id !== undefined);
  }

  /** Warns if a job lacks a field of its request. */
  checkEcho(requests: Fields[], jobs: Fields[]): void {
    for (const [place, job] of jobs.entries()) {
      const request = requests[place] ?? {};
      const missing = ECHOED.find((field) => request[field] !== undefined && job[field] === undefined);
      // With a unique key, the response may be an existing job that has other fields.
      if (missing !== undefined && request.unique_key === undefined) {
        this.#warn(`the server ignored the ${missing} of job ${job.job_id}; upgrade every replica to 1.10.0 or later`);
      }
    }
  }
}
