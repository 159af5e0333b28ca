/** @import { Page, Parameters, Queue, Status, Worker } from './types.js' */
import { all } from './api.js';
import { field, h, link, numeric, search, table } from './elements.js';
import { gatesTable, recentGates } from './gates.js';
import { jobsAddress } from './job-text.js';
import { problemsCard } from './problems.js';
import { sparkline } from './queue-charts.js';
import { histories } from './queue-history.js';
import { conditionBadge, conditionOf, workersOf } from './queue-status.js';
import { STATUS_LABELS, filterOf } from './status.js';
import { card, emptyState } from './widgets.js';

const QUEUES_MAX = 96;
const FILTER_FROM = 12;
const RUNS_MAX = 5;
/** @type {[Status, keyof Queue['depth']][]} */
export const QUEUE_COUNTS = [
  ['passed', 'passed'],
  ['failed', 'failed'],
  ['dead', 'dead'],
  ['waiting', 'queued'],
  ['running', 'claimed'],
];

/**
 * @param {string} _
 * @param {Parameters} parameters `name` filters the queues
 * @returns {Promise<Page>}
 */
export async function overviewPage(_, { name = '' }) {
  /** @type {[Queue[], Worker[]]} */
  const [queues, workers] = await Promise.all([all('/v1/queues', 'queues'), all('/v1/workers', 'workers')]);
  if (!queues.length) {
    const suggestion = `agwp jobs enqueue validate '{"payload": {"path": "README.md"}}'`;
    return { title: 'Overview', content: card('Queues', emptyState('There are no queues yet. The first job creates one:', suggestion)) };
  }
  const matching = queues.filter(({ queue }) => queue.toLowerCase().includes(name.toLowerCase()));
  const [problems, runs, rows] = await Promise.all([problemsCard(queues, workers), recentGates(RUNS_MAX), queueRows(matching, workers, queues)]);
  const columns = ['Queue', 'Status', ...QUEUE_COUNTS.map(([status]) => numeric(STATUS_LABELS[status])), numeric('Workers'), numeric('Last hour')];
  const hidden = matching.length - rows.length;
  return {
    title: 'Overview',
    content: [
      problems,
      card(
        'Queues',
        [
          table('Queues', columns, rows, 'No queue matches.'),
          hidden > 0 && h('p', { class: 'muted' }, `${hidden.toLocaleString()} more are not shown. Filter by name to find them.`),
        ],
        (name || queues.length > FILTER_FROM) && search('queues', 'Filter', field('Name', 'name', name)),
      ),
      runs.length > 0 && card('Recent commits', gatesTable(runs), link('All gates', 'gates')),
    ],
  };
}

/**
 * @param {Queue[]} queues
 * @param {Worker[]} workers
 * @param {Queue[]} allQueues including those that the filter hides
 */
async function queueRows(queues, workers, allQueues) {
  /** @param {Queue} queue */
  const urgency = ({ depth }) => Number(depth.failed + depth.dead + depth.queued + depth.claimed > 0);
  const shown = queues.length > QUEUES_MAX ? [...queues].sort((a, b) => urgency(b) - urgency(a)).slice(0, QUEUES_MAX) : queues;
  const hours = await histories(
    shown.map(({ queue }) => queue),
    'hour',
  );
  return shown.map((queue, i) => [
    h('a', { href: `#/queues/${encodeURIComponent(queue.queue)}`, class: 'name' }, queue.queue),
    conditionBadge(conditionOf(queue, workers, allQueues)),
    ...QUEUE_COUNTS.map(([status, key]) =>
      queue.depth[key]
        ? h('a', { class: `count ${status}`, href: jobsAddress({ queue: queue.queue, ...filterOf(status) }) }, queue.depth[key].toLocaleString())
        : h('span', { class: 'muted' }, '0'),
    ),
    workersOf(queue, workers).length,
    sparkline(hours[i]),
  ]);
}
