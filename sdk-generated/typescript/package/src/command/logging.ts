import { writeJson } from '../json.js';
import type { Job } from '../models/Job.js';
import type { WorkerListener } from '../worker/worker.js';

export const LEVELS = ['error', 'warn', 'info', 'debug'] as const;
type Level = (typeof LEVELS)[number];

/** Writes one entry. The text format shows only the message and the `detail` field. */
export type Log = (level: Level, message: string, fields?: { detail?: string | undefined; [name: string]: unknown }) => void;

/** Returns a log on standard error, which also receives the process's warnings. */
export function startLog(threshold: Level, format: 'text' | 'json'): Log {
  const log: Log = (level, message, fields = {}) => {
    if (LEVELS.indexOf(level) <= LEVELS.indexOf(threshold)) {
      const time = new Date().toISOString();
      const text = `${time} ${level.toUpperCase().padEnd(5)} ${message}${fields.detail === undefined ? '' : `\n${fields.detail}`}`;
      // The field names are those of the server's JSON log.
      const { detail, ...others } = fields;
      const entry = { '@timestamp': time, level: level.toUpperCase(), message, ...others, stack_trace: detail };
      console.error(format === 'json' ? writeJson(entry) : text);
    }
  };
  // Node.js prints warnings through a listener of its own.
  process
    .removeAllListeners('warning')
    .on('warning', (warning: Error & { detail?: string }) =>
      log(warning.name === 'AgwpError' ? 'error' : 'warn', warning.message, { detail: warning.detail }),
    );
  return log;
}

/** Logs the events of each job. The worker itself warns when the server is unreachable. */
export function loggingListener(log: Log, traceOf: (thrown: unknown) => string): WorkerListener {
  const logJob = (level: Level, job: Job, event: string, detail?: string) => {
    const { jobId, queue, type, attempts } = job;
    log(level, `job ${jobId} (${type === undefined ? queue : `${queue}, ${type}`}) ${event}`, { job_id: jobId, queue, type, attempts, detail });
  };
  return {
    claimed: (job) => logJob('debug', job, 'was claimed'),
    handlerFailed: (job, thrown) => logJob('error', job, 'threw an error', traceOf(thrown)),
    reported: (job, { verdict, reason, text }) => {
      const hasOutcome = verdict !== 'none';
      logJob(hasOutcome ? 'info' : 'warn', job, (hasOutcome ? [verdict, text] : ['has no outcome', reason, text]).filter(Boolean).join(': '));
    },
    released: (job) => logJob('info', job, 'was released'),
    lost: (job, why) => logJob('warn', job, `was lost: ${why}`),
    unknown: (job) => logJob('warn', job, 'may run again, because the server did not acknowledge its report'),
  };
}
