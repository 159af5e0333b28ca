// Calls of the public contract, /openapi.yaml, with the credential of who looks.

const TOKEN = 'agwp-token';
const TRIES_MAX = 5;
/** For all of an answer. */
const ANSWER_MS_MAX = 30_000;
const CREATED = 201;
const BAD_REQUEST = 400;
const TOO_MANY_REQUESTS = 429;
const INTERNAL = 500;
const RELOAD = 'if a proxy requires a login, reload the page';
/** Each answer that a page asks for begins with one of these. The {"status": "ok"} of a gateway does not. */
const FIRST_FIELDS = [
  'job_id',
  'jobs',
  'job_change_id',
  'groups',
  'queue',
  'queues',
  'schedule',
  'schedules',
  'webhook',
  'webhooks',
  'leases',
  'integrations',
  'events',
  'seq',
  'workers',
  'interval_seconds',
  'artifacts',
  'next_offset',
  'gate_id',
  'gates',
  'scopes',
  'steps',
];

let aheadMs = 0;

/** A call that was refused, with the problem that the contract has for it. */
export class Refused extends Error {
  constructor(status, problem) {
    super(problem.detail);
    this.code = problem.code;
    this.reason = problem.reason;
    this.errors = problem.errors ?? [];
    this.mayPass = status === TOO_MANY_REQUESTS || status >= INTERNAL;
  }
}

/** A call to which nothing came back, or nothing of the contract. */
class NoAnswer extends Error {
  mayPass = true;

  constructor(method, why) {
    super(`No response from the server: ${why}.${method === 'GET' ? '' : ' The change may still have been applied.'}`);
  }
}

let token = stored((storage) => storage.getItem(TOKEN));

/** The token is kept for this tab, and forgotten with it; where the browser lets a page store nothing, with the page. */
export const credential = {
  isGiven: () => token !== null,
  give(given) {
    token = given;
    stored((storage) => storage.setItem(TOKEN, given));
  },
  forget() {
    token = null;
    stored((storage) => storage.removeItem(TOKEN));
  },
};

function stored(use) {
  try {
    return use(sessionStorage);
  } catch {
    return null;
  }
}

/** Milliseconds since 1970 by the server's clock, whatever this machine's says. */
export const now = () => Date.now() + aheadMs;

export const get = (path, parameters = {}, signal) =>
  call('GET', path + query(parameters), { signal: signal && AbortSignal.any([signal, AbortSignal.timeout(ANSWER_MS_MAX)]) });

export const post = (path, body) => call('POST', path, { body: body && JSON.stringify(body) });

/** Posts a JSON string as it is. */
export const postText = (path, body) => call('POST', path, { body });

/** Posts a JSON string, if any, to an operation that returns either a new job or an existing one. */
export const create = (path, body) =>
  call('POST', path, { body, read: async (response) => ({ job: await message(response), isNew: response.status === CREATED }) });

/** Browsers offer randomUUID only on HTTPS and localhost. */
export const newRequestId = () => crypto.getRandomValues(new Uint32Array(4)).join('-');

export const patch = (path, body) => call('PATCH', path, { body: JSON.stringify(body) });

export const blob = (path, accept = '*/*') => call('GET', path, { accept, read: (answer) => answer.blob() });

/** A queue may have such a name, but a browser takes it out of every path. */
export const isDots = (name) => name === '.' || name === '..';

export const pause = (ms) => new Promise((over) => setTimeout(over, ms));

/**
 * Tells whenever the stream has events, until it ends. Not an EventSource, which can send no credential.
 *
 * @param heard is told at its beginning too, since something may have happened before that
 */
export async function watch(heard, signal) {
  const stream = await call('GET', '/v1/events', { accept: 'text/event-stream', signal, read: (answer) => answer.body });
  const reader = stream.pipeThrough(new TextDecoderStream()).getReader();
  heard();
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    if (part.value.includes('}')) {
      heard();
    }
  }
}

/** Undefined where the credential may not see it. */
export const ifAllowed = (answer) =>
  answer.catch((refused) => {
    if (refused.code !== 'permission_denied') {
      throw refused;
    }
  });

/** All of a list, an item at a time; the next page is asked for when it is needed. */
export async function* list(path, field, parameters = {}) {
  let { page_token } = parameters;
  do {
    const page = await get(path, { page_size: 1000, ...parameters, page_token });
    if (page_token && page.next_page_token === page_token) {
      throw new NoAnswer('GET', 'the same page was returned twice; check that no cache or proxy ignores the query string');
    }
    yield* page[field] ?? [];
    page_token = page.next_page_token;
  } while (page_token);
}

export const all = (path, field, parameters) => Array.fromAsync(list(path, field, parameters));

/** Parameters without a value are left out. */
export function query(parameters) {
  const given = Object.entries(parameters).filter(([, value]) => value !== undefined && value !== null && value !== '');
  return given.length ? `?${new URLSearchParams(given)}` : '';
}

async function call(method, path, { body, accept = 'application/json', signal, read = message } = {}) {
  if (path.split('/').some(isDots)) {
    throw new Refused(BAD_REQUEST, { detail: 'A browser cannot request a name that consists of one or two dots. Use curl --path-as-is.' });
  }
  const headers = { Accept: accept };
  if (credential.isGiven()) {
    headers.Authorization = `Bearer ${token}`;
  }
  if (body !== undefined) {
    headers['Content-Type'] = 'application/json';
  }
  const unheard = (failed) => {
    throw new NoAnswer(
      method,
      failed.name === 'TimeoutError' ? 'the request timed out' : failed instanceof SyntaxError ? `the body is not JSON; ${RELOAD}` : failed.message,
    );
  };
  for (let tries = 1; ; tries++) {
    const request = { method, headers, body, signal: signal ?? AbortSignal.timeout(ANSWER_MS_MAX), cache: 'no-store', redirect: 'manual' };
    const answer = await fetch(path, request).catch(unheard);
    aheadMs = (Date.parse(answer.headers.get('Date')) || Date.now()) - Date.now();
    if (answer.ok) {
      return Promise.resolve(read(answer)).catch(unheard);
    }
    if (answer.status !== TOO_MANY_REQUESTS || tries === TRIES_MAX) {
      const problem = await answer.json().catch(() => undefined);
      throw typeof problem?.code === 'string' && problem.detail
        ? new Refused(answer.status, problem)
        : new NoAnswer(method, answer.status >= INTERNAL ? `a proxy returned ${answer.status}` : `got ${answer.status || 'a redirect'}; ${RELOAD}`);
    }
    const seconds = Number(answer.headers.get('Retry-After')) || 1;
    await pause(seconds * 1000);
  }
}

export const parse = (json) => JSON.parse(json, exact);

async function message(answer) {
  const said = parse(await answer.text());
  if (!FIRST_FIELDS.some((field) => said?.[field] !== undefined)) {
    throw new Error(`the body does not match the API; ${RELOAD}`);
  }
  return said;
}

// A number of a payload may have more digits than JavaScript keeps: it stays as it was written.
function exact(key, value, { source } = {}) {
  return typeof value === 'number' && source !== undefined && String(value) !== source && JSON.rawJSON ? JSON.rawJSON(source) : value;
}
