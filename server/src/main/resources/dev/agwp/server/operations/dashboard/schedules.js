import { list, parse, patch, post } from '/ui/api.js';
import { action, ask } from '/ui/ask.js';
import { badge, choice, field, h, link, table, when } from '/ui/elements.js';

const MISSED = { skip: 'left out', one: 'made up for by one job', all: 'made up for, each of the last 24 hours' };
const NEW = { cron: '30 2 * * *', time_zone: 'UTC', missed_runs: 'one', job: { queue: 'validate', payload: {} } };

const pathOf = (schedule) => `/v1/schedules/${encodeURIComponent(schedule)}`;
const listed = () => Array.fromAsync(list('/v1/schedules', 'schedules'));

/** All schedules. */
export async function schedules() {
  const all = await listed();
  const rows = all.map((each) => [
    each.schedule,
    link(each.job.queue, 'queues', each.job.queue),
    `${each.cron} (${each.time_zone})`,
    each.paused
      ? badge('paused', 'warning')
      : h(
          'ul',
          {},
          (each.next_runs ?? []).slice(0, 3).map((at) => h('li', {}, when(at))),
        ),
    each.missed_runs,
    each.last_job_id && link(when(each.last_run_at), 'jobs', each.last_job_id),
    actions(each),
  ]);
  return {
    title: 'Schedules',
    content: [
      h('div', { class: 'actions' }, editing('Add a schedule', NEW)),
      table('Jobs at set times', ['Schedule', 'Queue', 'When', 'Next', 'Missed runs', 'Last job', 'Actions'], rows, 'There is none.'),
    ],
  };
}

/** Asks again, with what was typed, until the server takes it. */
function editing(label, { schedule: name, job, ...settings }) {
  const shown = { ...settings, job: JSON.stringify(job, null, 2) };
  const fields = (typed) => [
    name ? h('p', {}, `Jobs that ${name} has enqueued stay as they are.`) : field('Name', 'schedule', typed.schedule, { required: true }),
    field('Minute, hour, day, month, weekday', 'cron', typed.cron, { required: true }),
    field('Time zone', 'time_zone', typed.time_zone, { required: true }),
    choice('Runs that no server was there for are', 'missed_runs', typed.missed_runs, Object.entries(MISSED)),
    h('label', {}, 'Job, as JSON', h('textarea', { name: 'job', rows: 8, required: true, spellcheck: 'false' }, typed.job)),
  ];
  /** @param unanswered the name of one that may have been added by the try before */
  const save = async ({ schedule = name, ...typed }, unanswered) => {
    let sent = unanswered;
    try {
      if (!name && schedule !== unanswered && (await listed()).some((each) => each.schedule === schedule)) {
        throw new Error(`There is a schedule ${schedule}: change that, or give this another name.`);
      }
      // What was left alone is not sent: somebody else may have changed it since.
      const changed = Object.fromEntries(Object.entries(typed).filter(([key, value]) => !name || value !== shown[key]));
      changed.job &&= { ...parse(changed.job) };
      const stored = await patch(pathOf(schedule), changed).catch((failed) => {
        sent = failed.mayPass ? schedule : sent;
        throw failed;
      });
      const dropped = Object.keys(changed.job ?? {}).filter((key) => !(key in stored.job));
      return `${schedule} is set${dropped.length ? `, but its job is without ${dropped.join(', ')}` : ''}.`;
    } catch (refused) {
      const again = await ask(label, [h('p', { role: 'alert' }, refused.message), fields({ schedule, ...typed })]);
      return again ? save(again, sent) : '';
    }
  };
  return action(label, () => fields(shown), save);
}

function actions(one) {
  const { schedule, paused } = one;
  const path = pathOf(schedule);
  return h(
    'div',
    { class: 'actions' },
    editing('Change', one),
    action(
      paused ? 'Resume' : 'Pause',
      () => h('p', {}, `${schedule} enqueues ${paused ? 'jobs again, from its next time on' : 'no more jobs'}.`),
      () => patch(path, { paused: !paused }).then(() => `${schedule} ${paused ? 'goes on' : 'is paused'}.`),
    ),
    action(
      'Remove',
      () => h('p', {}, `The jobs that ${schedule} has enqueued stay.`),
      () => post(`${path}/remove`).then(() => `${schedule} is removed.`),
    ),
  );
}
