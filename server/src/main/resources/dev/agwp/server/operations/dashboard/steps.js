/** @import { Job, Signal, Step } from './types.js' */
import { all, get } from './api.js';
import { childrenCard } from './children.js';
import { code, count, h, numeric, table, when } from './elements.js';
import { jobPath } from './job-text.js';
import { remember } from './page-state.js';
import { pendingSignalsCard } from './signals.js';
import { waitState } from './waits.js';
import { card } from './widgets.js';

const INLINE_CHARS_MAX = 80;

/**
 * The job's steps, their children and the pending signals, each if there are any.
 *
 * @param {Job} job
 */
export async function stepCards(job) {
  const { steps, signals } = await stepsOf(job);
  const pending = pendingSignalsCard(job, signals);
  if (steps.length === 0) {
    return pending;
  }
  const hasWaits = steps.some((step) => step.wake_at);
  const rows = steps.map((step) => [
    h('code', {}, step.name),
    ...(hasWaits ? [waitState(step, job)] : []),
    step.holder,
    when(step.saved_at),
    step.attempts,
    step.revision,
    step.children?.length,
    value(step),
  ]);
  const numbers = ['Attempt', 'Revision', 'Children'].map(numeric);
  const columns = [
    { label: 'Name', kind: 'short' },
    ...(hasWaits ? ['State'] : []),
    'Saved by',
    'Saved',
    ...numbers,
    { label: 'Value', kind: 'text' },
  ];
  const list = h('div', { class: 'steps', 'data-scroll': 'steps', tabindex: 0, role: 'group', 'aria-label': 'Steps' }, table('Steps', columns, rows));
  const children = steps.reduce((sum, step) => sum + (step.children?.length ?? 0), 0);
  const total = h('span', { class: 'muted' }, count(steps.length, 'step'));
  return [card('Steps', list, total), pending, children > 0 && (await childrenCard(job, children))];
}

/**
 * @param {Job} job
 * @returns {Promise<{ steps: Step[], signals: Signal[] }>}
 */
async function stepsOf(job) {
  const path = `${jobPath(job.job_id)}/steps`;
  // Only the first page has the pending signals.
  const { steps, pending_signals = [], next_page_token } = await get(path, { page_size: 1000 });
  const rest = next_page_token ? await all(path, 'steps', { page_token: next_page_token }) : [];
  return { steps: [...steps, ...rest], signals: pending_signals };
}

/** A long value is collapsed. @param {Step} step */
function value(step) {
  const text = JSON.stringify(step.value) ?? '';
  if (text.length <= INLINE_CHARS_MAX) {
    return text && h('code', {}, text);
  }
  const state = remember(`step ${step.name}`, () => ({ open: false }));
  const toggle = () => {
    state.open = details.open;
  };
  const summary = h('summary', {}, h('code', {}, `${text.slice(0, INLINE_CHARS_MAX)}…`));
  const details = h('details', { open: state.open, toggle }, summary, code(step.value));
  return details;
}
