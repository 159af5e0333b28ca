import { latestEvents } from './activity.js';
import { code, facts, field, h, length, link, search, table, when, who, words } from './elements.js';
import { eventDetail } from './waits.js';
import { card } from './widgets.js';

const SHOWN_MAX = 100;

/** How far the log is sealed, and its latest events, the newest first. */
export async function audit(_, { text = '' }) {
  const { head, events } = await latestEvents();
  const found = events
    .filter((event) => searched(event).toLowerCase().includes(text.toLowerCase()))
    .slice(-SHOWN_MAX)
    .reverse();
  const rows = found.map((event) => [kindOf(event), when(event.at), who(event), where(event), more(event)]);
  const columns = [
    { label: 'Event', kind: 'short' },
    'Time',
    { label: 'Caller', kind: 'short' },
    { label: 'Subject', kind: 'text' },
    { label: 'Details', kind: 'text' },
  ];
  return {
    title: 'Audit log',
    content: [
      card('Hash chain', [
        facts({
          Events: head.seq.toLocaleString(),
          'Last sealed': when(head.sealed_at),
          'Oldest unsealed event': head.unsealed_age_seconds === undefined ? 'None' : length(head.unsealed_age_seconds),
          Hash: head.chain_hash && h('code', {}, head.chain_hash),
        }),
        head.checkpoint && h('details', {}, h('summary', {}, 'Signed checkpoint'), code(head.checkpoint)),
      ]),
      card(
        'Latest events',
        table('Events', columns, rows, `None of the latest ${events.length.toLocaleString()} events match.`),
        search('audit', 'Search', field('Text', 'text', text)),
      ),
    ],
  };
}

const where = (event) =>
  [event.queue, event.job_id && link(event.job_id.slice(-8), 'jobs', event.job_id), event.subject]
    .filter(Boolean)
    .map((part, i) => [i > 0 && ' ', part]);

const more = (event) => [event.outcome, event.reason, eventDetail(event)].filter(Boolean).join(', ');

const kindOf = (event) => words(event.kind.replace(/_refused$/, '_rejected').replace(/^job_skipped$/, '$&_in_its_sequence'));

const searched = (event) => [kindOf(event), event.kind, who(event), event.queue, event.job_id, event.subject, event.detail, more(event)].join(' ');
