/** @import { JobType } from './contract.js' */
/** @import { Queue } from './types.js' */
import { cachedContract, loadContract, typeLabel } from './contract.js';
import { h, when } from './elements.js';
import { enqueueAction } from './enqueue.js';
import { remember } from './page-state.js';
import { fieldsTable } from './schema-fields.js';
import { card } from './widgets.js';

/**
 * The queue's job types, or nothing if it has no contract.
 *
 * @param {Queue} queue
 */
export async function contractCard({ queue, contract_revision: revision }) {
  const contract = revision && (cachedContract(queue)?.revision === revision ? cachedContract(queue) : await loadContract(queue));
  if (!contract) {
    return undefined;
  }
  return card(
    'Contract',
    contract.types.map((type) => typeSection(queue, type, contract.types.length === 1)),
    h('span', { class: 'muted' }, `Revision ${contract.revision}, set by `, h('span', {}, contract.principal), ' ', when(contract.created_at)),
  );
}

/**
 * @param {string} queue
 * @param {JobType} type
 * @param {boolean} startsOpen
 */
function typeSection(queue, type, startsOpen) {
  const label = typeLabel(type.name);
  const state = remember(`type ${type.name}`, () => ({ open: startsOpen }));
  // A contract can have thousands of fields, so only open sections get their tables.
  const content = () =>
    h(
      'div',
      {},
      type.description && h('p', {}, type.description),
      h('h3', {}, 'Payload'),
      fieldsTable(`Payload of ${label}`, type.payload),
      h('h3', {}, 'Result'),
      type.result ? fieldsTable(`Result of ${label}`, type.result) : h('p', { class: 'muted' }, 'The contract does not describe a result.'),
    );
  const toggle = () => {
    state.open = details.open;
    if (details.open && details.lastChild === summary) {
      details.append(content());
    }
  };
  // With an ID, an element keeps the focus during a refresh.
  const summary = h('summary', { id: `type-${type.name}` }, h('strong', {}, label), ' ', h('span', { class: 'muted' }, type.summary));
  const details = h('details', { open: state.open, toggle }, summary, state.open && content());
  const enqueue = Object.assign(enqueueAction([queue], queue, type.name), {
    id: `enqueue-${type.name}`,
    textContent: 'Enqueue',
    ariaLabel: `Enqueue ${type.name || 'a job without a type'}`,
  });
  return h('div', { class: 'job-type' }, details, enqueue);
}
