import { fetchTrusting } from '#trust';
import { awaitJob, awaitLatest } from './await-job.js';
import type { AwaitOptions } from './await-job.js';
import { resultOf } from './await-result.js';
import type { CallOptions } from './call.js';
import { Caller } from './caller.js';
import { checked } from './check.js';
import type { Message } from './check.js';
import type { JobFields, JobType, PayloadSchema } from './job-type.js';
import type { Job } from './models/Job.js';
import type { Signal } from './models/Signal.js';
import { Operations } from './operations.js';
import { encodeSignal } from './signals.js';
import type { SignalTarget } from './signals.js';
import { Bearer, isSafeAt } from './token.js';
import type { Token } from './token.js';
import { Transport } from './transport.js';
import type { Fetch } from './trust.js';

/** What a client is made with. */
export interface ClientOptions {
  /** Seconds to wait for an answer, beside what a call asks the server to wait. More than 0, at most 86400. Defaults to 30. */
  requestTimeoutSeconds?: number;
  /** How often a call is tried in all, where it may be repeated. 1..100; 1 never repeats. Defaults to 5. */
  triesMax?: number;
  /** The bearer token that says who calls, or a function that gives it, asked before each request. Defaults to none. */
  token?: Token | undefined;
  /**
   * Sends the token over plain http to another machine too, where whoever stands between can read it. Defaults to false, and TypeError for
   * such a server.
   */
  allowInsecureToken?: boolean;
  /** A PEM file with the certificates of the authorities to trust for https, and no others. Defaults to those that Node.js trusts. */
  caFile?: string | undefined;
  /**
   * Gives each enqueued job a random `requestId`, unless the job has one, and therefore retries an enqueue after a lost response.
   * Defaults to true.
   */
  idempotentEnqueue?: boolean;
}

const CLIENT_OPTIONS: Message<ClientOptions> = {
  name: 'the options of AgwpClient',
  fields: ['requestTimeoutSeconds', 'triesMax', 'token', 'allowInsecureToken', 'caFile', 'idempotentEnqueue'],
};

/** @internal What another thread needs to call as a client does. */
export interface Connection {
  readonly server: string;
  readonly caFile: string | undefined;
  readonly bearer: Bearer;
}

/** @internal Warns of ignored fields instead of throwing, because a worker or a file lease must act on every applied request. */
export class LenientClient extends Operations {
  readonly connection: Connection;

  constructor(client: AgwpClient) {
    super(client.caller.lenient());
    this.connection = client.connection;
  }
}

/**
 * A client of one server, with a method for each operation of the contract.
 *
 * Every method rejects with AgwpError when the server refuses, with NoAnswer when no answer came, and with TypeError when the request has
 * a field the contract has not. A call is repeated by itself, with growing random pauses, only where that can do no harm: when the
 * connection was refused, when the server answered 429, and, for operations that are safe to repeat, when it answered 502 to 504 or the
 * answer was lost. Each method says which it is.
 *
 * Integers beyond 2^53 are read as bigint and written as they are, in payloads and results too.
 */
export class AgwpClient extends Operations {
  /** @internal */
  readonly connection: Connection;
  /** @internal */
  readonly caller: Caller;

  /**
   * @param server where it is reached, for example `http://127.0.0.1:8080`
   * @throws TypeError when the server is no http or https URL, or an option is not known
   * @throws RangeError when an option is out of its range
   */
  constructor(server: string | URL, options?: ClientOptions);
  /** @internal `send` replaces the network. */
  constructor(server: string | URL, options: ClientOptions, send: Fetch);
  constructor(server: string | URL, options: ClientOptions = {}, send?: Fetch) {
    const base = baseOf(server);
    const given = checked(CLIENT_OPTIONS, options);
    if (given.token !== undefined && given.allowInsecureToken !== true && !isSafeAt(new URL(base))) {
      throw new TypeError(`a token would be sent readable to ${base}; use https, or allowInsecureToken`);
    }
    const trusting = given.caFile === undefined ? undefined : fetchTrusting(given.caFile);
    const bearer = new Bearer(given.token);
    const caller = new Caller(new Transport(base, bearer, base.startsWith('https:') ? trusting : send), given, given.idempotentEnqueue);
    super(caller);
    this.caller = caller;
    this.connection = { server: base, caFile: given.caFile, bearer };
  }

  /**
   * Enqueues a job of a type from `defineJob`, with the errors and retries of `enqueueJob` and the errors of the type's `request`.
   *
   * @param overrides fields that override the type's defaults
   */
  async enqueue<Type extends JobType<never, unknown>>(
    type: Type,
    payload: Parameters<Type['request']>[0],
    overrides?: JobFields,
    options?: CallOptions,
  ): Promise<Job> {
    if (typeof type?.request !== 'function') {
      throw new TypeError('enqueue requires a job type from defineJob; use enqueueJob for a plain request');
    }
    return this.enqueueJob(type.request(payload as never, overrides), options);
  }

  /**
   * Sends a value to a job's `waitForSignal`, with the errors and retries of `signalJob`. Omit the value for a plain approval.
   *
   * @param schema the schema that the handler uses. Without one, the value must be plain JSON
   * @throws TypeError if the schema rejects the value, or the value would not arrive as sent
   */
  async sendSignal<Input = unknown>(
    target: SignalTarget,
    name: string,
    // The index keeps the value from widening Input, like NoInfer of TypeScript 5.4.
    value?: [Input][Input extends unknown ? 0 : never],
    schema?: PayloadSchema<Input, unknown>,
    options?: CallOptions,
  ): Promise<Signal> {
    const job = checked<Record<string, string>>({ name: 'the target of a signal', fields: ['jobId', 'queue', 'uniqueKey', 'requestId'] }, target);
    return this.signalJob({ ...job, name, value: await encodeSignal(name, value, schema) }, options);
  }

  /**
   * Returns the job when it has finished, or when the timeout has passed. In the second case the job has no `finishedAt`.
   *
   * @throws RangeError if `timeoutSeconds` is missing or negative
   * @throws AgwpError if the server rejects the request, or is still unreachable when the timeout has passed
   */
  awaitJob(jobId: string, options: AwaitOptions): Promise<Job> {
    return awaitJob(this, jobId, options);
  }

  /**
   * Waits as `awaitJob` does, with the same errors, and returns the decoded result of a job that has passed. If a debounce has replaced
   * the job, the call follows its successors within the same timeout.
   *
   * @throws JobNotFinished if the timeout has passed
   * @throws JobNotPassed if the job failed, is dead or was cancelled
   * @throws InvalidResult if the job has another type, or its result does not decode
   * @throws TypeError if the job type declares no result
   */
  async awaitResult<Result>(type: JobType<never, unknown, unknown, Result>, jobId: string, options: AwaitOptions): Promise<Result> {
    if (type?.result === undefined) {
      throw new TypeError('awaitResult requires a job type from defineJob that declares a result; use awaitJob for any other job');
    }
    return resultOf(type, await awaitLatest(this, type.type, jobId, options));
  }
}

function baseOf(server: string | URL): string {
  const text = String(server);
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url === undefined || !['http:', 'https:'].includes(url.protocol) || url.username || url.password || url.search || url.hash) {
    const shown = text.replace(/^([^/@]*\/\/)?.*@/s, '$1…@');
    throw new TypeError(`the server must be an http or https URL such as http://127.0.0.1:8080, got ${shown}`);
  }
  return url.href.replace(/\/+$/, '');
}
