/** @import { Child, Queue, Worker } from './types.js' */
/** @import { Failures } from './failures.js' */
import { all, ifAllowed } from './api.js';
import { badge, count, h, length, when } from './elements.js';
import { failuresOf } from './failures.js';
import { haltingJobsAddress, haltsText } from './halts.js';
import { jobLink, jobsAddress, listLine } from './job-text.js';
import { conditionBadge, conditionOf, readyAge } from './queue-status.js';
import { filterOf, statusBadge } from './status.js';
import { card, notice } from './widgets.js';

const SHOWN_MAX = 20;

/** @typedef {{ badge: Child, text: string, href: string, details?: Child }} Problem */

/**
 * Answers "is anything wrong?", with a link for each problem.
 *
 * @param {Queue[]} queues
 * @param {Worker[]} workers
 */
export async function problemsCard(queues, workers) {
  const [failures, webhooks] = await Promise.all([failuresOf(queues), failingWebhooks()]);
  const backlogs = queues.flatMap((queue) => backlog(queue, workers, queues));
  const problems = [...backlogs, ...queues.flatMap(halts), ...webhooks, ...failures.flatMap(failedChecks), ...failures.flatMap(deadJobs)];
  const pending = failures.filter(({ isSearched }) => !isSearched).length;
  if (!problems.length && pending) {
    return notice('waiting', 'Still checking', h('p', {}, `The failed checks of ${count(pending, 'queue')} have not been examined yet.`));
  }
  if (!problems.length) {
    const text = 'No queue is stalled. There is no dead job and no failed check from the last 24 hours';
    const fixed = failures.reduce((sum, each) => sum + each.fixedChecks + each.fixedDead, 0);
    return notice('passed', 'No problems', h('p', {}, text, fixed > 0 && `, except ${fixed.toLocaleString()} that passed in a rerun`, '.'));
  }
  const items = problems
    .slice(0, SHOWN_MAX)
    .map((each) => h('li', {}, each.badge, h('a', { href: each.href, class: 'name' }, each.text), h('span', { class: 'muted' }, each.details)));
  const hidden = problems.length - items.length;
  return card('Problems', h('ul', { class: 'problems' }, items), hidden > 0 && h('span', { class: 'muted' }, `${hidden} more not shown`));
}

/**
 * @param {Queue} queue
 * @param {Worker[]} workers
 * @param {Queue[]} queues
 * @returns {Problem[]}
 */
function backlog(queue, workers, queues) {
  const condition = conditionOf(queue, workers, queues);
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
function halts(queue) {
  const details = 'Later jobs wait until the halting job is retried, rerun or skipped.';
  return queue.halted_sequences ? [{ badge: badge('Halted', 'failed'), text: haltsText(queue), href: haltingJobsAddress(queue), details }] : [];
}

/** @param {number} fixed */
const fixedNote = (fixed) => fixed > 0 && `Not counting ${fixed.toLocaleString()} that passed in a rerun. `;

/**
 * @param {Failures} failures
 * @returns {Problem[]}
 */
function deadJobs({ queue, dead, fixedDead }) {
  const text = `${count(dead, 'dead job')} in ${queue}`;
  return dead > 0 ? [{ badge: statusBadge('dead'), text, href: jobsAddress({ queue, state: 'dead' }), details: fixedNote(fixedDead) }] : [];
}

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
 * @param {Failures} failures
 * @returns {Problem[]}
 */
function failedChecks({ queue, failed, fixedChecks, unexamined }) {
  const [latest] = failed;
  const problem = {
    badge: statusBadge('failed'),
    text: `${unexamined ? 'About ' : ''}${count(failed.length + unexamined, 'failed check')} in ${queue}`,
    href: jobsAddress({ queue, ...filterOf('failed') }),
    details: [
      'In the last 24 hours. ',
      fixedNote(fixedChecks),
      unexamined > 0 && 'Some were not checked for reruns. ',
      latest && h('div', {}, 'Latest: ', jobLink(latest), ', ', when(latest.finished_at), listLine(latest) && ` · ${listLine(latest)}`),
    ],
  };
  return latest || unexamined ? [problem] : [];
}
