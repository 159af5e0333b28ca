// A string is matched whole, so that digits in it are left alone.
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/g;
const INTEGER = /^-?(?:0|[1-9]\d*)$/;
// 2^53 has 16 digits. The word boundary keeps digits inside a hexadecimal digest from selecting the slow path.
// A decimal with fewer digits survives a double too, unless its exponent is extreme.
const MAYBE_UNSAFE = /\b\d[\d.]{15}|[:,[]\s*-?\d[\d.]*[eE][+-]?\d{3}/;
/** The text of each parsed decimal that a number may have rounded, by its object or array and its key. */
const LITERALS = new WeakMap<object, Map<string, string>>();

/**
 * Reads JSON as `JSON.parse` does, except that an integer beyond ±(2^53 - 1) becomes a bigint instead of being rounded.
 *
 * @throws SyntaxError when the text is not JSON
 */
export function parseJson(text: string): unknown {
  if (!MAYBE_UNSAFE.test(text)) {
    return JSON.parse(text);
  }
  const mark = crypto.randomUUID();
  const marked = text.replace(STRING_OR_NUMBER, (token) => (mayBeRounded(token) ? `"${mark}${token}"` : token));
  return JSON.parse(marked, function (this: object, key, value: unknown) {
    if (key.startsWith(mark)) {
      throw new SyntaxError(`a name must be a string, got ${key.slice(mark.length)}`);
    }
    if (typeof value !== 'string' || !value.startsWith(mark)) {
      return value;
    }
    const literal = value.slice(mark.length);
    if (INTEGER.test(literal)) {
      return BigInt(literal);
    }
    LITERALS.set(this, (LITERALS.get(this) ?? new Map()).set(key, literal));
    return JSON.parse(literal);
  });
}

function mayBeRounded(token: string): boolean {
  return INTEGER.test(token) ? !Number.isSafeInteger(Number(token)) : !token.startsWith('"') && String(Number(token)) !== token;
}

/** @internal Returns a number or bigint in a result of `parseJson` as it was written, unless it has been changed since. */
export function exactNumber(holder: object, key: string, value: number | bigint): string {
  const literal = LITERALS.get(holder)?.get(key);
  return literal !== undefined && Number(literal) === value ? literal : String(value);
}

/**
 * Writes JSON as `JSON.stringify` does, except that a bigint is written as the number it is.
 *
 * @throws RangeError for a number that is not finite, which would be written as null: a fencing token of NaN would switch fencing off
 * @throws TypeError for what JSON has no form for and would be dropped (functions, symbols, maps, sets and promises), or that holds itself
 */
export function writeJson(value: unknown): string {
  let mark: string | undefined;
  const pathOf = (holder: object, key: string) => [...(keysTo(holder, value, new Set()) ?? []), key].join('.');
  const text = JSON.stringify(value, function (this: Record<string, unknown>, key, replaced: unknown) {
    // Not what was replaced: a toJSON that an application gave to bigints has made it a string by now.
    const original = this[key];
    if (typeof original === 'number' && !Number.isFinite(original)) {
      throw new RangeError(`${pathOf(this, key)} must be a finite number, got ${original}`);
    }
    if (typeof original === 'function' || typeof original === 'symbol') {
      throw new TypeError(`${pathOf(this, key)} must be a value that JSON has, got a ${typeof original}`);
    }
    if (original instanceof Map || original instanceof Set || original instanceof Promise) {
      throw new TypeError(`${pathOf(this, key)} must be a value that JSON has, got a ${original.constructor.name}, which would be written as {}`);
    }
    if (typeof original !== 'bigint') {
      return replaced;
    }
    mark ??= crypto.randomUUID();
    return `${mark}${original}`;
  });
  return mark === undefined ? text : text.replace(new RegExp(`"${mark}(-?\\d+)"`, 'g'), '$1');
}

/** Returns the keys that lead from a value to an object within it, or undefined if there are none. */
function keysTo(target: object, value: unknown, seen: Set<unknown>): string[] | undefined {
  if (value === target) {
    return [];
  }
  if (typeof value !== 'object' || value === null || seen.has(value)) {
    return undefined;
  }
  seen.add(value);
  for (const [key, member] of Object.entries(value)) {
    const keys = keysTo(target, member, seen);
    if (keys !== undefined) {
      return [key, ...keys];
    }
  }
  return undefined;
}
