const NOT_FOUND = 404;
const METHOD_NOT_ALLOWED = 405;
const REQUEST_TIMEOUT = 408;
const TOO_MANY_REQUESTS = 429;
const SERVER_ERROR = 500;
/** @internal */
export const SERVER_TOO_OLD = 'server_too_old';

/** A field at fault: `field` as the request names it on the wire, for example `jobs[3].queue`, and what it must be. */
export interface FieldError {
  field: string;
  message: string;
}

/** What a server said of a call it refused. */
export interface Refusal {
  status: number;
  code: string;
  reason?: string;
  detail: string;
  fieldErrors: readonly FieldError[];
  requestId?: string;
  /** @internal */
  retryAfterMs?: number;
}

/**
 * A call that was refused, or whose fate is not known.
 *
 * Decide by `code`, and for a refused call on a job, a lease or an integration by `reason`. A word this release does not know is given
 * as the server sent it.
 */
export class AgwpError extends Error {
  /** @internal A minifier renames the class, and an error is called by it. */
  static readonly name: string = 'AgwpError';
  /** The kind of problem, for example `invalid_argument`; the contract lists them, and later releases may add some. */
  readonly code: string;
  /**
   * Why a call on a job was refused: `unknown_job`, `not_holder`, `stale_fencing_token`, `fencing_token_required`, `job_ended`,
   * `job_cancelled`, or `attestation_required`, `attestation_unsigned`, `attestation_invalid` or `attestation_mismatch`. Of leases and
   * integrations: `unknown_lease`, `lease_held`, `not_holder`, `stale_fencing_token`, `lease_released`, `lease_expired`,
   * `unknown_integration` or `stale_base`. Of all of them: `removed`. Of queue contracts: `contract_violation` or `stale_revision`. Of any call:
   * `slow_body`, or `server_too_old` if the call needs a newer server. Later releases may add some. Undefined where none of them is why.
   */
  readonly reason: string | undefined;
  /** The HTTP status, 400 to 599; 0 when no answer came, and 200 for one call of many, which is refused within an answer. */
  readonly status: number;
  /** The fields at fault; empty where no field is. */
  readonly fieldErrors: readonly FieldError[];
  /** What the server's log calls this request; undefined when no answer came, and for one call of many. */
  readonly requestId: string | undefined;
  /** @internal The time that the server asked for with a refusal, 10 seconds at most. */
  readonly retryAfterMs: number;

  constructor(refusal: Refusal, cause?: unknown) {
    super(refusal.detail, cause === undefined ? undefined : { cause });
    this.name = new.target.name;
    this.code = refusal.code;
    this.reason = refusal.reason;
    this.status = refusal.status;
    this.fieldErrors = refusal.fieldErrors;
    this.requestId = refusal.requestId;
    this.retryAfterMs = refusal.retryAfterMs ?? 0;
  }
}

/**
 * The server does not know the caller, code `unauthenticated`, or does not let it do this, `permission_denied`. This try did nothing,
 * though an earlier one whose answer was lost may have. A repeat with the same token would be refused too.
 */
export class AccessRefused extends AgwpError {
  /** @internal */
  static readonly name: string = 'AccessRefused';
}

/** The caller does not hold the job (any more): stop working on it. */
export class LostClaim extends AgwpError {
  /** @internal */
  static readonly name: string = 'LostClaim';
}

/**
 * The server applied the request without fields that it does not know. Do not retry the call; upgrade the server. `code` is `unimplemented`,
 * `reason` is `ignored_fields`, and `status` is that of the successful response.
 */
export class IgnoredFieldsError extends AgwpError {
  /** @internal */
  static readonly name: string = 'IgnoredFieldsError';
  /** The ignored fields and query parameters by their names on the wire, such as `jobs[0].timezone`. A last item `...` stands for more. */
  readonly fields: readonly string[];
  /** The response that the operation would have returned. */
  declare readonly result: unknown;

  constructor(operation: string, fields: readonly string[], result: unknown, status: number, requestId?: string) {
    const detail = `${operation} was applied, but the server ignored fields that it does not know: ${fields.join(', ')}. Upgrade the server.`;
    super({ status, code: 'unimplemented', reason: 'ignored_fields', detail, fieldErrors: [], requestId });
    this.fields = fields;
    // Not enumerable, so that logging the error does not print a payload or a secret.
    Object.defineProperty(this, 'result', { value: result });
  }
}

/** No answer came, so whether the server did it is not known; `code` is `unavailable` and `status` 0. */
export class NoAnswer extends AgwpError {
  /** @internal */
  static readonly name: string = 'NoAnswer';

  constructor(detail: string, cause?: unknown) {
    super({ status: 0, code: 'unavailable', detail, fieldErrors: [] }, cause);
  }
}

/**
 * A worker that requires fencing met a server that does not say it checks fencing tokens. The jobs it gave
 * were handed back. Upgrade the servers, all of them, before the workers require it.
 */
export class UnfencedServer extends Error {
  constructor() {
    super(
      'the server does not say that it checks fencing tokens (fencing_enforced); what it gave was ' +
        'handed back. Upgrade the server, or work without requireFencing',
    );
    this.name = 'UnfencedServer';
  }
}

/** Whether the same call may be answered later: no answer came, the call came too slowly, or the server was in trouble or had too much to do. */
export function mayPass(failed: unknown): failed is AgwpError {
  return (
    failed instanceof AgwpError &&
    failed.reason !== SERVER_TOO_OLD &&
    ([0, REQUEST_TIMEOUT, TOO_MANY_REQUESTS].includes(failed.status) || failed.status >= SERVER_ERROR || failed.reason === 'slow_body')
  );
}

/** Whether it is a 404 or 409 without a code, or with one that is not spelled as those of the contract: the page of a proxy. */
export function isPageOfProxy(failed: { readonly status: number; readonly code: string }): boolean {
  return [404, 409].includes(failed.status) && (failed.code === 'internal' || /[^a-z_]/.test(failed.code));
}

/** The time that the server asked for; 0 where it did not. */
export function askedMs(failed: unknown): number {
  return failed instanceof AgwpError ? failed.retryAfterMs : 0;
}

/** Whether the server has no such operation: there is none of this path, or none but those of a job with that name as its id. */
export function isOfNoOperation(failed: unknown): boolean {
  const isNone = failed instanceof AgwpError && (failed.status === NOT_FOUND || failed.status === METHOD_NOT_ALLOWED);
  return isNone && failed.reason === undefined;
}
