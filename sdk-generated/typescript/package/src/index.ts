/**
 * The public surface: what is not named here is not part of the package.
 *
 * @module sdk
 */
export * from './portable.js';
export { UnfencedServer } from './errors.js';
export { Outcome } from './worker/outcome.js';
export { ClaimedJob, Worker } from './worker/worker.js';
export type { JobHandler, LogWriter, WorkerListener, WorkerOptions } from './worker/worker.js';
