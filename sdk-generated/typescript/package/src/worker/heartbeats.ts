import type { LenientClient } from '../client.js';
import type { AgwpError } from '../errors.js';
import type { Claim } from './claim.js';
import { CallsForMany, HeartbeatFallbacks } from './shared.js';
import { StandIn } from './stand-in.js';

const PER_CALL_MAX = 100;

/**
 * Sends the heartbeats of a worker's claims. One that is due takes along those that are due soon, in one call, and none ever waits for
 * another: a call for many that gets no answer, or is refused as a whole, is followed at once by one for each, unless the server has
 * asked for time. Claims beyond the limit of `HeartbeatFallbacks` are retried in a later batch.
 */
export class Heartbeats {
  readonly standIn: StandIn;
  readonly #waiting = new Set<Claim>();
  readonly #fallbacks = new HeartbeatFallbacks();
  readonly #aheadMs: number;
  readonly #callsForMany: CallsForMany;

  constructor(
    readonly client: LenientClient,
    readonly leaseSeconds: number,
    /** Is told of each that did not get through and will be sent again. */
    readonly failed: (claim: Claim, problem: AgwpError) => void,
  ) {
    // Half of the time between two heartbeats: once taken along, a claim stays in step with the others.
    this.#aheadMs = (leaseSeconds * 1000) / 6;
    this.#callsForMany = new CallsForMany(leaseSeconds);
    this.standIn = new StandIn(client.connection, leaseSeconds * 1000);
  }

  /** Sends the heartbeat of a claim after the time given, or earlier with another's. */
  sendIn(ms: number, claim: Claim): NodeJS.Timeout {
    this.#waiting.add(claim);
    return setTimeout(() => void this.#due(claim), Math.max(0, ms));
  }

  forget(claim: Claim): void {
    this.#waiting.delete(claim);
    this.standIn.forget(claim);
  }

  async #due(claim: Claim): Promise<void> {
    if (!this.#waiting.has(claim)) {
      return;
    }
    const soonMs = performance.now() + this.#aheadMs;
    const others = this.#callsForMany.areTried ? [...this.#waiting].filter((other) => other !== claim && other.dueMs <= soonMs) : [];
    const claims = [claim, ...others.slice(0, PER_CALL_MAX - 1)];
    claims.forEach((each) => this.#waiting.delete(each));
    if (claims.length === 1) {
      await claim.beat();
      return;
    }
    const sentMs = performance.now();
    // Half of what one alone may take, so that time is left to send each alone.
    const options = { triesMax: 1, requestTimeoutSeconds: Math.min(...claims.map((each) => each.mayTakeMs())) / 2000 };
    try {
      const heartbeats = claims.map((each) => ({ jobId: each.job.jobId, heartbeat: each.heartbeat() }));
      const { results } = await this.client.heartbeatJobs({ heartbeats }, options);
      claims.forEach((each, i) => each.told(sentMs, results[i]?.error));
    } catch (refused) {
      this.#callsForMany.refused(refused);
      for (const each of claims) {
        if (!this.#fallbacks.tryStart(refused, () => each.beat())) {
          each.told(sentMs, refused);
        }
      }
    }
  }
}
