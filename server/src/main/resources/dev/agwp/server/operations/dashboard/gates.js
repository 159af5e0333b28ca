/** @import { Gate, Job, Page, Parameters } from './types.js' */
import { get, query } from './api.js';
import { badge, count, field, h, numeric, table, when, words } from './elements.js';
import { exactField, filterForm, isCommitPrefix, noMatch, notACommit, originLinks } from './gate-search.js';
import { labelValue } from './job-text.js';
import { card, emptyState } from './widgets.js';

const GATES_PER_PAGE = 30;
const API_PAGE_SIZE_MAX = 100;
/** A page of the API can be short or empty although more gates follow. A search stops after this many empty pages. */
const EMPTY_PAGES_MAX = 10;
export const GATE_COMMAND = 'agwp gate --commit HEAD';
export const NO_GATES = 'No commit has been checked yet. Run a gate:';
/** The label and colour of each decision. @type {Record<string, [string, string]>} */
const DECISIONS = {
  passed: ['Passed', 'passed'],
  failed: ['Failed', 'failed'],
  running: ['Running', 'running'],
  undecided: ['No decision', 'warning'],
};

/** @param {Gate} gate */
export const decisionBadge = ({ decision }) => badge(...(DECISIONS[decision] ?? [words(decision), 'warning']));

/** @param {{ commit: string, gate_id?: string }} gate */
export const gateAddress = ({ commit, gate_id }) => `#/gates/${encodeURIComponent(commit)}${query({ run: gate_id })}`;

/** Links to the gate that the job's labels name. @param {Job} job */
export function gateLink(job) {
  const [gate_id, commit] = [labelValue(job, 'gate'), labelValue(job, 'commit')];
  const isCheck = gate_id && commit && job.name && job.subject === `gitCommit:${commit}`;
  return isCheck ? h('a', { href: gateAddress({ commit, gate_id }) }, `Commit ${commit.slice(0, 12)}`) : undefined;
}

/** Returns a sentence such as "5 of 7 checks passed, 2 reused." @param {Gate} gate */
export const progress = ({ passed_count, check_count, reused_count }) =>
  `${passed_count} of ${count(check_count, 'check')} passed${reused_count ? `, ${reused_count} reused` : ''}.`;

/** The server's reasons, without the first sentence of its summary, which repeats the decision. @param {Gate} gate */
export const reasons = (gate) => [gate.summary.replace(/^[^.]*\.\s*/, ''), progress(gate)].filter(Boolean).join(' ');

/**
 * @param {Parameters} filters the parameters of listGates
 * @param {number} gatesMax
 * @returns {Promise<{ gates: Gate[], next?: string }>} newest first, with the token of the next page
 */
export async function findGates(filters, gatesMax) {
  const gates = [];
  let next = filters.page_token;
  let emptyPages = 0;
  do {
    const page = await get('/v1/gates', { ...filters, page_size: Math.min(gatesMax - gates.length, API_PAGE_SIZE_MAX), page_token: next });
    gates.push(...page.gates);
    next = page.next_page_token;
    emptyPages += page.gates.length ? 0 : 1;
  } while (next && gates.length < gatesMax && emptyPages < EMPTY_PAGES_MAX);
  return { gates, next };
}

/** @param {number} gatesMax */
export const recentGates = async (gatesMax) => (await findGates({}, gatesMax)).gates;

/**
 * @param {Gate[]} gates
 * @param {Parameters} [filters] those that the links to other lists keep
 */
export const gatesTable = (gates, filters) =>
  table(
    'Gates',
    [{ label: 'Commit', kind: 'text' }, 'Decision', { label: 'Details', kind: 'text' }, numeric('Started')],
    gates.map((gate) => [
      h(
        'div',
        {},
        h('a', { href: gateAddress(gate), class: 'name' }, h('code', {}, gate.commit.slice(0, 12))),
        gate.subject_line && ` ${gate.subject_line}`,
        h('div', {}, originLinks(gate, filters)),
      ),
      decisionBadge(gate),
      reasons(gate),
      when(gate.created_at),
    ]),
  );

/**
 * @param {string} _
 * @param {Parameters} parameters
 * @returns {Promise<Page>}
 */
export async function gatesPage(_, { commit, repository, branch, author, text, page_token }) {
  const filters = { commit: commit?.trim().toLowerCase(), repository: repository?.trim(), branch: branch?.trim(), author: author?.trim(), text };
  const invalid = filters.commit && !isCommitPrefix(filters.commit) && notACommit(commit ?? '');
  const { gates, next } = invalid ? { gates: [], next: undefined } : await findGates({ ...filters, page_token }, GATES_PER_PAGE);
  const isFiltered = Object.values(filters).some(Boolean);
  const isPartial = Boolean(next || page_token);
  const message = isFiltered ? invalid || noMatch(filters, isPartial) : isPartial && 'This page has no gates.';
  const none = message ? emptyState(message) : emptyState(NO_GATES, GATE_COMMAND);
  return {
    title: 'Gates',
    content: [
      filterForm(
        'gates',
        'Search',
        field('Commit', 'commit', commit, { placeholder: 'At least 4 digits' }),
        field('Subject', 'text', text),
        exactField('repository', filters, gates),
        exactField('branch', filters, gates),
        exactField('author', filters, gates),
      ),
      card(
        isFiltered ? 'Matching commits' : 'Recent commits',
        gates.length ? gatesTable(gates, filters) : none,
        h(
          'div',
          { class: 'actions' },
          isFiltered && h('a', { href: '#/gates' }, 'Clear filters'),
          next && h('a', { href: `#/gates${query({ ...filters, page_token: next })}` }, 'Older gates'),
        ),
      ),
    ],
  };
}
