import { checked } from './check.js';
import { writeJson } from './json.js';
import { EnqueueJobRequestToJSON } from './models/EnqueueJobRequest.js';
import type { EnqueueJobRequest } from './models/EnqueueJobRequest.js';
import { roundTripCheck } from './round-trip.js';
import { requestViolation } from './server-limits.js';
import { SHAPES } from './shapes.js';

/** The part of [Standard Schema](https://standardschema.dev) v1 that the SDK uses. Zod, Valibot and ArkType implement it. */
export interface PayloadSchema<Input, Output = Input> {
  readonly '~standard': {
    readonly validate: (value: unknown) => Validated<Output> | Promise<Validated<Output>>;
    readonly types?: { readonly input: Input; readonly output: Output } | undefined;
  };
}

/** The result of a {@link PayloadSchema}: the decoded value, or the problems. */
export type Validated<Output> =
  | { readonly value: Output; readonly issues?: undefined }
  | {
      readonly issues: readonly { readonly message: string; readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined }[];
    };

/** The fields of an enqueue request other than its queue, type and payload. */
export type JobFields = Omit<EnqueueJobRequest, 'queue' | 'type' | 'payload'>;

/** The fields of an enqueue request that a schedule's `job` can set, other than its queue, type and payload. */
export type ScheduledJobFields = Omit<JobFields, (typeof UNSCHEDULABLE_FIELDS)[number]>;

const UNSCHEDULABLE_FIELDS = [
  'runAt',
  'delaySeconds',
  'maxDelaySeconds',
  'startBy',
  'requestId',
  'sequenceVersion',
  'name',
  'after',
  'onDependencyFailure',
] as const;

/** The argument of {@link defineJob}. */
export interface JobDefinition<Input, Output = Input, Returned = unknown, Result = Returned> {
  /** The queue, 1 to 128 characters of `A-Z a-z 0-9 . _ : -`. */
  queue: string;
  /** The name of the job type, 1 to 256 characters of `A-Z a-z 0-9 . _ : -`. Named job types can share a queue. */
  type?: string;
  /** Validates and decodes the payload in the worker. Without a schema, the handler receives the payload unchecked. */
  schema?: PayloadSchema<Input, Output>;
  /** Declares the result: the handler returns the schema's input, and `awaitResult` returns its output. Without a validator, use `unchecked`. */
  result?: PayloadSchema<Returned, Result>;
  /** The fields that every job of this type has, unless an enqueue overrides them. */
  defaults?: JobFields;
}

/** `T`, with `never` for each part that JSON changes, such as a Date or a bigint. */
export type AsJson<T> = unknown extends T
  ? T
  : T extends string | number | boolean | null | undefined
    ? T
    : T extends bigint | symbol | ((...parameters: never[]) => unknown)
      ? never
      : T extends readonly (infer Item)[]
        ? readonly AsJson<Item>[]
        : { [Key in keyof T]: AsJson<T[Key]> };

/** The argument of {@link defineJob} by default. A payload type that is not plain JSON, or differs from the handler's, requires a schema. */
export type StrictJobDefinition<Input, Output = Input, Returned = unknown, Result = Returned> = JobDefinition<Input, Output, Returned, Result> & {
  /**
   * Rejects a payload that a handler would not receive as it was sent, or that the schema rejects. Defaults to true. With false, the first payload
   * that would change causes a warning, and a `TestJob` only warns of the server's limits.
   */
  strict?: boolean;
} & ([Input] extends [AsJson<Input> & Output] ? unknown : { schema: PayloadSchema<Input, Output> });

/**
 * A kind of job, with its queue and default fields. A producer passes an `Input`, and the handler receives an `Output`. The handler returns a
 * `Returned`, and `awaitResult` returns a `Result`.
 */
export interface JobType<Input, Output = Input, Returned = unknown, Result = Returned> {
  readonly queue: string;
  readonly type?: string | undefined;
  readonly schema: PayloadSchema<unknown, Output> | undefined;
  readonly result?: PayloadSchema<Returned, Result> | undefined;
  readonly strict?: boolean;
  /**
   * Builds the request for one job, for example for a batch of `enqueueJobs`. An override that is undefined keeps the default.
   *
   * @throws TypeError if the payload is not an object, an override is unknown, or the type is strict and the payload would not arrive as sent
   */
  readonly request: (payload: Input, overrides?: JobFields) => EnqueueJobRequest;
}

/** The result of {@link defineJob}. */
export interface DefinedJobType<Input, Output = Input, Returned = unknown, Result = Returned> extends JobType<Input, Output, Returned, Result> {
  /**
   * Returns the JSON for the `request` column of an outbox row, which `agwp-server relay` enqueues after your transaction commits. The arguments and
   * errors are those of `request`.
   *
   * @throws TypeError also if the server would reject the job, for example for U+0000 or a payload over 256 KiB
   */
  readonly outboxJson: (payload: Input, overrides?: JobFields) => string;
  /**
   * Returns the `job` for `updateSchedule`. It omits the defaults that a schedule rejects, such as `delaySeconds`, and an override of such a field
   * is a TypeError. The arguments and other errors are those of `request`.
   */
  readonly scheduled: (payload: Input, overrides?: ScheduledJobFields) => EnqueueJobRequest;
}

/**
 * Defines a job type for producers and workers. Specify the payload type with a `schema`, or as in `defineJob<{ name: string }>(...)`.
 *
 * @throws TypeError if the queue, the type or a schema is invalid, or a field is unknown
 */
export function defineJob<Input extends object = Record<string, unknown>, Output = Input, Returned = unknown, Result = Returned>(
  definition: (JobDefinition<Input, Output, Returned, Result> & { strict: false }) | StrictJobDefinition<Input, Output, Returned, Result>,
): DefinedJobType<Input, Output, Returned, Result> {
  const given: JobDefinition<Input, Output, Returned, Result> & { strict?: boolean } = definition;
  const {
    queue,
    type,
    schema,
    result,
    defaults = {},
    strict = true,
  } = checked({ name: 'the definition of a job type', fields: ['queue', 'type', 'schema', 'result', 'defaults', 'strict'] }, given);
  if (typeof queue !== 'string' || !/^[A-Za-z0-9._:-]{1,128}$/.test(queue)) {
    throw new TypeError(`queue must be 1..128 characters of A-Z a-z 0-9 . _ : -, got ${queue}`);
  }
  if (type !== undefined && (typeof type !== 'string' || !/^[A-Za-z0-9._:-]{1,256}$/.test(type))) {
    throw new TypeError(`type must be 1..256 characters of A-Z a-z 0-9 . _ : -, got ${type}`);
  }
  for (const [field, each] of Object.entries({ schema, result })) {
    if (each !== undefined && typeof each['~standard']?.validate !== 'function') {
      throw new TypeError(`${field} must implement Standard Schema, as the schemas of Zod, Valibot and ArkType do`);
    }
  }
  const named = type === undefined ? {} : { type };
  const fields = Object.keys(SHAPES.EnqueueJobRequest).filter((field) => !['queue', 'type', 'payload'].includes(field)) as (keyof JobFields)[];
  const base = checked({ name: `the defaults of ${queue}`, fields }, defaults);
  const checkRoundTrip = roundTripCheck('payload', queue, schema, strict);
  const request = (payload: Input, overrides: JobFields = {}): EnqueueJobRequest => {
    if (typeof payload !== 'object' || payload === null || Array.isArray(payload)) {
      throw new TypeError(`the payload of ${queue} must be an object`);
    }
    checkRoundTrip(payload);
    return { ...base, ...checked({ name: `the overrides of ${queue}`, fields }, overrides), queue, ...named, payload };
  };
  const outboxJson = (payload: Input, overrides?: JobFields): string => {
    const job = request(payload, overrides);
    const violation = requestViolation(job);
    if (violation !== undefined) {
      throw new TypeError(`the server would reject the job for queue ${queue}: ${violation}`);
    }
    return writeJson(EnqueueJobRequestToJSON(job));
  };
  const scheduled = (payload: Input, overrides: ScheduledJobFields = {}): EnqueueJobRequest => {
    const allowed = fields.filter((field) => !UNSCHEDULABLE_FIELDS.some((other) => other === field));
    const job = request(payload, checked<JobFields>({ name: `a scheduled job of ${queue}`, fields: allowed }, overrides));
    for (const field of UNSCHEDULABLE_FIELDS) {
      delete job[field];
    }
    return job;
  };
  return { queue, type, schema, result, strict, request, outboxJson, scheduled };
}
