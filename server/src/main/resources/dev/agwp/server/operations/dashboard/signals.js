// Sending a signal, and the signals that a job has not received.
/** @import { Job, Signal } from './types.js' */
import { postText } from './api.js';
import { action, ask, tell } from './ask.js';
import { field, h, table, when } from './elements.js';
import { formAlert, jsonField, objectText } from './field-errors.js';
import { nameOf } from './job-text.js';
import { card } from './widgets.js';

const LABEL = 'Send signal';
const NAME = { required: true, pattern: '[A-Za-z0-9._:\\/@\\-]+', maxlength: 128, title: 'Letters, digits and the characters . _ : / @ -' };
const EXAMPLE = '{"approved": true}';

/** @typedef {{ name?: string, value: string }} Typed */

/** The button that sends the awaited signal, or false if the job waits for none. @param {Job} job */
export function signalAction(job) {
  /** Asks again, with what was typed, until the server accepts the signal. @type {(typed: Typed) => Promise<string>} */
  const submit = async (typed) => {
    try {
      await send(job, typed);
      return `Sent the signal ${typed.name} to ${nameOf(job)}.`;
    } catch (error) {
      tell('');
      const corrected = await ask(LABEL, form(typed, /** @type {Error} */ (error)));
      return corrected ? submit(corrected) : '';
    }
  };
  return job.waiting_for === 'signal' && action(LABEL, () => form({ name: job.waiting_step, value: '' }), submit, 'primary', 'enqueue');
}

/**
 * @param {Typed} typed
 * @param {Error} [error]
 */
function form({ name, value }, error) {
  const area = h('textarea', { id: 'value', name: 'value', rows: 4, spellcheck: 'false', placeholder: EXAMPLE }, value);
  return [
    error && formAlert(error),
    h('p', {}, 'The job continues with this value. A signal cannot be changed or withdrawn.'),
    field('Name', 'name', name, NAME),
    jsonField('Value (an optional JSON object)', area, [], 'value'),
  ];
}

/**
 * The value is sent as typed, because JavaScript would round its numbers. A retry needs no request ID, because a job receives each name once.
 *
 * @param {Job} job
 * @param {Typed} typed
 */
function send({ job_id }, { name, value }) {
  const body = `${JSON.stringify({ job_id, name }).slice(0, -1)},"value":${objectText('value', value, EXAMPLE)}}`;
  tell('Sending …');
  return postText('/v1/signals', body);
}

/**
 * @param {Job} job
 * @param {Signal[]} signals
 */
export function pendingSignalsCard(job, signals) {
  const title = job.finished_at ? 'Signals not received' : 'Pending signals';
  const rows = signals.map(({ name, principal, sent_at }) => [h('code', {}, name), principal, when(sent_at)]);
  return signals.length > 0 && card(title, table(title, ['Name', 'Sent by', 'Sent'], rows));
}
