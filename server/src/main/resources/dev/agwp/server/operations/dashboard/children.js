/** @import { Job } from './types.js' */
import { get, ifAllowed, list } from './api.js';
import { button } from './ask.js';
import { h, link, numeric, table } from './elements.js';
import { jobLink, listLine, runTime } from './job-text.js';
import { remember } from './page-state.js';
import { STATUS_FILTERS, STATUS_LABELS, filterOf, statusBadge, statusOf } from './status.js';
import { card, duration } from './widgets.js';

const PAGE_SIZE = 20;
const COLUMNS = ['Name', 'Status', 'Queue', numeric('Duration'), { label: 'Details', kind: 'text' }];

/** @typedef {{ status: string, tokens: string[] }} View the selected status or '', and the token of each page after the first */

/**
 * One page of a job's children, with a count and a filter for each status.
 *
 * @param {Job} job
 * @param {number} total the number of children that the job's steps enqueued
 */
export async function childrenCard(job, total) {
  const view = remember('children', () => /** @type {View} */ ({ status: '', tokens: [] }));
  const everywhere = await ifAllowed(countByStatus({ parent_id: job.job_id }));
  // A credential for specific queues must name one.
  const filters = { parent_id: job.job_id, queue: everywhere ? undefined : job.queue };
  /** @type {Map<string, number>} */
  const counts = everywhere ?? (await countByStatus(filters));
  /** @type {{ jobs: Job[], next_page_token?: string }} */
  const page = await get('/v1/jobs', { ...filters, ...filterOf(view.status), page_size: PAGE_SIZE, page_token: view.tokens.at(-1) });
  const rows = page.jobs.map((child) => [
    jobLink(child),
    statusBadge(statusOf(child)),
    link(child.queue, 'queues', child.queue),
    duration(runTime(child)),
    listLine(child),
  ]);
  const found = STATUS_FILTERS.reduce((sum, [status]) => sum + (counts.get(status) ?? 0), 0);
  const cause = everywhere ? 'deleted' : `your token is limited to specific queues, so only ${job.queue} was searched`;
  return card(
    'Children',
    [
      table('Children', COLUMNS, rows, 'No children on this page.'),
      found < total && h('p', { class: 'muted' }, `${(total - found).toLocaleString()} of ${total.toLocaleString()} not shown: ${cause}.`),
      pageButtons(view, page.next_page_token),
    ],
    statusButtons(view, counts, found),
  );
}

/**
 * @param {object} filters
 * @returns {Promise<Map<string, number>>}
 */
async function countByStatus(filters) {
  const sums = new Map();
  for (const group_by of ['state', 'outcome']) {
    for await (const { value, jobs } of list('/v1/job-counts', 'groups', { ...filters, group_by, page_size: undefined })) {
      sums.set(value, (sums.get(value) ?? 0) + jobs);
    }
  }
  return new Map(STATUS_FILTERS.map(([status, { state, outcome }]) => [status, sums.get(outcome ?? state) ?? 0]));
}

/**
 * @param {View} view
 * @param {Map<string, number>} counts
 * @param {number} found
 */
function statusButtons(view, counts, found) {
  /** @type {(label: string, status: string, jobs: number) => HTMLElement} */
  const option = (label, status, jobs) => {
    const element = viewButton(`${label} ${jobs.toLocaleString()}`, view, { status, tokens: [] }, status === view.status ? 'primary' : undefined);
    return Object.assign(element, { id: `children-${status || 'all'}`, ariaPressed: String(status === view.status) });
  };
  const statuses = STATUS_FILTERS.map(([status]) => status).filter((status) => counts.get(status) || status === view.status);
  const options = statuses.map((status) => option(STATUS_LABELS[status], status, counts.get(status) ?? 0));
  return h('div', { class: 'actions' }, option('All', '', found), options);
}

/**
 * @param {View} view
 * @param {string | undefined} nextToken
 */
function pageButtons(view, nextToken) {
  const buttons = [
    view.tokens.length > 0 && viewButton('Newer children', view, { tokens: view.tokens.slice(0, -1) }),
    nextToken && viewButton('Older children', view, { tokens: [...view.tokens, nextToken] }),
  ];
  return buttons.some(Boolean) && h('div', { class: 'actions' }, buttons);
}

/**
 * @param {string} label
 * @param {View} view
 * @param {Partial<View>} change
 * @param {string} [kind]
 * @returns {HTMLElement}
 */
function viewButton(label, view, change, kind) {
  const apply = async () => {
    Object.assign(view, change);
    dispatchEvent(new Event('agwp-changed'));
  };
  return button(label, apply, kind);
}
