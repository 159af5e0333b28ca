// tag::page
import { AgwpClient } from '@agwp/sdk/client';

/** @param {string} server @param {string} queue @param {string} [token] The user's bearer token. */
export async function waitingJobs(server, queue, token) {
  const waiting = [];
  for await (const job of new AgwpClient(server, { token }).listJobs({ queue, state: 'queued' })) {
    waiting.push(job.jobId);
  }
  return waiting;
}
// end::page
