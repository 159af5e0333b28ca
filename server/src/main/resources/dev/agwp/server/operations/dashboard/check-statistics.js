/** @import { Gate, GateCheck } from './types.js' */

/**
 * @typedef {object} CheckStatistics
 * @property {string} name
 * @property {string} [repository]
 * @property {boolean} optional in the newest gate
 * @property {number} runs the gates in which the check ran and either passed or failed
 * @property {Gate[]} failed newest first
 * @property {Gate[]} flaky newest first
 * @property {number} reused
 * @property {number} dead
 * @property {number[]} durations of the runs, in ascending milliseconds
 */

/**
 * Returns the statistics of each check of each repository, worst first.
 *
 * @param {Gate[]} gates newest first, with their checks
 */
export function checkStatistics(gates) {
  /** @type {Map<string, CheckStatistics>} */
  const byCheck = new Map();
  // Another gate of the same commit can reuse a job, and then has no reused_from.
  const jobIds = new Set();
  for (const gate of gates.slice().reverse()) {
    for (const check of gate.checks ?? []) {
      const { name, optional, job_id, reused_from } = check;
      const { repository } = gate;
      const key = JSON.stringify([repository, name]);
      const statistics = byCheck.get(key) ?? { name, repository, optional, runs: 0, failed: [], flaky: [], reused: 0, dead: 0, durations: [] };
      byCheck.set(key, statistics);
      statistics.optional = optional;
      if (reused_from || (job_id && jobIds.has(job_id))) {
        statistics.reused++;
      } else {
        jobIds.add(job_id);
        add(statistics, gate, check);
      }
    }
  }
  const all = [...byCheck.values()];
  for (const { durations } of all) {
    durations.sort((a, b) => a - b);
  }
  return all.sort(worstFirst);
}

/**
 * @param {CheckStatistics} statistics
 * @param {Gate} gate
 * @param {GateCheck} check
 */
function add(statistics, gate, { status, flaky, duration_milliseconds }) {
  if (status === 'dead') {
    statistics.dead++;
  } else if (status === 'passed' || status === 'failed') {
    statistics.runs++;
    if (status === 'failed') {
      statistics.failed.unshift(gate);
    } else if (flaky) {
      statistics.flaky.unshift(gate);
    }
    if (duration_milliseconds !== undefined) {
      statistics.durations.push(duration_milliseconds);
    }
  }
}

/** @param {CheckStatistics} statistics */
export function medianDuration({ durations }) {
  const middle = (durations.length - 1) / 2;
  return durations.length ? (durations[Math.floor(middle)] + durations[Math.ceil(middle)]) / 2 : undefined;
}

/** The first measure that differs decides. @type {((statistics: CheckStatistics) => number)[]} */
const MEASURES = [
  ({ failed, flaky, runs }) => runs && (failed.length + flaky.length) / runs,
  ({ failed }) => failed.length,
  ({ dead }) => dead,
  (statistics) => medianDuration(statistics) ?? -1,
];

/** @type {(a: CheckStatistics, b: CheckStatistics) => number} */
const worstFirst = (a, b) => MEASURES.map((measure) => measure(b) - measure(a)).find(Boolean) ?? a.name.localeCompare(b.name);
