/** The thread of a StandIn. */
import { receiveMessageOnPort, workerData } from 'node:worker_threads';
import { againInMs, RAN_OUT } from './claim.js';
// Not at its first use: by then a handler may have taken all file descriptors.
import { AgwpClient } from '../client.js';
import { LostClaim } from '../errors.js';
import type { Found, Held, Start, Told } from './stand-in.js';

const MISSED_TICKS_MAX = 2;

/** `againMs` is the earliest time for its next heartbeat. */
interface Kept {
  held: Held;
  leaseEndsMs: number;
  againMs: number;
}

const { port, server, caFile, leaseMs, tickMs } = workerData as Start;
const claims = new Map<number, Kept>();
let token: string | undefined;
let client: AgwpClient | undefined;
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
    claims.forEach((claim, id) => claim.leaseEndsMs - nowMs() < leaseMs / 2 && nowMs() >= claim.againMs && void beat(id, claim));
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
    if (told.held !== undefined) {
      keep(told.held);
    }
  }
}

function keep(held: Held): void {
  const claim = claims.get(held.id) ?? { held, leaseEndsMs: -Infinity, againMs: -Infinity };
  claims.set(held.id, Object.assign(claim, { held, leaseEndsMs: Math.max(claim.leaseEndsMs, held.leaseEndsMs) }));
}

function connect(): AgwpClient {
  // The client of the worker has judged whether the token may be sent there.
  return new AgwpClient(server, { caFile, token: token === undefined ? undefined : () => token ?? '', allowInsecureToken: true, triesMax: 1 });
}

// Each alone, which every server takes.
async function beat(id: number, claim: Kept): Promise<void> {
  claim.againMs = Infinity;
  const sentMs = nowMs();
  try {
    client ??= connect();
    await client.heartbeatJob(claim.held.jobId, claim.held.heartbeat, { requestTimeoutSeconds: leaseMs / 3000 });
    claim.leaseEndsMs = Math.max(claim.leaseEndsMs, sentMs + leaseMs);
    claim.againMs = sentMs;
    port.postMessage({ id, sentMs } satisfies Found);
  } catch (problem) {
    const leftMs = claim.leaseEndsMs - nowMs();
    if (problem instanceof LostClaim || leftMs <= 0) {
      const loss = problem instanceof LostClaim ? { whyLost: problem.message, reason: problem.reason } : { whyLost: RAN_OUT };
      port.postMessage({ id, ...loss } satisfies Found);
      return;
    }
    claim.againMs = nowMs() + againInMs(leaseMs, leftMs, problem);
  }
}
