/** @import { Child, Job, Page, Parameters, Queue } from './types.js' */
/** @import { Query } from './job-query.js' */
import { Refused, all, query as queryString } from './api.js';
import { button } from './ask.js';
import { count, h, link, numeric, table, when } from './elements.js';
import { enqueueAction } from './enqueue.js';
import { jobPage } from './job.js';
import { selectionActions } from './job-actions.js';
import { statusCounts } from './job-counts.js';
import { formatSearch } from './job-filters.js';
import { JobFinder } from './job-finder.js';
import { describe, gatedCommit, onlyMatch, queryOf, requestsOf } from './job-query.js';
import { searchBox } from './job-search.js';
import { jobLink, jobsAddress, labelValue, listLine, nameOf, runTime } from './job-text.js';
import { jobsActions } from './operate.js';
import { remember } from './page-state.js';
import { statusBadge, statusOf } from './status.js';
import { duration, emptyState, notice } from './widgets.js';

/** With a restricted token, each queue needs its own requests. Above this many queues, the list does not refresh by itself. */
const LIVE_QUEUES_MAX = 20;
const SHORT_ID = /^(?:job )?([0-9a-f]{4,12})$/i;
/** Other filters can fix these errors, such as a queue that the token does not allow. */
const FILTER_ERRORS = ['invalid_argument', 'permission_denied'];
/** The gate sets these labels for its own use. */
const INTERNAL_LABEL = /^(gate=|gate-checks=|source=gate$)/;

/** @typedef {{ finder?: JobFinder, isExtended: boolean, selected: Set<string> }} Listing */

/**
 * The page of a job, or the search for a shortened ID.
 *
 * @param {string} id
 * @param {Parameters} parameters
 * @returns {Promise<Page>}
 */
export async function jobOrMatchesPage(id, parameters) {
  const short = SHORT_ID.exec(id)?.[1];
  if (!short) {
    return jobPage(id, parameters);
  }
  const page = await jobsPage('', { id: short });
  return { ...page, redirect: page.redirect && page.redirect + queryString(parameters) };
}

/**
 * @param {string} _
 * @param {Parameters} parameters
 * @returns {Promise<Page>}
 */
export async function jobsPage(_, parameters) {
  // Before the first request, during which the address may change.
  const listing = remember('listing', () => /** @type {Listing} */ ({ isExtended: false, selected: new Set() }));
  /** @type {Queue[]} */
  const queues = await all('/v1/queues', 'queues');
  const names = queues.map(({ queue }) => queue);
  const heading = { title: 'Jobs', actions: enqueueAction(names, parameters.queue) };
  try {
    const query = queryOf(parameters, queues);
    const commit = await gatedCommit(parameters);
    const isFirst = !listing.finder;
    // Refreshing an extended list would repeat all its requests.
    const finder = (listing.isExtended && listing.finder) || new JobFinder(requestsOf(query));
    if (finder !== listing.finder) {
      await finder.loadMore(!commit);
    }
    const counts = await statusCounts(parameters, queues, finder);
    if (!listing.isExtended) {
      listing.finder = finder;
    }
    const gates = commit && link(`Show the gates of commit ${commit}`, 'gates', commit);
    return {
      ...heading,
      redirect: isFirst ? onlyMatch(parameters, finder, commit) : undefined,
      content: [
        searchBox(parameters, queues, finder.jobs),
        gates && notice('neutral', 'A commit also matches', gates),
        h('div', { class: 'with-menu' }, counts, results(parameters, query, listing, finder)),
      ],
      isStill: finder.isCostly || query.queues.length > LIVE_QUEUES_MAX,
    };
  } catch (error) {
    if (!(error instanceof RangeError || (error instanceof Refused && FILTER_ERRORS.includes(error.code)))) {
      throw error;
    }
    return { ...heading, content: [searchBox(parameters, queues, []), h('p', { role: 'alert' }, error.message)], isStill: true };
  }
}

/**
 * @param {Parameters} parameters
 * @param {Query} query
 * @param {Listing} listing
 * @param {JobFinder} finder
 */
function results(parameters, query, listing, finder) {
  const more = button(finder.jobs.length ? 'Show older jobs' : 'Search older jobs', async () => {
    Object.assign(listing, { finder, isExtended: true });
    await finder.loadMore();
    dispatchEvent(new Event('agwp-changed'));
  });
  // Bulk operations would include jobs that are newer than a paused list.
  const backToLive = button('Resume live updates', async () => {
    listing.isExtended = false;
    dispatchEvent(new Event('agwp-changed'));
  });
  // Only getJob returns halts_sequence.
  const jobs = parameters.halts_sequence ? finder.jobs.map((job) => ({ ...job, halts_sequence: true })) : finder.jobs;
  const content = jobs.length
    ? jobTable(listing, { jobs, isComplete: finder.isComplete }, listing.isExtended ? backToLive : bulkActions(parameters, query, finder))
    : noMatches(parameters, query, finder);
  return h('section', { class: 'card' }, content, !finder.isComplete && h('div', { class: 'card-foot' }, more));
}

/**
 * @param {Parameters} parameters
 * @param {Query} query
 * @param {JobFinder} finder
 */
function noMatches(parameters, query, { isComplete }) {
  if (!formatSearch(parameters)) {
    const queue = query.queues[0] ?? 'validate';
    return emptyState('There are no jobs yet. Enqueue one:', `agwp jobs enqueue ${queue} '{"payload": {"path": "README.md"}}'`);
  }
  const [headline, ...details] = describe(parameters, query);
  const extent = isComplete ? 'The search is complete.' : 'The search is incomplete: it covered only the newest jobs.';
  return h('div', { class: 'empty' }, h('p', {}, h('strong', {}, headline)), h('p', {}, details.join(' ')), h('p', {}, extent));
}

/**
 * changeJobs has no filter for names, IDs or halts, and would change more jobs than the list has if it were called without them.
 *
 * @param {Parameters} parameters
 * @param {Query} query
 * @param {JobFinder} finder
 * @returns {Child} the buttons, or why there are none
 */
function bulkActions({ name, id, words, halts_sequence }, { filters, queues }, finder) {
  const buttons = jobsActions('matching', { ...filters, queue: queues[0], ...(words && { text: words }) });
  /** @param {string} reason */
  const explain = (reason) => buttons.length > 0 && h('span', { class: 'muted' }, reason);
  if (halts_sequence) {
    return explain('Select jobs to retry, rerun or skip them.');
  }
  if (name || id) {
    return explain('Bulk operations cannot match by name or ID. Select the jobs instead.');
  }
  if (words && finder.hasMatchWithout('text')) {
    return explain('Bulk operations cannot match by name or ID. Select the jobs, or search with text: instead.');
  }
  return queues.length > 1 ? explain('With your token, a bulk operation needs one queue. Add queue: to the search.') : buttons;
}

/**
 * @param {Listing} listing
 * @param {{ jobs: Job[], isComplete: boolean }} found
 * @param {Child} idleActions shown while nothing is selected
 */
function jobTable(listing, { jobs, isComplete }, idleActions) {
  const { selected } = listing;
  const toolbar = h('div', { class: 'card-head toolbar' });
  const finished = () => {
    selected.clear();
    listing.isExtended = false;
  };
  const update = () => {
    const chosen = jobs.filter((job) => selected.has(job.job_id));
    const summary = chosen.length ? `${chosen.length} selected` : `${count(jobs.length, 'job')}${isComplete ? '' : ' shown'}, newest first`;
    const actions = h('div', { class: 'actions' }, chosen.length ? selectionActions(chosen, finished) : idleActions);
    toolbar.replaceChildren(h('span', { class: 'muted' }, summary), actions);
    boxes.forEach((box, i) => {
      box.checked = selected.has(jobs[i].job_id);
    });
    Object.assign(selectAll, { checked: chosen.length === jobs.length, indeterminate: chosen.length > 0 && chosen.length < jobs.length });
  };
  /** @type {(id: string, label: string, targets: Job[]) => HTMLInputElement} */
  const checkbox = (id, label, targets) => {
    const change = () => {
      for (const job of targets) {
        selected[box.checked ? 'add' : 'delete'](job.job_id);
      }
      update();
    };
    const box = h('input', { id, type: 'checkbox', 'aria-label': label, change });
    return box;
  };
  const boxes = jobs.map((job) => checkbox(`select-${job.job_id}`, `Select ${nameOf(job)}`, [job]));
  const selectAll = checkbox('select-all', 'Select all shown jobs', jobs);
  update();
  const columns = [
    { label: [selectAll, h('span', { class: 'sr-only' }, 'Select')], kind: 'select' },
    { label: 'Name', kind: 'job' },
    { label: 'Status', kind: 'status' },
    { label: 'Queue', kind: 'queue' },
    { label: 'Labels', kind: 'labels' },
    numeric('Duration'),
    numeric('Age'),
  ];
  const names = jobs.map(nameOf);
  /** Unnamed jobs with the same shortened ID show their full IDs. @param {Job} job */
  const isAmbiguous = (job) => !job.name && names.indexOf(nameOf(job)) !== names.lastIndexOf(nameOf(job));
  const list = table(
    'Jobs',
    columns,
    jobs.map((job, i) => [boxes[i], ...cells(isAmbiguous(job) ? { ...job, name: job.job_id } : job)]),
  );
  list.classList.add('jobs');
  return [toolbar, list];
}

/** @param {Job} job */
const cells = (job) => [
  [jobLink(job), h('span', { class: 'muted' }, ' ', listLine(job))],
  statusBadge(statusOf(job)),
  link(job.queue, 'queues', job.queue),
  job.labels
    ?.filter((label) => !INTERNAL_LABEL.test(label))
    .map((label) => h('a', { class: 'label', title: label, href: jobsAddress({ labels: label }) }, shortLabel(job, label))),
  duration(runTime(job)),
  when(job.created_at),
];

/** Only the commit of a gate is shortened, because the search finds short commits through gates. @type {(job: Job, label: string) => string} */
const shortLabel = (job, label) => (labelValue(job, 'gate') ? label.replace(/^(commit=[0-9a-f]{7})[0-9a-f]{33,}$/, '$1') : label);
