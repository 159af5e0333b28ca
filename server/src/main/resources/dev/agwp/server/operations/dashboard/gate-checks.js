// The checks of a gate, as the server reports them.
/** @import { GateCheck, Status } from './types.js' */
/** @import { GraphNode } from './graph.js' */
/** @import { Period } from './time-bars.js' */
import { now } from './api.js';
import { badge, h, numeric, table, words } from './elements.js';
import { gateAddress } from './gates.js';
import { graph } from './graph.js';
import { jobAddress } from './job-text.js';
import { STATUS_LABELS } from './status.js';
import { timeBars } from './time-bars.js';
import { duration } from './widgets.js';

/** @type {(check: GateCheck) => Status} */
const colourOf = ({ status, problem }) => (problem ? 'retrying' : status in STATUS_LABELS ? /** @type {Status} */ (status) : 'waiting');

/** @param {GateCheck} check */
const labelOf = ({ status, problem }) => (problem ? 'Does not count' : words(status));

/** @param {GateCheck} check */
export const checkLink = ({ name, job_id }) => (job_id ? h('a', { href: jobAddress(job_id), class: 'name' }, name) : name);

/** A box of the graph has room for two remarks, or for one after a long status. @param {GateCheck} check */
function remarks(check) {
  const all = [check.optional && 'optional', check.reused_from ? 'reused' : check.flaky && 'flaky'].flatMap((each) => each || []);
  return all.length ? all.slice(0, check.problem ? 1 : 2) : [duration(check.duration_milliseconds)];
}

/** @param {GateCheck[]} checks in dependency order */
export function checksGraph(checks) {
  /** @type {Map<string, GraphNode>} */
  const nodes = new Map();
  for (const check of checks) {
    nodes.set(check.name, {
      name: check.name,
      jobId: check.job_id,
      status: colourOf(check),
      state: [labelOf(check), ...remarks(check)],
      after: (check.after ?? []).flatMap((name) => nodes.get(name) ?? []),
    });
  }
  return graph([...nodes.values()]);
}

/** @param {GateCheck} check */
function notes({ status, optional, flaky, reused_from, details, earlier_failures = [] }) {
  // An error's message can be raw output, so only its reason is shown here.
  const remark = status === 'dead' || status === 'retrying' ? details?.split(': ')[0] : details;
  const parts = [
    optional && badge('Optional', 'neutral'),
    flaky && badge('Flaky', 'warning'),
    reused_from ? ['Reused from ', h('a', { href: gateAddress({ commit: reused_from }) }, h('code', {}, reused_from.slice(0, 12)))] : remark,
  ];
  const failures = earlier_failures.map(({ job_id, attempt, reason }, i) => [
    i > 0 && ', ',
    h('a', { href: `${jobAddress(job_id)}?attempt=${attempt}` }, reason),
  ]);
  const content = [parts.filter(Boolean).map((part) => [part, ' ']), failures.length > 0 && h('div', {}, 'Failed earlier: ', failures)];
  return parts.some(Boolean) || failures.length > 0 ? h('div', {}, content) : undefined;
}

/** A reused job ran at another time, so it has no place in the timeline. @type {(check: GateCheck) => Period[]} */
function periodsOf(check) {
  if (!check.enqueued_at || check.reused_from || check.status === 'skipped') {
    return [];
  }
  const end = check.finished_at ? Date.parse(check.finished_at) : now();
  const start = check.started_at ? Date.parse(check.started_at) : end;
  /** @type {Period} */
  const waited = { status: 'waiting', from: Date.parse(check.enqueued_at), to: start };
  return check.started_at ? [waited, { status: colourOf(check), from: start, to: Math.max(start, end) }] : [waited];
}

/** @param {GateCheck[]} checks */
export function timeline(checks) {
  const periods = checks.map(periodsOf);
  const { tracks, length } = timeBars(periods);
  const title = periods.flat().length ? `Timeline (${length})` : 'Timeline';
  return table(
    'Timeline',
    [
      { label: 'Check', kind: 'short' },
      'Status',
      { label: 'Details', kind: 'text' },
      { label: 'Worker', kind: 'short' },
      numeric('Waited'),
      numeric('Ran'),
      { label: title, kind: 'wide' },
    ],
    checks.map((check, i) => [
      checkLink(check),
      badge(labelOf(check), colourOf(check)),
      notes(check),
      check.claimed_by,
      duration(periods[i][0] && periods[i][0].to - periods[i][0].from),
      !check.reused_from && duration(check.duration_milliseconds),
      periods[i].length > 0 && tracks[i],
    ]),
  );
}
