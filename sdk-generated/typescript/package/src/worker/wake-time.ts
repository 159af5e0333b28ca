import { types } from 'node:util';

const SECONDS_MAX = 3_650 * 86_400;
/** Hides the error of binary fractions, by which 2.007 * 1000 exceeds 2007. */
const SIGNIFICANT_DIGITS = 15;

/** @internal When a sleep ends, or a wait for a signal times out. */
export type WakeTime = { durationMilliseconds: number } | { until: Date };

/** @internal Rounds up to milliseconds. A negative duration is 0. */
export function wakeAfter(field: string, seconds: number): WakeTime {
  if (typeof seconds !== 'number' || !(seconds <= SECONDS_MAX)) {
    throw new RangeError(`${field} must be a number of at most ${SECONDS_MAX} (3,650 days), got ${seconds}`);
  }
  return { durationMilliseconds: Math.max(0, Math.ceil(Number((seconds * 1000).toPrecision(SIGNIFICANT_DIGITS)))) };
}

/** @internal */
export function wakeAt(time: Date): WakeTime {
  if (!types.isDate(time) || !(time.getTime() - Date.now() <= SECONDS_MAX * 1000)) {
    throw new RangeError(`the wake time must be a Date at most 3,650 days from now, got ${time}`);
  }
  return { until: new Date(time) };
}
