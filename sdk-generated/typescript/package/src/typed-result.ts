import { decode, describeIssues } from './decode.js';
import type { PayloadSchema, Validated } from './job-type.js';
import { parseJson, writeJson } from './json.js';
import { difference } from './round-trip.js';

/** The value from which each stored result was encoded. */
const ENCODED_FROM = new WeakMap<object, unknown>();

/**
 * Declares a payload or result type for the compiler only, as in `result: unchecked<string>()`. The type must be plain JSON, and not null. A result
 * cannot be an object such as `{ value: 1 }`, which is stored like the number 1.
 */
export function unchecked<T>(): PayloadSchema<T> {
  const validate = (value: unknown): Validated<T> =>
    value === null || value === undefined ? { issues: [{ message: 'missing' }] } : { value: value as T };
  return Object.assign({ '~standard': { validate } }, { isUnchecked: true });
}

/** @internal Returns the stored form of a value: an object as it is, another value as `{ value }`, and no result for null or undefined. */
export function encodeResult(value: unknown): Record<string, unknown> | undefined {
  // The JSON form decides: a Date, for example, is a string.
  const { result } = parseJson(writeJson({ result: value })) as { result?: unknown };
  if (result === undefined || result === null) {
    return undefined;
  }
  const stored = isWrappedWhenStored(result) ? { value: result } : { ...result };
  ENCODED_FROM.set(stored, value);
  return stored;
}

/** @internal Decodes the stored form of a result. */
export async function decodeResult<T>(schema: PayloadSchema<unknown, T>, stored: Record<string, unknown> | undefined): Promise<Validated<T>> {
  if (stored === undefined) {
    const absent = await decode(schema, undefined);
    const asNull = await decode(schema, null);
    return asNull.issues && !absent.issues && absent.value === undefined ? absent : asNull;
  }
  if (Object.keys(stored).length !== 1 || !isWrappedWhenStored(stored.value)) {
    return decode(schema, stored);
  }
  const whole = 'isUnchecked' in schema ? undefined : await decode(schema, stored);
  // A lenient schema accepts the wrapper by ignoring its member. One that describes the member keeps it, or requires it.
  const describesWhole = whole !== undefined && !whole.issues && ('value' in Object(whole.value) || (await decode(schema, {})).issues);
  return describesWhole ? whole : decode(schema, stored.value);
}

/** @internal Returns why `awaitResult` would not return what a handler returned, or undefined if it would. */
export async function resultProblem(
  schema: PayloadSchema<unknown>,
  result: Record<string, unknown> | undefined,
  field = 'result',
): Promise<string | undefined> {
  const decoded = await decodeResult(schema, result && (parseJson(writeJson(result)) as Record<string, unknown>));
  if (decoded.issues) {
    return describeIssues(field, decoded.issues);
  }
  // The argument of withResult is already in the stored form.
  if (result === undefined || !ENCODED_FROM.has(result)) {
    return undefined;
  }
  const sent = ENCODED_FROM.get(result);
  const changed = difference(sent, decoded.value, field);
  // The schema may transform both forms to the same output.
  const intended = changed === undefined ? undefined : await schema['~standard'].validate(sent);
  return intended !== undefined && !intended.issues && difference(intended.value, decoded.value, field) === undefined ? undefined : changed;
}

function isWrappedWhenStored(json: unknown): boolean {
  return json !== undefined && (typeof json !== 'object' || Array.isArray(json));
}
