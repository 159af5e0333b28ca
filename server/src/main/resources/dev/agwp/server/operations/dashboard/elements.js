import { now, query } from '/ui/api.js';

const UNITS = [
  ['d', 86_400],
  ['h', 3_600],
  ['min', 60],
  ['s', 1],
];

/** Makes an element. Whatever a job says becomes text or the value of an attribute: nothing here reads markup. */
export const h = (name, attributes, ...children) => filled(document.createElement(name), attributes, children);

/** The same for a picture. */
export const svg = (name, attributes, ...children) => filled(document.createElementNS('http://www.w3.org/2000/svg', name), attributes, children);

function filled(element, attributes, children) {
  for (const [key, value] of Object.entries(attributes ?? {})) {
    if (typeof value === 'function') {
      element.addEventListener(key, value);
    } else if (value === '' || isKnown(value)) {
      element.setAttribute(key, value === true ? '' : value);
    }
  }
  element.append(...children.flat(Infinity).filter(isKnown));
  return element;
}

/** Zero is; what an expression answers that found nothing is not. */
const isKnown = (value) => value !== undefined && value !== null && value !== false && value !== '';

/** A length of time in its largest unit. */
export function length(seconds) {
  const [unit, size] = UNITS.find(([, size]) => seconds >= size) ?? UNITS.at(-1);
  return `${Math.floor(seconds / size)} ${unit}`;
}

/** How long ago, or ahead, a time of the contract is; the time itself is its title. */
export function when(time) {
  if (!time) {
    return undefined;
  }
  const seconds = (now() - Date.parse(time)) / 1000;
  return h('time', { datetime: time, title: new Date(time).toLocaleString() }, seconds > -1 ? `${length(seconds)} ago` : `in ${length(-seconds)}`);
}

/**
 * @param columns names; a row has a cell for each, which is text, an element or a list of them
 * @param ifNone stands there when there is no row; without it, a table to which some may come
 */
export function table(caption, columns, rows, ifNone) {
  if (rows.length === 0 && ifNone) {
    return h('p', { class: 'none' }, ifNone);
  }
  return h(
    'table',
    {},
    h('caption', {}, caption),
    h(
      'thead',
      {},
      h(
        'tr',
        {},
        columns.map((name) => h('th', { scope: 'col' }, name)),
      ),
    ),
    h(
      'tbody',
      {},
      rows.map((cells) => row(columns, cells)),
    ),
  );
}

export function row(columns, cells) {
  // On a phone each row is a card, whose cells name their column.
  return h(
    'tr',
    {},
    cells.map((cell, i) => h('td', { 'data-column': columns[i] }, typeof cell === 'number' ? cell.toLocaleString() : cell)),
  );
}

export const count = (number, word) => `${number.toLocaleString()} ${word}${number === 1 ? '' : 's'}`;

/** As claimed_by has it. */
export const who = (message) => [message.principal, message.worker].filter(Boolean).join('|');

/** What is known, by name; what is not is left out. */
export function facts(values) {
  const known = Object.entries(values).filter(([, value]) => isKnown(value));
  return h(
    'dl',
    {},
    known.map(([name, value]) => h('div', {}, h('dt', {}, name), h('dd', {}, value))),
  );
}

/** A form whose fields become the parameters of a page. */
export function search(page, verb, ...fields) {
  const apply = (event) => {
    event.preventDefault();
    location.hash = `#/${page}${query(Object.fromEntries(new FormData(event.currentTarget)))}`;
  };
  return h('form', { submit: apply, role: 'search' }, fields, h('button', {}, verb));
}

export const field = (label, name, value, attributes) =>
  h('label', {}, label, h('input', { name, value, spellcheck: 'false', autocomplete: 'off', ...attributes }));

/** @param options each a value and its words */
export const choice = (label, name, chosen, options) =>
  h(
    'label',
    {},
    label,
    h(
      'select',
      { name },
      options.map(([value, words]) => h('option', { value, selected: value === chosen }, words)),
    ),
  );

export const badge = (word, kind = word) => h('span', { class: `badge ${kind}` }, word);

export const STATES = { queued: 'plain', claimed: 'plain', succeeded: 'good', dead: 'bad', cancelled: 'warning' };

export const mood = (job) => (job.outcome === 'failed' ? 'warning' : (STATES[job.state] ?? 'plain'));

export const state = (job) => badge(job.state, mood(job));

export const link = (text, ...path) => h('a', { href: `#/${path.map(encodeURIComponent).join('/')}` }, text);

export const code = (value) => h('pre', { tabindex: 0 }, typeof value === 'string' ? value : JSON.stringify(value, null, 2));
