import { create, list, parse, patch, post } from './api.js';
import { action, ask } from './ask.js';
import { badge, choice, field, h, link, table, when } from './elements.js';
import { formAlert, jsonField, violationsOf } from './field-errors.js';
import { openJob } from './job-actions.js';
import { nameOf } from './job-text.js';
import { card, emptyState } from './widgets.js';

const MISSED = { skip: 'Skip', one: 'Run once', all: 'Run all of the last 24 hours' };
const NEW = { cron: '30 2 * * *', time_zone: 'UTC', missed_runs: 'one', job: { queue: 'validate', payload: {} } };

const pathOf = (schedule) => `/v1/schedules/${encodeURIComponent(schedule)}`;
const listed = () => Array.fromAsync(list('/v1/schedules', 'schedules'));

/** All schedules. */
export async function schedules() {
  const all = await listed();
  const rows = all.map((each) => [
    h('strong', {}, each.schedule),
    link(each.job.queue, 'queues', each.job.queue),
    [h('code', {}, each.cron), ` ${each.time_zone}`],
    each.paused ? badge('Paused', 'warning') : (each.next_runs ?? []).slice(0, 3).map((at, i) => [i > 0 && ', ', when(at)]),
    MISSED[each.missed_runs],
    each.last_job_id && link(when(each.last_run_at), 'jobs', each.last_job_id),
    actions(each),
  ]);
  return {
    title: 'Schedules',
    actions: editing('Add a schedule', NEW),
    content: card(
      'Cron schedules',
      rows.length
        ? table('Schedules', ['Schedule', 'Queue', 'Cron', 'Next runs', 'Missed runs', 'Last job', { label: 'Actions', kind: 'buttons' }], rows)
        : emptyState('There are no schedules. Add one:', `agwp schedules set nightly '30 2 * * *' '{"queue": "validate"}'`),
    ),
  };
}

/** Asks again, with what was typed, until the server takes it. */
function editing(label, { schedule: name, job, ...settings }) {
  const shown = { ...settings, job: JSON.stringify(job, null, 2) };
  const fields = (typed, errors = []) => [
    name ? h('p', {}, `Jobs that ${name} has already enqueued do not change.`) : field('Name', 'schedule', typed.schedule, { required: true }),
    field('Cron (minute, hour, day, month, weekday)', 'cron', typed.cron, { required: true }),
    field('Time zone', 'time_zone', typed.time_zone, { required: true }),
    choice('Missed runs', 'missed_runs', typed.missed_runs, Object.entries(MISSED)),
    jsonField('Job (JSON)', h('textarea', { id: 'job', name: 'job', rows: 8, required: true, spellcheck: 'false' }, typed.job), errors, 'job'),
  ];
  /** @param unanswered the name of one that may have been added by the try before */
  const save = async ({ schedule = name, ...typed }, unanswered) => {
    let sent = unanswered;
    try {
      if (!name && schedule !== unanswered && (await listed()).some((each) => each.schedule === schedule)) {
        throw new Error(`The schedule ${schedule} already exists. Edit it, or choose another name.`);
      }
      // What was left alone is not sent: somebody else may have changed it since.
      const changed = Object.fromEntries(Object.entries(typed).filter(([key, value]) => !name || value !== shown[key]));
      changed.job &&= { ...parse(changed.job) };
      await patch(pathOf(schedule), changed).catch((failed) => {
        sent = failed.mayPass ? schedule : sent;
        throw failed;
      });
      return `Saved ${schedule}.`;
    } catch (refused) {
      const again = await ask(label, [formAlert(refused), fields({ schedule, ...typed }, violationsOf(refused))]);
      return again ? save(again, sent) : '';
    }
  };
  return action(label, () => fields(shown), save, undefined, 'enqueue');
}

function runNow({ schedule, job: template }) {
  const run = async () => {
    const address = location.hash;
    const { job, isNew } = await create(`${pathOf(schedule)}/run`);
    await openJob(job.job_id, address);
    return isNew ? `Enqueued ${nameOf(job)} from ${schedule}.` : `Nothing was enqueued: ${nameOf(job)} has the same unique key and is unfinished.`;
  };
  const question = () => h('p', {}, `Enqueues the job of ${schedule} in ${template.queue} now. The next scheduled run does not change.`);
  return action('Run now', question, run, undefined, 'enqueue');
}

function actions(one) {
  const { schedule, paused } = one;
  const path = pathOf(schedule);
  return h(
    'div',
    { class: 'actions' },
    runNow(one),
    editing('Edit', one),
    action(
      paused ? 'Resume' : 'Pause',
      () => h('p', {}, `${schedule} enqueues ${paused ? 'jobs again, starting with its next run' : 'no more jobs'}.`),
      () => patch(path, { paused: !paused }).then(() => `${paused ? 'Resumed' : 'Paused'} ${schedule}.`),
      undefined,
      'enqueue',
    ),
    action(
      'Remove',
      () => h('p', {}, `The jobs that ${schedule} has enqueued are kept.`),
      () => post(`${path}/remove`).then(() => `Removed ${schedule}.`),
      'danger',
      'enqueue',
    ),
  );
}
