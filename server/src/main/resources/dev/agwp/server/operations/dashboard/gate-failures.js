// Why the checks of a gate failed.
/** @import { GateCheck, Job } from './types.js' */
import { get } from './api.js';
import { badge, code, count, h } from './elements.js';
import { jobAddress, jobPath, plainLines } from './job-text.js';
import { logViewer } from './log-viewer.js';
import { remember } from './page-state.js';
import { card } from './widgets.js';

/** Each card costs a request on every refresh. */
const CARDS_MAX = 10;
const LINES_MAX = 30;

/** @typedef {{ check: GateCheck, job: Job }} Failure */

/** @type {(check: GateCheck) => number} */
const rank = ({ optional, status }) => 2 * Number(optional) + Number(status !== 'failed');

/** Returns a card for each check that failed or died, required checks first. @param {GateCheck[]} checks */
export async function failureCards(checks) {
  const failed = checks.filter(({ status, tests }) => status === 'failed' || status === 'dead' || tests?.failed).sort((a, b) => rank(a) - rank(b));
  // Only one log is open at a time. The empty string closes all.
  const openLog = remember('open-log', () => /** @type {{ name?: string }} */ ({}));
  const failures = await Promise.all(failed.slice(0, CARDS_MAX).map(async (check) => ({ check, job: await get(jobPath(check.job_id ?? '')) })));
  // Below the end of the output, the log would repeat the same lines.
  const first = failures[0];
  const open = openLog.name ?? (first && (hasFailedTests(first.check) || !hasOutput(first.job)) ? first.check.name : '');
  /** @param {string} name */
  const toggle = (name) => {
    openLog.name = name === open ? '' : name;
    dispatchEvent(new Event('agwp-changed'));
  };
  return [
    failures.map((failure) => failureCard(failure, failure.check.name === open, toggle)),
    failed.length > CARDS_MAX && h('p', { class: 'muted' }, `The timeline lists ${count(failed.length - CARDS_MAX, 'more failed check')}.`),
  ];
}

/** Whether the job has the end of its output, and not a worker's own one-line summary. Only a `run` check has an exit code. @param {Job} job */
const hasOutput = ({ state, result, summary, last_error }) =>
  state === 'dead' ? Boolean(last_error?.message) : 'exit_code' in (result ?? {}) || Boolean(summary?.includes('\n'));

/** @param {GateCheck} check */
const hasFailedTests = ({ tests }) => Boolean(tests?.failed && tests.failures?.length);

/**
 * @param {Failure} failure
 * @param {boolean} showsLog
 * @param {(name: string) => void} toggleLog
 */
function failureCard({ check, job }, showsLog, toggleLog) {
  const { name, tests } = check;
  const hasLog = job.attempts > 0;
  const tools = h(
    'div',
    { class: 'actions' },
    check.optional && badge('Optional', 'neutral'),
    h('span', { class: 'muted' }, tests?.failed ? `${tests.failed.toLocaleString()} of ${count(tests.total, 'test')} failed` : causeOf(check, job)),
    hasLog && h('button', { type: 'button', id: `toggle-log-${job.job_id}`, click: () => toggleLog(name) }, showsLog ? 'Hide log' : 'Show log'),
    h('a', { href: jobAddress(job.job_id) }, 'Open job'),
  );
  const title = hasFailedTests(check) ? `Failed tests of ${name}` : `${name} ${check.status === 'dead' ? 'is dead' : 'failed'}`;
  return card(title, [hasFailedTests(check) ? failedTests(check) : endOfOutput(job), hasLog && showsLog && logViewer(job, job.attempts)], tools);
}

/** The details of a dead check repeat the error message. @type {(check: GateCheck, job: Job) => string | undefined} */
const causeOf = (check, job) => (check.status === 'dead' ? job.last_error?.reason : check.details);

/** @param {Job} job */
function endOfOutput(job) {
  const lines = plainLines((job.state === 'dead' ? job.last_error?.message : job.summary) ?? '');
  const shown = lines.length > LINES_MAX ? ['…', ...lines.slice(-LINES_MAX)] : lines;
  return shown.some(Boolean) && h('div', { class: 'output-end' }, code(shown.join('\n')));
}

/** @param {GateCheck} check */
function failedTests({ tests }) {
  const failures = tests?.failures ?? [];
  const more = (tests?.failed ?? 0) - failures.length;
  return [
    failures.map(({ name, message }) =>
      h('div', { class: 'failed-test' }, h('code', {}, plainLines(name).join(' ')), message && code(plainLines(message).join('\n'))),
    ),
    more > 0 && h('p', { class: 'muted' }, `The job's JUnit files have ${count(more, 'more failed test')}.`),
  ];
}
