import { decode, describeIssues, isPending } from './decode.js';
import type { PayloadSchema, Validated } from './job-type.js';
import { parseJson, writeJson } from './json.js';
import { warn } from './warnings.js';

type Schema = PayloadSchema<unknown, unknown> | undefined;

/**
 * Returns a check for the values in one field of a queue's jobs, such as `payload`. For a value that would not arrive as sent, the check throws a
 * TypeError if it is strict, and otherwise warns once.
 */
export function roundTripCheck(field: string, queue: string, schema: Schema, strict: boolean): (sent: unknown) => void {
  let warned = false;
  const report = (found: string | undefined): void => {
    if (found === undefined || warned) {
      return;
    }
    const problem = `the ${field} for queue ${queue} would not arrive as sent: ${found}`;
    if (strict) {
      throw new TypeError(problem);
    }
    warned = true;
    warn(`${problem}; a strict job type would reject it`);
  };
  return (sent) => {
    const found = warned ? undefined : problemOf(field, schema, strict, sent);
    if (found instanceof Promise) {
      found.then(report, () => {});
    } else {
      report(found);
    }
  };
}

/** Returns how the value would change on its way through JSON and the schema, or undefined if it would not. */
export function strictProblem(field: string, schema: Schema, sent: unknown): string | undefined {
  return problemOf(field, schema, true, sent) as string | undefined;
}

/** Returns a promise only if the check is not strict, because a warning can wait for an async schema. */
function problemOf(field: string, schema: Schema, strict: boolean, sent: unknown): string | undefined | Promise<string | undefined> {
  try {
    // Inside an object, because undefined alone is not JSON.
    const json = (parseJson(writeJson({ [field]: sent })) as Record<string, unknown>)[field];
    const changed = difference(sent, json, field);
    // A schema may have side effects, so it runs in the producer only if it must.
    const decoding = strict || changed !== undefined ? decode(schema, json) : undefined;
    if (!strict && decoding !== undefined && isPending(decoding)) {
      return Promise.resolve(decoding).then((later) => (later.issues ? changed : difference(sent, later.value, field)));
    }
    const decoded = decoding && unlessPending(decoding);
    if (decoded?.issues) {
      return changed ?? describeIssues(field, decoded.issues);
    }
    if (changed === undefined || decoded === undefined || schema === undefined) {
      return changed;
    }
    // The schema may restore what was sent, or transform both forms to the same output.
    const remaining = difference(sent, decoded.value, field);
    const intended = remaining === undefined ? undefined : unlessPending(schema['~standard'].validate(sent));
    return intended !== undefined && !intended.issues && difference(intended.value, decoded.value, field) === undefined ? undefined : remaining;
  } catch (error) {
    return String(error);
  }
}

/** A request is built synchronously, so it cannot wait for an async schema. */
function unlessPending(decoded: Validated<unknown> | Promise<Validated<unknown>>): Validated<unknown> | undefined {
  if (isPending(decoded)) {
    decoded.catch(() => {});
    return undefined;
  }
  return decoded;
}

/** Returns a path and what happens there. Fields that only `received` has are defaults. A value may be secret, so none is named. */
export function difference(sent: unknown, received: unknown, path: string): string | undefined {
  if (sent === received) {
    return undefined;
  }
  if (typeName(sent) !== typeName(received)) {
    return `${path} would arrive as ${typeName(received)} instead of ${typeName(sent)}`;
  }
  if (typeof sent !== 'object' || sent === null || contentOf(sent) !== contentOf(received as object)) {
    return `${path} would arrive with another value`;
  }
  for (const [key, value] of Object.entries(sent)) {
    const found = difference(value, (received as Record<string, unknown>)[key], Array.isArray(sent) ? `${path}[${key}]` : `${path}.${key}`);
    if (found !== undefined) {
      return found;
    }
  }
  return undefined;
}

function typeName(value: unknown): string {
  if (typeof value !== 'object' || value === null) {
    return value === null ? 'null' : typeof value;
  }
  return Object.getPrototypeOf(value)?.constructor?.name ?? 'Object';
}

/** What an object has besides its enumerable properties, such as the time of a Date. */
function contentOf(value: object): unknown {
  if (Array.isArray(value)) {
    return value.length;
  }
  return typeName(value) === 'Object' ? undefined : writeJson(Symbol.iterator in value ? [...(value as Iterable<unknown>)] : value);
}
