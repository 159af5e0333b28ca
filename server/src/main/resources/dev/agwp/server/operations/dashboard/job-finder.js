// One search can need several listJobs queries: a word matches any of several fields, and a restricted token must name each queue.
/** @import { Job } from './types.js' */
import { get } from './api.js';

const PAGE_SIZE = 50;
/** Requests per query and page. Each examines up to 10,000 jobs. */
const REQUESTS_MAX = 2;
/** The same for a short ID, until it has a match. */
const ID_REQUESTS_MAX = 100;
const CONCURRENT_MAX = 4;

/** @typedef {Record<string, unknown>} Filters */

/**
 * Like Promise.all over a map, but few requests wait in the browser, where they would use up their timeout.
 *
 * @template T, R
 * @param {T[]} items
 * @param {(item: T) => Promise<R>} request
 * @returns {Promise<R[]>}
 */
export async function inBatches(items, request) {
  const results = [];
  for (let i = 0; i < items.length; i += CONCURRENT_MAX) {
    results.push(...(await Promise.all(items.slice(i, i + CONCURRENT_MAX).map(request))));
  }
  return results;
}

/** Merges the results of several queries into one list, newest first. */
export class JobFinder {
  /** The jobs to show. @type {Job[]} */
  jobs = [];
  /** Whether the search for an ID took so many requests that it should not be repeated. */
  isCostly = false;
  /** @type {Map<string, Job>} */
  #found = new Map();
  #limit = 0;
  /** @type {{ filters: Filters, ids: string[], token?: string, isDone: boolean }[]} */
  #cursors;

  /** @param {Filters[]} queries */
  constructor(queries) {
    this.#cursors = queries.map((filters) => ({ filters, ids: [], isDone: false }));
  }

  /** Whether `jobs` has every match. */
  get isComplete() {
    return this.jobs.length === this.#found.size && this.#cursors.every(({ isDone }) => isDone);
  }

  /** Whether a job was found that no query with this filter returned. @param {string} filter */
  hasMatchWithout(filter) {
    return new Set(this.#cursors.flatMap(({ filters, ids }) => (filters[filter] ? ids : []))).size < this.#found.size;
  }

  /**
   * Adds up to one page to `jobs`.
   *
   * @param {boolean} [expectsJob] false if a short ID may be something else, so that no long search is worthwhile
   */
  async loadMore(expectsJob = true) {
    const limit = this.#limit + PAGE_SIZE;
    for (let round = 0; round < REQUESTS_MAX || (expectsJob && !this.#found.size && round < ID_REQUESTS_MAX); round++) {
      // Any one query may hold all of the newest matches.
      const open = this.#cursors.filter(({ isDone, ids, filters }) => !isDone && ids.length < limit && (round < REQUESTS_MAX || filters.id_suffix));
      this.isCostly ||= round >= REQUESTS_MAX && open.length > 0;
      await inBatches(open, async (cursor) => {
        /** @type {{ jobs: Job[], next_page_token?: string }} */
        const page = await get('/v1/jobs', { ...cursor.filters, page_size: Math.min(limit - cursor.ids.length, 1000), page_token: cursor.token });
        for (const job of page.jobs) {
          this.#found.set(job.job_id, job);
          cursor.ids.push(job.job_id);
        }
        Object.assign(cursor, { token: page.next_page_token, isDone: !page.next_page_token });
      });
    }
    const jobs = [...this.#found.values()];
    if (this.#cursors.length > 1) {
      jobs.sort((a, b) => Date.parse(b.created_at) - Date.parse(a.created_at) || (a.job_id < b.job_id ? 1 : -1));
    }
    this.jobs = jobs.slice(0, limit);
    this.#limit = this.jobs.length;
  }
}
