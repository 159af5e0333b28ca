/** @import { Job } from './types.js' */
import { post } from './api.js';
import { action, tell } from './ask.js';
import { count, h } from './elements.js';
import { jobAddress, jobPath, nameOf } from './job-text.js';

/** The operations on single jobs, with the states that allow them. A halting job also allows `skip`. */
const OPERATIONS = [
  {
    name: 'retry',
    label: 'Retry',
    done: 'Retried',
    states: ['dead', 'cancelled'],
    effect: 'The same job is queued again, with at least one more attempt.',
  },
  {
    name: 'rerun',
    label: 'Rerun',
    done: 'Reran',
    states: ['succeeded', 'dead', 'cancelled'],
    effect: 'A copy is enqueued, and the original keeps its result. Skipped dependents wait for the first copy.',
  },
  {
    name: 'skip',
    label: 'Skip',
    done: 'Skipped',
    states: [],
    effect: 'The later jobs of the halted sequence run without the skipped job, which does not change.',
  },
  {
    name: 'cancel',
    label: 'Cancel',
    done: 'Cancelled',
    states: ['queued', 'claimed'],
    effect: 'A waiting job will not run. The worker of a running job is notified at its next heartbeat.',
  },
];

/** @type {(operation: { name: string, states: string[] }, job: Job) => boolean} */
const appliesTo = ({ name, states }, job) => (name === 'skip' ? Boolean(job.halts_sequence) : states.includes(job.state));

/**
 * Opens the job that an action has enqueued, unless the user has left the page.
 *
 * @param {string} jobId
 * @param {string} address where the action started
 */
export async function openJob(jobId, address) {
  if (location.hash === address) {
    const navigated = new Promise((resolve) => addEventListener('hashchange', resolve, { once: true }));
    location.hash = jobAddress(jobId);
    // Navigation clears the message of an action.
    await navigated;
  }
}

/** The buttons of a job's page. @param {Job} job */
export const jobActions = (job) =>
  OPERATIONS.filter((operation) => appliesTo(operation, job)).map(({ name, label, done, effect }) =>
    action(
      `${label} job`,
      () => h('p', {}, effect),
      async () => {
        const address = location.hash;
        const result = await post(`${jobPath(job.job_id)}/${name}`);
        if (result.job_id !== job.job_id) {
          await openJob(result.job_id, address);
        }
        return `${done} ${nameOf(job)}.`;
      },
      name === 'cancel' ? 'danger' : undefined,
    ),
  );

/**
 * The buttons for selected jobs. Each applies to those whose state allows it.
 *
 * @param {Job[]} selected
 * @param {() => void} finished
 * @returns {HTMLElement[]}
 */
export const selectionActions = (selected, finished) =>
  OPERATIONS.flatMap(({ name, label, done, states, effect }) => {
    const jobs = selected.filter((job) => appliesTo({ name, states }, job));
    const run = async () => {
      const errors = [];
      for (const [i, job] of jobs.entries()) {
        tell(`${i} of ${count(jobs.length, 'job')} …`);
        try {
          await post(`${jobPath(job.job_id)}/${name}`);
        } catch (error) {
          errors.push(/** @type {Error} */ (error).message);
        }
      }
      finished();
      const firstError = errors.length ? ` First error: ${errors[0].replace(/\.?$/, '.')}` : '';
      return `${done} ${jobs.length - errors.length} of ${count(jobs.length, 'job')}.${firstError}`;
    };
    return jobs.length
      ? action(`${label} ${count(jobs.length, 'job')}`, () => h('p', {}, effect), run, name === 'cancel' ? 'danger' : undefined)
      : [];
  });
