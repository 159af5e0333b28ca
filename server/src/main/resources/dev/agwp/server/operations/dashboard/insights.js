/** @import { Gate, Page, Parameters } from './types.js' */
/** @import { CheckStatistics } from './check-statistics.js' */
import { now, query } from './api.js';
import { checkStatistics, medianDuration } from './check-statistics.js';
import { badge, count, h, numeric, table, when } from './elements.js';
import { exactField, filterForm, noMatch } from './gate-search.js';
import { GATE_COMMAND, NO_GATES, findGates, gateAddress } from './gates.js';
import { remember } from './page-state.js';
import { card, duration, emptyState } from './widgets.js';

const GATES_MAX = 200;
/** The server evaluates every listed gate, which is too much work for each live refresh. */
const RELOAD_MS = 5 * 60_000;
const EXPLANATION =
  'A run is a check that passed or failed in a gate. Reused, skipped, cancelled, dead and unfinished checks are not runs. A flaky pass followed a ' +
  'failure in the same gate. The reuse rate is the share of reused results among runs and reused results. Checks with the highest share of ' +
  'failed or flaky runs come first.';

/** @typedef {{ gates: Gate[], next?: string, loadedAt: number }} Snapshot */

/**
 * @param {string} _
 * @param {Parameters} parameters
 * @returns {Promise<Page>}
 */
export async function insightsPage(_, { repository, branch }) {
  const filters = { repository: repository?.trim(), branch: branch?.trim() };
  const cache = remember('insights', () => /** @type {{ snapshot?: Snapshot }} */ ({}));
  if (!cache.snapshot || now() - cache.snapshot.loadedAt > RELOAD_MS) {
    cache.snapshot = { ...(await findGates({ ...filters, include_checks: 'true' }, GATES_MAX)), loadedAt: now() };
  }
  const { gates, next, loadedAt } = cache.snapshot;
  const reload = () => {
    cache.snapshot = undefined;
    dispatchEvent(new Event('agwp-changed'));
  };
  const none = filters.repository || filters.branch ? emptyState(noMatch(filters, Boolean(next))) : emptyState(NO_GATES, GATE_COMMAND);
  return {
    title: 'Insights',
    status: h('span', { class: 'muted' }, 'Updated ', when(new Date(Math.min(loadedAt, now())).toISOString())),
    actions: h('button', { type: 'button', click: reload }, 'Refresh'),
    content: [
      filterForm('insights', 'Filter', exactField('repository', filters, gates), exactField('branch', filters, gates)),
      gates.length ? checksCard(gates, filters) : card('Checks', none),
    ],
  };
}

/**
 * @param {Gate[]} gates
 * @param {Parameters} filters
 */
function checksCard(gates, filters) {
  const rates = [{ label: 'Failure rate', kind: 'numeric labelled' }, ...['Flaky passes', 'Reuse rate', 'Median', 'Slowest'].map(numeric)];
  const rows = checkStatistics(gates).map((statistics) => row(statistics, filters));
  return card(
    `Checks of the latest ${count(gates.length, 'gate')}`,
    [
      table('Checks', [{ label: 'Check', kind: 'text' }, ...rates, 'Latest failure', 'Latest flaky pass'], rows),
      h('p', { class: 'muted' }, EXPLANATION),
    ],
    h('span', { class: 'muted' }, 'The oldest started ', when(gates.at(-1)?.created_at)),
  );
}

/**
 * @param {CheckStatistics} statistics
 * @param {Parameters} filters
 */
function row(statistics, filters) {
  const { name, repository, optional, runs, failed, flaky, reused, dead, durations } = statistics;
  return [
    h(
      'div',
      {},
      h('strong', {}, name),
      optional && [' ', badge('Optional', 'neutral')],
      dead > 0 && [' ', badge(`Dead in ${count(dead, 'gate')}`, 'dead')],
      repository && h('div', { class: 'origin' }, h('a', { href: `#/insights${query({ ...filters, repository })}` }, repository)),
    ),
    runs ? rate(failed.length, runs) : h('span', { class: 'muted' }, 'No runs'),
    rate(flaky.length, runs),
    rate(reused, runs + reused),
    duration(medianDuration(statistics)),
    duration(durations.at(-1)),
    gateCell(failed[0]),
    gateCell(flaky[0]),
  ];
}

/** A rate can hide a small sample, so it comes with its counts. @type {(part: number, whole: number) => HTMLElement | undefined} */
function rate(part, whole) {
  const percent = `${Math.round((100 * part) / whole)}%`;
  return whole
    ? h('span', { class: 'stacked' }, h(part ? 'strong' : 'span', {}, percent), ' ', h('span', { class: 'muted' }, `${part} of ${whole}`))
    : undefined;
}

/** @param {Gate | undefined} gate */
const gateCell = (gate) =>
  gate &&
  h(
    'span',
    { class: 'stacked' },
    h('a', { href: gateAddress(gate), title: gate.subject_line }, h('code', {}, gate.commit.slice(0, 12))),
    ' ',
    h('span', { class: 'muted' }, when(gate.created_at)),
  );
