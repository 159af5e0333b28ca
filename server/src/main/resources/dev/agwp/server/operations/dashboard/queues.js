import { get, ifAllowed, list, query } from '/ui/api.js';
import { activity, latestEvents } from '/ui/activity.js';
import { badge, facts, h, length, link, table, when, who } from '/ui/elements.js';
import { LIMITS, RETRIES, queueActions } from '/ui/operate.js';

const WAITING_SECONDS_MAX = 300;
const REASONS_MAX = 10;

/** All queues. */
export async function queues() {
  const [all, plot] = await Promise.all([Array.fromAsync(list('/v1/queues', 'queues')), plotOf()]);
  const rows = all.map((each) => [link(each.queue, 'queues', each.queue), condition(each), ...Object.values(depth(each))]);
  return {
    title: 'Queues',
    content: [
      plot,
      table(
        'Jobs by state',
        ['Queue', 'Is', 'Queued', 'Oldest waits', 'Claimed', 'Dead', 'Succeeded', 'Cancelled'],
        rows,
        'There is no queue yet. The first job on one makes it.',
      ),
    ],
  };
}

/** One queue. */
export async function queue(name) {
  const [one, plot] = await Promise.all([get(`/v1/queues/${encodeURIComponent(name)}`), plotOf(name)]);
  const unfenced = (one.unfenced_calls ?? []).map((each) => [who(each), each.calls, when(each.last_at)]);
  const doubtful = (one.attestation_faults ?? []).map((each) => [who(each), each.kind, each.completions, when(each.last_at)]);
  const settings = Object.fromEntries(Object.entries({ ...LIMITS, ...RETRIES }).map(([field, label]) => [label, one[field]]));
  return {
    title: name,
    content: [
      condition(one),
      facts(depth(one)),
      facts(settings),
      queueActions(one),
      plot,
      one.depth.dead > 0 && (await reasons(name)),
      h('h2', {}, 'What it asks of workers'),
      facts({ 'Fencing token': one.require_fencing ? 'required' : 'not required', Attestation: one.attestation }),
      table('Called without a fencing token in the last 30 days', ['Who', 'Calls', 'Last'], unfenced, 'Everybody sends a fencing token.'),
      table(
        'Sent evidence that would be refused where attestations are required',
        ['Who', 'What is wrong', 'Completions', 'Last'],
        doubtful,
        'Nobody sent doubtful evidence.',
      ),
    ],
  };
}

async function reasons(name) {
  const dead = { queue: name, state: 'dead' };
  const { groups, next_page_token } = await get('/v1/job-counts', { ...dead, group_by: 'error_reason' });
  return table(
    `What ${next_page_token ? 'the latest 10,000' : 'its jobs'} died of most`,
    ['Jobs', 'Reason'],
    groups.slice(0, REASONS_MAX).map(({ value, jobs }) => [jobs, h('a', { href: `#/jobs${query({ ...dead, error_reason: value })}` }, value)]),
  );
}

async function plotOf(name) {
  const latest = await ifAllowed(latestEvents());
  return latest ? activity(latest.events, name) : h('p', { class: 'none' }, 'Only a credential for all queues sees what happened over time.');
}

function condition(one) {
  if (one.paused) {
    return badge('paused', 'warning');
  }
  if (one.oldest_claimable_age_seconds > WAITING_SECONDS_MAX) {
    return one.depth.claimed ? badge('behind', 'warning') : badge('nobody claims', 'bad');
  }
  return badge('open', 'good');
}

function depth(one) {
  const jobs = (state) => (one.depth[state] ? h('a', { href: `#/jobs${query({ queue: one.queue, state })}` }, one.depth[state].toLocaleString()) : 0);
  return {
    Queued: jobs('queued'),
    'Oldest waits': one.oldest_claimable_age_seconds === undefined ? '' : length(one.oldest_claimable_age_seconds),
    Claimed: jobs('claimed'),
    Dead: jobs('dead'),
    Succeeded: jobs('succeeded'),
    Cancelled: jobs('cancelled'),
  };
}
