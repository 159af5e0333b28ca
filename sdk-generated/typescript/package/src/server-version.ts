import { AgwpError, SERVER_TOO_OLD } from './errors.js';
import { objectIn } from './reply.js';
import type { Reply } from './reply.js';
import type { RequestOpts } from './runtime.js';

/** The operations that work with a 1.0.0 server. */
const CORE = ['claimJob', 'heartbeatJob', 'heartbeatJobs', 'completeJob', 'completeJobs', 'failJob', 'failJobs', 'releaseJob', 'getJob'];
/** A 1.0.0 server ignores these fields of core operations. */
const NEWER_FIELDS: Record<string, string | undefined> = { releaseJob: 'delay_seconds', getJob: 'wait_seconds' };
const APPLIED = 'The server applied the request, and ignored any field that it does not know.';

/** Sends `GET /` once. Resolves with undefined if there is no response. */
type Probe = () => Promise<Reply | undefined>;

/** Rejects the calls that need a newer server. Each client has one. */
export class ServerVersionCheck {
  #supported = false;
  #tooOld = false;

  /** Throws if the server was too old for the call, and has not been upgraded. */
  async before(operation: string, request: RequestOpts, probe: Probe): Promise<void> {
    const version = this.#tooOld && !isCore(operation, request) ? await this.#oldVersion(probe) : undefined;
    if (version !== undefined) {
      throw tooOld(operation, version);
    }
  }

  /** Throws if the response came from a server that is too old for the call. */
  async after(operation: string, request: RequestOpts, { status, headers, body, crossOrigin }: Reply, probe: Probe): Promise<void> {
    // Every AGWP server sends the first header, and a 2.x server also sends the second.
    const requestId = headers.get('X-Request-Id');
    if (requestId === null || headers.has('Agwp-Version') || [401, 403, 429].includes(status) || status >= 500) {
      return;
    }
    if (status !== 400 && isCore(operation, request)) {
      return;
    }
    const version = await this.#oldVersion(probe);
    if (version !== undefined) {
      const applied = status < 300 && request.method !== 'GET' ? APPLIED : '';
      throw tooOld(operation, version, status === 400 ? String(objectIn(body).detail ?? '') : applied, requestId);
    }
    // The root resource of a 1.10.0 server has no CORS headers, so a browser would otherwise send a failing probe after every call.
    this.#supported ||= crossOrigin;
  }

  /** Returns the server's version if it is too old, and undefined if it is supported or unknown. */
  async #oldVersion(probe: Probe): Promise<string | undefined> {
    const reply = this.#supported ? undefined : await probe();
    if (reply === undefined || reply.status === 429 || reply.status >= 500) {
      return undefined;
    }
    const version = oldVersionIn(reply);
    if (version === undefined) {
      this.#supported = true;
    } else {
      this.#tooOld = true;
    }
    return version;
  }
}

/** Returns whether a 1.0.0 server supports the call. */
function isCore(operation: string, request: RequestOpts): boolean {
  const field = NEWER_FIELDS[operation];
  return CORE.includes(operation) && !(field && (request.body ?? request.query)?.[field]);
}

function oldVersionIn({ status, body }: Reply): string | undefined {
  const { code, version } = objectIn(body);
  // These servers have no root resource.
  if (status === 404 && code === 'not_found') {
    return 'older than 1.6.0';
  }
  const [major, minor] = /^(\d+)\.(\d+)/.exec(String(version))?.slice(1).map(Number) ?? [];
  return major === 0 || (major === 1 && minor < 10) ? String(version) : undefined;
}

function tooOld(operation: string, version: string, note = '', requestId?: string): AgwpError {
  const detail = `${operation} needs AGWP server 1.10.0 or later, but the server is ${version}. Upgrade the server. ${note}`.trimEnd();
  return new AgwpError({ status: 501, code: 'unimplemented', reason: SERVER_TOO_OLD, detail, fieldErrors: [], requestId });
}
