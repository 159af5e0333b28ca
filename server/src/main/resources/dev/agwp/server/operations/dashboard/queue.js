/** @import { Page, Parameters, Queue, Worker } from './types.js' */
import { all, get } from './api.js';
import { contractCard } from './contract-card.js';
import { count, facts, h, length, link, numeric, table, when, who, words } from './elements.js';
import { enqueueAction } from './enqueue.js';
import { queueHaltsNotice } from './halts.js';
import { jobsAddress } from './job-text.js';
import { KEY_RATE, LIMITS, RETRIES, destructiveActions, jobsActions, pauseAction, settingActions } from './operate.js';
import { QUEUE_COUNTS } from './overview.js';
import { queueCharts } from './queue-charts.js';
import { PERIODS, histories } from './queue-history.js';
import { conditionBadge, conditionOf, deadLetterSources, workersOf } from './queue-status.js';
import { filterOf, statusBadge } from './status.js';
import { card, emptyState, tabs } from './widgets.js';
import { suggestWorker } from './worker-command.js';
import { workersTable } from './workers.js';

const REASONS_MAX = 10;

/** @typedef {{ principal: string, worker: string, last_at: string, calls?: number, completions?: number, kind?: string }} Offender */

/**
 * @param {string} name
 * @param {Parameters} parameters
 * @returns {Promise<Page>}
 */
export async function queuePage(name, { period: chosen = 'hour' }) {
  const period = Object.hasOwn(PERIODS, chosen) ? chosen : 'hour';
  const queue = await get(`/v1/queues/${encodeURIComponent(name)}`);
  const [workers, [history], dead, contract] = await Promise.all([
    /** @type {Promise<Worker[]>} */ (all('/v1/workers', 'workers', { queue: name })),
    histories([name], period),
    queue.depth.dead > 0 && deadJobsCard(name),
    contractCard(queue),
  ]);
  const periods = Object.keys(PERIODS).map((each) => ({
    text: words(each),
    href: `#/queues/${encodeURIComponent(name)}?period=${each}`,
    current: each === period,
  }));
  const settings = facts({
    'Fencing token': queue.require_fencing ? 'Required' : 'Not required',
    Attestation: words(queue.attestation ?? 'none'),
    Contract: !contract && ['None. Add one with ', h('code', {}, 'agwp queues contract set'), '.'],
    Fair: queue.fair && 'Concurrency keys take turns',
    ...Object.fromEntries(Object.entries({ ...LIMITS, ...KEY_RATE, ...RETRIES }).map(([field, label]) => [label, queue[field]])),
  });
  /** @type {Queue[]} */
  const queues = workersOf(queue, workers).length ? [] : await all('/v1/queues', 'queues');
  const sources = deadLetterSources(queue, queues).join(', ');
  const advice = sources
    ? `This queue keeps copies of the dead jobs of ${sources}, and needs no worker. To process them:`
    : 'No worker polls this queue. Start one:';
  const noWorker = !workers.length && emptyState(advice, await suggestWorker(name));
  const danger = card('Destructive actions', [
    h('p', { class: 'muted' }, 'These actions discard work or delete data. Each one asks for confirmation.'),
    h('div', { class: 'actions' }, destructiveActions(queue)),
  ]);
  danger.classList.add('destructive');
  return {
    title: name,
    parent: link('Queues', 'queues'),
    status: conditionBadge(conditionOf(queue, workers, queues)),
    actions: [enqueueAction([name]), pauseAction(queue)],
    content: [
      queueHaltsNotice(queue),
      tiles(queue),
      card(`Last ${period}`, queueCharts(history), tabs('Period', periods)),
      h('div', { class: 'columns' }, card('Workers', noWorker || workersTable(workers), demand(queue)), dead),
      contract,
      offenders('Calls without a fencing token', queue.unfenced_calls),
      offenders('Invalid attestations', queue.attestation_faults),
      h('div', { class: 'columns' }, card('Settings', [settings, h('div', { class: 'actions' }, settingActions(queue))]), danger),
    ],
  };
}

/** @param {Queue} queue */
function tiles({ queue, depth, oldest_claimable_age_seconds: age }) {
  const items = [...QUEUE_COUNTS, /** @type {const} */ (['cancelled', 'cancelled'])].map(([status, key]) =>
    h(
      'a',
      { href: jobsAddress({ queue, ...filterOf(status) }) },
      statusBadge(status),
      h('strong', {}, depth[key].toLocaleString()),
      status === 'waiting' && age !== undefined && h('span', { class: 'muted' }, `Oldest: ${length(age)}`),
    ),
  );
  return h('div', { class: 'tiles' }, items);
}

/** @param {Queue} queue */
const demand = (queue) => h('span', { class: 'muted' }, `Demand: ${count(queue.demand, 'job')} running or ready`);

/** @param {string} queue */
async function deadJobsCard(queue) {
  const dead = { queue, state: 'dead' };
  /** @type {{ groups: { value: string, jobs: number }[], next_page_token?: string }} */
  const { groups, next_page_token } = await get('/v1/job-counts', { ...dead, group_by: 'error_reason' });
  const rows = groups.slice(0, REASONS_MAX).map(({ value, jobs }) => [h('a', { href: jobsAddress({ ...dead, error_reason: value }) }, value), jobs]);
  return card(
    next_page_token ? 'Newest 10,000 dead jobs by reason' : 'Dead jobs by reason',
    table('Dead jobs by reason', [{ label: 'Reason', kind: 'text' }, numeric('Jobs')], rows),
    jobsActions('dead', dead),
  );
}

/**
 * @param {string} title
 * @param {Offender[]} entries
 */
function offenders(title, entries = []) {
  const rows = entries.map((each) => [who(each), words(each.kind ?? 'no_fencing_token'), each.calls ?? each.completions, when(each.last_at)]);
  const columns = ['Worker', 'Problem', numeric('Calls'), numeric('Last seen')];
  return rows.length > 0 && card(title, table(title, columns, rows), h('span', { class: 'muted' }, 'Accepted in the last 30 days'));
}
