/** @import { Job, Step } from './types.js' */
import { all } from './api.js';
import { childrenCard } from './children.js';
import { code, count, h, numeric, table, when } from './elements.js';
import { jobPath } from './job-text.js';
import { remember } from './page-state.js';
import { card } from './widgets.js';

const INLINE_CHARS_MAX = 80;

/**
 * The job's steps and their children, or nothing if it has no steps.
 *
 * @param {Job} job
 */
export async function stepCards(job) {
  const steps = job.attempts === 0 ? [] : await stepsOf(job);
  if (steps.length === 0) {
    return undefined;
  }
  const rows = steps.map((step) => [
    h('code', {}, step.name),
    step.holder,
    when(step.saved_at),
    step.attempts,
    step.revision,
    step.children?.length,
    value(step),
  ]);
  const columns = ['Name', 'Saved by', 'Saved', numeric('Attempt'), numeric('Revision'), numeric('Children'), { label: 'Value', kind: 'text' }];
  const list = h('div', { class: 'steps', 'data-scroll': 'steps', tabindex: 0, role: 'group', 'aria-label': 'Steps' }, table('Steps', columns, rows));
  const children = steps.reduce((sum, step) => sum + (step.children?.length ?? 0), 0);
  return [card('Steps', list, h('span', { class: 'muted' }, count(steps.length, 'step'))), children > 0 && (await childrenCard(job, children))];
}

/**
 * @param {Job} job
 * @returns {Promise<Step[]>}
 */
const stepsOf = (job) => all(`${jobPath(job.job_id)}/steps`, 'steps', {});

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
