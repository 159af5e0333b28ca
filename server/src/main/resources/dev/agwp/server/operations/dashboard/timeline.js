import { get, ifAllowed, now } from '/ui/api.js';
import { h, table, when, who } from '/ui/elements.js';

const PAGE = 1_000;
const PAGES_MAX = 20;
/** Events are sealed a few seconds after they are written, and so not quite in the order of their times. */
const SEALED_MS = 10_000;
const COLUMNS = ['When', 'What', 'Who', 'Token', 'How it ended'];

/** Whether all that changed the job is in the log by now. */
export const isSealed = (job) => Date.parse(job.updated_at) + SEALED_MS < now();

/**
 * What the audit log has of a job. The log is read from when the job was made until it was last changed.
 *
 * @param readsOn beyond that too, for calls that were refused and so changed nothing
 */
export async function timeline(job, readsOn) {
  const head = await ifAllowed(get('/v1/audit/head'));
  if (!head) {
    return h('p', { class: 'none' }, 'Only a credential for all queues sees the audit log.');
  }
  const end = readsOn ? Infinity : Date.parse(job.updated_at) + SEALED_MS;
  const found = [];
  let after = await lastBefore(Date.parse(job.created_at) - SEALED_MS, head.seq);
  let isAtEnd = false;
  for (let pages = 0; pages < PAGES_MAX && after < head.seq && !isAtEnd; pages++) {
    const { events = [] } = await get('/v1/audit/events', { after, limit: PAGE });
    found.push(...events.filter((event) => event.job_id === job.job_id));
    after = events.at(-1)?.seq ?? head.seq;
    isAtEnd = Date.parse(events.at(-1)?.at) > end;
  }
  return [
    rows(found),
    after < head.seq &&
      h(
        'p',
        { class: 'none' },
        isAtEnd
          ? ['Calls that were refused after its last change may be missing. ', h('a', { href: `#/jobs/${job.job_id}?later=yes` }, 'Look for them')]
          : `This is what the first ${(PAGES_MAX * PAGE).toLocaleString()} events since it was enqueued tell; later ones are in the audit log.`,
      ),
  ];
}

/** By halves: the log has no index by time, and needs none. */
async function lastBefore(time, last) {
  let low = 0;
  let high = last;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    const { events: [event] = [] } = await get('/v1/audit/events', { after: middle, limit: 1 });
    if (event && Date.parse(event.at) < time) {
      low = event.seq;
    } else {
      high = middle;
    }
  }
  return low;
}

function rows(events) {
  const told = [];
  for (const event of events) {
    const before = told.at(-1);
    if (event.kind === 'job_heartbeat' && before?.event.kind === event.kind && before.event.attempts === event.attempts) {
      before.event = event;
      before.times++;
    } else {
      told.push({ event, times: 1 });
    }
  }
  return table(
    'Each change, the first on top',
    COLUMNS,
    told.map(({ event, times }) => [
      when(event.at),
      what(event, times),
      who(event),
      event.attempts ? `${event.attempts}` : '',
      [event.outcome, event.reason, event.detail].filter(Boolean).join(', '),
    ]),
    'The audit log has nothing of it yet, or no longer.',
  );
}

function what({ kind }, times) {
  const words = kind.replace(/^job_/, '').replaceAll('_', ' ');
  return kind === 'completion_refused' ? h('strong', {}, words) : times > 1 ? `${words}, ${times} times` : words;
}
