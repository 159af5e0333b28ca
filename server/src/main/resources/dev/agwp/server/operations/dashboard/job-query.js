// What a search asks of the server, and how it is described to the user.
/** @import { Parameters, Queue } from './types.js' */
/** @import { Filters, JobFinder } from './job-finder.js' */
import { list } from './api.js';
import { apiFilters, formatSearch } from './job-filters.js';
import { jobAddress } from './job-text.js';
import { queueRestriction } from './permissions.js';

const NAME = /^[\w.:-]{1,128}$/;
const ID_END = /^[\w-]{1,64}$/;
/** Shorter words, such as "dead" or "404", are too often hexadecimal by chance. */
const BARE_ID = /^[0-9a-f]{8,12}$/i;
const COMMIT = /^(?:commit[ :=]([0-9a-f]{4,64})|([0-9a-f]{7,64}))$/i;
const SHOWN_ID_LENGTH = 8;
const QUEUES_NAMED_MAX = 5;
/** What each filter examines. @type {Record<string, string>} */
const FIELDS = { id_suffix: 'the ends of job IDs', name_contains: 'names', text: 'summaries, last errors' };

/**
 * @typedef {object} Query
 * @property {Filters} filters those that changeJobs also accepts
 * @property {Filters[]} alternatives a job must also match one of these
 * @property {(string | undefined)[]} queues each is searched separately; undefined stands for all queues
 */

/**
 * @param {Parameters} parameters
 * @param {Queue[]} visible the queues that the token may read
 * @returns {Query}
 * @throws {RangeError} for an invalid term
 */
export function queryOf(parameters, visible) {
  const { name, id, words, text, queue, halts_sequence } = parameters;
  if (name && !NAME.test(name)) {
    throw new RangeError(`name: accepts up to 128 letters, digits and the characters . _ : -, got ${name}`);
  }
  if (id && !ID_END.test(id)) {
    throw new RangeError(`id: needs the end of a job ID, such as 8f1d3c55, got ${id}`);
  }
  if (halts_sequence && halts_sequence !== 'true') {
    throw new RangeError(`halting: must be true, got ${halts_sequence}`);
  }
  if (words && text) {
    throw new RangeError('text: cannot be combined with words that have no keyword. Quote a value that has spaces.');
  }
  const fields = words
    ? [!id && BARE_ID.test(words) && { id_suffix: words.toLowerCase() }, !name && NAME.test(words) && { name_contains: words }, { text: words }]
    : [{}];
  const required = { ...(name && { name_contains: name }), ...(id && { id_suffix: id.toLowerCase() }), ...(halts_sequence && { halts_sequence }) };
  return {
    filters: apiFilters(parameters),
    alternatives: fields.flatMap((field) => (field ? { ...required, ...field } : [])),
    queues: !queue && queueRestriction() ? visible.map((each) => each.queue) : [queue],
  };
}

/** Returns the parameters of each listJobs query. @param {Query} query */
export const requestsOf = ({ filters, alternatives, queues }) =>
  queues.flatMap((queue) => alternatives.map((alternative) => ({ ...filters, ...alternative, queue })));

/** Returns the commit that the search may mean, also as a shortened label shows it. @param {Parameters} parameters */
function commitOf({ words, labels }) {
  const match = COMMIT.exec(words ?? (labels && /^commit=\w{1,39}$/.test(labels) ? labels : ''));
  return (match?.[1] ?? match?.[2])?.toLowerCase();
}

/** Returns the commit that the search names, if it has a gate. @param {Parameters} parameters */
export async function gatedCommit(parameters) {
  const commit = commitOf(parameters);
  const first = commit ? await list('/v1/gates', 'gates', { commit, page_size: 1 }).next() : undefined;
  return first?.value ? commit : undefined;
}

/**
 * Returns the address of the job or commit, if the search is nothing but an unambiguous ID.
 *
 * @param {Parameters} parameters
 * @param {JobFinder} finder
 * @param {string | undefined} commit
 */
export function onlyMatch(parameters, { jobs, isComplete }, commit) {
  if (Object.values(parameters).filter(Boolean).length > 1) {
    return undefined;
  }
  if (commit) {
    return jobs.length ? undefined : `#/gates/${commit}`;
  }
  const id = (parameters.id ?? parameters.words ?? '').toLowerCase();
  const isLongEnough = id.length >= SHOWN_ID_LENGTH || (parameters.id && isComplete);
  return isLongEnough && jobs.length === 1 && jobs[0].job_id.endsWith(id) ? jobAddress(jobs[0].job_id) : undefined;
}

/**
 * Returns sentences that say what was searched.
 *
 * @param {Parameters} parameters
 * @param {Query} query
 */
export function describe(parameters, { filters, alternatives, queues }) {
  const fields = Object.keys(FIELDS).filter((filter) => [filters, ...alternatives].some((each) => each[filter]));
  const examined = [...fields.map((filter) => FIELDS[filter]), ...(commitOf(parameters) ? ['the commits of gates'] : [])].join(', ');
  const named = queues.length > 0 && queues.length <= QUEUES_NAMED_MAX ? ` (${queues.join(', ')})` : '';
  const where = parameters.queue ? `the queue ${parameters.queue}` : queueRestriction() ? `the queues that your token allows${named}` : 'all queues';
  return [
    `No jobs match “${formatSearch(parameters)}”.`,
    `Searched ${examined ? `${examined.replace(/, ([^,]*)$/, ' and $1')} in ` : ''}${where}.`,
    ...(fields.includes('text') ? ['Payloads and logs are not searched.'] : []),
  ];
}
