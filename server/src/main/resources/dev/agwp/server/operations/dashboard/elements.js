import { now, query } from './api.js';

const UNITS = [
  ['d', 86_400],
  ['h', 3_600],
  ['min', 60],
  ['s', 1],
];

/** Embeddings, overrides, isolates and marks. */
const BIDI_CONTROL = /\p{Bidi_Control}/gu;

/** Shows each bidirectional control character as its code point, so that it cannot reorder text. */
export const visible = (text) => text.replace(BIDI_CONTROL, (control) => `<U+${control.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}>`);

/** Makes an element. Whatever a job says becomes text or the value of an attribute: nothing here reads markup. */
export const h = (name, attributes, ...children) => filled(document.createElement(name), attributes, children);

/** The same for a picture. */
export const svg = (name, attributes, ...children) => filled(document.createElementNS('http://www.w3.org/2000/svg', name), attributes, children);

function filled(element, attributes, children) {
  for (const [key, value] of Object.entries(attributes ?? {})) {
    if (typeof value === 'function') {
      element.addEventListener(key, value);
    } else if (value === '' || isKnown(value)) {
      element.setAttribute(key, value === true ? '' : key === 'title' ? visible(value) : value);
    }
  }
  // The content of a text area is sent back to the server.
  const shown = (child) => (typeof child === 'string' && element.localName !== 'textarea' ? visible(child) : child);
  element.append(...children.flat(Infinity).filter(isKnown).map(shown));
  return element;
}

/** Zero is; what an expression answers that found nothing is not. */
const isKnown = (value) => value !== undefined && value !== null && value !== false && value !== '';

/** A length of time in its largest unit. */
export function length(seconds) {
  const [unit, size] = UNITS.find(([, size]) => seconds >= size) ?? UNITS.at(-1);
  return `${Math.max(0, Math.floor(seconds / size))} ${unit}`;
}

/** How long ago, or ahead, a time of the contract is; the time itself is its title. */
export function when(time) {
  if (!time) {
    return undefined;
  }
  const seconds = (now() - Date.parse(time)) / 1000;
  // now() comes from the Date header, which has whole seconds and takes time to arrive, so a past time can appear to be slightly ahead.
  return h('time', { datetime: time, title: new Date(time).toLocaleString() }, seconds > -2 ? `${length(seconds)} ago` : `in ${length(-seconds)}`);
}

/**
 * @param caption names the table for screen readers
 * @param columns labels, or objects with a label and the CSS class `kind`; a row has a cell for each, which is text, an element or a list of them
 * @param ifNone replaces a table without rows
 */
export function table(caption, columns, rows, ifNone = '') {
  if (rows.length === 0 && ifNone) {
    return h('p', { class: 'muted' }, ifNone);
  }
  const all = columns.map((column) => (typeof column === 'string' ? { label: column } : column));
  // On a phone, each cell shows the label of its column.
  const cell = (value, i) =>
    h(
      'td',
      { class: all[i].kind, 'data-column': typeof all[i].label === 'string' && all[i].label },
      typeof value === 'number' ? value.toLocaleString() : value,
    );
  const head = all.map(({ label, kind }) => h('th', { scope: 'col', class: kind }, label));
  const body = rows.map((cells) => h('tr', {}, cells.map(cell)));
  return h('table', { 'aria-label': caption }, h('thead', {}, h('tr', {}, head)), h('tbody', {}, body));
}

/** A column that is aligned to the right. */
export const numeric = (label) => ({ label, kind: 'numeric' });

/** Turns `lease_expired` into "Lease expired". */
export const words = (name) => name.charAt(0).toUpperCase() + name.slice(1).replaceAll('_', ' ');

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
      options.map(([value, text]) => h('option', { value, selected: value === chosen }, text)),
    ),
  );

export const badge = (word, kind = word) => h('span', { class: `badge ${kind}` }, word);

export const link = (text, ...path) => h('a', { href: `#/${path.map(encodeURIComponent).join('/')}` }, text);

export const code = (value) => h('pre', { tabindex: 0 }, typeof value === 'string' ? value : JSON.stringify(value, null, 2));
