/** @import { Job, Status } from './types.js' */
import { badge } from './elements.js';

/** Each key is also the CSS class of the status's colour. */
export const STATUS_LABELS = {
  waiting: 'Waiting',
  running: 'Running',
  passed: 'Passed',
  failed: 'Failed',
  dead: 'Dead',
  cancelled: 'Cancelled',
  retrying: 'Retrying',
  skipped: 'Skipped',
};

/** The listJobs filter of each status that has one. @type {[Status, { state: string, outcome?: string }][]} */
export const STATUS_FILTERS = [
  ['waiting', { state: 'queued' }],
  ['running', { state: 'claimed' }],
  ['passed', { state: 'succeeded', outcome: 'passed' }],
  ['failed', { state: 'succeeded', outcome: 'failed' }],
  ['dead', { state: 'dead' }],
  ['cancelled', { state: 'cancelled' }],
];

/** @param {string} status */
export const filterOf = (status) => STATUS_FILTERS.find(([each]) => each === status)?.[1];

/** Whether a queued job has run since its last error and has released that claim, for example to sleep. @param {Job} job */
export const hasOutdatedError = ({ state, last_error, claimed_at, waiting_for }) =>
  state === 'queued' &&
  (['children', 'sleep', 'signal'].includes(waiting_for ?? '') || Date.parse(last_error?.at ?? '') < Date.parse(claimed_at ?? ''));

/**
 * @param {Job} job
 * @returns {Status}
 */
export function statusOf(job) {
  switch (job.state) {
    case 'claimed':
      return 'running';
    case 'succeeded':
      return job.outcome === 'passed' ? 'passed' : 'failed';
    case 'dead':
      return 'dead';
    case 'cancelled':
      return job.last_error?.reason === 'dependency_failed' ? 'skipped' : 'cancelled';
    default:
      return job.attempts > 0 && job.last_error && !hasOutdatedError(job) ? 'retrying' : 'waiting';
  }
}

/**
 * @param {Status} status
 * @returns {HTMLElement}
 */
export const statusBadge = (status) => badge(STATUS_LABELS[status], status);
