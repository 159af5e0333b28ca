import { latestEvents } from '/ui/activity.js';
import { get, ifAllowed, isDots, list } from '/ui/api.js';
import { badge, h, link, table, when, who } from '/ui/elements.js';

const OF_WORKERS = ['job_claimed', 'job_completed', 'job_failed'];

/** Who holds jobs now or lately did, and of whom a queue that asked for more would refuse calls. */
export async function workers() {
  const all = new Map();
  const worker = (name) => all.get(name) ?? all.set(name, { jobs: [], unfenced: 0, faults: new Set(), at: '' }).get(name);
  for (const listed of await Array.fromAsync(list('/v1/queues', 'queues'))) {
    const name = listed.queue;
    const queue = isDots(name) ? listed : await get(`/v1/queues/${encodeURIComponent(name)}`);
    for (const each of queue.unfenced_calls ?? []) {
      heard(worker(who(each)), each.last_at).unfenced += each.calls;
    }
    for (const each of queue.attestation_faults ?? []) {
      heard(worker(who(each)), each.last_at).faults.add(each.kind);
    }
    if (queue.depth.claimed) {
      for await (const job of list('/v1/jobs', 'jobs', { state: 'claimed', queue: name })) {
        heard(worker(job.claimed_by), job.updated_at).jobs.push(job.job_id);
      }
    }
  }
  const { events = [] } = (await ifAllowed(latestEvents())) ?? {};
  for (const event of events.filter(({ kind }) => OF_WORKERS.includes(kind))) {
    heard(worker(who(event)), event.at);
  }
  const rows = [...all]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, { jobs, unfenced, faults, at }]) => [
      name,
      claims(name, jobs),
      when(at),
      unfenced ? badge(`${unfenced.toLocaleString()} without`, 'warning') : badge('sent', 'good'),
      faults.size ? badge([...faults].join(', ').replaceAll('_', ' '), 'warning') : '',
    ]);
  return {
    title: 'Workers',
    content: [
      h('p', {}, 'Who holds jobs now or lately did, and who in the last 30 days called without a fencing token or sent doubtful evidence.'),
      table('By name', ['Worker', 'Claims', 'Heard', 'Fencing token', 'Evidence'], rows, 'Nobody was heard lately.'),
    ],
  };
}

/** In the form of the contract the later time is the greater text. */
function heard(worker, at) {
  worker.at = at > worker.at ? at : worker.at;
  return worker;
}

const claims = (name, jobs) =>
  jobs.length === 1
    ? link(jobs[0], 'jobs', jobs[0])
    : jobs.length
      ? h('a', { href: `#/jobs?state=claimed&worker=${encodeURIComponent(name)}` }, jobs.length.toLocaleString())
      : 0;
