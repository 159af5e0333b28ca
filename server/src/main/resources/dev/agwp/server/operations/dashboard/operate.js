import { get, list, now, patch, pause, post } from '/ui/api.js';
import { action, ask, button, tell } from '/ui/ask.js';
import { choice, count, field, h, when, who } from '/ui/elements.js';

const PROGRESS_MS = 300;
const AGAIN_MS = 1_000;
const TRIES_MAX = 10;
const COUNTED = 1_000;
const DAY_SECONDS = 86_400;
const DAYS_MAX = 3_650;
const POLICIES = { none: 'nothing', required: 'an in-toto Statement', signed: 'one that is signed by a key of the worker' };
const ENDED = ['succeeded', 'dead', 'cancelled'];
/** What can be done to all jobs of a state. */
const CHANGES = { queued: ['cancel', 'move'], claimed: ['cancel', 'release'], dead: ['retry'], cancelled: ['retry'] };
const SAID = {
  cancel: ['Cancel', (jobs) => p(`Ends ${jobs}. Workers that hold one are told at their next heartbeat.`)],
  retry: ['Retry', (jobs) => p(`Puts back ${jobs}, each with one more try at least.`)],
  release: ['Release', (jobs) => p(`Takes ${jobs} from their workers and puts them back, the try not counted.`)],
  move: [
    'Move',
    (jobs) => [
      p(`Gives ${jobs} another priority or time. Empty: as it is.`),
      field('Priority', 'priority', '', { type: 'number' }),
      field('Not before', 'run_at', '', { type: 'datetime-local' }),
    ],
  ],
};
/** Settings of a queue that 0 or an empty text takes back. */
export const LIMITS = {
  concurrency_limit: 'Jobs at once',
  concurrency_limit_per_key: 'At once of one key',
  rate_limit: 'Starts in a period',
  rate_limit_period_seconds: 'Period, seconds',
};
export const RETRIES = {
  max_attempts: 'Tries',
  retry_delay_seconds: 'First delay, seconds',
  retry_delay_max_seconds: 'Longest delay, seconds',
  retry_jitter_percent: 'Jitter, percent',
  non_retryable_reasons: 'Reasons not retried',
  dead_letter_queue: 'Dead-letter queue',
};
// What a number is that is left empty, where that is not 0.
const EMPTY = { rate_limit_period_seconds: 1, retry_jitter_percent: 50 };
const TEXTS = ['non_retryable_reasons', 'dead_letter_queue'];

const p = (...words) => h('p', {}, words);

/** What an operator may do to a queue. */
export const queueActions = (queue) =>
  h(
    'div',
    { class: 'actions' },
    pausing(queue),
    queue.depth.dead > 0 && jobsActions('dead', { queue: queue.queue, state: 'dead' }),
    setting(queue, 'Set limits', LIMITS, 'For all workers together; what is claimed goes on. Empty: no limit, but one job of a key.'),
    setting(queue, 'Set retries', RETRIES, 'For jobs that do not say it themselves; the tries for new ones only. Empty: the default.'),
    fencing(queue),
    attesting(queue),
    removing(queue),
  );

async function set(queue, settings, done) {
  await patch(`/v1/queues/${encodeURIComponent(queue.queue)}`, settings);
  return done;
}

function setting(queue, label, settings, words) {
  const fields = () =>
    Object.entries(settings).map(([name, text]) =>
      field(text, name, queue[name], TEXTS.includes(name) ? {} : { type: 'number', min: name.endsWith('_percent') ? 0 : 1 }),
    );
  const typed = ([name, value]) => [name, TEXTS.includes(name) ? value : Number(value || EMPTY[name] || 0)];
  const changed = (chosen) => Object.entries(chosen).filter(([name, value]) => value !== `${queue[name] ?? ''}`);
  return action(
    label,
    () => [p(words), fields()],
    (chosen) => set(queue, Object.fromEntries(changed(chosen).map(typed)), `${queue.queue} is changed.`),
  );
}

function pausing(queue) {
  const name = queue.queue;
  const waiting = `it has ${count(queue.depth.queued ?? 0, 'job')} for them.`;
  return queue.paused
    ? action(
        'Resume',
        () => p(`Workers get jobs of ${name} again; ${waiting}`),
        () => set(queue, { paused: false }, `${name} is open.`),
      )
    : action(
        'Pause',
        () =>
          p(
            `Workers get no more jobs of ${name}; ${waiting} It still takes new ones. What is claimed goes on: ` +
              `${count(queue.depth.claimed ?? 0, 'job')}.`,
          ),
        () => set(queue, { paused: true }, `${name} is paused.`),
      );
}

function fencing(queue) {
  return queue.require_fencing
    ? action(
        'Require no fencing tokens',
        () => p('A worker that lost a job to its own restart can end it again.'),
        () => set(queue, { require_fencing: false }, `${queue.queue} requires no fencing tokens.`),
      )
    : action(
        'Require fencing tokens',
        () => [p('Calls about claimed jobs are refused where they carry none. In the last 30 days that was:'), callers(queue.unfenced_calls)],
        () => set(queue, { require_fencing: true }, `${queue.queue} requires fencing tokens.`),
      );
}

function attesting(queue) {
  const proposed = queue.attestation === 'none' ? 'required' : queue.attestation;
  return action(
    'Require attestations',
    () => [
      choice('A completion must carry', 'attestation', proposed, Object.entries(POLICIES)),
      p('Completions without it are refused. Of those that came with evidence in the last 30 days these would have been:'),
      callers(queue.attestation_faults),
    ],
    ({ attestation }) => set(queue, { attestation }, `${queue.queue} requires of completions ${POLICIES[attestation]}.`),
  );
}

function removing(queue) {
  const days = (kind) => {
    const seconds = queue[`retain_${kind}_seconds`];
    return field(kind, kind, seconds && seconds / DAY_SECONDS, { type: 'number', min: 1 / DAY_SECONDS, max: DAYS_MAX, step: 'any' });
  };
  return action(
    'Remove old jobs',
    () => [p('So many days after they ended, with their attestations. Empty: as the server is set.'), [...ENDED, 'attestations'].map(days)],
    (chosen) => retain(queue, chosen),
  );
}

/** What an operator may do to a job. */
export function jobActions(job) {
  // With its id: the answer may come on the page of another job.
  const run = (operation, done) => () => post(`/v1/jobs/${encodeURIComponent(job.job_id)}/${operation}`).then(() => `Job ${job.job_id} is ${done}.`);
  switch (CHANGES[job.state]?.[0]) {
    case 'cancel':
      return action(
        'Cancel',
        () => p(job.state === 'queued' ? 'No worker will get it.' : `${job.claimed_by} holds it, and is told at its next heartbeat.`),
        run('cancel', 'cancelled'),
      );
    case 'retry':
      return action('Retry', () => p(`It is put back on ${job.queue}, with one more try at least.`), run('retry', 'queued again'));
    default:
      return undefined;
  }
}

/**
 * Does to all jobs that are so what can be done in their state.
 *
 * @param called names them on the buttons
 * @param which as changeJobs takes it
 */
export const jobsActions = (called, which) =>
  (CHANGES[which.state] ?? []).map((change) => {
    let counted;
    return action(
      `${SAID[change][0]} all ${called}`,
      async () => {
        const { found, created_at } = await untilEnded({ ...which, change, dry_run: true, priority: change === 'move' ? 0 : undefined });
        // Not those that are enqueued while the question stands.
        counted = { created_before: created_at, ...which };
        return SAID[change][1](`${count(found, 'job')} of ${which.queue ?? 'all queues'}`);
      },
      async ({ priority, run_at }) => {
        const to = { priority: priority ? Number(priority) : undefined, run_at: run_at ? new Date(run_at).toISOString() : undefined };
        const { state, changed, found } = await untilEnded({ ...counted, change, ...to });
        return `${state === 'done' ? 'Done' : 'Stopped'}: ${changed.toLocaleString()} of ${found.toLocaleString()}.`;
      },
    );
  });

/** The server does it, and goes on when the tab is closed. */
async function untilEnded(request) {
  // A browser too sends a request again whose connection breaks. Not randomUUID, which there is on a safe connection only.
  const request_id = crypto.getRandomValues(new Uint32Array(4)).join('-');
  let change = await patiently(() => post('/v1/job-changes', { ...request, request_id }));
  const path = `/v1/job-changes/${change.job_change_id}`;
  const progress = h('span');
  tell(progress, !request.dry_run && button('Stop', () => post(`${path}/stop`)));
  while (change.state === 'running') {
    progress.textContent = `${count(change.found, 'job')} so far … `;
    await pause(PROGRESS_MS);
    change = await patiently(() => get(path)).catch((failed) => {
      throw request.dry_run ? failed : new Error(`${failed.message} The change goes on; to end it: agwp jobs stop ${change.job_change_id}`);
    });
  }
  return change;
}

/** Of a call that is safe to repeat. */
const patiently = (call, tries = TRIES_MAX) =>
  call().catch(async (failed) => {
    if (!failed.mayPass || tries === 1) {
      throw failed;
    }
    await pause(AGAIN_MS);
    return patiently(call, tries - 1);
  });

/** All jobs that are so. Of many it says how far it is. */
async function* all(filters) {
  let lookedAt = 0;
  for await (const job of list('/v1/jobs', 'jobs', filters)) {
    if (++lookedAt % COUNTED === 0) {
      tell(`Looked at ${count(lookedAt, 'job')} …`);
    }
    yield job;
  }
}

/** Asks again when something would go at once. */
async function retain(queue, days) {
  const isOver = (job, kind) => days[kind] && Date.parse(job.finished_at) < now() - days[kind] * DAY_SECONDS * 1000;
  const page = location.hash;
  let jobs = 0;
  let attestations = 0;
  for (const state of ENDED.filter((each) => days[each] || days.attestations)) {
    for await (const job of all({ queue: queue.queue, state })) {
      if (isOver(job, state)) {
        jobs++;
      } else if (job.attestation_digest && isOver(job, 'attestations')) {
        attestations++;
      }
    }
  }
  const gone = `At once that is ${count(jobs, 'job')}, and at most ${count(attestations, 'attestation')} of jobs that stay. They do not come back.`;
  if (jobs + attestations && (location.hash !== page || !(await ask('Remove them', p(gone))))) {
    return 'Nothing was changed.';
  }
  const settings = Object.entries(days)
    .map(([kind, value]) => [`retain_${kind}_seconds`, Math.round(value * DAY_SECONDS)])
    .filter(([name, seconds]) => seconds !== (queue[name] ?? 0));
  return set(queue, Object.fromEntries(settings), `What is kept of ${queue.queue} is changed.`);
}

function callers(all = []) {
  const item = (each) =>
    h(
      'li',
      {},
      who(each),
      each.kind && `, ${each.kind.replaceAll('_', ' ')}`,
      `, ${count(each.calls ?? each.completions, 'time')}, the last `,
      when(each.last_at),
    );
  return all.length ? h('ul', {}, all.map(item)) : p('Nobody.');
}
