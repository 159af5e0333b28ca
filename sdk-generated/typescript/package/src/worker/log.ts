import { Buffer } from 'node:buffer';
import type { LenientClient } from '../client.js';
import { askedMs, LostClaim, mayPass } from '../errors.js';
import { pause, settlesWithin } from '../pause.js';
import type { Claim } from './claim.js';

const HEAD_BYTES = 5 << 20;
const TAIL_BYTES = 5 << 20;
/** Encoded as Base64, a piece still fits the 1 MiB body limit that proxies commonly have. */
const PIECE_BYTES = 512 << 10;
const DELAY_MS = 500;
const FINAL_DELAY_MS = 50;
const FINAL_MS = 1_000;
const RETRY_MS = 1_000;
/** The flush and the upload of the end together fit in the 30 seconds that a closing worker waits. */
const FLUSH_MS = 20_000;
const STALL_MS = 5_000;
const END_BYTES = 32 << 10;

/** Consecutive bytes of the log, and the number of bytes that precede them. */
interface Piece {
  offset: number;
  bytes: Buffer;
}

/** A first-in, first-out queue of bytes in one buffer, so that many small writes cost no object each. */
class ByteQueue {
  #bytes = Buffer.alloc(0);
  #start = 0;
  #end = 0;

  get length(): number {
    return this.#end - this.#start;
  }

  push(data: Uint8Array): void {
    if (this.#end + data.length > this.#bytes.length) {
      const length = this.length;
      this.#bytes = Buffer.concat([this.#bytes.subarray(this.#start, this.#end)], 2 * (length + data.length));
      this.#start = 0;
      this.#end = length;
    }
    this.#bytes.set(data, this.#end);
    this.#end += data.length;
  }

  /** Removes and returns up to `count` bytes. */
  shift(count: number): Buffer {
    const start = this.#start;
    this.#start = Math.min(this.#end, start + count);
    return this.#bytes.subarray(start, this.#start);
  }
}

/** The output that awaits upload: the start of the log and the newest bytes. */
class LogBuffer {
  readonly #head = new ByteQueue();
  readonly #tail = new ByteQueue();
  readonly #end = new ByteQueue();
  #written = 0;

  get length(): number {
    return this.#head.length + this.#tail.length;
  }

  get written(): number {
    return this.#written;
  }

  add(data: Uint8Array): void {
    const room = Math.max(0, HEAD_BYTES - this.#written);
    this.#head.push(data.subarray(0, room));
    this.#tail.push(data.subarray(Math.max(room, data.length - TAIL_BYTES)));
    this.#tail.shift(Math.max(0, this.#tail.length - TAIL_BYTES));
    this.#end.push(data.subarray(-END_BYTES));
    this.#end.shift(Math.max(0, this.#end.length - END_BYTES));
    this.#written += data.length;
  }

  /** Removes the next piece and returns it. */
  take(): Piece {
    const [part, end] = this.#head.length > 0 ? [this.#head, Math.min(this.#written, HEAD_BYTES)] : [this.#tail, this.#written];
    return { offset: end - part.length, bytes: part.shift(PIECE_BYTES) };
  }

  /** Returns the last bytes of the log, even if they were taken before. */
  takeEnd(): Piece {
    return { offset: this.#written - this.#end.length, bytes: this.#end.shift(END_BYTES) };
  }
}

/** Buffers the output of one attempt and uploads it in the background. */
export class LogUploader {
  readonly #client: LenientClient;
  readonly #claim: Claim;
  #closed = false;
  readonly #stopped = new AbortController();
  #buffer = new LogBuffer();
  #uploaded = 0;
  #flushes = 0;
  /** Ends the delay before the current piece. */
  #delay: AbortController | undefined;
  /** The upload of the current piece. */
  #uploading: Promise<void> | undefined;

  constructor(client: LenientClient, claim: Claim) {
    this.#client = client;
    this.#claim = claim;
  }

  write(data: Uint8Array): void {
    if (!this.#closed && data.length > 0) {
      this.#buffer.add(data);
      this.#uploading ??= this.#upload();
    }
  }

  /** Uploads the output so far, and keeps the log open. Gives up if that stalls or takes too long. */
  async flush(): Promise<void> {
    const size = this.#buffer.written;
    const untilMs = performance.now() + this.#waitMs(FLUSH_MS);
    this.#flushes++;
    this.#delay?.abort();
    while (this.#uploading !== undefined && this.#uploaded < size) {
      if (!(await settlesWithin(Math.max(0, Math.min(STALL_MS, untilMs - performance.now())), this.#uploading))) {
        break;
      }
    }
    this.#flushes--;
  }

  /** Uploads the remaining output. If that stalls or takes too long, sends only the end, so that the log shows a gap and the final error. */
  async close(): Promise<void> {
    this.#closed = true;
    this.#delay?.abort();
    const untilMs = performance.now() + this.#waitMs(FLUSH_MS);
    while (this.#uploading !== undefined) {
      if (!(await settlesWithin(Math.max(0, Math.min(STALL_MS, untilMs - performance.now())), this.#uploading))) {
        return this.#skipToEnd();
      }
    }
    this.stop();
  }

  /** Discards the remaining output and all later output. */
  stop(): void {
    this.#closed = true;
    this.#delay?.abort();
    this.#stopped.abort();
    this.#buffer = new LogBuffer();
  }

  /** A slow upload must leave time to report the outcome before the timeout. */
  #waitMs(limitMs: number): number {
    return Math.max(0, Math.floor(Math.min(limitMs, this.#claim.untilTimeoutMs() / 2)));
  }

  async #skipToEnd(): Promise<void> {
    const [uploaded, end] = [this.#uploaded, this.#buffer.takeEnd()];
    const size = end.offset + end.bytes.length;
    this.stop();
    await this.#send(end, AbortSignal.timeout(this.#waitMs(STALL_MS)));
    const [missing, where] = this.#uploaded >= size ? [end.offset - uploaded, 'before'] : [size - uploaded, 'at'];
    if (missing > 0) {
      const { jobId } = this.#claim.job;
      process.emitWarning(
        `the log of job ${jobId} could not be uploaded in time, so up to ${missing} bytes ${where} its end are missing`,
        'AgwpWarning',
      );
    }
  }

  async #upload(): Promise<void> {
    if (this.#buffer.length < PIECE_BYTES && !this.#closed && this.#flushes === 0) {
      this.#delay = new AbortController();
      // The server rejects output after the timeout, so the last output is sent almost immediately.
      await pause(Math.min(DELAY_MS, Math.max(FINAL_DELAY_MS, this.#claim.untilTimeoutMs() - FINAL_MS)), this.#delay.signal);
    }
    await this.#send(this.#buffer.take(), this.#stopped.signal);
    this.#uploading = this.#buffer.length > 0 ? this.#upload() : undefined;
  }

  async #send({ offset, bytes }: Piece, signal: AbortSignal): Promise<void> {
    const { job, label, fencingToken } = this.#claim;
    const request = { worker: label, fencingToken, offset, data: bytes.toString('base64') };
    while (!signal.aborted) {
      try {
        await this.#client.appendJobLog(job.jobId, request, { signal });
        this.#uploaded = Math.max(this.#uploaded, offset + bytes.length);
        return;
      } catch (problem) {
        if (signal.aborted || mayPass(problem)) {
          await pause(Math.max(RETRY_MS, askedMs(problem)), signal);
          continue;
        }
        this.stop();
        if (!(problem instanceof LostClaim)) {
          process.emitWarning(`the server rejected the log of job ${job.jobId}, so further output is discarded: ${problem}`, 'AgwpWarning');
        }
        return;
      }
    }
  }
}
