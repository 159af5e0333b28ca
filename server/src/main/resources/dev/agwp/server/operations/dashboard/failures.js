// Finds the failed checks and dead jobs that no rerun has fixed.
/** @import { Job, Queue } from './types.js' */
import { now } from './api.js';
import { remember } from './page-state.js';
import { histories, total } from './queue-history.js';
import { newestJobs, withoutFixed } from './reruns.js';
import { filterOf } from './status.js';

const DAY_MS = 86_400_000;
/** A search can examine tens of thousands of jobs, so each refresh searches only this many queues. */
const SEARCHES_MAX = 10;

/**
 * @typedef {object} Search
 * @property {Queue['depth']} depth the queue's counts before the search
 * @property {number} at
 * @property {Job[]} recent the newest checks that failed in the last 24 hours
 * @property {number} unexamined about how many other checks failed in that time
 * @property {Job[]} dead the newest dead jobs
 * @property {Job[]} unfixed those of `recent` and `dead` that no rerun has fixed
 */

/**
 * @typedef {object} Failures
 * @property {string} queue
 * @property {boolean} isSearched whether the search covered the queue's current failures
 * @property {Job[]} failed unfixed checks of the last 24 hours, newest first
 * @property {number} fixedChecks
 * @property {number} unexamined
 * @property {number} dead the dead jobs that are not known to be fixed
 * @property {number} fixedDead
 */

/**
 * @param {Queue[]} queues
 * @returns {Promise<Failures[]>} an entry for each queue that has a failed or dead job
 */
export async function failuresOf(queues) {
  const failing = queues.filter(({ depth }) => depth.failed || depth.dead);
  const searches = remember('failures', () => /** @type {Map<string, Search>} */ (new Map()));
  /** @param {Queue} queue */
  const needsSearch = (queue) => {
    const last = searches.get(queue.queue);
    return !last || !isCurrent(last, queue) || (last.unfixed.length > 0 && last.depth.passed !== queue.depth.passed);
  };
  const changed = failing.filter(needsSearch);
  const days = await histories(
    changed.map(({ queue }) => queue),
    'day',
  );
  const lastDay = new Map(changed.map(({ queue }, i) => [queue, total(days[i], 'failed')]));
  /** @param {Queue} queue */
  const priority = ({ queue }) => (lastDay.get(queue) ?? 0) - (searches.get(queue)?.at ?? 0);
  const next = changed.sort((a, b) => priority(b) - priority(a)).slice(0, SEARCHES_MAX);
  await Promise.all(next.map(async (each) => searches.set(each.queue, await search(each, lastDay.get(each.queue) ?? 0, searches.get(each.queue)))));
  return failing.map((each) => {
    const { queue, depth } = each;
    const last = searches.get(queue);
    if (!last || !hasSameFailures(last, each)) {
      return { queue, isSearched: false, failed: [], fixedChecks: 0, unexamined: lastDay.get(queue) ?? 0, dead: depth.dead, fixedDead: 0 };
    }
    const failed = last.recent.filter((job) => last.unfixed.includes(job));
    const fixedDead = last.dead.filter((job) => !last.unfixed.includes(job)).length;
    const fixedChecks = last.recent.length - failed.length;
    return { queue, isSearched: true, failed, fixedChecks, unexamined: last.unexamined, dead: depth.dead - fixedDead, fixedDead };
  });
}

/** @type {(last: Search, queue: Queue) => boolean} */
const hasSameFailures = (last, { depth }) => last.depth.failed === depth.failed && last.depth.dead === depth.dead;

/** @type {(last: Search, queue: Queue) => boolean} */
const isCurrent = (last, queue) => hasSameFailures(last, queue) && now() - last.at < 60_000;

/**
 * @param {Queue} each
 * @param {number} lastDay the failed checks that the queue's history counts, which lags by a few seconds
 * @param {Search | undefined} last
 * @returns {Promise<Search>}
 */
async function search(each, lastDay, last) {
  const { queue, depth } = each;
  const found = last && isCurrent(last, each) ? last : await listFailures(each, lastDay);
  return { ...found, depth, unfixed: await withoutFixed(queue, [...found.recent, ...found.dead]) };
}

/**
 * @param {Queue} queue
 * @param {number} lastDay
 */
async function listFailures({ queue, depth }, lastDay) {
  const none = { jobs: /** @type {Job[]} */ ([]), isComplete: true };
  const [failed, dead] = await Promise.all([
    // If the history counts no failure in the last day, one request looks for those that it has not counted yet.
    depth.failed ? newestJobs({ queue, ...filterOf('failed') }, lastDay ? undefined : 1) : none,
    depth.dead ? newestJobs({ queue, ...filterOf('dead') }) : none,
  ]);
  const recent = failed.jobs.filter((job) => now() - Date.parse(job.finished_at ?? job.updated_at) < DAY_MS);
  const endsWithinDay = recent.length > 0 && recent.length === failed.jobs.length;
  const unlisted = failed.isComplete ? 0 : Math.max(0, depth.failed - failed.jobs.length);
  return { at: now(), recent, unexamined: Math.min(unlisted, Math.max(lastDay - recent.length, Number(endsWithinDay))), dead: dead.jobs };
}
