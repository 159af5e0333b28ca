import { Buffer } from 'node:buffer';
import { createHash } from 'node:crypto';
import type { LenientClient } from '../client.js';
import { AccessRefused, AgwpError, isPageOfProxy, LostClaim, mayPass } from '../errors.js';
import { writeJson } from '../json.js';
import type { ClaimNext } from '../models/ClaimNext.js';
import type { Job } from '../models/Job.js';
import type { JobCompletion } from '../models/JobCompletion.js';
import type { JobFailure } from '../models/JobFailure.js';
import { pause } from '../pause.js';
import type { Claim } from './claim.js';
import { clipped, Outcome } from './outcome.js';
import type { Completion, Failure } from './outcome.js';
import { Semaphore } from './semaphore.js';
import { CallsForMany, SharedCalls } from './shared.js';
import type { ReportTraits } from './shared.js';

const TRY_FOR_MS_MIN = 60_000;
const PAUSE_MS_MAX = 2_000;
const FREE_KEY_SECONDS = 5;
/** A report with more evidence than this makes no others wait for it. */
const SHARED_BYTES_MAX = 16 * 1024;
/** About the size of a batch entry without its variable parts. */
const ENTRY_BYTES = 200;
/** Bounds the requests for single jobs that follow a failed batch, each of which needs a connection. */
const CONCURRENT_FALLBACKS = 100;

/**
 * What came of a report. There is an `answer` only where one was heard that is no refusal; else what became of the report was found out by
 * reading the job.
 */
export interface Report {
  readonly result: 'taken' | 'lost' | 'unknown';
  readonly answer?: Job;
  /** What was reported in the place of an outcome that the server refused. */
  readonly instead?: Outcome;
}

/**
 * Tells the server how a claim ended. When no answer comes it looks the job up: the report may have been taken, and reporting it
 * again would then be refused; or it was not, and is sent again.
 */
export class Reports {
  readonly #completions: SharedCalls<JobCompletion>;
  readonly #failures: SharedCalls<JobFailure>;
  readonly #fallbacks = new Semaphore(CONCURRENT_FALLBACKS);

  /** @param signal ends the tries when the worker has no more time */
  constructor(
    private readonly client: LenientClient,
    private readonly leaseSeconds: number,
    private readonly signal: AbortSignal,
  ) {
    this.#completions = new SharedCalls(
      ({ jobId, completion }) => client.completeJob(jobId, completion, { signal }),
      (completions) => client.completeJobs({ completions, omitJobs: true }, { signal }),
      new CallsForMany(leaseSeconds),
      this.#fallbacks,
    );
    this.#failures = new SharedCalls(
      ({ jobId, failure }) => client.failJob(jobId, failure, { signal }),
      (failures) => client.failJobs({ failures }, { signal }),
      new CallsForMany(leaseSeconds),
      this.#fallbacks,
    );
  }

  /** @param claimNext what the worker is ready to do next; undefined for nothing */
  report(claim: Claim, outcome: Outcome, claimNext: ClaimNext | undefined): Promise<Report> {
    return this.#report(claim, outcome, claimNext).finally(() => claim.end());
  }

  async #report(claim: Claim, outcome: Outcome, claimNext: ClaimNext | undefined): Promise<Report> {
    const completion = outcome.completion();
    try {
      return await (completion === undefined
        ? this.#fail(claim, { ...outcome.failure(), claimNext })
        : this.#complete(claim, { ...completion, claimNext }));
    } catch (refused) {
      if (refused instanceof AccessRefused) {
        // It says nothing of the outcome: to report another one in its place would make a failure of a success.
        return { result: 'unknown' };
      }
      // The outcome itself was refused, for example a summary that is too long. Silence would leave the job to its lease.
      const instead = inPlaceOf(outcome, refused);
      return { ...(await this.#fail(claim, { ...instead.failure(), claimNext })), instead };
    }
  }

  /** Reports that the handler of a cancelled job has stopped. The server rejects the call, but frees a key that the queue has kept. */
  async freeKey(claim: Claim): Promise<void> {
    const options = { signal: this.signal, triesMax: 1, requestTimeoutSeconds: FREE_KEY_SECONDS };
    await this.client.releaseJob(claim.job.jobId, { worker: claim.label, fencingToken: claim.fencingToken }, options).catch(() => {});
  }

  async release(claim: Claim, delaySeconds: number | undefined): Promise<Report> {
    const request = { worker: claim.label, fencingToken: claim.fencingToken, delaySeconds };
    return this.#untilKnown(
      claim,
      () => this.client.releaseJob(claim.job.jobId, request, { signal: this.signal }),
      (now) => now.state === 'queued' && now.attempts === claim.job.attempts,
    ).finally(() => claim.end());
  }

  #complete(claim: Claim, completion: Completion): Promise<Report> {
    const request = { ...completion, worker: claim.label, fencingToken: claim.fencingToken };
    const jobId = claim.job.jobId;
    const call = { jobId, completion: request };
    const attestation = completion.attestation;
    const evidence = evidenceBytes(completion);
    const traits = traitsOf(claim, completion, evidence + bytesOf(completion.summary) + bytesOf(completion.logUrl));
    const digest = () => (attestation === undefined ? undefined : `sha256:${sha256(Buffer.from(attestation.body, 'base64'))}`);
    return this.#untilKnown(
      claim,
      () => (evidence > SHARED_BYTES_MAX ? this.client.completeJob(jobId, request, { signal: this.signal }) : this.#completions.send(call, traits)),
      (now) => now.state === 'succeeded' && isOfHolder(claim, now) && now.outcome === completion.outcome && now.attestationDigest === digest(),
    );
  }

  #fail(claim: Claim, failure: Failure): Promise<Report> {
    const request = { ...failure, worker: claim.label, fencingToken: claim.fencingToken };
    const traits = traitsOf(claim, failure, bytesOf(failure.reason) + bytesOf(failure.message));
    return this.#untilKnown(
      claim,
      () => this.#failures.send({ jobId: claim.job.jobId, failure: request }, traits),
      (now) => now.state !== 'claimed' && now.attempts === claim.job.attempts && now.lastError?.reason === failure.reason,
    );
  }

  async #untilKnown(claim: Claim, report: () => Promise<Job | undefined>, wasTaken: (now: Job) => boolean): Promise<Report> {
    const giveUpMs = performance.now() + Math.max(TRY_FOR_MS_MIN, this.leaseSeconds * 1000);
    while (true) {
      try {
        return { result: 'taken', answer: await report() };
      } catch (failed) {
        if (failed instanceof LostClaim) {
          // An earlier try may have been taken, and a server of 1.0.0 refuses the repeat.
          return { result: (await this.#lookUp(claim, wasTaken)) === true ? 'taken' : 'lost' };
        }
        if (!(failed instanceof AgwpError && (isPageOfProxy(failed) || mayPass(failed)))) {
          throw failed;
        }
        const taken = await this.#lookUp(claim, wasTaken);
        if (taken !== undefined) {
          return { result: taken ? 'taken' : 'lost' };
        }
        if (performance.now() > giveUpMs || !(await pause(failed.retryAfterMs + Math.random() * PAUSE_MS_MAX, this.signal))) {
          return { result: 'unknown' };
        }
      }
    }
  }

  /** True or false when the job tells; undefined when it is held as before or cannot be read. */
  async #lookUp(claim: Claim, wasTaken: (now: Job) => boolean): Promise<boolean | undefined> {
    let now: Job;
    try {
      now = await this.#fallbacks.run(() => this.client.getJob(claim.job.jobId, { signal: this.signal }));
    } catch (unreadable) {
      if (unreadable instanceof AgwpError) {
        return undefined;
      }
      throw unreadable;
    }
    return now.state === 'claimed' && isOfHolder(claim, now) ? undefined : wasTaken(now);
  }
}

function traitsOf(claim: Claim, { claimNext }: Completion | Failure, contentBytes: number): ReportTraits {
  const bytes = ENTRY_BYTES + claim.label.length + contentBytes + bytesOf(claimNext?.queues.join());
  return { bytes, claimsNext: claimNext !== undefined, isUrgent: claim.isLastAttempt };
}

function evidenceBytes({ attestation, result }: Completion): number {
  return (attestation?.body.length ?? 0) + (result === undefined ? 0 : bytesOf(writeJson(result)));
}

function bytesOf(text: unknown): number {
  return typeof text === 'string' ? Buffer.byteLength(text) : 0;
}

function isOfHolder(claim: Claim, now: Job): boolean {
  // A label holds no bar, so what follows the last one is the label.
  return now.attempts === claim.job.attempts && now.claimedBy !== undefined && now.claimedBy.endsWith(`|${claim.label}`);
}

function sha256(body: Uint8Array): string {
  return createHash('sha256').update(body).digest('hex');
}

function messageOf(refused: unknown): string {
  return refused instanceof Error ? refused.message : String(refused);
}

/** Returns the failure to report after the server has rejected an outcome. */
function inPlaceOf(outcome: Outcome, rejection: unknown): Outcome {
  if (rejection instanceof AgwpError && rejection.reason === 'contract_violation') {
    return Outcome.dead('invalid_result', clipped(`the server rejected the result: ${rejection.message}`));
  }
  const why = clipped(`the outcome was refused: ${messageOf(rejection)}`);
  // After a completion the work is done, and a retry would repeat it.
  const isFinal = outcome.completion() !== undefined || outcome.failure().terminal;
  return isFinal ? Outcome.dead('outcome_refused', why) : Outcome.retry('outcome_refused', why);
}
