import type { PayloadSchema, Validated } from './job-type.js';
import { parseTime } from './rfc3339.js';

type Issue = NonNullable<Validated<unknown>['issues']>[number];
type Decoded<T> = Validated<T> | Promise<Validated<T>>;

/** The end of a message in which a validator, such as Valibot, ArkType or Zod 3, quotes the value. */
const QUOTED_VALUE = /\b(received|was|actual):? ["'`{[\d-].*?(\)?)$/is;
/** A shorter value is likely to occur in a message by chance. */
const MASKED_CHARS_MIN = 4;

/**
 * Decodes parsed JSON with a schema, and leaves the JSON unchanged. The result is a promise only if the schema is async.
 * The messages of its issues contain no values.
 */
export function decode<T>(schema: PayloadSchema<unknown, T> | undefined, json: unknown): Decoded<T> {
  if (schema === undefined) {
    return { value: copy(json, []) as T };
  }
  return andThen(validateEitherType(schema, json), (decoded) => {
    if (decoded.issues) {
      return { issues: Array.from(decoded.issues, (issue) => withoutValue(issue, json)) };
    }
    const path = roundedPath(json, decoded.value);
    return path === undefined ? decoded : { issues: [{ message: 'a number would round this integer; expected a schema for a bigint', path }] };
  });
}

/** JSON cannot distinguish a bigint from a number, or a Date from a string. If the schema rejects such a value, the other type is tried. */
function validateEitherType<T>(schema: PayloadSchema<unknown, T>, json: unknown): Decoded<T> {
  const validate = (paths: string[][]) => schema['~standard'].validate(copy(json, paths));
  return andThen(validate([]), (first) => {
    const paths = first.issues?.map(pathOf).filter((path) => otherType(valueAt(json, path)) !== undefined) ?? [];
    if (first.issues === undefined || paths.length === 0) {
      return first;
    }
    return andThen(validate(paths), (second) => {
      // The first try describes the value that was sent.
      const remaining = new Set(second.issues?.map((issue) => String(pathOf(issue))));
      const issues = first.issues.filter((issue) => remaining.has(String(pathOf(issue))));
      return issues.length > 0 ? { issues } : second;
    });
  });
}

/** Describes the problems of a value in a job's field, such as `payload`. */
export function describeIssues(field: string, issues: readonly Issue[]): string {
  return issues.map((issue) => `${[field, ...pathOf(issue)].join('.')}: ${issue.message}`).join('; ');
}

/** Unlike `instanceof Promise`, this works across realms, as under Jest. */
export function isPending<T>(decoded: Decoded<T>): decoded is Promise<Validated<T>> {
  return 'then' in decoded;
}

function andThen<T>(decoded: Decoded<T>, next: (validated: Validated<T>) => Decoded<T>): Decoded<T> {
  return isPending(decoded) ? decoded.then(next) : next(decoded);
}

function withoutValue(issue: Issue, json: unknown): Issue {
  const path = pathOf(issue);
  const value = valueAt(json, path);
  const text = ['string', 'number', 'bigint'].includes(typeof value) ? String(value) : '';
  const message = issue.message.replace(QUOTED_VALUE, '$1 ***$2');
  return { message: text.length < MASKED_CHARS_MIN ? message : message.replaceAll(text, '***'), path };
}

/** Returns the path of an integer that the schema has rounded, as `z.coerce.number()` does. */
function roundedPath(json: unknown, decoded: unknown): string[] | undefined {
  if (typeof json === 'bigint') {
    return decoded === Number(json) && otherType(json) === undefined ? [] : undefined;
  }
  if (typeof json !== 'object' || json === null || typeof decoded !== 'object' || decoded === null) {
    return undefined;
  }
  for (const [key, value] of Object.entries(json)) {
    const path = roundedPath(value, (decoded as Record<string, unknown>)[key]);
    if (path !== undefined) {
      return [key, ...path];
    }
  }
  return undefined;
}

function pathOf({ path = [] }: Issue): string[] {
  return Array.from(path, (segment) => String(typeof segment === 'object' ? segment.key : segment));
}

function valueAt(json: unknown, path: string[]): unknown {
  return path.reduce((value, key) => (value as Record<string, unknown> | undefined)?.[key], json);
}

/** Returns the value of another type that is written as the same JSON, if there is one. */
function otherType(value: unknown): unknown {
  if (typeof value === 'bigint') {
    return String(Number(value)) === String(value) ? Number(value) : undefined;
  }
  if (typeof value === 'string') {
    return parseTime(value);
  }
  return Number.isSafeInteger(value) ? BigInt(value as number) : undefined;
}

/** Copies JSON, with the other type at the given paths. */
function copy(json: unknown, paths: string[][]): unknown {
  if (typeof json !== 'object' || json === null) {
    return paths.length > 0 ? otherType(json) : json;
  }
  const byKey = new Map<string, string[][]>();
  for (const [key, ...rest] of paths) {
    byKey
      .set(key, byKey.get(key) ?? [])
      .get(key)
      ?.push(rest);
  }
  const entries = Object.entries(json).map(([key, value]) => [key, copy(value, byKey.get(key) ?? [])] as const);
  return Array.isArray(json) ? entries.map(([, item]) => item) : Object.fromEntries(entries);
}
