import { parseJson, writeJson } from './json.js';
import type { EnqueueJobRequest } from './models/EnqueueJobRequest.js';

const JSON_BYTES_MAX = 256 * 1024;
const DEPTH_MAX = 64;
const KEY_CHARS_MAX = 256;
const LABELS_MAX = 16;
const UTF8_BYTES_PER_UNIT_MAX = 3;
const UNSTORABLE = /[\0\p{Surrogate}]/u;
const IDENTIFIER = /^[A-Za-z0-9._:-]{1,128}$/;
const LABEL = /^[^,"\\\p{Cc}]{1,128}$/u;

/** Returns why the server would reject the JSON in a field, if it would. The message has the path, and never a value. */
export function jsonViolation(field: string, value: unknown, bytesMax = JSON_BYTES_MAX): string | undefined {
  let json: string;
  try {
    json = writeJson(value);
  } catch (error) {
    return `${field} is not JSON (${String(error)})`;
  }
  const bytes = json.length * UTF8_BYTES_PER_UNIT_MAX > bytesMax ? new TextEncoder().encode(json).length : 0;
  const problem = bytes > bytesMax ? ` has ${bytes} bytes of JSON, and the limit is ${bytesMax}` : violationWithin(parseJson(json), 1);
  return problem && field + problem;
}

/** Returns why the server would reject a string, if it would. */
export function textViolation(field: string, text: string, charsMax: number): string | undefined {
  return [...text].length > charsMax ? `${field} is longer than ${charsMax} characters` : jsonViolation(field, text);
}

/** Returns a reason for which the server would reject a job type's request. The server checks more, such as the ranges of numbers. */
export function requestViolation({ payload, ...fields }: EnqueueJobRequest): string | undefined {
  const { uniqueKey, concurrencyKey, sequenceKey, requestId, labels = [] } = fields;
  for (const [field, key] of Object.entries({ uniqueKey, concurrencyKey, sequenceKey })) {
    if (key !== undefined && (key === '' || [...key].length > KEY_CHARS_MAX)) {
      return `${field} must be 1..${KEY_CHARS_MAX} characters`;
    }
  }
  if (requestId !== undefined && !IDENTIFIER.test(requestId)) {
    return 'requestId must be 1..128 characters of A-Z a-z 0-9 . _ : -';
  }
  if (labels.length > LABELS_MAX || !labels.every((label) => LABEL.test(label))) {
    return `labels must be at most ${LABELS_MAX} strings of 1..128 characters, without commas, double quotes, backslashes and control characters`;
  }
  return jsonViolation('payload', payload) ?? jsonViolation('request', fields, Infinity);
}

/** Returns the `maxAttempts` of a job if neither its request nor its queue sets them. */
export function defaultAttempts(sequenceKey: string | undefined, sequenceMode = 'wait'): number {
  return sequenceKey !== undefined && sequenceMode === 'wait' ? 14 : 5;
}

/** Returns the rest of the path, followed by the problem. */
function violationWithin(json: unknown, depth: number): string | undefined {
  if (typeof json !== 'object' || json === null) {
    return typeof json === 'string' && UNSTORABLE.test(json) ? ' contains U+0000 or an unpaired surrogate' : undefined;
  }
  if (depth > DEPTH_MAX) {
    return ` is nested deeper than ${DEPTH_MAX} levels`;
  }
  for (const [key, value] of Object.entries(json)) {
    if (UNSTORABLE.test(key)) {
      return ' has a key with U+0000 or an unpaired surrogate';
    }
    const problem = violationWithin(value, depth + 1);
    if (problem !== undefined) {
      return (Array.isArray(json) ? `[${key}]` : `.${key}`) + problem;
    }
  }
  return undefined;
}
