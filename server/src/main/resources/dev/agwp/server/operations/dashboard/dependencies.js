/** @import { Job } from './types.js' */
import { get } from './api.js';
import { count, h } from './elements.js';
import { graph, jobNode } from './graph.js';
import { jobPath } from './job-text.js';
import { remember } from './page-state.js';
import { card } from './widgets.js';

const JOBS_MAX = 120;

/** Shows the jobs that a job depends on, directly or not, and its direct dependents. @param {Job} job */
export async function dependenciesCard(job) {
  const [{ ancestors, missing }, page] = await Promise.all([ancestorsOf(job), get(`${jobPath(job.job_id)}/dependents`, { page_size: JOBS_MAX })]);
  /** @type {Job[]} */
  const dependents = page.jobs.reverse().filter((/** @type {Job} */ each) => each.job_id !== job.parent_id);
  if (!job.after?.length && !dependents.length) {
    return undefined;
  }
  const jobs = new Map([...ancestors, job, ...dependents].map((each) => [each.job_id, each]));
  const nodes = new Map([...jobs].map(([id, each]) => [id, jobNode(each)]));
  for (const [id, node] of nodes) {
    node.after = (jobs.get(id)?.after ?? []).flatMap((afterId) => nodes.get(afterId) ?? []);
  }
  const summary = [
    ancestors.length &&
      `Depends on ${count(ancestors.length, 'job')}, of which ${ancestors.filter((each) => each.outcome === 'passed').length} passed.`,
    missing && `${count(missing, 'more job')} not shown: deleted, outside your queues, or beyond the first ${JOBS_MAX}.`,
    dependents.length && `Required by ${page.next_page_token ? 'more than ' : ''}${count(dependents.length, 'job')}.`,
  ];
  return card('Dependencies', graph([...nodes.values()], job), h('span', { class: 'muted' }, summary.filter(Boolean).join(' ')));
}

/** @param {Job} job */
async function ancestorsOf(job) {
  /** @type {Job[]} */
  const ancestors = [];
  const ids = new Set(job.after);
  for (let requested = 0; requested < Math.min(ids.size, JOBS_MAX); ) {
    const next = [...ids].slice(requested, JOBS_MAX);
    requested += next.length;
    for (const found of (await Promise.all(next.map(findJob))).flat()) {
      ancestors.push(found);
      for (const id of found.after ?? []) {
        ids.add(id);
      }
    }
  }
  return { ancestors, missing: ids.size - ancestors.length };
}

/**
 * @param {string} jobId
 * @returns {Promise<Job[]>} the job, unless it is deleted or hidden
 */
async function findJob(jobId) {
  // A completed job never changes.
  const completed = remember('completed jobs', () => /** @type {Map<string, Job>} */ (new Map()));
  try {
    const job = completed.get(jobId) ?? (await get(jobPath(jobId)));
    if (job.state === 'succeeded') {
      completed.set(jobId, job);
    }
    return [job];
  } catch (error) {
    if (/** @type {{ code?: string }} */ (error).code !== 'not_found') {
      throw error;
    }
    return [];
  }
}
