import { AsyncResource } from 'node:async_hooks';
import { maskSecrets } from '../mask.js';
import { jsonViolation } from '../server-limits.js';
import { clipped, isOutcome, Outcome, UnstorableResult } from './outcome.js';
import { wordsOf } from './stack-trace.js';
import type { ClaimedJob, JobHandler } from './worker.js';

/** The errors that a retry would repeat, with the reason of the dead job. A name also identifies the error of the package's other module format. */
const TERMINAL_REASONS = new Map([
  ['UnstorableResult', 'invalid_result'],
  ['SignalTimeout', 'signal_timeout'],
  ['InvalidSignal', 'invalid_signal'],
]);

/**
 * Runs a handler, waits for its steps, and returns the outcome to report. Never rejects: an error ends the attempt, not the worker.
 *
 * @param onError receives the handler's error, or the error of a step that makes the job dead
 * @param mask removes secrets from the message of a failure
 */
export async function outcomeOf(
  handler: JobHandler,
  job: ClaimedJob,
  onError: (thrown: unknown) => void,
  mask: (text: string) => string = maskSecrets,
): Promise<Outcome> {
  let outcome: Outcome | undefined;
  let error: unknown;
  try {
    // The next job follows from this one, and must not see what this one has put into an AsyncLocalStorage.
    outcome = storable(await new AsyncResource('agwp-job').runInAsyncScope(() => handler(job))).mapMessage(mask);
  } catch (thrown) {
    error = thrown;
  }
  const invalidStep = await job.finishSteps();
  if (invalidStep !== undefined) {
    onError(invalidStep);
    return Outcome.dead(invalidStep.reason, clipped(mask(invalidStep.message)));
  }
  if (outcome !== undefined) {
    return outcome;
  }
  onError(error);
  const reason = error instanceof Error ? TERMINAL_REASONS.get(error.name) : undefined;
  return reason === undefined
    ? Outcome.retry('handler_failed', clipped(mask(wordsOf(error))))
    : Outcome.dead(reason, clipped(mask((error as Error).message)));
}

function storable(returned: unknown): Outcome {
  if (!isOutcome(returned)) {
    return Outcome.retry('no_outcome', `the handler returned no Outcome (${typeof returned})`);
  }
  const violation = returned.result === undefined ? undefined : jsonViolation('result', returned.result);
  if (violation !== undefined) {
    throw new UnstorableResult(`the result cannot be stored: ${violation}`);
  }
  return returned;
}
