/** @import { Job, Tests } from './types.js' */
import { stripAnsi } from './ansi.js';
import { now, query } from './api.js';
import { count, h } from './elements.js';
import { hasOutdatedError } from './status.js';

const OUTPUT_LINES_MAX = 20;
const HEADLINE_CHARS_MAX = 200;
const PREVIEW_CHARS_MAX = 80;
/** With these reasons, ag-worker sends the end of the output as the error message. */
const COMMAND_ENDED = /^(exit_status|killed_by_signal)_\d+$/;
/** ag-worker appends this line to the output of a check. */
const EXIT_NOTICE = /^The script exited with status \d+\./;
/** Matches "1 failed" and "AssertionError", but not a stack frame. */
const REPORTS_FAILURE = /^(?!\s+at ).*(\bfail(ed|ures?)?|error|exception)\b/i;

/** The end of a job ID is random; its start is a time that neighbouring jobs share. @param {Job} job */
export const nameOf = (job) => job.name ?? `${job.type ?? 'Job'} ${job.job_id.slice(-8)}`;

/** @param {string} jobId */
export const jobAddress = (jobId) => `#/jobs/${encodeURIComponent(jobId)}`;

/** @param {string} jobId */
export const jobPath = (jobId) => `/v1/jobs/${encodeURIComponent(jobId)}`;

/** @param {object} filters */
export const jobsAddress = (filters) => `#/jobs${query(filters)}`;

/**
 * @param {Job} job
 * @returns {HTMLElement}
 */
export const jobLink = (job) => h('a', { href: jobAddress(job.job_id), class: 'name' }, nameOf(job));

/** Returns the lines as a terminal leaves them: without escape sequences, and overwritten after a carriage return. @param {string} text */
export const plainLines = (text) =>
  stripAnsi(text)
    .trimEnd()
    .split('\n')
    .map((line) => line.trimEnd().split('\r').at(-1) ?? '');

/** @param {string} output */
function endOf(output) {
  const lines = plainLines(output);
  return (lines.length > OUTPUT_LINES_MAX ? ['…', ...lines.slice(-OUTPUT_LINES_MAX)] : lines).join('\n');
}

/** Returns the last line that reports a failure, or else the last line. @param {string} output */
function failureLine(output) {
  const lines = plainLines(output).slice(-OUTPUT_LINES_MAX).reverse();
  const ofScript = lines.filter((line) => line && !EXIT_NOTICE.test(line));
  return ofScript.find((line) => REPORTS_FAILURE.test(line)) ?? ofScript[0] ?? lines[0];
}

/** @type {(text: string, charsMax: number) => string} */
const shorten = (text, charsMax) => (text.length > charsMax ? `${text.slice(0, charsMax - 1)}…` : text);

/**
 * Returns the `result.tests` of a failed job if a test failed. Any worker can write a result, so the shape is checked.
 *
 * @param {Job} job
 * @returns {Required<Tests> | undefined}
 */
function failedTestsOf({ outcome, result }) {
  const { total, failed, failures } = /** @type {{ tests?: Tests } | undefined} */ (result)?.tests ?? { total: 0, failed: 0 };
  if (outcome !== 'failed' || !Number.isInteger(total) || !(failed > 0) || !Array.isArray(failures)) {
    return undefined;
  }
  return { total, failed, failures: failures.map((each) => ({ name: stripAnsi(`${each?.name ?? ''}`), message: `${each?.message ?? ''}` })) };
}

/** @param {Tests} tests */
const testsHeadline = ({ failed, total }) => `${failed.toLocaleString()} of ${count(total, 'test')} failed`;

/** @param {Required<Tests>} tests */
function testsText(tests) {
  const listed = tests.failures.flatMap(({ name, message }) => ['', name, ...(message ? plainLines(message) : []).map((line) => `    ${line}`)]);
  const more = tests.failed - tests.failures.length;
  return [testsHeadline(tests), ...listed, ...(more > 0 ? ['', `and ${more.toLocaleString()} more`] : [])].join('\n');
}

/** Returns the end of a command's output, or else the whole message, because a stack trace starts with its cause. @param {Job['last_error']} error */
export function errorText({ reason, message = '' } = { reason: '' }) {
  const [separator, text] = COMMAND_ENDED.test(reason) ? [':\n', endOf(message)] : [': ', plainLines(message).join('\n')];
  return [reason, text].filter(Boolean).join(separator);
}

/** Returns what best explains the job's status, on several lines: the failed tests, the end of the output, or the error. @param {Job} job */
export function detailsOf(job) {
  if (job.state === 'claimed') {
    return [job.progress !== undefined && `${job.progress} %`, stripAnsi(job.status_message ?? '')].filter(Boolean).join(' ');
  }
  if (job.state !== 'succeeded') {
    return job.last_error?.reason === 'dependency_failed' || hasOutdatedError(job) ? '' : errorText(job.last_error);
  }
  const tests = failedTestsOf(job);
  return tests ? testsText(tests) : endOf(job.summary ?? '');
}

/** Whether `detailsOf` is the end of a longer output. @param {Job} job */
export const isEndOfOutput = (job) => /^…$/m.test(detailsOf(job));

/** Returns the line of `detailsOf` that matters most. @param {Job} job */
export const headlineOf = (job) => shorten(headline(job).trim(), HEADLINE_CHARS_MAX);

/** @param {Job} job */
function headline(job) {
  const tests = failedTestsOf(job);
  if (tests) {
    return [testsHeadline(tests), tests.failures.map(({ name }) => name).join(', ')].filter(Boolean).join(': ');
  }
  if (job.state === 'succeeded') {
    return job.outcome === 'failed' ? failureLine(job.summary ?? '') : (plainLines(job.summary ?? '').at(-1) ?? '');
  }
  const { reason = '', message } = job.last_error ?? {};
  const isOutput = job.state !== 'claimed' && !hasOutdatedError(job) && message && COMMAND_ENDED.test(reason);
  return isOutput ? `${reason}: ${failureLine(message).trim()}` : detailsOf(job).split('\n')[0];
}

/** Returns the start of an unnamed job's payload, such as `path: README.md, retries: 2`, and otherwise ''. @param {Job} job */
export function payloadPreview({ name, payload }) {
  const fields = Object.entries(name ? {} : (payload ?? {}));
  const text = fields.map(([key, value]) => `${key}: ${typeof value === 'string' ? value : JSON.stringify(value)}`).join(', ');
  return shorten(stripAnsi(text).replace(/\s+/g, ' '), PREVIEW_CHARS_MAX);
}

/** Returns the line that a list shows beside the job's name. @param {Job} job */
export const listLine = (job) => [payloadPreview(job), headlineOf(job)].filter(Boolean).join(' · ');

/** Returns the milliseconds of the current or final attempt, or undefined while the job is waiting. @param {Job} job */
export function runTime(job) {
  if (!job.claimed_at || job.state === 'queued') {
    return undefined;
  }
  return Math.max(0, (job.finished_at ? Date.parse(job.finished_at) : now()) - Date.parse(job.claimed_at));
}

/**
 * @param {Job} job
 * @param {string} key
 * @returns {string | undefined} the value of the job's last label `key=value`
 */
export const labelValue = (job, key) =>
  job.labels
    ?.filter((label) => label.startsWith(`${key}=`))
    .at(-1)
    ?.slice(key.length + 1);
