/**
 * The public surface: what is not named here is not part of the package.
 *
 * @module sdk
 */
export * from './portable.js';
export { UnfencedServer } from './errors.js';
export { InvalidSignal, SignalTimeout } from './signals.js';
export { Outcome } from './worker/outcome.js';
export type { TypedOutcome } from './worker/outcome.js';
export { openTelemetry } from './worker/open-telemetry.js';
export type { OpenTelemetryApi } from './worker/open-telemetry.js';
export { JobFailed, Router } from './worker/router.js';
export type { HandlerReturn, Middleware, TypedHandler } from './worker/router.js';
export { InvalidStepError, WaitingForChildren } from './worker/steps.js';
export { ClaimedJob, Worker } from './worker/worker.js';
export type { JobHandler, LogWriter, RouterWorkerOptions, WorkerListener, WorkerOptions } from './worker/worker.js';
