import { Refused, create, newRequestId } from './api.js';
import { action, ask, tell } from './ask.js';
import { field, h } from './elements.js';
import { payloadControls } from './enqueue-payload.js';
import { formAlert, objectText, violationsOf } from './field-errors.js';
import { openJob } from './job-actions.js';
import { nameOf } from './job-text.js';

const LABEL = 'Enqueue a job';
/** The optional integer fields, with their labels and ranges. @type {[string, string, number, number][]} */
const INTEGERS = [
  ['priority', 'Priority (higher runs first)', -(2 ** 31), 2 ** 31 - 1],
  ['delay_seconds', 'Delay (seconds)', 0, 31_536_000],
  ['max_attempts', 'Attempts', 1, 1_000_000],
];
const NAME = { pattern: '[A-Za-z0-9._:\\-]+', maxlength: 128, title: 'Letters, digits and the characters . _ : -' };

/** @typedef {Record<string, string>} Typed */

/**
 * A request that may have been applied. It outlives its dialog, so that a later retry has the same ID.
 *
 * @type {{ typed: Typed, id: string } | undefined}
 */
let unconfirmed;

/**
 * @param {string[]} queues suggestions
 * @param {string} [queue] the initial choice
 * @param {string} [type] the initial choice among the types of the queue's contract
 * @returns {HTMLElement}
 */
export function enqueueAction(queues, queue = queues.length === 1 ? queues[0] : '', type = undefined) {
  /** @type {(typed: Partial<Typed>, error?: Error) => unknown[]} */
  const form = (typed, error) => {
    const queueField = field('Queue', 'queue', typed.queue, { ...NAME, required: true, list: 'queue-names' });
    const freeType = field('Type', 'type', typed.type, { ...NAME, maxlength: 256 });
    return [
      error && formAlert(error),
      unconfirmed && h('p', {}, 'The last request may have enqueued this job. It is safe to submit it again: the job will not be enqueued twice.'),
      queueField,
      h(
        'datalist',
        { id: 'queue-names' },
        queues.map((value) => h('option', { value })),
      ),
      payloadControls(queueField.control, freeType, typed, violationsOf(error)),
      h(
        'fieldset',
        {},
        h('legend', {}, 'Optional'),
        freeType,
        field('Name', 'name', typed.name, NAME),
        field('Labels (comma-separated)', 'labels', typed.labels),
        INTEGERS.map(([name, label, min, max]) => field(label, name, typed[name], { type: 'number', min, max })),
      ),
    ];
  };
  /** Asks again, with what was typed, until the server accepts the job. @type {(typed: Typed) => Promise<string>} */
  const submit = async (typed) => {
    const address = location.hash;
    try {
      const { job, isNew } = await send(typed);
      await openJob(job.job_id, address);
      return isNew ? `Enqueued ${nameOf(job)} in ${job.queue}.` : `The earlier request had already enqueued ${nameOf(job)} in ${job.queue}.`;
    } catch (error) {
      tell('');
      const corrected = await ask(LABEL, form(typed, /** @type {Error} */ (error)));
      return corrected ? submit(corrected) : '';
    }
  };
  return action(LABEL, () => form(unconfirmed?.typed ?? { queue, type }), submit, undefined, 'enqueue');
}

/** @param {Typed} typed */
async function send(typed) {
  const earlier = unconfirmed;
  const id = earlier?.id ?? newRequestId();
  const body = bodyOf(typed, id);
  unconfirmed = { typed, id };
  tell('Enqueueing …');
  try {
    const result = await create('/v1/jobs', body);
    unconfirmed = undefined;
    return result;
  } catch (error) {
    if (error instanceof Refused && error.code === 'already_exists') {
      unconfirmed = undefined;
      throw new Error('The earlier request did enqueue a job, without your latest changes. Submit again only if you want a second job.');
    }
    if (error instanceof Refused && !error.mayPass) {
      unconfirmed = earlier;
    }
    throw error;
  }
}

/**
 * The payload is sent as typed, because JavaScript would round its numbers.
 *
 * @param {Typed} typed
 * @param {string} request_id
 */
function bodyOf(typed, request_id) {
  const payload = objectText('payload', typed.payload, '{"path": "README.md"}');
  const labels = typed.labels.split(',').flatMap((label) => label.trim() || []);
  const integers = Object.fromEntries(INTEGERS.filter(([name]) => typed[name]).map(([name]) => [name, Number(typed[name])]));
  const names = { type: typed.type || undefined, name: typed.name || undefined };
  const options = { queue: typed.queue, ...names, labels: labels.length ? labels : undefined, ...integers, request_id };
  return `${JSON.stringify(options).slice(0, -1)},"payload":${payload}}`;
}
