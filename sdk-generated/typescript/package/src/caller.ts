import type { CallOptions, Paged, StoredAttestation } from './call.js';
import { camelCase, checked, integer, positiveSeconds } from './check.js';
import { isEnqueue, prepareEnqueue } from './enqueueing.js';
import { NoAnswer } from './errors.js';
import { checkIgnoredFields } from './ignored-fields.js';
import { checkedMessage } from './requests.js';
import type { Fields, Shape } from './requests.js';
import type { RequestOpts } from './runtime.js';
import { SHAPES } from './shapes.js';
import type { Plan, Transport } from './transport.js';
import { throttledWarning } from './warnings.js';

const REQUEST_TIMEOUT_SECONDS_MAX = 86_400;
const TRIES_MAX_MAX = 100;
const LIMITS_DEFAULT = { requestTimeoutSeconds: 30, triesMax: 5 };
const CALL_OPTIONS: (keyof CallOptions)[] = ['requestTimeoutSeconds', 'triesMax', 'signal'];

type Limits = typeof LIMITS_DEFAULT;

/** A call of an operation, as the generated methods describe it (ADR-0042). */
export interface Call {
  readonly name: string;
  /** The name of the response message. */
  readonly response: string;
  /** What the path, the query and the body are on the wire. */
  readonly request: (parameters: any) => Promise<RequestOpts>;
  readonly path: Record<string, string>;
  /** What the query may hold. */
  readonly parameters: Shape;
  /** Absent where the query is among the options. */
  readonly query?: Fields;
  readonly body?: { parameter: string; of: string; given: Fields };
  /** Whether it may be repeated when the server may have done it, or the field that must be given for that. Absent: a read may. */
  readonly repeat?: boolean | string;
  /** The field that says how many seconds the server may wait before it answers. */
  readonly waits?: string;
  readonly ofHolder?: boolean;
  readonly options: Fields;
}

/** The contract's `x-page`: where the items are, what says what is next (of a list: its last item), and the parameter that takes that. */
export interface Paging {
  readonly items: string;
  readonly next: string;
  readonly parameter: string;
}

/** Checks calls, and decides by what the contract says of them how the transport carries them. */
export class Caller {
  readonly #transport: Transport;
  readonly #limits: Limits;
  readonly #idempotentEnqueue: boolean;
  #warnIgnoredFields: Plan['warnIgnoredFields'];

  constructor(transport: Transport, limits: Partial<Limits>, idempotentEnqueue = true) {
    this.#idempotentEnqueue = idempotentEnqueue;
    this.#transport = transport;
    this.#limits = limitsOf(limits, LIMITS_DEFAULT);
  }

  /** Returns a caller that warns of ignored fields instead of throwing. */
  lenient(): Caller {
    const derived = new Caller(this.#transport, this.#limits, this.#idempotentEnqueue);
    derived.#warnIgnoredFields = throttledWarning();
    return derived;
  }

  async json<T>(call: Call, read: (json: unknown) => T): Promise<T> {
    const { request, plan } = await this.#prepared(call);
    return this.#transport.json(request, plan, (json) => {
      const response = read(json);
      requireFirstField(SHAPES[call.response], response as Fields);
      return response;
    });
  }

  async bytes(call: Call): Promise<StoredAttestation> {
    const { request, plan } = await this.#prepared(call);
    const answer = await this.#transport.call(request, { Accept: '*/*' }, plan);
    return checkIgnoredFields(plan, answer, { mediaType: answer.headers.get('Content-Type') ?? 'application/octet-stream', body: answer.body });
  }

  pages<Page extends Fields, Item>(call: Call, read: (json: unknown) => Page, paging: Paging): Paged<Page, Item> {
    const first = this.json(call, read);
    // A copy: the caller may change its query while it iterates.
    const query = { ...call.query };
    const after = (next: unknown) => this.json({ ...call, query: { ...query, [camelCase(paging.parameter)]: next } }, read);
    async function* items(): AsyncGenerator<Item> {
      for (let page = await first, asked = query[camelCase(paging.parameter)]; ; ) {
        const next = valuesAt(page, camelCase(paging.next)).at(-1);
        if (next && next === asked) {
          throw new NoAnswer('the same page came again; see that no cache or proxy before the server ignores the query');
        }
        yield* page[camelCase(paging.items)];
        if (!next) {
          return;
        }
        asked = next;
        page = await after(next);
      }
    }
    return Object.assign(first, { [Symbol.asyncIterator]: items });
  }

  async #prepared(call: Call): Promise<{ request: RequestOpts; plan: Plan }> {
    const { query, options } = queryAndOptionsOf(call);
    const limits = limitsOf(options, this.#limits);
    const path = Object.fromEntries(Object.entries(call.path).map(([name, value]) => [name, segment(name, value)]));
    const body = call.body && { [call.body.parameter]: checkedMessage(call.body.of, call.body.given) };
    const request = await call.request({ ...query, ...path, ...body });
    const waitSeconds = call.waits === undefined ? 0 : Number(request.body?.[call.waits] ?? request.query?.[call.waits]) || 0;
    const plan = {
      operation: call.name,
      repeatSafe: prepareEnqueue(call.name, request.body, this.#idempotentEnqueue) || mayRepeat(call, request),
      ofHolder: call.ofHolder,
      generatesRequestIds: this.#idempotentEnqueue || !isEnqueue(call.name),
      warnIgnoredFields: this.#warnIgnoredFields,
      timeoutMs: (limits.requestTimeoutSeconds + Math.max(0, waitSeconds)) * 1000,
      triesMax: limits.triesMax,
      signal: options.signal,
    };
    return { request, plan };
  }
}

/** Detects a response that is not the message, such as a gateway's `{"status": "ok"}`. An older server may lack the later required fields. */
function requireFirstField(shape: Shape, response: Fields): void {
  const first = Object.keys(shape).find((field) => shape[field].required);
  if (first !== undefined && (response[first] === undefined || response[first] === null)) {
    throw new TypeError(`it has no ${first}`);
  }
}

function queryAndOptionsOf(call: Call): { query: Fields; options: CallOptions } {
  const parameters = Object.keys(call.parameters);
  const fields = call.query === undefined ? [...parameters, ...CALL_OPTIONS] : CALL_OPTIONS;
  const options = checked({ name: `the options of ${call.name}`, fields }, call.options);
  const query = call.query === undefined ? options : checked({ name: `the query of ${call.name}`, fields: parameters }, call.query);
  const missing = parameters.find((name) => call.parameters[name].required && query[name] === undefined);
  if (missing !== undefined) {
    throw new TypeError(`${call.name} needs ${missing}`);
  }
  return { query, options };
}

function limitsOf(given: Partial<Limits>, otherwise: Limits): Limits {
  const seconds = given.requestTimeoutSeconds ?? otherwise.requestTimeoutSeconds;
  return {
    requestTimeoutSeconds: positiveSeconds('requestTimeoutSeconds', seconds, REQUEST_TIMEOUT_SECONDS_MAX),
    triesMax: integer('triesMax', given.triesMax ?? otherwise.triesMax, 1, TRIES_MAX_MAX),
  };
}

function mayRepeat({ repeat }: Call, request: RequestOpts): boolean {
  // A fencing token of 0 is none.
  return typeof repeat === 'string' ? valuesAt(request.body, repeat).every(Boolean) : (repeat ?? request.method === 'GET');
}

/** The values at a path such as `jobs.unique_key`: one for each item of a list on the way, undefined where there is none. */
function valuesAt(message: Fields, path: string): unknown[] {
  return path.split('.').reduce((values, name) => values.flatMap((value) => value?.[name]), [message]);
}

// A URL with an empty, . or .. segment names another resource: the call would be another operation.
function segment(name: string, value: string): string {
  if (typeof value !== 'string' || ['', '.', '..'].includes(value)) {
    throw new TypeError(`${name} must be a name that can stand in a path, got ${typeof value === 'string' ? `"${value}"` : typeof value}`);
  }
  return value;
}
