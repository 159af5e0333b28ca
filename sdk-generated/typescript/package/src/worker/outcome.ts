import { Buffer } from 'node:buffer';
import { types } from 'node:util';
import { integer } from '../check.js';
import { parseJson, writeJson } from '../json.js';
import type { CompleteJobRequest } from '../models/CompleteJobRequest.js';
import type { FailJobRequest } from '../models/FailJobRequest.js';
import { encodeResult } from '../typed-result.js';

/** The longest summary or message the contract takes, in characters. */
export const TEXT_CHARS_MAX = 4096;

const POSTPONE_SECONDS_MAX = 2_592_000;

export type Completion = Omit<CompleteJobRequest, 'worker' | 'fencingToken'>;
export type Failure = Omit<FailJobRequest, 'worker' | 'fencingToken'>;

/** @internal Makes the job dead, because a retry would repeat work that is done. */
export class UnstorableResult extends TypeError {
  override readonly name = 'UnstorableResult';
}

/** An outcome that the handler of a job type with this result may return. `~result` exists only for the compiler. */
export type TypedOutcome<Returned> = Outcome & { readonly '~result'?: [Returned] };

/**
 * How an attempt ended: with a verdict (`passed`, `failed`), which completes the job, or without one (`retry`, `dead`), which fails the
 * attempt. `postpone` releases the job instead. Two that report the same are deeply equal.
 */
export class Outcome {
  // Not #private: whatever compares or prints objects would find all outcomes alike.
  private readonly completes: Completion | undefined;
  private readonly fails: Failure | undefined;
  /** @internal */
  declare readonly postponeSeconds?: number;

  private constructor(completion?: Completion, failure?: Failure) {
    this.completes = completion;
    this.fails = failure;
  }

  /** The validation ran to its end and found nothing wrong. @param summary for people, at most 4096 characters */
  static passed(summary?: string): Outcome {
    return new Outcome({ outcome: 'passed', summary });
  }

  /**
   * A passed outcome whose result is stored as if a typed handler had returned the value. Use it to add a summary or an attestation.
   *
   * @throws TypeError if JSON cannot represent the value. If the handler does not catch it, the job is dead with the reason `invalid_result`
   */
  static passedWith<Returned>(result: Returned, summary?: string): TypedOutcome<Returned> {
    let encoded: Record<string, unknown> | undefined;
    try {
      encoded = encodeResult(result);
    } catch (error) {
      throw new UnstorableResult(`the result cannot be stored: ${String(error)}`);
    }
    return encoded === undefined ? Outcome.passed(summary) : Outcome.passed(summary).withResult(encoded);
  }

  /** The validation ran to its end and found something wrong. @param summary for people, at most 4096 characters */
  static failed(summary?: string): Outcome {
    return new Outcome({ outcome: 'failed', summary });
  }

  /**
   * There is no verdict; try again.
   *
   * @param reason a word for programs, 1 to 256 characters
   * @param message a sentence for people, at most 4096 characters
   * @param delaySeconds before the next attempt, whole seconds 0..31536000; without it the server's backoff decides
   */
  static retry(reason: string, message?: string, delaySeconds?: number): Outcome {
    return new Outcome(undefined, { reason, message, retryDelaySeconds: delaySeconds });
  }

  /** There is no verdict and there never will be one: the job ends dead. The parameters as for `retry`. */
  static dead(reason: string, message?: string): Outcome {
    return new Outcome(undefined, { reason, message, terminal: true });
  }

  /**
   * Releases the job without using up an attempt. The listener receives `released`.
   *
   * @param delaySeconds until the job can be claimed again, whole seconds 0..2592000 (30 days)
   * @throws RangeError when the delay is out of its range
   */
  static postpone(delaySeconds: number): Outcome {
    return Object.assign(new Outcome(), { postponeSeconds: integer('delaySeconds', delaySeconds, 0, POSTPONE_SECONDS_MAX) });
  }

  /**
   * The same outcome with the evidence.
   *
   * @param mediaType for example `application/vnd.in-toto+json`
   * @param body 1 byte to 1 MiB; stored byte for byte
   * @throws TypeError when there is no verdict to attest, or the body is not bytes
   */
  withAttestation(mediaType: string, body: Uint8Array): this {
    if (!types.isUint8Array(body)) {
      throw new TypeError('the body of an attestation must be a Uint8Array');
    }
    return this.#with({ attestation: { mediaType, body: Buffer.from(body).toString('base64') } }) as this;
  }

  /** The same outcome with what was found, for programs: at most 256 KiB as JSON. @throws TypeError when there is no verdict */
  withResult(result: { [key: string]: unknown }): Outcome {
    return this.#with({ result });
  }

  /** The same outcome with where the log is, an http or https URL. @throws TypeError when there is no verdict */
  withLogUrl(logUrl: string): this {
    return this.#with({ logUrl }) as this;
  }

  /** `passed`, `failed`, or `none` without a verdict. */
  get verdict(): 'passed' | 'failed' | 'none' {
    return this.completes?.outcome ?? 'none';
  }

  /** What is said of it, for people; undefined when nothing is. */
  get text(): string | undefined {
    return this.completes === undefined ? this.fails?.message : this.completes.summary;
  }

  /** The word for programs of `retry` and `dead`; undefined with a verdict. */
  get reason(): string | undefined {
    return this.fails?.reason;
  }

  /** The result that `withResult` or a typed handler's return value has set. */
  get result(): { [key: string]: unknown } | undefined {
    return this.completes?.result;
  }

  /** The attestation that `withAttestation` has set. */
  get attestation(): { mediaType: string; body: Uint8Array } | undefined {
    const attestation = this.completes?.attestation;
    return attestation && { mediaType: attestation.mediaType, body: Buffer.from(attestation.body, 'base64') };
  }

  /** @internal */
  completion(): Completion | undefined {
    return this.completes;
  }

  /** @internal */
  failure(): Failure {
    return this.fails ?? {};
  }

  /** @internal Returns the outcome with the message of its failure transformed. */
  mapMessage(transform: (message: string) => string): Outcome {
    return typeof this.fails?.message === 'string' ? new Outcome(undefined, { ...this.fails, message: transform(this.fails.message) }) : this;
  }

  #with(more: Partial<Completion>): Outcome {
    if (this.completes === undefined) {
      throw new TypeError('only passed and failed carry a result, a log URL or an attestation');
    }
    return new Outcome({ ...this.completes, ...more });
  }
}

/** Returns the outcome with a copy of its result. @internal */
export function snapshot(outcome: Outcome): Outcome {
  return outcome.result === undefined ? outcome : outcome.withResult(parseJson(writeJson(outcome.result)) as Record<string, unknown>);
}

/** @internal */
export function isRetry(outcome: Outcome): boolean {
  return outcome.reason !== undefined && outcome.failure().terminal !== true;
}

/** At most as many characters as the contract takes, and no half of one. */
export function clipped(text: string): string {
  const cut = text.slice(0, TEXT_CHARS_MAX);
  return inCharacters(/[\uD800-\uDBFF]$/.test(cut) ? cut.slice(0, -1) : cut);
}

/** The server refuses U+0000 and half a surrogate pair. */
export function inCharacters(text: string): string {
  return text.replace(/[\0\p{Surrogate}]/gu, '\ufffd');
}

// One process can load both the CommonJS and the ES module, each with its own class.
const BRAND = Symbol.for('@agwp/sdk.Outcome');
Object.defineProperty(Outcome.prototype, BRAND, { value: true });

/** @internal */
export function isOutcome(value: unknown): value is Outcome {
  return typeof value === 'object' && value !== null && BRAND in value;
}
