// Shows a contract's errors at the form controls that caused them.
import { Refused } from './api.js';
import { h } from './elements.js';
import { namesIn } from './schema.js';

const JSON_TOKEN = /"(?:[^"\\\n]|\\.)*"|[{}[\],:]|[^\s{}[\],:"]+/g;

/** @typedef {{ field: string, message: string }} FieldError */

/**
 * Returns the fields that do not fit the contract. Any other error has none.
 *
 * @param {unknown} error
 * @returns {FieldError[]}
 */
export const violationsOf = (error) => (error instanceof Refused && error.reason === 'contract_violation' ? error.errors : []);

/** The message at the top of a rejected form. @param {Error} error */
export const formAlert = (error) =>
  h('p', { role: 'alert' }, violationsOf(error).length ? "The job does not fit the queue's contract. Correct the fields below." : error.message);

/**
 * Returns the typed JSON object unchanged, or an empty object for a blank field. Throws an error for anything else.
 *
 * @param {string} noun names the field in the error
 * @param {string} typed
 * @param {string} example
 */
export function objectText(noun, typed, example) {
  const text = typed.trim() ? typed : '{}';
  try {
    JSON.parse(text);
  } catch (error) {
    throw new Error(`The ${noun} is not valid JSON: ${/** @type {Error} */ (error).message}`);
  }
  if (!text.trim().startsWith('{')) {
    throw new Error(`The ${noun} must be a JSON object, such as ${example}.`);
  }
  return text;
}

/**
 * Marks a control as invalid, and puts the message above it.
 *
 * @param {HTMLElement} control has an ID and a parent
 * @param {HTMLElement} message
 */
export function showError(control, message) {
  message.id = `${control.id}-error`;
  message.classList.add('field-error');
  control.before(message);
  control.setAttribute('aria-describedby', message.id);
  control.ariaInvalid = 'true';
  control.autofocus = true;
}

/** @param {HTMLElement} control */
export function clearError(control) {
  control.parentElement?.querySelector('.field-error')?.remove();
  control.removeAttribute('aria-describedby');
  control.ariaInvalid = null;
}

/**
 * A label and a control, with room for an error between them.
 *
 * @param {string} label
 * @param {HTMLElement} control has an ID
 * @returns {HTMLElement}
 */
export const labelled = (label, control) => h('div', { class: 'control' }, h('label', { for: control.id }, label), control);

/**
 * A labelled text area for JSON. Each error is a button that selects the field in the text.
 *
 * @param {string} label
 * @param {HTMLTextAreaElement} area has an ID
 * @param {FieldError[]} errors
 * @param {string} root the name of the whole text in the errors' paths
 */
export function jsonField(label, area, errors, root) {
  const items = errors.map(({ field, message }) => {
    // The request's own fields are separated by dots, as in job.payload/amount.
    const pointer = field.slice(root.length).replace(/^\./, '/');
    const click = () => select(area, ...locate(area.value, namesIn(pointer)));
    return h('li', {}, h('button', { type: 'button', title: 'Go to this field', click }, pointer.slice(1) || root), ' ', message);
  });
  const element = labelled(label, area);
  if (items.length) {
    showError(area, h('ul', {}, items));
  }
  return element;
}

/**
 * @param {HTMLTextAreaElement} area
 * @param {number} start
 * @param {number} end
 */
function select(area, start, end) {
  area.setSelectionRange(start, end);
  area.focus();
  // Browsers do not scroll to a selection. A copy of the text up to the selection measures its position, including wrapped lines.
  const copy = h('textarea', { rows: 1 }, area.value.slice(0, end));
  area.after(copy);
  const top = copy.scrollHeight;
  copy.remove();
  area.scrollTop = top - area.clientHeight / 2;
}

/**
 * Finds a field's name, or an array's item, in JSON that may be malformed. For a missing field, finds the start of the nearest parent.
 *
 * @param {string} json
 * @param {string[]} path
 * @returns {[number, number]}
 */
function locate(json, path) {
  /** The enclosing objects and arrays, each with its current member. @type {{ isArray: boolean, length: number, name?: string }[]} */
  const open = [];
  const isOnPath = () => open.every(({ name }, depth) => name === path[depth]);
  let nearest = 0;
  let previous = '';
  for (const { 0: token, index } of json.matchAll(JSON_TOKEN)) {
    const parent = open.at(-1);
    if (token === '}' || token === ']') {
      open.pop();
    } else if (parent && token !== ',' && token !== ':' && previous !== ':') {
      parent.name = parent.isArray ? String(parent.length++) : unquote(token);
      if (open.length === path.length && isOnPath()) {
        return [index, index + token.length];
      }
    }
    if (token === '{' || token === '[') {
      nearest = isOnPath() ? index + 1 : nearest;
      open.push({ isArray: token === '[', length: 0 });
    }
    previous = token;
  }
  return [nearest, nearest];
}

/** @param {string} token */
function unquote(token) {
  try {
    return String(JSON.parse(token));
  } catch {
    return token;
  }
}
