/** @import { Job, Page, Parameters } from './types.js' */
import { stripAnsi } from './ansi.js';
import { get } from './api.js';
import { artifactsCard } from './artifacts.js';
import { button } from './ask.js';
import { attemptsTable } from './attempts.js';
import { attestation, attestationDownload } from './attestation.js';
import { dependenciesCard } from './dependencies.js';
import { code, facts, h, link, when } from './elements.js';
import { gateLink } from './gates.js';
import { haltNotice } from './halts.js';
import { jobActions } from './job-actions.js';
import { jobEvents } from './job-events.js';
import { historyTable, staleWorkerNotices } from './job-history.js';
import { detailsOf, errorText, headlineOf, isEndOfOutput, jobAddress, jobPath, jobsAddress, nameOf, plainLines, runTime } from './job-text.js';
import { logViewer } from './log-viewer.js';
import { keep, remember } from './page-state.js';
import { rerunsNotice } from './reruns.js';
import { signalAction } from './signals.js';
import { statusBadge, statusOf } from './status.js';
import { stepCards } from './steps.js';
import { waitBadge, waitNotice } from './waits.js';
import { card, duration, emptyState, exactTime, notice, tabs } from './widgets.js';
import { workerCommand } from './worker-command.js';

const ATTEMPT_TABS_MAX = 5;
/** @type {Record<string, string>} */
const WAITING_FOR = {
  after: 'Its dependencies',
  run_at: 'Its scheduled time',
  paused: 'The queue to be resumed',
  concurrency_limit: "The queue's concurrency limit",
  concurrency_key: 'Another job with the same concurrency key',
  sequence: 'An earlier job with the same sequence key',
  halted: 'A dead or failed job that halts its sequence',
  rate_limit: "The queue's rate limit",
  rate_limit_per_key: 'The rate limit of its concurrency key',
  children: 'Its children to finish',
  sleep: 'The end of its sleep',
  signal: 'A signal',
};

/**
 * @param {string} id
 * @param {Parameters} parameters
 * @returns {Promise<Page>}
 */
export async function jobPage(id, { later, attempt }) {
  /** @type {Job} */
  const job = await get(jobPath(id));
  const [history, dependencies, artifacts, steps, reruns, halt, statement] = await Promise.all([
    jobEvents(job, Boolean(later)),
    dependenciesCard(job),
    artifactsCard(job),
    stepCards(job),
    rerunsNotice(job),
    haltNotice(job),
    job.attestation_digest && attestation(job),
  ]);
  const shown = Number(attempt) >= 1 && Number(attempt) <= job.attempts ? Math.floor(Number(attempt)) : job.attempts;
  const error = shown < job.attempts && (await attemptError(job, shown));
  const gate = gateLink(job);
  return {
    title: nameOf(job),
    parent: [link(job.queue, 'queues', job.queue), gate && [' · ', gate]],
    status: waitBadge(job) ?? statusBadge(statusOf(job)),
    actions: [signalAction(job), jobActions(job)],
    content: [
      halt,
      waitNotice(job),
      reruns,
      error ? errorNotice('retrying', `Attempt ${shown} failed`, error) : outcomeNotice(job),
      staleWorkerNotices(history.events),
      h('div', { class: 'with-side' }, logCard(job, shown), card('Details', details(job))),
      artifacts,
      steps,
      card('Attempts', attemptsTable(job, history.events)),
      dependencies,
      card('History', historyTable(job, history)),
      summaryCard(job),
      h('div', { class: 'columns' }, job.payload && card('Payload', code(job.payload)), resultCard(job)),
      statement && card('Attestation', statement, attestationDownload(job)),
    ],
  };
}

/**
 * The log reports an attempt's error, and returns no output at this offset.
 *
 * @param {Job} job
 * @param {number} attempt
 * @returns {Promise<Job['last_error']>}
 */
const attemptError = async (job, attempt) => (await get(`${jobPath(job.job_id)}/log`, { attempt, offset: Number.MAX_SAFE_INTEGER })).error;

/** Answers why the job did not pass. @param {Job} job */
function outcomeNotice(job) {
  const status = statusOf(job);
  if (status === 'failed') {
    return notice(status, 'The check failed', detailsOf(job) ? code(detailsOf(job)) : h('p', {}, 'The worker sent no summary.'));
  }
  if (status === 'skipped') {
    return notice(status, 'Skipped because a dependency did not pass');
  }
  if (job.last_error && (status === 'dead' || status === 'retrying')) {
    return errorNotice(
      status,
      status === 'dead' ? 'The job is dead and will not be retried automatically' : 'The last attempt failed',
      job.last_error,
    );
  }
  return undefined;
}

/**
 * @param {string} kind
 * @param {string} title
 * @param {NonNullable<Job['last_error']>} error
 */
const errorNotice = (kind, title, error) => notice(kind, title, code(errorText(error)));

/**
 * @param {Job} job
 * @param {number} shown the attempt, or 0 before the first claim
 */
function logCard(job, shown) {
  if (shown === 0) {
    const needsWorker = job.state === 'queued' && !job.waiting_for && !job.dead_letter_of;
    return card('Log', emptyState('No worker has claimed this job.', needsWorker ? workerCommand(job.queue, job) : undefined));
  }
  const latest = Array.from({ length: Math.min(job.attempts, ATTEMPT_TABS_MAX) }, (_, i) => job.attempts - i);
  const views = [...new Set([...latest, shown])]
    .sort((a, b) => a - b)
    .map((number) => ({ text: `Attempt ${number}`, href: `${jobAddress(job.job_id)}?attempt=${number}`, current: number === shown }));
  // The failure box has the end of the output, so the log starts closed. A log that was open while the job ran stays open.
  const isInBox = shown === job.attempts && ['failed', 'dead', 'retrying'].includes(statusOf(job)) && isEndOfOutput(job);
  const view = remember(`log of ${job.job_id}`, () => ({ isOpen: !isInBox }));
  const open = async () => {
    view.isOpen = true;
    dispatchEvent(new Event('agwp-changed'));
  };
  const log = view.isOpen || !isInBox ? logViewer(job, shown) : h('p', {}, button('Show the whole log', open));
  return card('Log', log, views.length > 1 && tabs('Attempt', views));
}

/** Offers the whole summary if the failure box or the details show only a part. @param {Job} job */
function summaryCard(job) {
  const summary = plainLines(job.summary ?? '').join('\n');
  const isShown = (job.outcome === 'failed' ? detailsOf(job) : headlineOf(job)).includes(summary.trim());
  return (
    !isShown &&
    card(
      'Summary',
      keep('summary', () => h('details', {}, h('summary', {}, 'Show the whole summary'), code(summary))),
    )
  );
}

/** The failure box already shows the tests of a failed job, so that result is collapsed. @param {Job} job */
function resultCard({ result, outcome }) {
  const isCollapsed = outcome === 'failed' && result && 'tests' in result;
  return result && card('Result', isCollapsed ? keep('result', () => h('details', {}, h('summary', {}, 'Show JSON'), code(result))) : code(result));
}

/** @param {Job} job */
function details(job) {
  /** @param {string | undefined} text */
  const mono = (text) => text && h('code', {}, text);
  /** @param {string | undefined} id */
  const other = (id) => id && h('a', { href: jobAddress(id) }, mono(id));
  return facts({
    ID: mono(job.job_id),
    Summary: job.outcome === 'passed' && headlineOf(job),
    Progress: job.progress !== undefined && `${job.progress} %`,
    Message: stripAnsi(job.status_message ?? ''),
    'Waiting for': job.waiting_for && (WAITING_FOR[job.waiting_for] ?? job.waiting_for),
    Worker: job.claimed_by,
    Attempts: `${job.attempts_used} of ${job.max_attempts}`,
    Duration: duration(runTime(job)),
    Enqueued: when(job.created_at),
    'Scheduled for': job.scheduled_for && exactTime(Date.parse(job.scheduled_for)),
    'Claimable from': job.state === 'queued' && job.waiting_for !== 'signal' && when(job.run_at),
    'Last seen': job.state === 'claimed' && when(job.updated_at),
    'Lease expires': when(job.lease_expires_at),
    Finished: when(job.finished_at),
    Timeout: job.timeout_seconds && duration(job.timeout_seconds * 1000),
    Type: job.type && h('a', { href: jobsAddress({ queue: job.queue, type: job.type }) }, job.type),
    Priority: job.priority || '',
    Labels: job.labels?.map((label) => h('a', { class: 'label', title: label, href: jobsAddress({ labels: label }) }, label)),
    Subject: mono([job.subject, job.subject_digest].filter(Boolean).join(', ')),
    Parent: other(job.parent_id),
    'Rerun of': other(job.rerun_of),
    'Dead letter of': other(job.dead_letter_of),
    'If a dependency fails': job.on_dependency_failure !== 'cancel' && job.on_dependency_failure,
    'Concurrency key': mono(job.concurrency_key),
    'Sequence key': mono(job.sequence_key),
    'If the job fails': job.halt_on_failure !== undefined && `Its sequence ${job.halt_on_failure ? 'halts' : 'continues'}`,
    'Superseded by': mono(job.superseded_by),
    'Request ID': mono(job.request_id),
    'Unique key': mono(job.unique_key),
    Trace: mono(job.traceparent?.split('-')[1]),
    'External log': job.log_url && h('a', { href: job.log_url, target: '_blank', rel: 'noopener noreferrer' }, job.log_url),
  });
}
