// Relates jobs to the copies that rerunJob made of them.
/** @import { Job } from './types.js' */
import { get } from './api.js';
import { h, when } from './elements.js';
import { jobAddress, labelValue } from './job-text.js';
import { statusBadge, statusOf } from './status.js';
import { notice } from './widgets.js';

const PAGE_SIZE = 100;
/** Each request examines up to 10,000 jobs. */
const REQUESTS_MAX = 3;
const SEARCHES_MAX = 5;

/**
 * Returns about a page of matching jobs, newest first, and whether there are no others.
 *
 * @param {object} filters
 * @param {number} [requestsMax]
 * @returns {Promise<{ jobs: Job[], isComplete: boolean }>}
 */
export async function newestJobs(filters, requestsMax = REQUESTS_MAX) {
  const jobs = [];
  let page_token;
  let requests = 0;
  do {
    const page = await get('/v1/jobs', { ...filters, page_size: PAGE_SIZE - jobs.length, page_token });
    jobs.push(...page.jobs);
    page_token = page.next_page_token;
  } while (page_token && ++requests < requestsMax && jobs.length < PAGE_SIZE);
  return { jobs, isComplete: !page_token };
}

/**
 * Returns the failures that no rerun has fixed. A pass fixes every earlier job in its tree of reruns.
 *
 * @param {string} queue
 * @param {Job[]} failures failed or dead jobs of the queue
 */
export async function withoutFixed(queue, failures) {
  if (!failures.length) {
    return [];
  }
  const created_after = new Date(Math.min(...failures.map((job) => Date.parse(job.created_at)))).toISOString();
  const { jobs: reruns } = await newestJobs({ queue, is_rerun: true, created_after });
  const originals = new Map([...failures, ...reruns].map((job) => [job.job_id, job.rerun_of]));
  /** @type {(id: string) => string} */
  const rootOf = (id) => {
    const original = originals.get(id);
    return original ? rootOf(original) : id;
  };
  const passes = reruns.filter((job) => job.rerun_of && job.outcome === 'passed');
  /** @type {(pass: Job, failure: Job) => boolean} */
  const fixes = (pass, failure) => rootOf(pass.job_id) === rootOf(failure.job_id) && Date.parse(pass.created_at) >= Date.parse(failure.created_at);
  const unfixed = failures.filter((failure) => !passes.some((pass) => fixes(pass, failure)));
  if (!unfixed.some((failure) => labelValue(failure, 'gate'))) {
    return unfixed;
  }
  const { jobs: gatePasses } = await newestJobs({ queue, labels: 'source=gate', outcome: 'passed', created_after });
  return unfixed.filter((failure) => !gatePasses.some((pass) => replacesInGate(pass, failure)));
}

/** If a check's dependencies have changed, its gate reruns it as a new job instead of a copy. @type {(later: Job, job: Job) => boolean} */
const replacesInGate = (later, job) =>
  later.name === job.name &&
  labelValue(job, 'gate') !== undefined &&
  labelValue(later, 'gate') === labelValue(job, 'gate') &&
  Date.parse(later.created_at) >= Date.parse(job.created_at);

/** Links to the job's reruns, and to their reruns. @param {Job} job */
export async function rerunsNotice(job) {
  const found = [job];
  let isComplete = true;
  for (let i = 0; i < found.length && i < SEARCHES_MAX; i++) {
    const { job_id, queue, created_at, finished_at } = found[i];
    if (finished_at) {
      const copies = await newestJobs({ queue, rerun_of: job_id, created_after: created_at });
      found.push(...copies.jobs);
      isComplete &&= copies.isComplete;
    }
  }
  const reruns = found.slice(1).sort((a, b) => Date.parse(a.created_at) - Date.parse(b.created_at));
  if (!reruns.length) {
    return undefined;
  }
  const isFixed = job.outcome !== 'passed' && reruns.at(-1)?.outcome === 'passed';
  const rows = reruns.map((rerun, i) =>
    h(
      'p',
      {},
      h('a', { href: jobAddress(rerun.job_id), class: 'name' }, `Rerun ${i + 1}`),
      ' ',
      statusBadge(statusOf(rerun)),
      ' enqueued ',
      when(rerun.created_at),
    ),
  );
  const more = (!isComplete || found.length > SEARCHES_MAX) && h('p', {}, 'There may be more reruns.');
  return notice(isFixed ? 'passed' : 'waiting', isFixed ? 'A rerun passed' : 'This job was rerun', rows, more);
}
