// Sequences that a dead or failed job halts.
/** @import { Job, Queue } from './types.js' */
import { list } from './api.js';
import { count, h } from './elements.js';
import { jobLink, jobsAddress } from './job-text.js';
import { notice } from './widgets.js';

const WAITING_UNTIL = 'until the job that halts it is retried, rerun or skipped.';

/** Returns the address of the list of a queue's halting jobs. @param {Queue} queue */
export const haltingJobsAddress = ({ queue }) => jobsAddress({ queue, halts_sequence: 'true' });

/** @param {Queue} queue */
export const haltsText = ({ queue, halted_sequences = 0 }) => `${count(halted_sequences, 'halted sequence')} in ${queue}`;

/** @param {Queue} queue */
export const queueHaltsNotice = (queue) =>
  Boolean(queue.halted_sequences) &&
  notice(
    'warning',
    haltsText(queue),
    h('p', {}, `Each sequence waits ${WAITING_UNTIL} `, h('a', { href: haltingJobsAddress(queue) }, 'Show the halting jobs')),
  );

/** Explains that the job halts its sequence, or links to the job that does. @param {Job} job */
export async function haltNotice(job) {
  const key = h('code', {}, job.sequence_key);
  if (job.halts_sequence) {
    const remedy = `${job.state === 'dead' ? 'Retry or rerun' : 'Rerun'} the job to keep the order, or skip it to continue without it.`;
    return notice('warning', 'This job halts its sequence', h('p', {}, 'Later jobs with the key ', key, ` wait. ${remedy}`));
  }
  if (job.waiting_for !== 'halted') {
    return undefined;
  }
  const filters = { queue: job.queue, sequence_key: job.sequence_key, halts_sequence: true, page_size: 1 };
  const { value: halting } = await list('/v1/jobs', 'jobs', filters).next();
  return notice(
    'warning',
    'The sequence of this job is halted',
    h('p', {}, 'The sequence ', key, ` waits ${WAITING_UNTIL}`, halting && [' Halted by: ', jobLink(halting)]),
  );
}
