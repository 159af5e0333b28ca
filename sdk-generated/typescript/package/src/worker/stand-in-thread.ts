/** The thread of a StandIn. */
import { receiveMessageOnPort, workerData } from 'node:worker_threads';
import { againInMs, RAN_OUT } from './claim.js';
// Not at its first use: by then a handler may have taken all file descriptors.
import { AgwpClient, LenientClient } from '../client.js';
import { LostClaim } from '../errors.js';
import { HeartbeatFallbacks } from './shared.js';
import type { Found, Held, Start, Told } from './stand-in.js';

const MISSED_TICKS_MAX = 2;
const PER_CALL_MAX = 100;

/** `againMs` is the earliest time for its next heartbeat. */
interface Kept {
  held: Held;
  leaseEndsMs: number;
  againMs: number;
}

const { port, server, caFile, leaseMs, tickMs } = workerData as Start;
const claims = new Map<number, Kept>();
const fallbacks = new HeartbeatFallbacks();
let token: string | undefined;
let client: LenientClient | undefined;
// Each thread has a monotonic clock of its own. By this that of the event loop is ahead at least, so no lease seems longer to it than it is.
let aheadMs = -Infinity;
let aliveMs = Infinity;
let blockedMs = -Infinity;

setInterval(() => {
  hear();
  if (nowMs() - aliveMs > MISSED_TICKS_MAX * tickMs) {
    blockedMs = nowMs();
  }
  // A loop that is blocked again and again gets no heartbeat through either. One that runs would have sent it at a third of the lease.
  if (nowMs() - blockedMs < leaseMs / 3 && claims.size > 0) {
    const due = [...claims.values()].filter((claim) => claim.leaseEndsMs - nowMs() < leaseMs / 2 && nowMs() >= claim.againMs);
    while (due.length > 1) {
      void beatTogether(due.splice(0, PER_CALL_MAX));
    }
    due.forEach((claim) => void beat(claim));
  }
}, tickMs);

function nowMs(): number {
  return performance.now() + aheadMs;
}

function hear(): void {
  for (let next; (next = receiveMessageOnPort(port)); ) {
    const told = next.message as Told;
    aheadMs = Math.max(aheadMs, told.nowMs - performance.now());
    aliveMs = told.nowMs;
    token = told.token;
    told.ended.forEach((id) => claims.delete(id));
    told.held.forEach(keep);
  }
}

function keep(held: Held): void {
  const claim = claims.get(held.id) ?? { held, leaseEndsMs: -Infinity, againMs: -Infinity };
  claims.set(held.id, Object.assign(claim, { held, leaseEndsMs: Math.max(claim.leaseEndsMs, held.leaseEndsMs) }));
}

function connect(): LenientClient {
  // The client of the worker has judged whether the token may be sent there.
  const options = { caFile, token: token === undefined ? undefined : () => token ?? '', allowInsecureToken: true, triesMax: 1 };
  return new LenientClient(new AgwpClient(server, options));
}

/** Falls back to individual requests, as Heartbeats does. */
async function beatTogether(batch: Kept[]): Promise<void> {
  batch.forEach((claim) => (claim.againMs = Infinity));
  const sentMs = nowMs();
  try {
    client ??= connect();
    const heartbeats = batch.map(({ held: { jobId, heartbeat } }) => ({ jobId, heartbeat }));
    const { results } = await client.heartbeatJobs({ heartbeats }, { requestTimeoutSeconds: leaseMs / 6000 });
    batch.forEach((claim, i) => record(claim, sentMs, results[i]?.error));
  } catch (problem) {
    for (const claim of batch) {
      if (!fallbacks.tryStart(problem, () => beat(claim))) {
        record(claim, sentMs, problem);
      }
    }
  }
}

// Each alone, which every server takes.
async function beat(claim: Kept): Promise<void> {
  claim.againMs = Infinity;
  const sentMs = nowMs();
  try {
    client ??= connect();
    await client.heartbeatJob(claim.held.jobId, claim.held.heartbeat, { requestTimeoutSeconds: leaseMs / 3000 });
    record(claim, sentMs, undefined);
  } catch (problem) {
    record(claim, sentMs, problem);
  }
}

/** @param problem undefined if the heartbeat renewed the lease */
function record(claim: Kept, sentMs: number, problem: unknown): void {
  const { id } = claim.held;
  const leftMs = claim.leaseEndsMs - nowMs();
  if (problem === undefined) {
    claim.leaseEndsMs = Math.max(claim.leaseEndsMs, sentMs + leaseMs);
    claim.againMs = sentMs;
    port.postMessage({ id, sentMs } satisfies Found);
  } else if (problem instanceof LostClaim || leftMs <= 0) {
    const loss = problem instanceof LostClaim ? { whyLost: problem.message, reason: problem.reason } : { whyLost: RAN_OUT };
    port.postMessage({ id, ...loss } satisfies Found);
  } else {
    claim.againMs = nowMs() + againInMs(leaseMs, leftMs, problem);
  }
}
