import { decode, describeIssues } from '../decode.js';
import type { JobType } from '../job-type.js';
import { resultProblem } from '../typed-result.js';
import { throttledWarning } from '../warnings.js';
import { clipped, isOutcome, Outcome, UnstorableResult } from './outcome.js';
import type { TypedOutcome } from './outcome.js';
import type { ClaimedJob } from './worker.js';

const UNKNOWN_TYPE_DELAY_SECONDS_MAX = 300;

/** What a handler may return: anything, unless its job type declares a result. */
export type HandlerReturn<Returned> = unknown extends Returned
  ? unknown
  : Returned | TypedOutcome<Returned> | PromiseLike<Returned | TypedOutcome<Returned>>;

/**
 * Handles a job of one type, and may be async. Return an `Outcome`, or any other value to pass the job: an object becomes the result, and
 * another value the result `{ value }`. Throw {@link JobFailed} for a failed outcome. Any other error is retried. A returned error
 * counts as thrown. A result that cannot be stored makes the job dead, with the reason `invalid_result`.
 */
export type TypedHandler<Payload, Returned = unknown> = (payload: Payload, job: ClaimedJob) => HandlerReturn<Returned>;

/** Wraps the handlers of a router. `next` runs the inner middleware, decodes the payload and calls the handler. */
export type Middleware = (job: ClaimedJob, next: () => Promise<Outcome>) => Outcome | Promise<Outcome>;

/** Thrown by a typed handler or middleware to finish the job with the outcome `failed`, which is not retried. */
export class JobFailed extends Error {
  /** The outcome that the worker reports. */
  readonly outcome: Outcome;

  /**
   * @param summary for people; truncated to 4096 characters
   * @param options `result` becomes the job's result
   */
  constructor(summary: string, options: { result?: Record<string, unknown>; cause?: unknown } = {}) {
    super(summary, options);
    this.name = 'JobFailed';
    const failed = Outcome.failed(clipped(this.message));
    this.outcome = options.result === undefined ? failed : failed.withResult(options.result);
  }
}

/** @internal The jobs that a router has passed to the handler of a job type with `strict: false`. */
export const LENIENT_JOBS = new WeakSet<ClaimedJob>();

type Route = (job: ClaimedJob) => Promise<Outcome>;

/** Routes jobs to typed handlers by queue and type. Pass it to a `Worker` as `router`; the worker ignores later changes. */
export class Router {
  readonly #routes = new Map<string, Route>();
  readonly #queues = new Set<string>();
  readonly #middleware: Middleware[] = [];
  readonly #warn = throttledWarning();

  /**
   * Registers the handler of a job type. A payload that the type's schema rejects makes the job dead, with the reason `invalid_payload`.
   *
   * @throws TypeError if the queue already has a handler for this type
   */
  handle<Payload, Returned = unknown>(
    type: JobType<never, Payload, Returned, unknown>,
    // The inner index keeps the handler from widening Returned, like NoInfer of TypeScript 5.4. The outer one preserves returned literals.
    handler: [TypedHandler<Payload, [Returned][Returned extends unknown ? 0 : never]>][Returned extends unknown ? 0 : never],
  ): this {
    if (typeof type?.request !== 'function' || typeof handler !== 'function') {
      throw new TypeError('handle requires a job type from defineJob and a function');
    }
    if (this.#routes.has(keyOf(type))) {
      throw new TypeError(`the queue ${type.queue} already has a handler${type.type === undefined ? '' : ` for the type ${type.type}`}`);
    }
    this.#queues.add(type.queue);
    this.#routes.set(keyOf(type), (job) => decodeAndHandle(job, type, handler as TypedHandler<Payload>));
    return this;
  }

  /** Adds middleware around every handler. The first middleware is the outermost. */
  use(middleware: Middleware): this {
    if (typeof middleware !== 'function') {
      throw new TypeError('middleware must be a function of the job and next');
    }
    this.#middleware.push(middleware);
    return this;
  }

  /** The queues that have a handler. */
  get queues(): string[] {
    return [...this.#queues];
  }

  /** The current handlers and middleware as one untyped handler. Without a handler, it postpones a job that has a type, and rejects others. */
  get handler(): (job: ClaimedJob) => Promise<Outcome> {
    const routes = new Map(this.#routes);
    const dispatch = (job: ClaimedJob) => routes.get(keyOf(job.job))?.(job) ?? this.#unrouted(job);
    return this.#middleware.reduceRight<Route>(
      (next, middleware, index) => catchingFailed(wrap(middleware, index + 1, next)),
      catchingFailed(dispatch),
    );
  }

  #unrouted(job: ClaimedJob): Outcome {
    const { queue, type } = job.job;
    if (type === undefined) {
      throw new Error(`the queue ${queue} has no handler for jobs without a type`);
    }
    const delaySeconds = Math.min(Number(job.attempts), UNKNOWN_TYPE_DELAY_SECONDS_MAX);
    job.log.write(`This worker has no handler for the type ${type}, so it postponed the job by ${delaySeconds} s.\n`);
    this.#warn(`the queue ${queue} has no handler for the type ${type}, so this worker postpones those jobs`);
    return Outcome.postpone(delaySeconds);
  }
}

function keyOf({ queue, type }: { queue: string; type?: string | undefined }): string {
  return `${queue} ${type ?? ''}`;
}

function wrap(middleware: Middleware, position: number, next: Route): Route {
  const name = `middleware ${position} (${middleware.name || 'anonymous'})`;
  return async (job) =>
    (await middleware(job, () => next(job))) ?? Outcome.retry('no_outcome', `${name} returned no outcome; return that of the next handler`);
}

function catchingFailed(handler: (job: ClaimedJob) => Outcome | Promise<Outcome>): Route {
  return async (job) => {
    try {
      return await handler(job);
    } catch (thrown) {
      // Unlike instanceof, this recognizes a JobFailed from the package's other module format.
      if (thrown instanceof Error && 'outcome' in thrown && isOutcome(thrown.outcome)) {
        return thrown.outcome;
      }
      throw thrown;
    }
  };
}

async function decodeAndHandle<Payload>(job: ClaimedJob, type: JobType<never, Payload>, handler: TypedHandler<Payload>): Promise<Outcome> {
  if (type.strict === false) {
    LENIENT_JOBS.add(job);
  }
  // The handler gets a copy, so it cannot change the payload digest of the job's statement.
  const decoded = await decode(type.schema, job.payload);
  if (decoded.issues) {
    return Outcome.dead('invalid_payload', clipped(describeIssues('payload', decoded.issues)));
  }
  const returned = await handler(decoded.value, job);
  const outcome = isOutcome(returned) ? returned : passedWith(returned);
  const problem =
    type.result !== undefined && outcome.verdict === 'passed' ? await resultProblem(type.result, outcome.result).catch(String) : undefined;
  if (problem !== undefined) {
    throw new UnstorableResult(`the result for queue ${type.queue} would not arrive as sent: ${problem}`);
  }
  return outcome;
}

function passedWith(returned: unknown): Outcome {
  // In JSON, errors and generators are objects, so the job would pass.
  const tag = Object.prototype.toString.call(returned);
  if (returned instanceof Error || tag === '[object Error]') {
    throw returned;
  }
  if (tag.endsWith('Generator]')) {
    throw new TypeError('the handler returned a generator; it must finish its work and return the result');
  }
  return Outcome.passedWith(returned);
}
