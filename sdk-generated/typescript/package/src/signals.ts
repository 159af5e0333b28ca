import type { PayloadSchema, Validated } from './job-type.js';
import { strictProblem } from './round-trip.js';
import { decodeResult, encodeResult, resultProblem } from './typed-result.js';

/** The job that receives a signal. Your own `requestId` makes sending idempotent across runs of your program. */
export type SignalTarget = ({ jobId: string } | { queue: string; uniqueKey: string }) & { requestId?: string };

/** No signal arrived before the timeout. If the handler does not catch this error, the job is dead with the reason `signal_timeout`. */
export class SignalTimeout extends Error {
  override readonly name = 'SignalTimeout';
}

/** The value of a signal does not decode. If the handler does not catch this error, the job is dead with the reason `invalid_signal`. */
export class InvalidSignal extends Error {
  override readonly name = 'InvalidSignal';
}

/** @internal Returns the stored form of a value. Throws TypeError if a handler with the same schema would not receive the value as sent. */
export async function encodeSignal(name: string, value: unknown, schema?: PayloadSchema<unknown>): Promise<Record<string, unknown> | undefined> {
  const encoded = encodeResult(value);
  const problem = schema === undefined ? strictProblem('value', undefined, value) : await resultProblem(schema, encoded, 'value');
  if (problem !== undefined) {
    throw new TypeError(`the signal ${name} would not arrive as sent: ${problem}`);
  }
  return encoded;
}

/** @internal Decodes the stored form of a value. */
export async function decodeSignal(schema: PayloadSchema<unknown>, stored: Record<string, unknown> = {}): Promise<Validated<unknown>> {
  const decoded = await decodeResult(schema, stored);
  // The server stores an omitted value as an empty object.
  const omitted = decoded.issues && Object.keys(stored).length === 0 ? await decodeResult(schema, undefined) : decoded;
  return omitted.issues ? decoded : omitted;
}
