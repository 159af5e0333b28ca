/** @import { Parameters, Queue } from './types.js' */
/** @import { Filters, JobFinder } from './job-finder.js' */
/** @import { Query } from './job-query.js' */
import { get } from './api.js';
import { h } from './elements.js';
import { statusOfFilters } from './job-filters.js';
import { inBatches } from './job-finder.js';
import { queryOf } from './job-query.js';
import { jobsAddress } from './job-text.js';
import { STATUS_FILTERS, statusBadge } from './status.js';

/**
 * Links to each status of the jobs that match the other filters, with counts.
 *
 * @param {Parameters} parameters
 * @param {Queue[]} queues
 * @param {JobFinder} finder the jobs of the current status
 */
export async function statusCounts(parameters, queues, finder) {
  const others = { ...parameters, state: undefined, outcome: undefined };
  // Counting would examine the same jobs again.
  const isEmpty = !parameters.state && !parameters.outcome && !finder.jobs.length;
  const { countOf, isPartial } = isEmpty ? { countOf: () => 0, isPartial: !finder.isComplete } : await counts(queryOf(others, queues), queues);
  const numbers = STATUS_FILTERS.map(([, { state, outcome }]) => countOf(outcome ?? state));
  /** @type {(label: Node | string, filter: object, number: number, isCurrent: boolean) => HTMLElement} */
  const item = (label, filter, number, isCurrent) =>
    h(
      'a',
      { href: jobsAddress({ ...others, ...filter }), 'aria-current': isCurrent && 'true' },
      label,
      h('span', { class: 'muted' }, `${number.toLocaleString()}${isPartial ? '+' : ''}`),
    );
  const total = numbers.reduce((sum, number) => sum + number, 0);
  return h(
    'nav',
    { class: 'statuses', 'aria-label': 'Status' },
    item('All', {}, total, !parameters.state && !parameters.outcome),
    STATUS_FILTERS.map(([status, filter], i) => item(statusBadge(status), filter, numbers[i], status === statusOfFilters(parameters))),
  );
}

/**
 * The server keeps exact counts per queue. Other filters are counted among the newest 10,000 candidates.
 *
 * @param {Query} query
 * @param {Queue[]} queues
 * @returns {Promise<{ countOf: (stateOrOutcome: string) => number, isPartial: boolean }>}
 */
async function counts({ filters, alternatives, queues: searched }, queues) {
  if (Object.keys({ ...filters, ...alternatives[0] }).every((name) => name === 'queue')) {
    const matching = queues.filter(({ queue }) => !filters.queue || queue === filters.queue);
    return { countOf: (key) => matching.reduce((sum, { depth }) => sum + depth[/** @type {keyof Queue['depth']} */ (key)], 0), isPartial: false };
  }
  /** @type {Map<string, number>} */
  const totals = new Map();
  let isPartial = false;
  // Inclusion-exclusion: a job that matches several options counts once.
  /** @type {(base: Filters, options: Filters[], sign: number) => Promise<void>} */
  const addUnion = async (base, options, sign) => {
    /** @type {Filters[]} */
    const withMatches = [];
    for (const option of options) {
      const both = { ...base, ...option };
      const { groups, next_page_token } = await get('/v1/job-counts', { ...both, group_by: 'state' });
      isPartial ||= Boolean(next_page_token);
      if (groups.some((/** @type {{ value: string }} */ { value }) => value === 'succeeded')) {
        groups.push(...(await get('/v1/job-counts', { ...both, group_by: 'outcome' })).groups);
      }
      for (const { value, jobs } of groups) {
        totals.set(value, (totals.get(value) ?? 0) + sign * jobs);
      }
      if (groups.length) {
        await addUnion(both, withMatches, -sign);
        withMatches.push(option);
      }
    }
  };
  await inBatches(searched, (queue) => addUnion({ ...filters, queue }, alternatives, 1));
  return { countOf: (key) => totals.get(key) ?? 0, isPartial };
}
