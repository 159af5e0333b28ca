import { latestEvents } from '/ui/activity.js';
import { code, facts, field, h, length, link, search, table, when, who } from '/ui/elements.js';

const SHOWN_MAX = 200;

/** How far the log is sealed, and its latest events, the newest first. */
export async function audit(_, { text = '' }) {
  const { head, events } = await latestEvents();
  const found = events
    .filter((event) => words(event).toLowerCase().includes(text.toLowerCase()))
    .slice(-SHOWN_MAX)
    .reverse();
  return {
    title: 'Audit log',
    content: [
      facts({
        Events: head.seq.toLocaleString(),
        'Last sealed': when(head.sealed_at),
        'Oldest not sealed': head.unsealed_age_seconds === undefined ? 'none' : length(head.unsealed_age_seconds),
        Hash: head.chain_hash,
      }),
      head.checkpoint ? h('details', {}, h('summary', {}, 'Signed checkpoint'), code(head.checkpoint)) : undefined,
      search('audit', 'Find', field('Text', 'text', text)),
      table(
        `Of the latest ${events.length.toLocaleString()}`,
        ['When', 'What', 'Who', 'Where', 'More'],
        found.map((event) => [when(event.at), event.kind.replaceAll('_', ' '), who(event), where(event), more(event)]),
        'No event is so.',
      ),
    ],
  };
}

const where = (event) =>
  [event.queue, event.job_id && link(event.job_id, 'jobs', event.job_id), event.subject].filter(Boolean).map((part, i) => [i > 0 && ' ', part]);

const more = (event) => [event.outcome, event.reason, event.detail].filter(Boolean).join(', ');

const words = (event) => [event.kind.replaceAll('_', ' '), event.kind, who(event), event.queue, event.job_id, event.subject, more(event)].join(' ');
