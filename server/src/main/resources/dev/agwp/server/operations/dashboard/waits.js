// The wording for jobs, steps and audit events that wait for children, a time or a signal.
/** @import { AuditEvent, Job, Step } from './types.js' */
import { now } from './api.js';
import { badge, h, when } from './elements.js';
import { command, exactTime, notice } from './widgets.js';

/** The labels of each kind of wait, by `Job.waiting_for`. @type {Record<string, { during: string, after: string } | undefined>} */
export const WAITS = {
  children: { during: 'Waiting for children', after: 'Waited for children' },
  sleep: { during: 'Sleeping', after: 'Slept' },
  signal: { during: 'Waiting for a signal', after: 'Waited for a signal' },
};

/** @param {string} time */
const localTime = (time) => exactTime(Date.parse(time));

/** The status of a job that sleeps or waits for a signal. @param {Job} job */
export const waitBadge = ({ waiting_for = '', waiting_step }) => waiting_step && badge(WAITS[waiting_for]?.during, 'waiting');

/** States what the job waits for, and until when. @param {Job} job */
export function waitNotice({ job_id, waiting_for, waiting_step: name, run_at }) {
  if (!name) {
    return undefined;
  }
  const time = [when(run_at), ', at ', localTime(run_at), '.'];
  if (waiting_for === 'sleep') {
    return notice('waiting', `Sleeping in the step ${name}`, h('p', {}, 'The job continues ', time));
  }
  // The command would read a name that starts with - as an option, and with @ as a file.
  const argument = name.replace(/^-/, '-- -').replace(/^@/, '@@');
  const send = command(`agwp jobs signal ${job_id} ${argument}`);
  return notice('waiting', `Waiting for the signal ${name}`, h('p', {}, 'The wait times out ', time), send);
}

/**
 * The state of a sleep or of a wait for a signal, and nothing for other steps.
 *
 * @param {Step} step
 * @param {Job} job
 */
export function waitState({ wake_at, signal, signalled_by }, job) {
  if (!wake_at) {
    return undefined;
  }
  if (signal === 'received') {
    return `Signal received from ${signalled_by}`;
  }
  // A wait that has timed out stays `waiting` until the handler resumes. now() has whole seconds, so it can precede the job's last change.
  if (signal === 'timed_out' || Date.parse(wake_at) <= Math.max(Date.parse(job.updated_at), job.finished_at ? 0 : now())) {
    return [signal ? 'Signal timed out at ' : 'Slept until ', localTime(wake_at)];
  }
  if (job.finished_at) {
    return signal ? 'Signal not received' : 'Sleep interrupted';
  }
  return [signal ? 'Waiting for the signal until ' : 'Sleeping until ', localTime(wake_at)];
}

/** Returns the `key=value` pairs in the detail of a saved step or a signal. @type {(event: AuditEvent) => Record<string, string>} */
const fieldsOf = ({ kind, detail = '' }) =>
  ['job_step_saved', 'job_signalled'].includes(kind) ? Object.fromEntries(detail.split(' ').map((pair) => pair.split('='))) : {};

/** Returns the event's detail, in words if it is about a sleep or a signal. @param {AuditEvent} event */
export function eventDetail(event) {
  const { step, wait, wake_at, signal } = fieldsOf(event);
  if (wait) {
    return `${wait === 'sleep' ? 'Sleep in the step' : 'Wait for the signal'} ${step} until ${localTime(wake_at).textContent}`;
  }
  return signal ? `Signal ${signal}` : event.detail;
}

/**
 * Returns the labels of the wait for which the event released the claim, if any. Such a release is an ordinary event.
 *
 * @param {AuditEvent} event
 * @param {AuditEvent[]} events those of the same job
 */
export function waitOfRelease(event, events) {
  if (event.kind !== 'job_released') {
    return undefined;
  }
  const steps = events.filter((each) => each.kind === 'job_step_saved');
  const saved = steps.find((each) => each.attempts === event.attempts && each.request_id === event.request_id);
  if (saved) {
    return WAITS[fieldsOf(saved).wait ?? 'children'];
  }
  // A job that was woken early, as by a retry, returns to its wait without saving the step again.
  const latest = steps.filter((each) => each.seq < event.seq).at(-1);
  if (!latest) {
    return undefined;
  }
  const { step, wait, wake_at } = fieldsOf(latest);
  const isOpen = Date.parse(wake_at) > Date.parse(event.at) && !events.some((each) => each.seq < event.seq && fieldsOf(each).signal === step);
  return isOpen ? WAITS[wait] : undefined;
}
