/** @import { Gate, GateCheck, Page, Parameters } from './types.js' */
import { get, post } from './api.js';
import { action } from './ask.js';
import { attestationDownload } from './attestation.js';
import { badge, count, h, link, table } from './elements.js';
import { gateArtifactsCard } from './gate-artifacts.js';
import { checkLink, checksGraph, timeline } from './gate-checks.js';
import { failureCards } from './gate-failures.js';
import { isCommitPrefix, noMatch, notACommit, originLinks } from './gate-search.js';
import { GATE_COMMAND, decisionBadge, findGates, gatesTable, reasons } from './gates.js';
import { jobPath } from './job-text.js';
import { card, command, emptyState, notice } from './widgets.js';
import { suggestWorker } from './worker-command.js';

const RUNS_MAX = 100;
/** The colour and headline of each decision. @type {Record<string, [string, string]>} */
const HEADLINES = {
  passed: ['passed', 'This commit may ship'],
  failed: ['failed', 'This commit must not ship'],
  running: ['running', 'Checks are still running'],
  undecided: ['warning', 'There is no decision for this commit'],
};

/** @typedef {Gate & { checks: GateCheck[] }} FullGate */

/** @type {(gate: Gate) => Promise<FullGate>} */
const withChecks = ({ gate_id }) => get(`/v1/gates/${encodeURIComponent(gate_id)}`);

/**
 * Displays the server's decision, and computes none.
 *
 * @param {string} typed a full commit ID or a prefix
 * @param {Parameters} parameters `run` selects among the runs of different checks files
 * @returns {Promise<Page>}
 */
export async function gatePage(typed, parameters) {
  const commit = typed.trim().toLowerCase();
  if (!isCommitPrefix(commit)) {
    return { title: 'Invalid commit ID', parent: link('Gates', 'gates'), content: card('Checks', emptyState(notACommit(typed))) };
  }
  const runs = (await findGates({ commit }, RUNS_MAX)).gates;
  const heading = { title: `Commit ${commit.slice(0, 12)}`, parent: link('Gates', 'gates') };
  if (runs.some((run) => run.commit !== runs[0].commit)) {
    return { ...heading, content: card(`Several commits start with ${commit}`, gatesTable(runs)) };
  }
  const selected = runs.find(({ gate_id }) => !parameters.run || gate_id === parameters.run);
  const others = runs.filter((each) => each !== selected);
  const otherRuns = others.length > 0 && card('Other runs for this commit', gatesTable(others));
  if (!selected) {
    const missing = runs.length ? `This commit has no run with the ID "${parameters.run}".` : noMatch({ commit }, false);
    const message = `${missing} A gate is also hidden if one of its checks is outside your queues. To run one:`;
    return { ...heading, content: [card('Checks', emptyState(message, GATE_COMMAND.replace('HEAD', commit))), otherRuns] };
  }
  const gate = await withChecks(selected);
  const [failures, artifacts] = await Promise.all([failureCards(gate.checks), gateArtifactsCard(gate.checks)]);
  const origin = originLinks(gate);
  return {
    title: gate.subject_line ?? `Commit ${gate.commit.slice(0, 12)}`,
    parent: [heading.parent, gate.subject_line && ` · Commit ${gate.commit.slice(0, 12)}`, origin && [' · ', origin]],
    status: decisionBadge(gate),
    actions: rerunButton(gate),
    content: [
      decisionNotice(gate, others),
      otherRuns,
      card('Checks', checksGraph(gate.checks)),
      failures,
      card('Timeline', timeline(gate.checks)),
      artifacts,
      card('Attestations', await attestations(gate)),
    ],
  };
}

/**
 * @param {FullGate} gate
 * @param {Gate[]} others
 */
function decisionNotice(gate, others) {
  const isContradicted = gate.decision === 'passed' && others.some((other) => other.decision !== 'passed');
  const [colour, headline] = isContradicted
    ? ['warning', 'This run passed, but another run for this commit has not']
    : (HEADLINES[gate.decision] ?? HEADLINES.undecided);
  const needsCommand = gate.decision === 'undecided' && gate.checks.some(({ status }) => status === 'not_started');
  return notice(colour, headline, h('p', {}, reasons(gate), needsCommand && ' Run agwp gate to enqueue the checks that have not started.'));
}

/** @param {GateCheck} check */
const needsRerun = ({ finished_at, status }) => Boolean(finished_at) && status !== 'passed';

/** @param {FullGate} gate */
function rerunButton(gate) {
  const checks = gate.checks.filter(needsRerun);
  const rerun = async () => {
    let reruns = 0;
    // Someone else may have rerun a check, and each rerun requeues the checks that it blocked.
    let current = await withChecks(gate);
    for (const { job_id } of checks) {
      if (job_id && current.checks.some((check) => check.job_id === job_id && needsRerun(check))) {
        await post(`${jobPath(job_id)}/rerun`);
        reruns++;
        current = await withChecks(gate);
      }
    }
    return `Reran ${count(reruns, 'check')}.`;
  };
  const question = () => h('p', {}, `These checks run again: ${checks.map(({ name }) => name).join(', ')}. Passed checks keep their results.`);
  return checks.length > 0 && action('Rerun failed checks', question, rerun, 'primary');
}

/** @param {FullGate} gate */
async function attestations({ checks, commit }) {
  const attested = checks.filter((check) => check.attestation_digest);
  if (!attested.length) {
    const suggestion = await suggestWorker(checks[0].queue);
    return emptyState('No check has an attestation yet. A worker with a key signs its results:', suggestion);
  }
  const rows = attested.map((check) => [
    checkLink(check),
    check.attestation_key_id ? badge('Verified', 'passed') : badge('Not verified', 'warning'),
    check.attestation_key_id && h('code', {}, check.attestation_key_id),
    attestationDownload(check),
  ]);
  return [
    table('Attestations', ['Check', 'Signature', { label: 'Key', kind: 'text' }, { label: 'File', kind: 'buttons' }], rows),
    attested.some((check) => !check.attestation_key_id) &&
      h('p', {}, '"Not verified" means that the server found no signature of a registered key for the job. Open the check to see the fix.'),
    h('p', { class: 'muted' }, 'This page trusts the server. To verify the decision offline, save the files in a directory and run:'),
    command(`agwp verify out/ --checks origin/main:checks.yaml --commit ${commit} --key worker.pub`),
  ];
}
