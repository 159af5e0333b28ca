import { AccessRefused, AgwpError, isPageOfProxy, LostClaim, NoAnswer } from './errors.js';
import type { FieldError } from './errors.js';
import { checkIgnoredFields } from './ignored-fields.js';
import { parseJson, writeJson } from './json.js';
import { pause } from './pause.js';
import { objectIn } from './reply.js';
import type { Reply } from './reply.js';
import { querystring } from './runtime.js';
import type { RequestOpts } from './runtime.js';
import { ServerVersionCheck } from './server-version.js';
import { CONTRACT_VERSION } from './shapes.js';
import type { Bearer } from './token.js';
import type { Fetch } from './trust.js';

const FIRST_PAUSE_MS = 100;
const PAUSE_MS_MAX = 10_000;
const TOO_MANY_REQUESTS = 429;
/** Bad Gateway, Service Unavailable and Gateway Timeout. */
const ANSWER_LOST = [502, 503, 504];
const UNAUTHORIZED = 401;
const FORBIDDEN = 403;
const NOT_FOUND = 404;
const CONFLICT = 409;
const ERROR = 400;
export const OK = 200;
const REDIRECT = 300;
const FENCING_TOKEN_REQUIRED = 'fencing_token_required';
const NOT_REACHED = 'the connection was refused, or the host is unknown; check the URL and that the server is running';
const NOT_TRUSTED = 'its certificate is not trusted, or is for another host; check the URL, or configure the client with the CA file';
const BROKE = 'the connection failed; if this persists, check whether the URL needs http or https, and check any proxy in front of the server';
const CHECK_THE_URL = '; check that the URL points to an AGWP server, and check any proxy in front of it';

/** How a call is carried. */
export interface Plan {
  /** The `operationId` in the contract. */
  readonly operation: string;
  /** Whether it may be repeated when it was sent and no answer came. */
  readonly repeatSafe: boolean;
  /** Whether a refusal can mean that the caller's claim is lost. */
  readonly ofHolder?: boolean;
  readonly generatesRequestIds: boolean;
  /** If set, ignored fields cause this warning instead of an error. */
  readonly warnIgnoredFields: ((message: string) => void) | undefined;
  readonly timeoutMs: number;
  readonly triesMax: number;
  readonly signal?: AbortSignal | undefined;
}

/** One try that failed: what to tell the caller, and what decides whether there is another. */
class Failed {
  constructor(
    readonly problem: AgwpError,
    readonly repeat: 'always' | 'if safe' | 'never',
  ) {}
}

/** Carries the requests of the generated client: typed errors, and repeats where they are safe. */
export class Transport {
  readonly #version = new ServerVersionCheck();

  constructor(
    readonly base: string,
    private readonly bearer: Bearer,
    private readonly send: Fetch = fetchOfRuntime(),
  ) {}

  async json<T>(request: RequestOpts, plan: Plan, read: (json: any) => T): Promise<T> {
    const answer = await this.call(request, { Accept: 'application/json' }, plan);
    let result: T;
    try {
      const json = parseJson(new TextDecoder().decode(answer.body));
      if (typeof json !== 'object' || json === null || Array.isArray(json)) {
        throw new TypeError('no JSON object');
      }
      result = read(json);
    } catch (unreadable) {
      throw new NoAnswer(`${this.base} returned an invalid API response: ${String(unreadable)}${CHECK_THE_URL}`, unreadable);
    }
    return checkIgnoredFields(plan, answer, result);
  }

  async call(request: RequestOpts, headers: Record<string, string>, plan: Plan): Promise<Reply> {
    // Before the first try: what cannot be written is the caller's error, and no answer that did not come.
    const sent = request.body === undefined ? null : writeJson(request.body);
    for (let tries = 1; ; tries++) {
      const answer = await this.once(request, sent, headers, plan);
      if (!(answer instanceof Failed)) {
        return answer;
      }
      const mayRepeat = answer.repeat === 'always' || (answer.repeat === 'if safe' && plan.repeatSafe);
      if (tries >= plan.triesMax || !mayRepeat) {
        throw answer.problem;
      }
      // Full jitter: anything up to a bound that doubles, so that many clients do not come back at once.
      const mostMs = Math.min(PAUSE_MS_MAX, FIRST_PAUSE_MS * 2 ** (tries - 1));
      if (!(await pause(answer.problem.retryAfterMs + Math.random() * mostMs, plan.signal))) {
        throw answer.problem;
      }
    }
  }

  private async once(request: RequestOpts, sent: string | null, headers: Record<string, string>, plan: Plan): Promise<Reply | Failed> {
    const probe = async () => {
      const root = await this.exchange({ method: 'GET', path: '/', headers: {} }, null, { Accept: 'application/json' }, plan);
      return root instanceof Failed ? undefined : root;
    };
    await this.#version.before(plan.operation, request, probe);
    const reply = await this.exchange(request, sent, headers, plan);
    if (reply instanceof Failed) {
      return reply;
    }
    await this.#version.after(plan.operation, request, reply, probe);
    return reply.status >= OK && reply.status < REDIRECT ? reply : this.refused(reply, plan);
  }

  private async exchange(request: RequestOpts, sent: string | null, headers: Record<string, string>, plan: Plan): Promise<Reply | Failed> {
    const query = querystring(request.query ?? {});
    const stop = new AbortController();
    const timer = setTimeout(() => stop.abort(new Error('the request timed out')), plan.timeoutMs);
    const abort = () => stop.abort(new Error('the caller gave up'));
    plan.signal?.addEventListener('abort', abort, { once: true });
    if (plan.signal?.aborted) {
      abort();
    }
    let authorization: Record<string, string> | undefined;
    try {
      // In the time of the call: a function that never gives its token would end all heartbeats unnoticed.
      authorization = await Promise.race([this.bearer.headers(), rejectedBy(stop.signal)]);
      const response = await this.send(this.base + request.path + (query === '' ? '' : `?${query}`), {
        method: request.method,
        headers: { ...request.headers, ...headers, 'Agwp-Contract': CONTRACT_VERSION, ...authorization },
        body: sent,
        // The contract knows no redirects, and a followed one would change the method of a call.
        redirect: 'manual',
        // Else the fetch of Next.js keeps what a GET was answered, whatever the server says.
        cache: 'no-store',
        signal: stop.signal,
      });
      const body = new Uint8Array(await response.arrayBuffer());
      return { status: response.status, headers: response.headers, body, crossOrigin: response.type === 'cors' };
    } catch (noAnswer) {
      if (authorization === undefined) {
        return new Failed(new NoAnswer(`not sent to ${this.base}: ${(noAnswer as Error).message}`, noAnswer), 'never');
      }
      const why = stop.signal.aborted ? (stop.signal.reason as Error).message : reasonOf(noAnswer);
      const problem = new NoAnswer(`no response from ${this.base}: ${why}`, noAnswer);
      return new Failed(problem, plan.signal?.aborted ? 'never' : neverSent(noAnswer) ? 'always' : 'if safe');
    } finally {
      clearTimeout(timer);
      plan.signal?.removeEventListener('abort', abort);
    }
  }

  private refused(response: Reply, plan: Plan): Failed {
    const status = response.status;
    if (status < ERROR) {
      return new Failed(new NoAnswer(`${this.base} returned an invalid API response: status ${status}${CHECK_THE_URL}`), 'never');
    }
    const problem = objectIn(response.body);
    const reason = textIn(problem, 'reason');
    const requestId = response.headers.get('X-Request-Id');
    const refusal = {
      status,
      code: textIn(problem, 'code') ?? 'internal',
      ...(reason === undefined ? {} : { reason }),
      // A proxy on the way may answer with a page of its own.
      detail: textIn(problem, 'detail') ?? `${this.base} returned HTTP ${status}${CHECK_THE_URL}`,
      fieldErrors: fieldErrorsIn(problem),
      retryAfterMs: retryAfterMs(response.headers),
      ...(requestId === null ? {} : { requestId }),
    };
    const lost = plan.ofHolder && (status === NOT_FOUND || status === CONFLICT) && !isPageOfProxy(refusal) && isLoss(reason);
    // Of a 429 the server says that it did nothing; before the others the database may have committed.
    const repeat = status === TOO_MANY_REQUESTS ? 'always' : ANSWER_LOST.includes(status) ? 'if safe' : 'never';
    const told = lost
      ? new LostClaim(refusal)
      : status === UNAUTHORIZED || status === FORBIDDEN
        ? new AccessRefused(refusal)
        : new AgwpError(refusal);
    return new Failed(told, repeat);
  }
}

function rejectedBy(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => {
    const end = () => reject(new Error(`no token: ${(signal.reason as Error).message}`));
    if (signal.aborted) {
      // Not before a token that is at hand: such a call is told as given up.
      setTimeout(end);
    }
    signal.addEventListener('abort', end, { once: true });
  });
}

function fetchOfRuntime(): Fetch {
  // Looked up for each call, since mocks and tracers put their own in its place.
  // A browser refuses one that is called as the method of something else.
  const send = (url: string, sent: RequestInit) => fetch(url, sent);
  if (!('Deno' in globalThis)) {
    return send;
  }
  // When a kept connection ends without an answer, Deno sends even a POST once more by itself, unless its body is a Blob.
  return (url, sent) => send(url, sent.method === 'GET' ? sent : { ...sent, body: new Blob([sent.body ?? '']) });
}

/** Whether a reason means that the claim is gone. A missing token, or an attestation the queue does not take, is no loss: the claim is held. */
export function isLoss(reason: string | undefined): boolean {
  return reason !== FENCING_TOKEN_REQUIRED && !reason?.startsWith('attestation_');
}

function retryAfterMs(headers: Headers): number {
  const seconds = headers.get('Retry-After') ?? '';
  return /^\d+$/.test(seconds) ? Math.min(PAUSE_MS_MAX, Number(seconds) * 1000) : 0;
}

export function textIn(problem: Record<string, unknown>, field: string): string | undefined {
  const value = problem[field];
  return typeof value === 'string' ? value : undefined;
}

export function fieldErrorsIn(problem: Record<string, unknown>): FieldError[] {
  const errors = Array.isArray(problem['errors']) ? (problem['errors'] as Record<string, unknown>[]) : [];
  return errors.map((error) => ({ field: String(error?.['field'] ?? ''), message: String(error?.['message'] ?? '') }));
}

interface Cause {
  code?: string;
  syscall?: string;
  message?: string;
}

// fetch says only "fetch failed"; what happened is the cause, or among the errors of a cause that tried several addresses.
function causesOf(failure: unknown): Cause[] {
  // Not by instanceof: under Jest these errors are of another realm.
  const cause = ((failure as Error | undefined)?.cause ?? failure) as Cause & { errors?: Cause[] };
  return Array.isArray(cause?.errors) ? cause.errors : [cause];
}

// Node.js and Bun have codes for it; Deno has words alone.
function isUnreached({ code, syscall, message = '' }: Cause): boolean {
  return code === 'ECONNREFUSED' || syscall === 'getaddrinfo' || /\(Connect\): (dns error|tcp connect error: Connection refused)/.test(message);
}

function neverSent(failure: unknown): boolean {
  return causesOf(failure).every((cause) => isUnreached(cause) || cause.syscall === 'connect' || cause.code === 'UND_ERR_CONNECT_TIMEOUT');
}

function reasonOf(failure: unknown): string {
  const causes = causesOf(failure);
  const said = causes.map((cause) => cause.message || cause.code || String(cause)).join('; ');
  if (causes.some(isUnreached)) {
    return `${NOT_REACHED} (${said})`;
  }
  // The codes of OpenSSL for the server's certificate, and the words of Deno; an alert is about the client's.
  if (causes.some(({ code }) => /^(?!.*ALERT).*(CERT|UNABLE_TO_VERIFY)/.test(String(code))) || said.includes('invalid peer certificate')) {
    return `${NOT_TRUSTED} (${said})`;
  }
  // A browser tells a page no more than that it failed.
  return globalThis.isSecureContext && globalThis.origin
    ? `check the URL, and that the server runs with --allow-origin ${globalThis.origin}; the console of the browser says more (${said})`
    : `${BROKE} (${said})`;
}
