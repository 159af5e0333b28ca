// Builds a small value that fits a schema. Conditions such as `not` and `if`, and patterns with groups, are left to the user.
/** @import { Schema } from './schema.js' */
import { numberOf } from './schema.js';

/** A schema may demand more than a form can show. */
const ITEMS_MAX = 1_000;
const CHARS_MAX = 1_000;
const FORMATS = new Map([
  ['date-time', '2030-01-31T12:00:00Z'],
  ['date', '2030-01-31'],
  ['time', '12:00:00Z'],
  ['duration', 'PT1M30S'],
  ['decimal', '9.90'],
  ['byte', 'ZXhhbXBsZQ=='],
  ['uuid', '00000000-0000-4000-8000-000000000000'],
  ['email', 'name@example.com'],
  ['uri', 'https://example.com/'],
  ['hostname', 'example.com'],
  ['ipv4', '192.0.2.1'],
  ['ipv6', '2001:db8::1'],
]);
/** A character, an escape or a class, and its quantifier. */
const PATTERN_TERM = /(\[(?:\\.|[^\]\\])+\]|\\.|[^[\\()|*+?{])(?:([*+?])|\{(\d+)(,\d*)?\})?/gy;
const CHARACTERS = [...'a1A', ...Array.from({ length: 95 }, (_, i) => String.fromCharCode(32 + i))];

/** @typedef {{ itemsLeft: number }} Budget */

/** Returns the examples that the schema itself has. @param {Schema} schema */
const ownExamples = (schema) => [...schema.all('examples').filter(Array.isArray).flat(), ...schema.all('example')];

/**
 * @param {Schema} whole
 * @param {Budget} [budget]
 * @param {number} [index] the position in an array whose items must differ
 * @returns {unknown}
 */
export function exampleOf(whole, budget = { itemsLeft: ITEMS_MAX }, index = 0) {
  const schema = whole.withFirstOptions();
  const defaults = schema.all('default').filter((value) => value !== null);
  const known = [...new Set([...ownExamples(schema), ...defaults, ...(schema.values ?? [])])];
  if (index < known.length) {
    return known[index];
  }
  switch (schema.types.find((type) => type !== 'null') ?? schema.types[0]) {
    case 'object':
      return objectExample(schema, budget, index);
    case 'array':
      return arrayExample(schema, budget);
    case 'integer':
      return numberExample(schema, 1, index);
    case 'number':
      return numberExample(schema, undefined, index);
    case 'boolean':
      return index > 0;
    case 'null':
      return null;
    default:
      return stringExample(schema, index);
  }
}

/** Has the required fields, and the optional fields that have an example. @type {(schema: Schema, budget: Budget, index: number) => object} */
function objectExample(schema, budget, index) {
  const fields = schema.fields.filter((field) => !field.schema.isForbidden);
  const wanted = new Set(fields.filter((field) => field.isRequired));
  for (const field of fields) {
    if (wanted.size < schema.limit(ownExamples(field.schema).length ? 'maxProperties' : 'minProperties')) {
      wanted.add(field);
    }
  }
  return Object.fromEntries(fields.filter((field) => wanted.has(field)).map((field) => [field.name, exampleOf(field.schema, budget, index)]));
}

/** @type {(schema: Schema, budget: Budget) => unknown[]} */
function arrayExample(schema, budget) {
  const prefix = [...schema.children('prefixItems').values()];
  const items = schema.child('items') ?? schema.child('contains');
  const length = Math.min(Math.max(schema.limit('minItems'), prefix.length, 1), schema.limit('maxItems'));
  const example = [];
  for (let i = 0; i < length && budget.itemsLeft-- > 0; i++) {
    const item = prefix[i] ?? items;
    if (item ? !item.isForbidden : i < schema.limit('minItems')) {
      example.push(item ? exampleOf(item, budget, schema.first('uniqueItems') ? i : 0) : i);
    }
  }
  return example;
}

/** @type {(schema: Schema, unit: number | undefined, index: number) => unknown} */
function numberExample(schema, unit, index) {
  const step = numberOf(schema.first('multipleOf')) || unit;
  const rounded = (/** @type {number} */ value) => Number(value.toPrecision(15));
  const { bounds } = schema;
  const fits = (/** @type {number} */ value) =>
    [step, unit].every((factor) => !factor || Number.isInteger(rounded(value / factor))) &&
    bounds.every((bound) => (value === numberOf(bound.value) ? !bound.isExclusive : value > numberOf(bound.value) === bound.isLower));
  const limits = bounds.map((bound) => numberOf(bound.value));
  const size = step ?? 1;
  const near = [0, ...limits].flatMap((limit) => [1, 2, 0, -1].map((steps) => rounded((Math.floor(limit / size) + steps + index) * size)));
  const middle = limits.reduce((sum, limit) => sum + limit, 0) / limits.length;
  const candidates = [1 + index, ...(index ? [] : bounds.map((bound) => bound.value)), ...near, middle];
  return candidates.find((value) => fits(numberOf(value))) ?? 1;
}

/** @type {(schema: Schema, index: number) => string} */
function stringExample(schema, index) {
  const shortest = Math.min(schema.limit('minLength'), CHARS_MAX);
  const suffix = index ? String(index + 1) : '';
  const plain = 'example'.padEnd(shortest, 'x').slice(0, Math.max(0, schema.limit('maxLength') - suffix.length)) + suffix;
  return FORMATS.get(schema.format) ?? patternExample(schema.first('pattern'), shortest) ?? plain;
}

/**
 * Returns a match for a pattern without groups or alternatives. Only single terms are run, because a browser's matcher can take exponential time.
 *
 * @param {string | undefined} pattern
 * @param {number} shortest
 */
function patternExample(pattern, shortest) {
  const body = pattern?.replace(/^\^|(?<!\\)\$$/g, '') ?? '';
  const matches = [...body.matchAll(PATTERN_TERM)];
  if (!body || matches.map(([term]) => term).join('') !== body) {
    return undefined;
  }
  const terms = matches.map(([, atom, sign, from = '1', to]) => ({
    character: characterFor(atom),
    least: sign === '*' || sign === '?' ? 0 : Number(from),
    most: sign === '*' || sign === '+' || to === ',' ? Infinity : Number(to?.slice(1) ?? from),
  }));
  const length = terms.reduce((sum, term) => sum + term.least, 0);
  if (length > CHARS_MAX || terms.some((term) => term.character === undefined)) {
    return undefined;
  }
  let missing = Math.max(0, shortest - length);
  const parts = terms.map(({ character = '', least, most }) => {
    const extra = Math.max(0, Math.min(missing, most - least));
    missing -= extra;
    return character.repeat(least + extra);
  });
  return parts.join('');
}

/** @param {string} atom */
function characterFor(atom) {
  try {
    const expression = new RegExp(`^${atom}$`);
    return [...CHARACTERS, ...atom].find((character) => expression.test(character));
  } catch {
    // The server's syntax differs from the browser's in rare cases.
    return undefined;
  }
}
