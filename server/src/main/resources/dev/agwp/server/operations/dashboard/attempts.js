/** @import { AuditEvent, Job, Status } from './types.js' */
/** @import { Period } from './time-bars.js' */
import { now } from './api.js';
import { badge, h, numeric, table, who } from './elements.js';
import { jobAddress } from './job-text.js';
import { STATUS_LABELS, statusOf } from './status.js';
import { timeBars } from './time-bars.js';
import { WAITS, waitOfRelease } from './waits.js';
import { duration, exactTime } from './widgets.js';

/** @typedef {{ number: number, worker: string, queuedAt: number, startedAt: number, endedAt?: number, status: Status, label?: string }} Attempt */

/** How each kind of event ends an attempt. @type {Record<string, [Status, string]>} */
const ENDINGS = {
  job_failed: ['retrying', 'Error'],
  job_lease_expired: ['retrying', 'Lease expired'],
  job_released: ['cancelled', 'Released'],
  job_cancelled: ['cancelled', 'Cancelled'],
};

/**
 * The waiting and running time of each attempt.
 *
 * @param {Job} job
 * @param {AuditEvent[]} events
 */
export function attemptsTable(job, events) {
  const attempts = attemptsOf(job, events);
  /** @type {Period[][]} */
  const periods = attempts.map(({ queuedAt, startedAt, endedAt, status }) => [
    { status: 'waiting', from: queuedAt, to: startedAt },
    { status, from: startedAt, to: endedAt ?? now() },
  ]);
  const rows = attempts.map((attempt) => [
    h('a', { href: `${jobAddress(job.job_id)}?attempt=${attempt.number}`, class: 'name' }, `Attempt ${attempt.number}`),
    badge(attempt.label ?? STATUS_LABELS[attempt.status], attempt.status),
    attempt.worker,
    exactTime(attempt.startedAt),
    attempt.endedAt && exactTime(attempt.endedAt),
    duration(attempt.startedAt - attempt.queuedAt),
    duration((attempt.endedAt ?? now()) - attempt.startedAt),
  ]);
  if (job.state === 'queued') {
    const from = attempts.at(-1)?.endedAt ?? Date.parse(job.created_at);
    periods.push([{ status: 'waiting', from, to: now() }]);
    rows.push([`Attempt ${job.attempts + 1}`, badge(STATUS_LABELS.waiting, 'waiting'), '', '', '', duration(now() - from), '']);
  }
  const { tracks, length } = timeBars(periods);
  return table(
    'Attempts',
    ['Attempt', 'Status', 'Worker', 'Started', 'Finished', numeric('Waited'), numeric('Ran'), { label: `Timeline (${length})`, kind: 'wide' }],
    rows.map((cells, i) => [...cells, tracks[i]]),
    'No worker claimed this job.',
  );
}

/**
 * @param {Job} job
 * @param {AuditEvent[]} events
 */
function attemptsOf(job, events) {
  /** @type {Attempt[]} */
  const attempts = [];
  let queuedAt = Date.parse(job.created_at);
  /** @type {(number: number, worker: string, at: string) => void} */
  const start = (number, worker, at) => {
    // A claim can replace an expired claim before the expiry is recorded.
    end(at, ...ENDINGS.job_lease_expired);
    attempts.push({ number, worker, queuedAt, startedAt: Date.parse(at), status: 'running' });
  };
  /** @type {(at: string, status: Status, label?: string) => void} */
  const end = (at, status, label) => {
    const last = attempts.at(-1);
    if (last && !last.endedAt) {
      queuedAt = Date.parse(at);
      Object.assign(last, { endedAt: queuedAt, status, label });
    }
  };
  for (const event of events) {
    const wait = waitOfRelease(event, events);
    if (event.kind === 'job_claimed') {
      start(event.attempts ?? 0, who(event), event.at);
    } else if (event.kind === 'job_retried') {
      queuedAt = Date.parse(event.at);
    } else if (wait) {
      end(event.at, 'waiting', wait.after);
    } else if (event.kind in ENDINGS) {
      const [status, label] = ENDINGS[event.kind];
      end(event.at, event.outcome === 'dead' ? 'dead' : status, event.outcome === 'dead' ? undefined : label);
    }
  }
  // The job itself is newer than the audit log, and is visible to a credential that cannot read that log.
  if (job.claimed_at && job.attempts > (attempts.at(-1)?.number ?? 0)) {
    start(job.attempts, job.claimed_by ?? '', job.claimed_at);
  } else if (job.claimed_at) {
    attempts[attempts.length - 1].startedAt = Date.parse(job.claimed_at);
  }
  const wait = WAITS[job.waiting_for ?? ''];
  if (wait) {
    end(job.updated_at, 'waiting', wait.after);
  } else if (job.state !== 'claimed') {
    end(job.finished_at ?? job.updated_at, statusOf(job), job.state === 'queued' ? 'Requeued' : undefined);
  }
  return attempts;
}
