/** @import { AuditEvent, Job } from './types.js' */
import { get, ifAllowed, pause } from './api.js';
import { remember } from './page-state.js';

const PAGE = 1_000;
const PAGES_MAX = 20;
/** Events are sealed a few seconds after they are written, so the log is only roughly ordered by time. */
const SEALING_MS = 10_000;
/** After this time, the page is shown without the events and refreshed when they have arrived. */
const PATIENCE_MS = 1_500;

/**
 * @typedef {object} JobEvents
 * @property {AuditEvent[]} events
 * @property {'loading' | 'complete' | 'forbidden' | 'later' | 'truncated'} coverage `later` means that events after the job's last change are unread
 */
/** @typedef {JobEvents & { after?: number, readUntil: number, pages: number, reading?: Promise<void> }} Cursor */

/**
 * Reads a job's events from the audit log, which has no index by job. Each refresh continues where the previous one stopped.
 *
 * @param {Job} job
 * @param {boolean} readsOn whether to continue after the job's last change, for rejected calls
 * @returns {Promise<JobEvents>}
 */
export async function jobEvents(job, readsOn) {
  const cursor = remember(`events ${job.job_id}`, () => /** @type {Cursor} */ ({ events: [], coverage: 'loading', readUntil: 0, pages: 0 }));
  cursor.reading ??= read(job, readsOn, cursor).finally(() => {
    cursor.reading = undefined;
  });
  const { reading } = cursor;
  if (await Promise.race([reading, pause(PATIENCE_MS).then(() => true)])) {
    reading.then(
      () => dispatchEvent(new Event('agwp-stale')),
      () => dispatchEvent(new Event('agwp-stale')),
    );
  }
  return cursor;
}

/**
 * @param {Job} job
 * @param {boolean} readsOn
 * @param {Cursor} cursor
 */
async function read(job, readsOn, cursor) {
  const head = await ifAllowed(get('/v1/audit/head'));
  if (!head) {
    cursor.coverage = 'forbidden';
    return;
  }
  const end = readsOn ? Infinity : Date.parse(job.updated_at) + SEALING_MS;
  let after = cursor.after ?? (await lastBefore(Date.parse(job.created_at) - SEALING_MS, head.seq));
  // The last page is always read, so that a quiet server shows late rejections without a further click.
  while (after < head.seq && (head.seq - after <= PAGE || (cursor.readUntil <= end && cursor.pages < PAGES_MAX))) {
    /** @type {{ events?: AuditEvent[] }} */
    const { events = [] } = await get('/v1/audit/events', { after, limit: PAGE });
    cursor.events.push(...events.filter((event) => event.job_id === job.job_id));
    cursor.pages += events.length / PAGE;
    cursor.readUntil = Date.parse(events.at(-1)?.at ?? '') || cursor.readUntil;
    after = events.at(-1)?.seq ?? head.seq;
    cursor.after = after;
  }
  cursor.coverage = after >= head.seq ? 'complete' : cursor.readUntil > end ? 'later' : 'truncated';
}

/**
 * Finds the last event before a time by binary search.
 *
 * @param {number} epochMs
 * @param {number} lastSeq
 */
async function lastBefore(epochMs, lastSeq) {
  let low = 0;
  let high = lastSeq;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    const event = (await get('/v1/audit/events', { after: middle, limit: 1 })).events?.[0];
    if (event && Date.parse(event.at) < epochMs) {
      low = event.seq;
    } else {
      high = middle;
    }
  }
  return low;
}
