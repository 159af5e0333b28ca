import type { Fields } from './requests.js';

export function isEnqueue(operation: string): boolean {
  return operation === 'enqueueJob' || operation === 'enqueueJobs';
}

/**
 * Adds the missing request IDs if the client generates them. Returns whether the operation enqueues jobs, and each has a request ID.
 *
 * @param body the request as it is sent, which is a copy of the caller's
 */
export function prepareEnqueue(operation: string, body: Fields, generatesIds: boolean): boolean {
  if (!isEnqueue(operation)) {
    return false;
  }
  const jobs: Fields[] = operation === 'enqueueJobs' ? body.jobs : [body];
  for (const job of generatesIds ? jobs : []) {
    job.request_id ??= crypto.randomUUID();
  }
  return jobs.length > 0 && jobs.every((job) => job.request_id !== undefined);
}
