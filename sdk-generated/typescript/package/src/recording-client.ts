import { AgwpClient } from './client.js';
import { decode, describeIssues } from './decode.js';
import type { JobType } from './job-type.js';
import { parseJson, writeJson } from './json.js';
import { EnqueueJobRequestFromJSON } from './models/EnqueueJobRequest.js';
import type { EnqueueJobRequest } from './models/EnqueueJobRequest.js';
import type { Fields } from './requests.js';
import { defaultAttempts } from './server-limits.js';

/**
 * A client for unit tests of producers, which needs no server. It records the jobs of `enqueue`, `enqueueJob` and `enqueueJobs`, and returns them
 * as queued; it does not deduplicate or run them. Every other operation rejects with an `AgwpError`.
 */
export class RecordingClient extends AgwpClient {
  readonly #recorded: Fields[];

  constructor() {
    const recorded: Fields[] = [];
    // Random request IDs would make the recorded requests differ between runs.
    super('http://recording.invalid', { idempotentEnqueue: false }, async (url, sent) =>
      respond(`${sent.method} ${new URL(url).pathname}`, String(sent.body), recorded),
    );
    this.#recorded = recorded;
  }

  /** The requests in the order in which they were enqueued, as a server would have received them. */
  get requests(): EnqueueJobRequest[] {
    return this.#recorded.map(EnqueueJobRequestFromJSON);
  }

  /**
   * Returns the payloads of one job type in order, as its handler would receive them.
   *
   * @throws TypeError if the type's schema rejects a payload
   */
  payloads<Payload>(type: JobType<never, Payload>): Promise<Payload[]> {
    const requests = this.requests.filter((request) => request.queue === type.queue && request.type === type.type);
    return Promise.all(
      requests.map(async ({ payload = {} }) => {
        const decoded = await decode(type.schema, payload);
        if (decoded.issues) {
          throw new TypeError(`a payload for queue ${type.queue} does not decode: ${describeIssues('payload', decoded.issues)}`);
        }
        return decoded.value;
      }),
    );
  }

  /** Forgets the recorded requests. */
  clear(): void {
    this.#recorded.length = 0;
  }
}

function respond(operation: string, body: string, recorded: Fields[]): Response {
  const isBatch = operation === 'POST /v1/jobs/batch';
  if (!isBatch && operation !== 'POST /v1/jobs') {
    const detail = `a RecordingClient only enqueues jobs, and does not support ${operation}; use a TestServer`;
    // Nothing retries this status.
    return new Response(writeJson({ code: 'failed_precondition', detail }), { status: 400 });
  }
  const message = parseJson(body) as Fields;
  const requests: Fields[] = isBatch ? message.jobs : [message];
  recorded.push(...requests);
  return new Response(writeJson(isBatch ? { jobs: requests.map(queuedJob) } : queuedJob(message)));
}

function queuedJob(request: Fields): Fields {
  const now = new Date();
  const times = { run_at: new Date(now.getTime() + (request.delay_seconds ?? 0) * 1000), created_at: now, updated_at: now };
  const maxAttempts = defaultAttempts(request.sequence_key, request.sequence_mode);
  return { job_id: crypto.randomUUID(), state: 'queued', priority: 0, attempts: 0, max_attempts: maxAttempts, ...times, ...request };
}
