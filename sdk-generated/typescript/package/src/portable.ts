/** `@agwp/sdk/client`: all but the worker, which needs modules of Node.js. */
export type { AwaitOptions } from './await-job.js';
export { InvalidResult, JobNotFinished, JobNotPassed, ResultError, resultOf } from './await-result.js';
export type { CallOptions, Paged, StoredAttestation } from './call.js';
export { AgwpClient } from './client.js';
export type { ClientOptions } from './client.js';
export { AccessRefused, AgwpError, IgnoredFieldsError, LostClaim, NoAnswer } from './errors.js';
export { defineJob } from './job-type.js';
export type {
  AsJson,
  DefinedJobType,
  JobDefinition,
  JobFields,
  JobType,
  PayloadSchema,
  ScheduledJobFields,
  StrictJobDefinition,
  Validated,
} from './job-type.js';
export { parseJson, writeJson } from './json.js';
export type { SignalTarget } from './signals.js';
export type { Token } from './token.js';
export { unchecked } from './typed-result.js';
export * from './types.js';
