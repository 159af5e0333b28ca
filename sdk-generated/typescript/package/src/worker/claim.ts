import { AgwpError, askedMs, LostClaim } from '../errors.js';
import type { HeartbeatJobRequest } from '../models/HeartbeatJobRequest.js';
import type { Job } from '../models/Job.js';
import type { Heartbeats } from './heartbeats.js';
import { LogUploader } from './log.js';
import { WaitingForChildren } from './steps.js';

const AGAIN_MS_MIN = 200;
/** A timer with a longer delay fires immediately. */
const TIMER_MS_MAX = 2 ** 31 - 1;
export const RAN_OUT = 'its lease expired while the server was unreachable';

/** When a heartbeat that did not get through is sent again. A server that asks for time gets half of what is left at most. */
export function againInMs(leaseMs: number, leftMs: number, problem: unknown): number {
  return Math.min(leftMs, Math.max(AGAIN_MS_MIN, leaseMs / 10, Math.min(askedMs(problem), leftMs / 2)));
}

/**
 * One claim from when it was given until it is ended or lost. Heartbeats at a third of the lease; when the server cannot be reached
 * the claim is kept until its lease has run out by this machine's own monotonic clock, since until then nobody else gets the job.
 */
export class Claim {
  /** Called when the claim is lost before its report. */
  onLost: (() => void) | undefined;
  /** Called when the claim is lost, released or reported. */
  onEnd: (() => void) | undefined;
  /** Whether the handler has the signal. Nothing shows whether it has then seen the abort, for example through `AbortSignal.any`. */
  signalWasRead = false;
  readonly #heartbeats: Heartbeats;
  readonly #leaseMs: number;
  readonly #stop = new AbortController();
  #state: 'held' | 'ending' | 'ended' | 'lost' = 'held';
  #whyLost = '';
  #wasCancelled = false;
  #isReleased = false;
  #mayBeReleased = false;
  #deferredLoss: { why: string; reason: string } | undefined;
  readonly #deadlineMs: number;
  #timeout: NodeJS.Timeout | undefined;
  #log: LogUploader | undefined;
  #leaseEndsMs: number;
  #dueMs = 0;
  #next: NodeJS.Timeout | undefined;
  #percent: number | undefined;
  #message: string | undefined;

  /** @param atOnce when the claim may be older than its answer, because that came late */
  constructor(
    heartbeats: Heartbeats,
    readonly job: Job,
    readonly label: string,
    atOnce: boolean,
  ) {
    this.#heartbeats = heartbeats;
    this.#leaseMs = heartbeats.leaseSeconds * 1000;
    this.#leaseEndsMs = performance.now() + this.#leaseMs;
    this.#deadlineMs = performance.now() + (job.timeoutSeconds || Infinity) * 1000;
    this.#schedule(atOnce ? 0 : this.#leaseMs / 3);
    this.#tellStandIn();
    if (job.timeoutSeconds) {
      this.#watchTimeout();
    }
  }

  /** The number of this claim: a later claim of the job, though by a worker of the same label, has a larger one. */
  get fencingToken(): number | bigint {
    return this.job.attempts;
  }

  get isLastAttempt(): boolean {
    return (this.job.attemptsUsed ?? this.job.attempts) >= this.job.maxAttempts;
  }

  /** Aborted when the handler is to stop. */
  get signal(): AbortSignal {
    return this.#stop.signal;
  }

  get isLost(): boolean {
    this.#heartbeats.standIn.hear();
    // No timer fires while a handler blocks the event loop.
    if (this.untilTimeoutMs() <= 0) {
      this.lose(`its timeout of ${this.job.timeoutSeconds} s expired`);
    }
    return this.#state === 'lost';
  }

  get isHeld(): boolean {
    return !this.isLost && this.#state === 'held';
  }

  /** Whether the server has released the claim, so that the job waits in a step. `isLost` is then true too. */
  get isReleased(): boolean {
    return this.#isReleased;
  }

  /** Precedes a request that may release the claim. Until `endWait`, a rejected heartbeat does not prove a loss. */
  beginWait(): void {
    this.#mayBeReleased = true;
  }

  endWait(released: boolean): void {
    const loss = this.#deferredLoss;
    this.#mayBeReleased = false;
    this.#deferredLoss = undefined;
    if (released && this.#state === 'held') {
      this.#isReleased = true;
      this.#state = 'lost';
      this.end();
      this.#stop.abort(new WaitingForChildren());
    } else if (loss !== undefined) {
      this.lose(loss.why, loss.reason);
    }
  }

  /** For a handler that asks, and may have blocked the event loop with no thread to stand in: then no timer has looked at the lease. */
  checkLease(): void {
    if (this.#leftMs() <= 0) {
      this.lose('its lease ran out');
    }
  }

  get whyLost(): string {
    return this.#whyLost;
  }

  get wasCancelled(): boolean {
    return this.#wasCancelled;
  }

  /** Infinity if the job has no timeout. */
  untilTimeoutMs(): number {
    return this.#deadlineMs - performance.now();
  }

  writeLog(data: Uint8Array): void {
    if (this.#state === 'held') {
      this.#log ??= new LogUploader(this.#heartbeats.client, this);
      this.#log.write(data);
    }
  }

  /** Undefined if the handler wrote nothing. */
  get log(): LogUploader | undefined {
    return this.#log;
  }

  progress(percent: number, message: string | undefined): void {
    // A handler that computes may say the same very often.
    if (percent !== this.#percent || (message ?? this.#message) !== this.#message) {
      this.#percent = percent;
      this.#message = message ?? this.#message;
      this.#tellStandIn();
    }
  }

  /** Stops the handler of a claim that is still held. */
  cancel(why: string): void {
    this.#stop.abort(new Error(why));
  }

  /**
   * Says that the outcome is about to be reported. False when the claim was lost before: nothing is to be reported then. From now on the
   * answer to the report tells whether it is lost; heartbeats only keep it until `end()`.
   */
  beginEnd(): boolean {
    if (this.isLost) {
      return false;
    }
    this.#state = 'ending';
    return true;
  }

  /** Ends the heartbeats: what became of the report is known, or will not be. */
  end(): void {
    this.#state = this.#state === 'lost' ? 'lost' : 'ended';
    clearTimeout(this.#next);
    clearTimeout(this.#timeout);
    this.#log?.stop();
    this.#heartbeats.forget(this);
    this.onEnd?.();
  }

  /** When the next heartbeat is to be sent. */
  get dueMs(): number {
    return this.#dueMs;
  }

  /** How long a heartbeat may take that is sent now, so that it can be sent again before the lease runs out. */
  mayTakeMs(): number {
    return Math.max(AGAIN_MS_MIN, Math.min(this.#leaseMs / 3, this.#leftMs()));
  }

  heartbeat(): HeartbeatJobRequest {
    return {
      worker: this.label,
      fencingToken: this.fencingToken,
      leaseSeconds: this.#heartbeats.leaseSeconds,
      progress: this.#percent,
      statusMessage: this.#message,
      omitPayload: true,
    };
  }

  /** Sends a heartbeat for this claim alone. */
  async beat(): Promise<void> {
    const sentMs = performance.now();
    const options = { triesMax: 1, requestTimeoutSeconds: this.mayTakeMs() / 1000 };
    await this.#heartbeats.client.heartbeatJob(this.job.jobId, this.heartbeat(), options).then(
      () => this.told(sentMs, undefined),
      (problem: unknown) => this.told(sentMs, problem),
    );
  }

  /** Hears what came of a heartbeat. @param problem undefined when the claim was kept */
  told(sentMs: number, problem: unknown): void {
    if (problem === undefined) {
      this.renewed(sentMs);
      this.#tellStandIn();
      this.#schedule(this.#leaseMs / 3 - (performance.now() - sentMs));
      return;
    }
    const leftMs = this.#leftMs();
    if (problem instanceof LostClaim) {
      this.lose(problem.message, problem.reason);
    } else if (leftMs > 0) {
      this.#schedule(againInMs(this.#leaseMs, leftMs, problem));
      if (this.#isKept && problem instanceof AgwpError) {
        this.#heartbeats.failed(this, problem);
      }
    } else {
      this.lose(RAN_OUT);
    }
  }

  renewed(sentMs: number): void {
    // From before the call: the server's lease began later, so this one ends first.
    this.#leaseEndsMs = Math.max(this.#leaseEndsMs, sentMs + this.#leaseMs);
  }

  lose(why: string, reason?: string): void {
    // A heartbeat that was under way when the claim ended finds it ended: that is no loss.
    if (this.#state !== 'held') {
      return;
    }
    // Only a rejection by the server has a reason.
    if (this.#mayBeReleased && reason !== undefined) {
      this.#deferredLoss = { why, reason };
      return;
    }
    this.#state = 'lost';
    this.#whyLost = why;
    this.#wasCancelled = reason === 'job_cancelled';
    this.end();
    this.#stop.abort(new Error(`the claim is lost: ${why}`));
    this.onLost?.();
  }

  #watchTimeout(): void {
    const check = () => !this.isLost && this.#state === 'held' && this.#watchTimeout();
    this.#timeout = setTimeout(check, Math.max(0, Math.min(this.untilTimeoutMs(), TIMER_MS_MAX)));
  }

  #leftMs(): number {
    this.#heartbeats.standIn.hear();
    return this.#leaseEndsMs - performance.now();
  }

  get #isKept(): boolean {
    return this.#state === 'held' || this.#state === 'ending';
  }

  #tellStandIn(): void {
    if (this.#isKept) {
      this.#heartbeats.standIn.keep(this, this.#leaseEndsMs);
    }
  }

  #schedule(ms: number): void {
    if (this.#isKept) {
      // It may have gone with the heartbeat of another claim, before its own time came.
      clearTimeout(this.#next);
      this.#dueMs = performance.now() + ms;
      this.#next = this.#heartbeats.sendIn(ms, this);
    }
  }
}
