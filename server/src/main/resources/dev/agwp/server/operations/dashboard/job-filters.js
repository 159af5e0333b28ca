// Converts between the text of the search box, the parameters of the address, and the filters of listJobs.
/** @import { Parameters } from './types.js' */
import { now } from './api.js';
import { STATUS_FILTERS, filterOf } from './status.js';

/** The address parameter of each keyword. `status` sets two. @type {Record<string, string>} */
const PARAMETERS = {
  name: 'name',
  id: 'id',
  queue: 'queue',
  type: 'type',
  label: 'labels',
  worker: 'worker',
  reason: 'error_reason',
  text: 'text',
  newer: 'newer',
  older: 'older',
  state: 'state',
  outcome: 'outcome',
  halting: 'halts_sequence',
};
/** @type {Record<string, number>} */
const UNIT_SECONDS = { d: 86_400, h: 3_600, m: 60, s: 1 };
const SKIPPED = { state: 'cancelled', error_reason: 'dependency_failed' };
/** As the dashboard shows an unnamed job. */
const SHOWN_ID = /^job ([0-9a-f]{8})$/i;
const TERM = /(?:(\w+):)?(?:"((?:[^"\\]|\\.)*)"|(\S+))/g;

/**
 * @param {string} text such as `queue:ci status:failed timed out`
 * @returns {Parameters}
 */
export function parseSearch(text) {
  /** @type {Parameters} */
  const parameters = {};
  for (const [term, keyword, quoted, bare] of text.matchAll(TERM)) {
    const value = quoted?.replace(/\\(.)/g, '$1') ?? bare;
    if (keyword === 'status') {
      const status = value.toLowerCase();
      Object.assign(parameters, { outcome: undefined }, status === 'skipped' ? SKIPPED : (filterOf(status) ?? { state: value }));
    } else if (keyword === 'label') {
      parameters.labels = [parameters.labels, value].filter(Boolean).join(',');
    } else if (keyword === 'newer' || keyword === 'older') {
      parameters[keyword] = value.replace(/^(\d+)([dhms])$/, (_, number, unit) => String(number * UNIT_SECONDS[unit]));
    } else if (Object.hasOwn(PARAMETERS, keyword)) {
      parameters[PARAMETERS[keyword]] = value;
    } else {
      parameters.words = [parameters.words, keyword ? term : value].filter(Boolean).join(' ');
    }
  }
  const id = SHOWN_ID.exec(parameters.words ?? '')?.[1];
  return id ? { ...parameters, id, words: undefined } : parameters;
}

/** The inverse of parseSearch. @param {Parameters} parameters */
export function formatSearch(parameters) {
  const status = statusOfFilters(parameters);
  const terms = Object.entries(PARAMETERS).flatMap(([keyword, name]) => {
    const value = parameters[name];
    if (!value || (status && (name === 'state' || name === 'outcome'))) {
      return [];
    }
    const values = name === 'labels' ? splitLabels(value) : [name === 'newer' || name === 'older' ? formatAge(value) : value];
    return values.map((each) => `${keyword}:${quote(each)}`);
  });
  const { words: text = '' } = parameters;
  return [...terms, status && `status:${status}`, /[:"]|\s\s|^\s|\s$/.test(text) ? `"${escaped(text)}"` : text].filter(Boolean).join(' ');
}

/** @param {Parameters} parameters */
export const statusOfFilters = ({ state, outcome }) =>
  STATUS_FILTERS.find(([, filter]) => filter.state === (state || (outcome && 'succeeded')) && filter.outcome === (outcome || undefined))?.[0];

/** @param {string} value */
export const quote = (value) => (/[\s"]/.test(value) ? `"${escaped(value)}"` : value);

/** @param {string} value */
const escaped = (value) => value.replace(/["\\]/g, '\\$&');

/** @param {string} labels */
const splitLabels = (labels) => labels.match(/[^,\s]([^,]*[^,\s])?/g) ?? [];

/** @param {string} seconds */
function formatAge(seconds) {
  const unit = Object.keys(UNIT_SECONDS).find((each) => Number(seconds) % UNIT_SECONDS[each] === 0);
  return unit ? `${Number(seconds) / UNIT_SECONDS[unit]}${unit}` : seconds;
}

/**
 * Returns the filters for both listJobs and changeJobs, so that a bulk operation changes the jobs that are shown.
 *
 * @param {Parameters} parameters
 * @throws {RangeError} for an invalid age or status
 */
export function apiFilters({ queue, type, state, labels, worker, outcome, error_reason, text, older, newer }) {
  if (state && !STATUS_FILTERS.some(([, filter]) => filter.state === state)) {
    throw new RangeError(`status: must be one of ${STATUS_FILTERS.map(([status]) => status).join(', ')}, skipped, got ${state}`);
  }
  /** @param {string | undefined} seconds */
  const ago = (seconds) => {
    if (seconds && !/^\d{1,10}$/.test(seconds)) {
      throw new RangeError(`newer: and older: need an age such as 30m, 12h or 7d, got ${seconds}`);
    }
    return seconds && new Date(now() - Number(seconds) * 1000).toISOString();
  };
  const all = { queue, type, state, worker, outcome, error_reason, text, labels: labels && splitLabels(labels) };
  return Object.fromEntries(Object.entries({ ...all, created_before: ago(older), created_after: ago(newer) }).filter(([, value]) => value));
}
