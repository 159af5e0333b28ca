import { describeIssues } from './decode.js';
import type { JobType } from './job-type.js';
import type { Job } from './models/Job.js';
import { decodeResult } from './typed-result.js';

/** The base class of the errors for which `awaitResult` has a job but no result. */
export class ResultError extends Error {
  /** @internal A minifier renames the class. */
  static readonly name: string = 'ResultError';
  /** The job as the server last returned it. */
  readonly job: Job;

  constructor(message: string, job: Job) {
    super(message);
    this.name = new.target.name;
    this.job = job;
  }
}

/** The timeout passed before the job finished. The job is not cancelled. */
export class JobNotFinished extends ResultError {
  /** @internal */
  static readonly name: string = 'JobNotFinished';
}

/** The job failed, is dead or was cancelled. */
export class JobNotPassed extends ResultError {
  /** @internal */
  static readonly name: string = 'JobNotPassed';
}

/** The job has another type, or its result does not decode. */
export class InvalidResult extends ResultError {
  /** @internal */
  static readonly name: string = 'InvalidResult';
}

/**
 * Returns the decoded result of a job that you already have, such as a child.
 *
 * @throws ResultError as `awaitResult` does
 * @throws TypeError if the job type declares no result
 */
export async function resultOf<Result>(jobType: JobType<never, unknown, unknown, Result>, job: Job): Promise<Result> {
  const { type, result: schema } = jobType;
  if (schema === undefined) {
    throw new TypeError('resultOf requires a job type from defineJob that declares a result');
  }
  if (job.type !== type) {
    throw new InvalidResult(`job ${job.jobId} ${describeMismatch(job.type, type)}`, job);
  }
  if (job.finishedAt === undefined) {
    throw new JobNotFinished(`job ${job.jobId} has not finished`, job);
  }
  if (job.state !== 'succeeded' || job.outcome !== 'passed') {
    throw new JobNotPassed(`job ${job.jobId} ${describeEnd(job).filter(Boolean).join(': ')}`, job);
  }
  const decoded = await decodeResult(schema, job.result);
  if (decoded.issues) {
    throw new InvalidResult(`the result of job ${job.jobId} does not decode: ${describeIssues('result', decoded.issues)}`, job);
  }
  return decoded.value;
}

function describeMismatch(actual: string | undefined, expected: string | undefined): string {
  if (actual === undefined) {
    return `has no type, but ${expected} was expected`;
  }
  return `has the type ${actual}, ${expected === undefined ? 'but no type was expected' : `not ${expected}`}`;
}

function describeEnd({ state, summary, lastError }: Job): (string | undefined)[] {
  if (state === 'cancelled') {
    return ['was cancelled'];
  }
  return state === 'dead' ? ['is dead', lastError?.reason, lastError?.message] : ['failed', summary];
}
