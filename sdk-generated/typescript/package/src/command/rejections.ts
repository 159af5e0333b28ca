import { AsyncLocalStorage } from 'node:async_hooks';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { JobHandler } from '../worker/worker.js';

interface Attempt {
  readonly jobId: string;
  rejection?: { reason: unknown };
}

/**
 * Keeps unhandled rejections from ending the process. The returned handler fails if a rejection of its own occurred while it was running.
 * It fails only when it has returned, so that it cannot overlap the job's next attempt.
 */
export function containRejections(handler: JobHandler, onRejection: (reason: unknown, jobId: string | undefined) => void): JobHandler {
  const attempts = new AsyncLocalStorage<Attempt>();
  process.on('unhandledRejection', (reason) => {
    // The name also identifies the error of the package's other module format.
    if (reason instanceof Error && reason.name === 'WaitingForChildren') {
      return;
    }
    const attempt = attempts.getStore();
    if (attempt !== undefined) {
      attempt.rejection ??= { reason };
    }
    onRejection(reason, attempt?.jobId);
  });
  return async (job) => {
    const attempt: Attempt = { jobId: job.id };
    const outcome = await attempts.run(attempt, handler, job);
    // Otherwise a pending call of children could release the claim during the next wait.
    await job.finishSteps();
    // Node.js reports a rejection only after the pending promise callbacks have run.
    await nextTurn();
    if (attempt.rejection !== undefined) {
      throw attempt.rejection.reason;
    }
    return outcome;
  };
}
