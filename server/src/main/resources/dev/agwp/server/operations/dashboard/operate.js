import { get, list, newRequestId, now, patch, pause, post } from './api.js';
import { action, ask, button, tell } from './ask.js';
import { choice, count, field, h, when, who, words } from './elements.js';

const PROGRESS_MS = 300;
const AGAIN_MS = 1_000;
const TRIES_MAX = 10;
const COUNTED = 1_000;
const DAY_SECONDS = 86_400;
const DAYS_MAX = 3_650;
const POLICIES = { none: 'no attestation', required: 'an in-toto Statement', signed: 'a signed in-toto Statement' };
const ENDED = ['succeeded', 'dead', 'cancelled'];
/** What can be done to all jobs of a state. */
const CHANGES = { queued: ['cancel', 'move'], claimed: ['cancel', 'release'], dead: ['retry'], cancelled: ['retry'] };
const SAID = {
  cancel: ['Cancel', (jobs) => p(`Cancels ${jobs}. The worker of a running job is notified at its next heartbeat.`)],
  retry: ['Retry', (jobs) => p(`Requeues ${jobs}, each with at least one more attempt.`)],
  release: ['Release', (jobs) => p(`Releases ${jobs} from their workers. The attempts do not count.`)],
  move: [
    'Reschedule',
    (jobs) => [
      p(`Changes the priority or start time of ${jobs}. An empty field changes nothing.`),
      field('Priority', 'priority', '', { type: 'number' }),
      field('Not before', 'run_at', '', { type: 'datetime-local' }),
    ],
  ],
};
/** Settings of a queue that 0 or an empty text takes back. */
export const LIMITS = {
  concurrency_limit: 'Concurrency limit',
  concurrency_limit_per_key: 'Limit per key',
  rate_limit: 'Rate limit',
  rate_limit_period_seconds: 'Rate period (seconds)',
};
export const KEY_RATE = {
  rate_limit_per_key: 'Rate limit per key',
  rate_limit_per_key_period_seconds: 'Rate period per key (seconds)',
};
export const RETRIES = {
  max_attempts: 'Attempts',
  retry_delay_seconds: 'First delay (seconds)',
  retry_delay_max_seconds: 'Longest delay (seconds)',
  retry_jitter_percent: 'Jitter (percent)',
  non_retryable_reasons: 'Non-retryable reasons',
  dead_letter_queue: 'Dead-letter queue',
};
// What a number is that is left empty, where that is not 0.
const EMPTY = { rate_limit_period_seconds: 1, rate_limit_per_key_period_seconds: 1, retry_jitter_percent: 50 };
const TEXTS = ['non_retryable_reasons', 'dead_letter_queue'];

const p = (...text) => h('p', {}, text);

/** The buttons that change a queue's settings. */
export const settingActions = (queue) => [
  setting(queue, 'Set limits', LIMITS, 'Limits apply to all workers together. An empty field means no limit, or 1 per key.'),
  fairness(queue),
  setting(queue, 'Set retries', RETRIES, 'Defaults for jobs without their own setting. The number of attempts applies only to new jobs.'),
  fencing(queue),
  attesting(queue),
];

/** The buttons that discard work or delete data. */
export const destructiveActions = (queue) => [
  queue.depth.queued > 0 && jobsActions('waiting', { queue: queue.queue, state: 'queued' }, ['cancel']),
  queue.depth.claimed > 0 && jobsActions('running', { queue: queue.queue, state: 'claimed' }, ['cancel']),
  removing(queue),
];

async function set(queue, settings, done) {
  await patch(`/v1/queues/${encodeURIComponent(queue.queue)}`, settings);
  return done;
}

function setting(queue, label, settings, explanation) {
  const fields = () =>
    Object.entries(settings).map(([name, text]) =>
      field(text, name, queue[name], TEXTS.includes(name) ? {} : { type: 'number', min: name.endsWith('_percent') ? 0 : 1 }),
    );
  const typed = ([name, value]) => [name, TEXTS.includes(name) ? value : Number(value || EMPTY[name] || 0)];
  const changed = (chosen) => Object.entries(chosen).filter(([name, value]) => value !== `${queue[name] ?? ''}`);
  return action(
    label,
    () => [p(explanation), fields()],
    (chosen) => set(queue, Object.fromEntries(changed(chosen).map(typed)), `Updated ${queue.queue}.`),
  );
}

/** @param {import('./types.js').Queue & Record<string, unknown>} queue */
function fairness(queue) {
  const orders = Object.entries({ false: 'By priority and age', true: 'Fair: concurrency keys take turns' });
  /** @param {Record<string, string>} chosen */
  const save = async (chosen) => {
    const numbers = Object.keys(KEY_RATE).map((name) => [name, Number(chosen[name] || EMPTY[name] || 0)]);
    await patch(`/v1/queues/${encodeURIComponent(queue.queue)}`, { fair: chosen.fair === 'true', ...Object.fromEntries(numbers) });
    return `Updated ${queue.queue}.`;
  };
  return action(
    'Set fairness',
    () => [
      p('A rate limit per key requires a fair queue. An empty field means no limit. To run several jobs of a key concurrently, use Set limits.'),
      choice('Claim order', 'fair', `${queue.fair ?? false}`, orders),
      Object.entries(KEY_RATE).map(([name, text]) => field(text, name, queue[name], { type: 'number', min: 1 })),
    ],
    save,
  );
}

export function pauseAction(queue) {
  const name = queue.queue;
  const waiting = `${count(queue.depth.queued ?? 0, 'job')} waiting`;
  return queue.paused
    ? action(
        'Resume',
        () => p(`Workers can claim from ${name} again (${waiting}).`),
        () => set(queue, { paused: false }, `Resumed ${name}.`),
      )
    : action(
        'Pause',
        () => p(`Workers stop claiming from ${name} (${waiting}). Running jobs continue, and new jobs are still accepted.`),
        () => set(queue, { paused: true }, `Paused ${name}.`),
      );
}

function fencing(queue) {
  return queue.require_fencing
    ? action(
        'Stop requiring fencing tokens',
        () => p('A stale process with the same worker name can then complete a job that it has lost.'),
        () => set(queue, { require_fencing: false }, `${queue.queue} no longer requires fencing tokens.`),
      )
    : action(
        'Require fencing tokens',
        () => [p('Calls on a claimed job are rejected if they have no token. Such calls in the last 30 days:'), callers(queue.unfenced_calls)],
        () => set(queue, { require_fencing: true }, `${queue.queue} requires fencing tokens.`),
      );
}

function attesting(queue) {
  const proposed = queue.attestation === 'none' ? 'required' : queue.attestation;
  return action(
    'Require attestations',
    () => [
      choice('A completion needs', 'attestation', proposed, Object.entries(POLICIES)),
      p('Other completions are rejected. Invalid attestations in the last 30 days:'),
      callers(queue.attestation_faults),
    ],
    ({ attestation }) => set(queue, { attestation }, `${queue.queue} requires ${POLICIES[attestation]}.`),
  );
}

function removing(queue) {
  const days = (kind) => {
    const seconds = queue[`retain_${kind}_seconds`];
    return field(`${words(kind)} (days)`, kind, seconds && seconds / DAY_SECONDS, {
      type: 'number',
      min: 1 / DAY_SECONDS,
      max: DAYS_MAX,
      step: 'any',
    });
  };
  return action(
    'Delete old jobs',
    () => [p("Jobs are deleted this many days after they finish. An empty field uses the server's setting."), [...ENDED, 'attestations'].map(days)],
    (chosen) => retain(queue, chosen),
    'danger',
  );
}

/**
 * Does to all jobs that are so what can be done in their state.
 *
 * @param called names them on the buttons
 * @param which as changeJobs takes it
 * @param changes if not all that the state allows
 */
export const jobsActions = (called, which, changes = CHANGES[which.state] ?? []) =>
  changes.map((change) => {
    let counted;
    return action(
      `${SAID[change][0]} all ${called}`,
      async () => {
        const { found, created_at } = await untilEnded({ ...which, change, dry_run: true, priority: change === 'move' ? 0 : undefined });
        // Not those that are enqueued while the question stands.
        counted = { created_before: created_at, ...which };
        return SAID[change][1](`${count(found, `${called} job`)} in ${which.queue ?? 'all queues'}`);
      },
      async ({ priority, run_at }) => {
        const to = { priority: priority ? Number(priority) : undefined, run_at: run_at ? new Date(run_at).toISOString() : undefined };
        const { state, changed, found } = await untilEnded({ ...counted, change, ...to });
        return `${state === 'done' ? '' : 'Stopped. '}Changed ${changed.toLocaleString()} of ${count(found, 'job')}.`;
      },
      change === 'cancel' ? 'danger' : undefined,
    );
  });

/** The server does it, and goes on when the tab is closed. */
async function untilEnded(request) {
  // A browser too sends a request again whose connection breaks.
  const request_id = newRequestId();
  let change = await patiently(() => post('/v1/job-changes', { ...request, request_id }));
  const path = `/v1/job-changes/${change.job_change_id}`;
  const progress = h('span');
  tell(progress, !request.dry_run && button('Stop', () => post(`${path}/stop`)));
  while (change.state === 'running') {
    progress.textContent = `${count(change.found, 'job')} so far … `;
    await pause(PROGRESS_MS);
    change = await patiently(() => get(path)).catch((failed) => {
      throw request.dry_run ? failed : new Error(`${failed.message} The operation continues. To stop it: agwp jobs stop ${change.job_change_id}`);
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
      tell(`Checked ${count(lookedAt, 'job')} …`);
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
  const gone = `This permanently deletes ${count(jobs, 'job')} now, and up to ${count(attestations, 'attestation')} of the remaining jobs.`;
  if (jobs + attestations && (location.hash !== page || !(await ask('Delete now', p(gone), 'danger')))) {
    return 'Nothing was changed.';
  }
  const settings = Object.entries(days)
    .map(([kind, value]) => [`retain_${kind}_seconds`, Math.round(value * DAY_SECONDS)])
    .filter(([name, seconds]) => seconds !== (queue[name] ?? 0));
  return set(queue, Object.fromEntries(settings), `Updated the retention of ${queue.queue}.`);
}

function callers(all = []) {
  const item = (each) =>
    h(
      'li',
      {},
      who(each),
      each.kind && `, ${each.kind.replaceAll('_', ' ')}`,
      `, ${count(each.calls ?? each.completions, 'time')}, last `,
      when(each.last_at),
    );
  return all.length ? h('ul', {}, all.map(item)) : p('None.');
}
