/** @import { Job, Parameters, Queue } from './types.js' */
import { h } from './elements.js';
import { formatSearch, parseSearch, quote } from './job-filters.js';
import { jobAddress, jobsAddress } from './job-text.js';
import { STATUS_FILTERS } from './status.js';

const SUGGESTIONS_MAX = 10;
const JOB_ID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;
const KEYWORDS = ['name:', 'queue:', 'type:', 'status:', 'label:', 'worker:', 'reason:', 'text:', 'id:', 'halting:', 'newer:', 'older:'];

/**
 * One search box that suggests keywords, and values from the queues and the jobs on the page.
 *
 * @param {Parameters} parameters
 * @param {Queue[]} queues
 * @param {Job[]} jobs
 * @returns {HTMLElement}
 */
export function searchBox(parameters, queues, jobs) {
  const terms = knownTerms(queues, jobs);
  const list = h('ul', { id: 'suggestions', role: 'listbox', 'aria-label': 'Suggestions', hidden: true });
  /** @type {string[]} */
  let options = [];
  let active = -1;

  /** @type {(shown: string[], selected?: number) => void} */
  const show = (shown, selected = -1) => {
    options = shown;
    active = selected;
    const option = (/** @type {string} */ term, /** @type {number} */ i) =>
      h('li', { id: `suggestion-${i}`, role: 'option', 'aria-selected': String(i === active), click: () => accept(term) }, term);
    list.replaceChildren(...options.map(option));
    list.hidden = options.length === 0;
    input.ariaExpanded = String(!list.hidden);
    input.setAttribute('aria-activedescendant', active < 0 ? '' : `suggestion-${active}`);
  };
  const suggest = () => {
    const typed = input.value.match(/\S*$/)[0].toLowerCase();
    const [keyword, value] = typed.split(/:(.*)/);
    /** @param {string} term */
    const fits = (term) => (value === undefined ? term.includes(typed) : term.startsWith(`${keyword}:`) && term.includes(value, keyword.length));
    const keywords = KEYWORDS.filter((each) => each.startsWith(typed) && each !== typed);
    show([...keywords, ...(typed ? terms.filter((term) => fits(term.toLowerCase())) : [])].slice(0, SUGGESTIONS_MAX));
  };
  /** @param {string} term */
  const accept = (term) => {
    const isKeyword = KEYWORDS.includes(term);
    input.value = input.value.replace(/\S*$/, () => (isKeyword ? term : `${term} `));
    if (isKeyword) {
      suggest();
    } else {
      form.requestSubmit();
    }
  };
  /** @param {KeyboardEvent} event */
  const keydown = (event) => {
    if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
      event.preventDefault();
      if (list.hidden) {
        suggest();
      }
      show(options, event.key === 'ArrowDown' ? (active + 1) % options.length : (active > 0 ? active : options.length) - 1);
    } else if (event.key === 'Enter' && active >= 0) {
      event.preventDefault();
      accept(options[active]);
    } else if (event.key === 'Escape') {
      show([]);
    }
  };
  /** @param {Event} event */
  const submit = (event) => {
    event.preventDefault();
    show([]);
    const text = input.value.trim();
    const id = text.replace(/^job\s+/i, '');
    location.hash = JOB_ID.test(id) ? jobAddress(id.toLowerCase()) : jobsAddress(parseSearch(text));
  };

  const input = h('input', {
    id: 'search',
    name: 'search',
    role: 'combobox',
    'aria-label': 'Search jobs',
    'aria-controls': 'suggestions',
    'aria-expanded': 'false',
    'aria-autocomplete': 'list',
    placeholder: 'A name, job ID, commit or error, or queue:ci status:failed',
    autocomplete: 'off',
    spellcheck: 'false',
    input: suggest,
    click: suggest,
    blur: () => show([]),
    keydown,
  });
  input.value = formatSearch(parameters).replace(/.$/, '$& ');
  // The input must keep the focus, or the list would close before the click.
  list.addEventListener('mousedown', (/** @type {Event} */ event) => event.preventDefault());
  const form = h('form', { role: 'search', submit }, h('div', { class: 'combobox' }, input, list), h('button', { class: 'primary' }, 'Search'));
  return form;
}

/**
 * @param {Queue[]} queues
 * @param {Job[]} jobs
 */
function knownTerms(queues, jobs) {
  const ages = ['15m', '1h', '1d', '7d'];
  const values = {
    status: STATUS_FILTERS.map(([status]) => status),
    name: jobs.flatMap((job) => job.name ?? []),
    queue: queues.map((each) => each.queue),
    type: jobs.flatMap((job) => job.type ?? []),
    label: jobs.flatMap((job) => job.labels ?? []),
    worker: jobs.flatMap((job) => job.claimed_by?.split('|').at(-1) ?? []),
    reason: jobs.flatMap((job) => job.last_error?.reason ?? []),
    halting: queues.some((each) => each.halted_sequences) ? ['true'] : [],
    newer: ages,
    older: ages,
  };
  return Object.entries(values).flatMap(([keyword, all]) => [...new Set(all)].map((value) => `${keyword}:${quote(value)}`));
}
