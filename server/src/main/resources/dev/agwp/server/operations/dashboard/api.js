// Calls of the public contract, /openapi.yaml, with the credential of who looks.

const TOKEN = "agwp-token";
const TRIES_MAX = 5;
const BAD_REQUEST = 400;
const TOO_MANY_REQUESTS = 429;

let aheadMs = 0;

/** A call that was refused, with the problem that the contract has for it. */
export class Refused extends Error {
  constructor(status, problem) {
    super(problem.detail ?? `The server answered ${status}.`);
    this.status = status;
    this.code = problem.code;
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

export const get = (path, parameters = {}) => call("GET", path + query(parameters)).then(message);

export const post = (path, body) => call("POST", path, body && JSON.stringify(body)).then(message);

export const patch = (path, body) => call("PATCH", path, JSON.stringify(body)).then(message);

export const blob = (path) => call("GET", path, undefined, "*/*").then((answer) => answer.blob());

/** A queue may have such a name, but a browser takes it out of every path. */
export const isDots = (name) => name === "." || name === "..";

export const pause = (ms) => new Promise((over) => setTimeout(over, ms));

/**
 * Tells whenever the stream has events, until it ends. Not an EventSource, which can send no credential.
 *
 * @param heard is told at its beginning too, since something may have happened before that
 */
export async function watch(heard, signal) {
  const answer = await call("GET", "/v1/events", undefined, "text/event-stream", signal);
  const reader = answer.body.pipeThrough(new TextDecoderStream()).getReader();
  heard();
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    if (part.value.includes("}")) {
      heard();
    }
  }
}

/** Undefined where the credential may not see it. */
export const ifAllowed = (answer) => answer.catch((refused) => {
  if (refused.code !== "permission_denied") {
    throw refused;
  }
});

/** All of a list, an item at a time; the next page is asked for when it is needed. */
export async function* list(path, field, parameters = {}) {
  let page_token;
  do {
    const page = await get(path, { page_size: 1000, ...parameters, page_token });
    yield* page[field] ?? [];
    page_token = page.next_page_token;
  } while (page_token);
}

/** Parameters without a value are left out. */
export function query(parameters) {
  const given = Object.entries(parameters).filter(([, value]) => value !== undefined && value !== null && value !== "");
  return given.length ? `?${new URLSearchParams(given)}` : "";
}

async function call(method, path, body, accept = "application/json", signal) {
  if (path.split("/").some(isDots)) {
    throw new Refused(BAD_REQUEST, { detail: "A browser cannot ask for what is named by one or two dots; curl --path-as-is can." });
  }
  const headers = { Accept: accept };
  if (credential.isGiven()) {
    headers.Authorization = `Bearer ${token}`;
  }
  if (body !== undefined) {
    headers["Content-Type"] = "application/json";
  }
  for (let tries = 1; ; tries++) {
    const answer = await fetch(path, { method, headers, body, signal, cache: "no-store" });
    aheadMs = (Date.parse(answer.headers.get("Date")) || Date.now()) - Date.now();
    if (answer.ok) {
      return answer;
    }
    if (answer.status !== TOO_MANY_REQUESTS || tries === TRIES_MAX) {
      throw new Refused(answer.status, await answer.json().catch(() => ({})));
    }
    const seconds = Number(answer.headers.get("Retry-After")) || 1;
    await pause(seconds * 1000);
  }
}

export const parse = (json) => JSON.parse(json, exact);
const message = async (answer) => parse(await answer.text());

// A number of a payload may have more digits than JavaScript keeps: it stays as it was written.
function exact(key, value, { source } = {}) {
  return typeof value === "number" && source !== undefined && String(value) !== source && JSON.rawJSON ? JSON.rawJSON(source) : value;
}
