/** @import { AuditEvent, Job } from './types.js' */
/** @import { JobEvents } from './job-events.js' */
import { badge, h, numeric, table, who, words } from './elements.js';
import { jobAddress } from './job-text.js';
import { eventDetail, waitOfRelease } from './waits.js';
import { exactTime, notice } from './widgets.js';

const NOTICES_MAX = 3;
/** @type {Record<string, string>} */
const EVENT_LABELS = { job_failed: 'Attempt failed', job_moved: 'Rescheduled', job_skipped: 'Skipped in its sequence' };

/**
 * Each change of the job and each rejected completion, with its fencing token.
 *
 * @param {Job} job
 * @param {JobEvents} history
 */
export function historyTable(job, { events, coverage }) {
  if (coverage === 'forbidden') {
    return h('p', { class: 'muted' }, 'The history comes from the audit log, which needs a token for all queues.');
  }
  /** @type {{ event: AuditEvent, times: number }[]} */
  const entries = [];
  for (const event of events) {
    const previous = entries.at(-1);
    if (event.kind === 'job_heartbeat' && previous?.event.kind === event.kind && previous.event.attempts === event.attempts) {
      Object.assign(previous, { event, times: previous.times + 1 });
    } else {
      entries.push({ event, times: 1 });
    }
  }
  const rows = entries.map(({ event, times }) => [
    event.kind === 'completion_refused' ? badge('Completion rejected', 'warning') : `${labelOf(event, events)}${times > 1 ? `, ${times} times` : ''}`,
    exactTime(Date.parse(event.at)),
    who(event),
    event.attempts ? `${event.attempts}` : '',
    [isOutcome(event) && event.outcome, event.reason, eventDetail(event)].filter(Boolean).join(', '),
  ]);
  const gaps = {
    loading: '',
    complete: '',
    later: [
      "Calls rejected after the job's last change may be missing. ",
      h('a', { href: `${jobAddress(job.job_id)}?later=yes` }, 'Search for them'),
    ],
    truncated: 'Only the first 20,000 audit events after the enqueue were searched. Use agwp audit list for later events.',
  };
  const empty = coverage === 'loading' ? 'Loading…' : 'The audit log has no events for this job. New events appear within 5 seconds.';
  return [
    table('History', ['Event', 'Time', 'Caller', numeric('Fencing token'), { label: 'Details', kind: 'text' }], rows, empty),
    gaps[coverage] && h('p', { class: 'muted' }, gaps[coverage]),
  ];
}

/**
 * @param {AuditEvent} event
 * @param {AuditEvent[]} events
 */
const labelOf = (event, events) => waitOfRelease(event, events)?.during ?? EVENT_LABELS[event.kind] ?? words(event.kind.replace(/^job_/, ''));

/** In other events, the outcome only repeats the state that the event implies. @param {AuditEvent} event */
const isOutcome = (event) => ['passed', 'failed', 'dead'].includes(event.outcome ?? '');

/**
 * Explains the latest completions that came from a worker without the job's current claim.
 *
 * @param {AuditEvent[]} events
 */
export function staleWorkerNotices(events) {
  const claims = events.filter((event) => event.kind === 'job_claimed');
  /** @param {AuditEvent} rejected */
  const isStale = (rejected) => {
    const holder = claims.filter((claim) => claim.seq < rejected.seq).at(-1);
    const superseded = holder && (who(holder) !== who(rejected) || (rejected.attempts ?? holder.attempts) !== holder.attempts);
    return ['stale_fencing_token', 'not_holder'].includes(rejected.reason ?? '') || (rejected.reason === 'job_ended' && superseded);
  };
  return events
    .filter((event) => event.kind === 'completion_refused' && isStale(event))
    .slice(-NOTICES_MAX)
    .map((event) => {
      const token = event.attempts ? ` with fencing token ${event.attempts}` : '';
      const explanation = `${who(event)} reported "${event.outcome}"${token}, but did not hold the job's current claim. Its result was discarded.`;
      return notice('warning', 'A stale worker was rejected', h('p', {}, explanation));
    });
}
