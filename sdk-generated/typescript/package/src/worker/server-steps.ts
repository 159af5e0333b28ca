import { setMaxListeners } from 'node:events';
import type { CallOptions } from '../call.js';
import type { AgwpClient } from '../client.js';
import { AgwpError, IgnoredFieldsError, isPageOfProxy, LostClaim, mayPass } from '../errors.js';
import type { EnqueueJobRequest } from '../models/EnqueueJobRequest.js';
import type { FindStepResponse } from '../models/FindStepResponse.js';
import type { Job } from '../models/Job.js';
import type { SaveStepRequest } from '../models/SaveStepRequest.js';
import type { SaveStepResponse } from '../models/SaveStepResponse.js';
import { pause } from '../pause.js';
import type { Claim } from './claim.js';
import { lostClaim, WaitingForChildren } from './steps.js';
import type { StepStore, StoredStep } from './steps.js';
import type { WakeTime } from './wake-time.js';

const FIRST_PAUSE_MS = 100;
const PAUSE_MS_MAX = 2_000;

/** @internal Stores the steps of a claimed job on the server. Retries transient failures for as long as the claim lasts. */
export class ServerSteps implements StepStore {
  readonly #client: AgwpClient;
  readonly #claim: Claim;

  constructor(client: AgwpClient, claim: Claim) {
    this.#client = client;
    this.#claim = claim;
    // Each concurrent step adds a listener.
    setMaxListeners(0, claim.signal);
  }

  async find(name: string): Promise<StoredStep | undefined> {
    return (await this.#find(name, undefined)).step;
  }

  async save(name: string, value: { value: unknown }): Promise<StoredStep> {
    return (await this.#fenced(this.#save({ name, value }))).step;
  }

  async children(name: string, jobs: EnqueueJobRequest[]): Promise<Job[] | undefined> {
    if ((await this.#waitIn(() => this.#save({ name, jobs, wait: true }))) === undefined) {
      return undefined;
    }
    const children: Job[] = [];
    let pageToken: string | undefined;
    do {
      const page = await this.#find(name, pageToken);
      children.push(...page.children);
      pageToken = page.nextPageToken;
    } while (pageToken);
    return children;
  }

  wait(name: string, wake: WakeTime, signal: boolean): Promise<StoredStep | undefined> {
    const { job, label: worker, fencingToken } = this.#claim;
    const request = { worker, fencingToken, name, signal, ...wake };
    return this.#waitIn(() => this.#retrying((options) => this.#client.waitInStep(job.jobId, request, options)));
  }

  onLost(listener: () => void): void {
    this.#claim.onEnd = listener;
  }

  #find(name: string, pageToken: string | undefined): Promise<FindStepResponse> {
    const { job, label: worker, fencingToken } = this.#claim;
    return this.#fenced(this.#retrying((options) => this.#client.findStep(job.jobId, { worker, fencingToken, name, pageToken }, options)));
  }

  #save(fields: Omit<SaveStepRequest, 'worker' | 'fencingToken'>): Promise<SaveStepResponse> {
    const { job, label: worker, fencingToken } = this.#claim;
    return this.#retrying((options) => this.#client.saveStep(job.jobId, { worker, fencingToken, ...fields }, options));
  }

  /** Resolves with the step if the job need not wait, or with undefined if the name belongs to another kind of step. */
  async #waitIn(send: () => Promise<SaveStepResponse>): Promise<StoredStep | undefined> {
    try {
      return (await this.#fenced(this.#releasing(send))).step;
    } catch (error) {
      if (error instanceof AgwpError && error.fieldErrors.some(({ field }) => field === 'wait' || field === 'name')) {
        return undefined;
      }
      throw error;
    }
  }

  async #releasing(send: () => Promise<SaveStepResponse>): Promise<SaveStepResponse> {
    // The server rejects output after the release.
    await this.#claim.log?.flush();
    let released = false;
    this.#claim.beginWait();
    try {
      const response = await send();
      released = response.waiting;
      return response;
    } catch (error) {
      released = error instanceof IgnoredFieldsError && (error.result as SaveStepResponse).waiting;
      throw error;
    } finally {
      this.#claim.endWait(released);
    }
  }

  /** Resolves with the result of the call only if the claim is still held afterwards. */
  async #fenced<T>(call: Promise<T>): Promise<T> {
    try {
      const result = await call;
      this.#requireHeld();
      return result;
    } catch (error) {
      if (!(error instanceof LostClaim)) {
        throw error;
      }
      this.#claim.lose(error.message, error.reason);
      throw this.#claim.isReleased ? new WaitingForChildren() : error;
    }
  }

  async #retrying<T>(send: (options: CallOptions) => Promise<T>): Promise<T> {
    const { signal } = this.#claim;
    for (let pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, PAUSE_MS_MAX)) {
      this.#requireHeld();
      try {
        // A step that ends after the grace period of a shutdown is still worth one try.
        return await send({ triesMax: 1, signal: signal.aborted ? undefined : signal });
      } catch (error) {
        if (!(error instanceof AgwpError && (isPageOfProxy(error) || mayPass(error)))) {
          throw error;
        }
        if (!(await pause(error.retryAfterMs + (pauseMs * (1 + Math.random())) / 2, signal)) && this.#claim.isHeld) {
          // The worker is shutting down, and the handler stops early because of that.
          this.#claim.signalWasRead = true;
          throw error;
        }
      }
      this.#claim.checkLease();
    }
  }

  #requireHeld(): void {
    if (!this.#claim.isHeld) {
      throw this.#claim.isReleased ? new WaitingForChildren() : lostClaim(this.#claim.whyLost || 'its handler has returned');
    }
  }
}
