/** @import { Child, Job, Queue, Worker } from './types.js' */
import { all, get, ifAllowed, now } from './api.js';
import { badge, count, h, length, when } from './elements.js';
import { jobLink, jobsAddress } from './job-text.js';
import { remember } from './page-state.js';
import { histories, total } from './queue-history.js';
import { conditionBadge, conditionOf, readyAge } from './queue-status.js';
import { filterOf, statusBadge } from './status.js';
import { card, notice } from './widgets.js';

const DAY_MS = 86_400_000;
/** Each search examines up to 10,000 jobs, so only this many queues show their latest failure. */
const SEARCHES_MAX = 10;
const SHOWN_MAX = 20;

/** @typedef {{ badge: Child, text: string, href: string, details?: Child }} Problem */

/**
 * Answers "is anything wrong?", with a link for each problem.
 *
 * @param {Queue[]} queues
 * @param {Worker[]} workers
 */
export async function problemsCard(queues, workers) {
  const [failed, webhooks] = await Promise.all([failedChecks(queues), failingWebhooks()]);
  const problems = [...queues.flatMap((queue) => backlog(queue, workers)), ...webhooks, ...failed, ...queues.flatMap(deadJobs)];
  if (!problems.length) {
    return notice('passed', 'No problems', h('p', {}, 'No check failed in the last 24 hours, no job is dead, and no queue is stalled.'));
  }
  const items = problems
    .slice(0, SHOWN_MAX)
    .map((each) => h('li', {}, each.badge, h('a', { href: each.href, class: 'name' }, each.text), h('span', { class: 'muted' }, each.details)));
  const hidden = problems.length - items.length;
  return card('Problems', h('ul', { class: 'problems' }, items), hidden > 0 && h('span', { class: 'muted' }, `${hidden} more in the queues below`));
}

/**
 * @param {Queue} queue
 * @param {Worker[]} workers
 * @returns {Problem[]}
 */
function backlog(queue, workers) {
  const condition = conditionOf(queue, workers);
  const problem = {
    badge: conditionBadge(condition),
    text: `${count(queue.depth.queued, 'job')} waiting in ${queue.queue}`,
    href: `#/queues/${encodeURIComponent(queue.queue)}`,
    details: `The oldest has waited ${length(readyAge(queue))}.`,
  };
  return condition === 'No worker' || condition === 'Behind' ? [problem] : [];
}

/**
 * @param {Queue} queue
 * @returns {Problem[]}
 */
const deadJobs = ({ queue, depth: { dead } }) =>
  dead ? [{ badge: statusBadge('dead'), text: `${count(dead, 'dead job')} in ${queue}`, href: jobsAddress({ queue, state: 'dead' }) }] : [];

/** @returns {Promise<Problem[]>} */
async function failingWebhooks() {
  /** @type {{ webhook: string, failures?: number, last_error?: string, paused?: boolean }[]} */
  const webhooks = (await ifAllowed(all('/v1/webhooks', 'webhooks'))) ?? [];
  return webhooks
    .filter((each) => each.failures)
    .map((each) => ({
      badge: badge('Failing', 'failed'),
      text: `Webhook ${each.webhook} failed ${count(each.failures, 'time')}`,
      href: '#/webhooks',
      details: [each.paused && 'Paused. ', each.last_error],
    }));
}

/**
 * A failed check stays failed, so a queue has this problem only for a day after its latest failure.
 *
 * @param {Queue[]} queues
 * @returns {Promise<Problem[]>}
 */
async function failedChecks(queues) {
  const failing = queues.filter(({ depth }) => depth.failed);
  // The searches are repeated only when a count has changed, or after a minute.
  const cache = remember('failures', () => /** @type {Map<string, { version: string, latest?: Job, lastDay: number }>} */ (new Map()));
  const minute = Math.floor(now() / 60_000);
  const changed = failing.filter(({ queue, depth }) => cache.get(queue)?.version !== `${minute} ${depth.failed}`);
  const days = await histories(
    changed.map(({ queue }) => queue),
    'day',
  );
  const candidates = changed.map((each, i) => ({ ...each, lastDay: total(days[i], 'failed') })).sort((a, b) => b.lastDay - a.lastDay);
  await Promise.all(
    candidates.map(async ({ queue, depth, lastDay }, i) => {
      /** @type {Job | undefined} */
      const latest = i < SEARCHES_MAX ? (await get('/v1/jobs', { queue, ...filterOf('failed'), page_size: 1 })).jobs[0] : undefined;
      cache.set(queue, { version: `${minute} ${depth.failed}`, latest, lastDay });
    }),
  );
  return failing.flatMap(({ queue, depth }) => {
    const { latest, lastDay = 0 } = cache.get(queue) ?? {};
    const problem = {
      badge: statusBadge('failed'),
      text: `${count(depth.failed, 'failed check')} in ${queue}`,
      href: jobsAddress({ queue, ...filterOf('failed') }),
      details: [
        lastDay > 0 && lastDay < depth.failed && `About ${lastDay.toLocaleString()} in the last 24 hours. `,
        latest && ['Latest: ', jobLink(latest), ', ', when(latest.finished_at)],
      ],
    };
    return lastDay > 0 || now() - Date.parse(latest?.finished_at ?? '') < DAY_MS ? [problem] : [];
  });
}
