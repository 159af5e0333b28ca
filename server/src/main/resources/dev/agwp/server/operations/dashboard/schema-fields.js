/** @import { Schema } from './schema.js' */
import { h, table } from './elements.js';
import { textOf } from './schema.js';

const COLUMNS = [{ label: 'Field', kind: 'field' }, 'Type', 'Required', { label: 'Details', kind: 'text wide' }];
/** The keywords that are listed with their value. */
const RULES = Object.entries({
  minLength: 'Minimum length',
  maxLength: 'Maximum length',
  pattern: 'Pattern',
  multipleOf: 'Multiple of',
  minItems: 'Minimum items',
  maxItems: 'Maximum items',
  minProperties: 'Minimum fields',
  maxProperties: 'Maximum fields',
  default: 'Default',
});
const CONDITIONS = ['not', 'if', 'contains', 'dependentRequired', 'dependentSchemas', 'propertyNames'];

/** @typedef {{ path: string, schema: Schema, isRequired?: boolean, options: string[] }} Place `options` names the enclosing options of choices */

/**
 * Lists the fields of a payload or a result, with a row for each nested field.
 *
 * @param {string} caption
 * @param {Schema} schema
 */
export function fieldsTable(caption, schema) {
  const rows = placesIn({ path: '', schema, options: [] }).map(({ path, schema: each, isRequired, options }) => [
    [path && h('code', {}, path), options.length > 0 && h('span', { class: 'muted' }, ` ${options.join(', ')}`)],
    typeOf(each),
    isRequired === undefined ? '' : isRequired ? 'Yes' : 'No',
    detailsOf(each),
  ]);
  return h('div', { class: 'fields' }, detailsOf(schema), table(caption, COLUMNS, rows, 'The contract declares no fields.'));
}

/**
 * @param {Place} parent
 * @returns {Place[]}
 */
function placesIn({ path, schema, options }) {
  const member = (/** @type {string} */ name) => (path ? `${path}.${name}` : name);
  /** @type {(place: Omit<Place, 'options'>, option?: string[]) => Place[]} */
  const withChildren = (place, option = []) => {
    const own = { ...place, options: [...options, ...option] };
    return [own, ...placesIn(own)];
  };
  const items = schema.child('items');
  const others = schema.child('additionalProperties') ?? schema.child('unevaluatedProperties');
  return [
    schema.fields.map((field) => withChildren({ ...field, path: member(field.name) })),
    [...schema.children('patternProperties')].map(([pattern, each]) => withChildren({ path: member(`/${pattern}/`), schema: each })),
    others && !others.isForbidden ? withChildren({ path: member('*'), schema: others }) : [],
    [...schema.children('prefixItems')].map(([index, each]) => withChildren({ path: `${path}[${index}]`, schema: each })),
    // The array's own row has the type of its items.
    items ? withChildren({ path: `${path}[]`, schema: items }).slice(detailsOf(items).length ? 0 : 1) : [],
    schema.choices.flatMap((choice) => choice.map((each, i) => withChildren({ path, schema: each }, [`option ${i + 1} of ${choice.length}`]))),
  ].flat(2);
}

/**
 * @param {Schema} schema
 * @returns {string}
 */
function typeOf(schema) {
  if (schema.isForbidden) {
    return 'not allowed';
  }
  const { format } = schema;
  const items = schema.child('items');
  const names = schema.types.map((type) => {
    if (type === 'array' && items && !items.isForbidden) {
      const inner = typeOf(items);
      return `array of ${inner.includes(' or ') ? `(${inner})` : inner}`;
    }
    return format && type !== 'null' ? `${type} (${format})` : type;
  });
  const known = names.length ? names : (schema.choices[0]?.map(typeOf) ?? [schema.values ? 'enum' : 'any']);
  return [...new Set([...known, ...(schema.isNullable ? ['null'] : [])])].join(' or ');
}

/** Returns the description and the rules, as paragraphs. @param {Schema} schema */
function detailsOf(schema) {
  const literal = (/** @type {unknown} */ value) => h('code', {}, JSON.stringify(value));
  const rules = [
    schema.first('deprecated') === true && 'Deprecated',
    schema.values && ['Allowed: ', schema.values.map((value, i) => [i > 0 && ', ', literal(value)])],
    ...schema.bounds.map(({ isLower, isExclusive, value }) => [
      isLower ? (isExclusive ? 'Greater than ' : 'At least ') : isExclusive ? 'Less than ' : 'At most ',
      literal(value),
    ]),
    ...RULES.flatMap(([keyword, label]) =>
      schema.all(keyword).map((value) => [`${label} `, keyword === 'pattern' ? h('code', {}, value) : literal(value)]),
    ),
    schema.first('uniqueItems') === true && 'Unique items',
    CONDITIONS.some((keyword) => schema.first(keyword) !== undefined) && 'The document has further conditions',
  ].filter(Boolean);
  const description = textOf(schema.first('description'));
  const listed = rules.map((rule, i) => [i > 0 && ' · ', rule]);
  return [description && h('p', {}, description), rules.length > 0 && h('p', { class: 'muted' }, listed)].filter(Boolean);
}
