import { MessageChannel, receiveMessageOnPort } from 'node:worker_threads';
import type { MessagePort, Worker as Thread } from 'node:worker_threads';
import { startThread } from '#thread';
import type { Connection } from '../client.js';
import type { HeartbeatJobRequest } from '../models/HeartbeatJobRequest.js';
import type { Claim } from './claim.js';

const TICKS_PER_LEASE = 24;
const TICK_MS_MAX = 1_000;
/** A thread that has failed is begun again after this time, which doubles: in a bundle it fails each time. */
const AGAIN_MS = 100;
const AGAIN_MS_MAX = 3_600_000;

/** What the thread is started with. */
export interface Start {
  readonly port: MessagePort;
  readonly server: string;
  readonly caFile: string | undefined;
  readonly leaseMs: number;
  readonly tickMs: number;
}

/** A claim as the thread knows it. All times are of the event loop's clock. */
export interface Held {
  readonly id: number;
  readonly jobId: string;
  readonly heartbeat: HeartbeatJobRequest;
  readonly leaseEndsMs: number;
}

/** To the thread: the event loop was alive at `nowMs`, which claims have ended since the last message, and how others stand. */
export interface Told {
  readonly nowMs: number;
  readonly token: string | undefined;
  readonly ended: readonly number[];
  readonly held: readonly Held[];
}

/** From the thread: a claim was kept by a heartbeat that was sent at `sentMs`, or is lost. */
export type Found = { readonly id: number } & ({ readonly sentMs: number } | { readonly whyLost: string; readonly reason?: string });

/**
 * A thread that sends the heartbeats while a handler blocks the event loop, and none otherwise. It begins with the first claim. Both sides
 * take their messages when they look, so none wakes the other, and a handler that is busy can ask whether its claim is lost.
 */
export class StandIn {
  readonly #held = new Map<Claim, Held>();
  readonly #claims = new Map<number, Claim>();
  readonly #ended: number[] = [];
  #unsent: Held[] | undefined;
  #lastId = 0;
  #failures = 0;
  #awaitsFirstClaim = true;
  #again: NodeJS.Timeout | undefined;
  #running: { thread: Thread; port: MessagePort; pulse: NodeJS.Timeout } | undefined;

  constructor(
    private readonly connection: Connection,
    private readonly leaseMs: number,
  ) {}

  /** Runs a function that creates claims, and sends them all to the thread before any handler can block the event loop. */
  inOneMessage<T>(create: () => T): T {
    const held: Held[] = [];
    this.#unsent = held;
    try {
      return create();
    } finally {
      this.#unsent = undefined;
      this.#tell(held);
    }
  }

  /** Says how a claim stands now. */
  keep(claim: Claim, leaseEndsMs: number): void {
    if (this.#awaitsFirstClaim) {
      this.#begin();
    }
    const held = { id: this.#held.get(claim)?.id ?? ++this.#lastId, jobId: claim.job.jobId, heartbeat: claim.heartbeat(), leaseEndsMs };
    this.#held.set(claim, held);
    this.#claims.set(held.id, claim);
    if (this.#unsent === undefined) {
      this.#tell([held]);
    } else {
      this.#unsent.push(held);
    }
  }

  forget(claim: Claim): void {
    const id = this.#held.get(claim)?.id;
    if (id !== undefined) {
      this.#held.delete(claim);
      this.#claims.delete(id);
      // With the next message, since each costs time. A heartbeat for a job that has ended is refused and does no harm.
      this.#ended.push(id);
    }
  }

  /** Tells the claims what the thread has found. */
  hear(): void {
    for (let next; (next = this.#running && receiveMessageOnPort(this.#running.port)); ) {
      const found = next.message as Found;
      if ('whyLost' in found) {
        this.#claims.get(found.id)?.lose(found.whyLost, found.reason);
      } else {
        this.#claims.get(found.id)?.renewed(found.sentMs);
      }
    }
  }

  close(): void {
    this.#awaitsFirstClaim = false;
    clearTimeout(this.#again);
    clearInterval(this.#running?.pulse);
    this.#running?.port.close();
    void this.#running?.thread.terminate();
    this.#running = undefined;
  }

  #tell(held: readonly Held[] = []): void {
    const ended = this.#ended.splice(0);
    this.#running?.port.postMessage({ nowMs: performance.now(), token: this.connection.bearer.latest(), ended, held } satisfies Told);
  }

  #begin(): void {
    this.#awaitsFirstClaim = false;
    const { server, caFile } = this.connection;
    const tickMs = Math.min(TICK_MS_MAX, this.leaseMs / TICKS_PER_LEASE);
    try {
      const { port1, port2 } = new MessageChannel();
      const workerData: Start = { port: port2, server, caFile, leaseMs: this.leaseMs, tickMs };
      // Without the options of this process, some of which, as --input-type, no thread takes.
      const thread = startThread({ workerData, transferList: [port2], execArgv: [] });
      thread.on('error', (failed) => this.#running?.thread === thread && this.#without(failed)).unref();
      const pulse = setInterval(() => {
        this.#tell();
        this.hear();
      }, tickMs);
      pulse.unref();
      this.#running = { thread, port: port1, pulse };
      this.#tell([...this.#held.values()]);
    } catch (failed) {
      this.#without(failed);
    }
  }

  #without(failed: unknown): void {
    this.close();
    // What it lacked may pass, as file descriptors do.
    this.#again = setTimeout(() => this.#begin(), Math.min(AGAIN_MS * 2 ** this.#failures, AGAIN_MS_MAX));
    this.#again.unref();
    if (this.#failures++ > 0) {
      return;
    }
    process.emitWarning(
      `no thread sends heartbeats while a handler blocks the event loop; allow threads, and keep @agwp/sdk out of a bundle (${String(failed)})`,
      'AgwpWarning',
    );
  }
}
