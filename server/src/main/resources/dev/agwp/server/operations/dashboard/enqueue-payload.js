/** @import { Contract, JobType } from './contract.js' */
/** @import { FieldError } from './field-errors.js' */
import { cachedContract, loadContract, typeLabel } from './contract.js';
import { h, visible } from './elements.js';
import { clearError, jsonField, labelled, showError } from './field-errors.js';
import { fieldsTable } from './schema-fields.js';

const TYPING_PAUSE_MS = 250;
const ROWS_MIN = 6;
const ROWS_MAX = 14;

/**
 * The type and the payload in the enqueue form. They follow the contract of the queue that the form names.
 *
 * @param {HTMLInputElement} queueInput
 * @param {HTMLElement} freeType the labelled text field for the type, which a contract replaces with a list
 * @param {{ type?: string, payload?: string }} typed without a payload, the form starts from an example
 * @param {FieldError[]} errors
 * @returns {HTMLElement[]}
 */
export function payloadControls(queueInput, freeType, typed, errors) {
  /** @type {Contract | undefined} */
  let contract;
  /** The chosen type's example. */
  let example = '{}';
  /** Whether the form still holds a submitted job, which only the user may change. */
  let isSubmitted = typed.payload !== undefined;
  let wanted = typed.type;
  let timer = 0;

  const area = h('textarea', { id: 'payload', name: 'payload', spellcheck: 'false', input: update }, typed.payload ?? example);
  const select = h('select', { id: 'type', name: 'type', change: changeType });
  const typeControl = h('div', { hidden: true });
  const typeField = labelled('Type', select);
  const status = h('p', { class: 'muted', role: 'status' });
  const reset = h('button', { type: 'button', click: useExample }, 'Replace with the example');
  const fields = h('div');
  const reference = h('details', {}, h('summary', {}, 'Payload fields'), fields);
  const payloadErrors = errors.filter(({ field }) => field !== 'type');
  const payloadField = jsonField('Payload (a JSON object)', area, payloadErrors, 'payload');
  payloadField.append(h('div', { class: 'hint' }, status, reset));
  const typeError = errors.find(({ field }) => field === 'type');
  if (typeError) {
    showError(select, h('p', {}, `${typed.type || 'The type'} ${typeError.message}`));
  }

  /** @returns {JobType | undefined} */
  const chosenType = () => contract?.types.find(({ name }) => name === select.value);

  function update() {
    area.rows = Math.min(Math.max(area.value.split('\n').length, ROWS_MIN), ROWS_MAX);
    reset.hidden = !chosenType() || area.value === example;
  }

  function useExample() {
    area.value = example;
    status.textContent = '';
    clearError(area);
    update();
    area.focus();
  }

  function changeType() {
    isSubmitted = false;
    wanted = select.value;
    clearError(select);
    clearError(area);
    showType();
  }

  function showType() {
    const type = chosenType();
    const isEdited = ![example, '{}', ''].includes(area.value.trim());
    example = type?.example() ?? '{}';
    if (!isSubmitted && !isEdited) {
      area.value = example;
    }
    status.textContent = type && isEdited && !isSubmitted ? 'Your payload was kept.' : '';
    reference.hidden = !type;
    fields.replaceChildren(type ? fieldsTable('Payload fields', type.payload) : '');
    update();
  }

  /** @param {Contract | undefined} current */
  function showContract(current) {
    contract = current;
    const options = (contract?.types ?? []).map(({ name, summary }) => ({ name, text: [typeLabel(name), summary].filter(Boolean).join(': ') }));
    if (isSubmitted && !options.some(({ name }) => name === wanted)) {
      options.unshift({ name: wanted ?? '', text: `${typeLabel(wanted ?? '')} (not in the contract)` });
    }
    select.replaceChildren(...options.map(({ name, text }) => h('option', { value: name, selected: name === wanted }, text)));
    typeControl.replaceChildren(contract ? typeField : '');
    typeControl.hidden = !contract;
    freeType.hidden = Boolean(contract);
    freeInput.disabled = Boolean(contract);
    showType();
  }

  async function followQueue() {
    const queue = queueInput.value;
    let failure = '';
    const current = await (queueInput.validity.valid ? loadContract(queue) : Promise.resolve(undefined)).catch((error) => {
      failure = `The contract could not be loaded. ${error.message}`;
      return cachedContract(queue);
    });
    if (queue === queueInput.value) {
      if (current !== contract) {
        showContract(current);
      }
      if (failure || !current) {
        status.textContent = visible(failure);
      }
    }
  }

  const freeInput = /** @type {HTMLInputElement} */ (freeType.querySelector('input'));
  freeInput.addEventListener('input', () => {
    wanted = freeInput.value;
  });
  queueInput.addEventListener('input', () => {
    isSubmitted = false;
    clearError(select);
    clearError(area);
    clearTimeout(timer);
    timer = window.setTimeout(followQueue, TYPING_PAUSE_MS);
  });
  showContract(cachedContract(queueInput.value));
  followQueue();
  return [typeControl, payloadField, reference];
}
