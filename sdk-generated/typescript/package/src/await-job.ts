import type { CallOptions } from './call.js';
import { checked } from './check.js';
import { AgwpError, isPageOfProxy, mayPass } from './errors.js';
import type { Job } from './models/Job.js';
import type { Operations } from './operations.js';
import { pause } from './pause.js';
import { unreachableWarning } from './warnings.js';

/** Proxies commonly time out after 30 or 60 seconds. */
const WAIT_SECONDS_MAX = 20;
const POLL_MS = 1_000;

/** The options of `awaitJob`. Those of `CallOptions` apply to each request. */
export interface AwaitOptions extends CallOptions {
  /** How many seconds to wait for the job to finish: 0 or more, or `Infinity`. */
  timeoutSeconds: number;
}

/** @internal */
export async function awaitJob(client: Operations, jobId: string, options: AwaitOptions): Promise<Job> {
  return jobReader(client, options)(jobId, true);
}

/** @internal Waits like `awaitJob`, and follows a job of this type to the jobs that replace it in a debounce. */
export async function awaitLatest(client: Operations, type: string | undefined, jobId: string, options: AwaitOptions): Promise<Job> {
  const read = jobReader(client, options);
  let job = await read(jobId, true);
  while (job.type === type && job.state === 'cancelled' && job.supersededBy !== undefined) {
    const successor = await read(job.supersededBy, false);
    if (successor.sequenceMode !== 'replace') {
      break;
    }
    job = successor.type === type && successor.finishedAt === undefined ? await read(successor.jobId, true) : successor;
  }
  return job;
}

/** Returns a function that reads a job, and can wait for it to finish. All its calls share one timeout. */
function jobReader(client: Operations, options: AwaitOptions): (jobId: string, waits: boolean) => Promise<Job> {
  const fields = ['timeoutSeconds', 'requestTimeoutSeconds', 'triesMax', 'signal'] as const;
  const { timeoutSeconds, ...call } = checked({ name: 'the options of awaitJob', fields }, options);
  if (typeof timeoutSeconds !== 'number' || !(timeoutSeconds >= 0)) {
    throw new RangeError(`timeoutSeconds must be 0 or more, got ${timeoutSeconds}`);
  }
  const deadlineMs = performance.now() + timeoutSeconds * 1000;
  return (jobId, waits) => poll(client, jobId, waits ? WAIT_SECONDS_MAX : 0, deadlineMs, call);
}

async function poll(client: Operations, jobId: string, waitSecondsMax: number, deadlineMs: number, call: CallOptions): Promise<Job> {
  const warnUnreachable = unreachableWarning();
  while (true) {
    const sentMs = performance.now();
    const waitSeconds = Math.max(0, Math.min(waitSecondsMax, Math.round((deadlineMs - sentMs) / 1000)));
    let job: Job;
    try {
      job = await client.getJob(jobId, { ...call, waitSeconds });
    } catch (error) {
      const leftMs = deadlineMs - performance.now();
      // A proxy has no route while its servers are replaced.
      const isTransient = error instanceof AgwpError && (isPageOfProxy(error) || mayPass(error));
      if (!isTransient || leftMs <= 0 || !(await pause(Math.min(POLL_MS, leftMs), call.signal))) {
        throw error;
      }
      warnUnreachable(error);
      continue;
    }
    if (job.finishedAt !== undefined || waitSeconds === 0) {
      return job;
    }
    // A server can respond early, for example when it shuts down.
    if (performance.now() - sentMs < waitSeconds * 1000) {
      await pause(Math.max(0, Math.min(POLL_MS, deadlineMs - performance.now())), call.signal);
    }
  }
}
