// The filters that the gates list and the insights page share.
/** @import { Child, Gate, Parameters } from './types.js' */
import { query } from './api.js';
import { field, h, search, words } from './elements.js';

/** @typedef {'repository' | 'branch' | 'author'} ExactFilter */

/** @type {ExactFilter[]} */
const EXACT_FILTERS = ['repository', 'branch', 'author'];
/** How a sentence names each parameter of listGates. @type {Record<string, string>} */
const PHRASES = {
  commit: 'a commit that starts with',
  text: 'a subject line that contains',
  repository: 'the repository',
  branch: 'the branch',
  author: 'the author',
};

/** @param {string} text */
export const isCommitPrefix = (text) => /^[0-9a-f]{4,64}$/.test(text);

/** @param {string} text */
export const notACommit = (text) => `"${text}" is not a commit ID. Enter 4 to 64 of its first hexadecimal digits.`;

/**
 * A filter that must match exactly, so it suggests the values of the loaded gates.
 *
 * @param {ExactFilter} name
 * @param {Parameters} filters
 * @param {Gate[]} gates
 */
export function exactField(name, filters, gates) {
  const values = [...new Set(gates.flatMap((gate) => gate[name] || []))].sort();
  const options = values.map((value) => h('option', { value }));
  return [field(words(name), name, filters[name], { list: `${name}-values` }), h('datalist', { id: `${name}-values` }, options)];
}

/** A search form whose fields wrap in a narrow window. @type {(page: string, verb: string, ...fields: Child[]) => HTMLElement} */
export const filterForm = (page, verb, ...fields) => h('div', { class: 'gate-filters' }, search(page, verb, ...fields));

/**
 * Says what was searched.
 *
 * @param {Parameters} filters at least one has a value
 * @param {boolean} isPartial whether some gates were not searched
 */
export function noMatch(filters, isPartial) {
  const terms = Object.entries(PHRASES).flatMap(([name, phrase]) => (filters[name] ? `${phrase} "${filters[name]}"` : []));
  const hint = EXACT_FILTERS.some((name) => filters[name]) ? ' Names must match in full, including letter case.' : '';
  return `${isPartial ? 'None of the searched gates' : 'No gate'} has ${terms.join(' and ')}.${hint}`;
}

/**
 * The repository, branch and author, each as a link that adds its filter to the gates list.
 *
 * @param {Gate} gate
 * @param {Parameters} [filters] those that are already applied
 */
export function originLinks(gate, filters = {}) {
  /** @type {(name: ExactFilter) => Parameters} */
  const filterOf = (name) => (name === 'branch' ? { repository: gate.repository, branch: gate.branch } : { [name]: gate[name] });
  const links = EXACT_FILTERS.filter((name) => gate[name]).map((name, i) => [
    i > 0 && ' · ',
    h('a', { href: `#/gates${query({ ...filters, ...filterOf(name) })}`, title: `Show the gates of this ${name}` }, gate[name]),
  ]);
  return links.length > 0 && h('span', { class: 'origin' }, links);
}
