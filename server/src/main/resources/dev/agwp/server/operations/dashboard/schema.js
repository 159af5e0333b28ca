// Reads the JSON Schemas of a contract. The server has checked that each reference is local and not recursive.

/** @typedef {Record<string, any>} Json an object of an OpenAPI document */

/** Returns the names in a JSON pointer. @param {string} pointer */
export const namesIn = (pointer) =>
  pointer
    .split('/')
    .slice(1)
    .map((name) => name.replaceAll('~1', '/').replaceAll('~0', '~'));

/**
 * Returns the object that a local `$ref` names.
 *
 * @param {Json} document
 * @param {string} reference
 * @returns {Json | undefined}
 */
export const targetOf = (document, reference) => namesIn(decoded(reference)).reduce((node, name) => node?.[name], document);

/** The server also accepts a reference with an unescaped percent sign. @param {string} reference */
function decoded(reference) {
  try {
    return decodeURIComponent(reference);
  } catch {
    return reference;
  }
}

/** `parse` keeps a number that JavaScript would round as raw JSON. This function rounds it. @param {any} value */
export const numberOf = (value) => Number(value?.rawJSON ?? value);

/** Returns an annotation such as `description`, unless it is not a string. @param {unknown} value */
export const textOf = (value) => (typeof value === 'string' ? value : '');

/** @type {<T>(lists: T[][], key: (item: T) => string) => T[] | undefined} */
const intersection = (lists, key) =>
  lists.length === 0
    ? undefined
    : lists.reduce((common, list) => {
        const keys = new Set(list.map(key));
        return common.filter((item) => keys.has(key(item)));
      });

/** All the subschemas that apply to one value, with `$ref` and `allOf` expanded. */
export class Schema {
  /** @type {Json[]} */
  #parts = [];
  /** The options of each `oneOf` and `anyOf`. @type {Json[][]} */
  #choices = [];
  #document;
  /** Whether `nullable` or an option allows null. */
  isNullable = false;
  /** Whether a subschema is `false`. */
  isForbidden = false;

  /**
   * @param {Json} document
   * @param {(Json | boolean | undefined)[]} subschemas
   */
  constructor(document, subschemas) {
    this.#document = document;
    this.#add(subschemas);
  }

  /** @param {(Json | boolean | undefined)[]} subschemas */
  #add(subschemas) {
    for (const part of subschemas) {
      this.isForbidden ||= part === false;
      if (!part || part === true) {
        continue;
      }
      this.#parts.push(part);
      this.isNullable ||= part.nullable === true;
      this.#add([part.$ref ? targetOf(this.#document, part.$ref) : undefined, ...(part.allOf ?? [])]);
      for (const options of /** @type {Json[][]} */ ([part.oneOf, part.anyOf].filter(Boolean))) {
        // Generators write an optional value as a choice between its schema and null.
        const values = options.filter((option) => option.type !== 'null');
        this.isNullable ||= values.length < options.length;
        if (values.length > 1) {
          this.#choices.push(values);
        } else {
          this.#add(values);
        }
      }
    }
  }

  /** Returns every value of a keyword, the outermost first. @param {string} keyword */
  all = (keyword) => this.#parts.map((part) => part[keyword]).filter((value) => value !== undefined);

  /** @param {string} keyword */
  first = (keyword) => this.all(keyword)[0];

  /** Returns the strictest value of a keyword such as `minLength` or `maxItems`. @param {string} keyword */
  limit(keyword) {
    const values = this.all(keyword).map(numberOf);
    return keyword.startsWith('min') ? Math.max(0, ...values) : Math.min(Infinity, ...values);
  }

  /** Returns the schema under a keyword such as `items`, if there is one. @param {string} keyword */
  child(keyword) {
    const subschemas = this.all(keyword);
    return subschemas.length ? new Schema(this.#document, subschemas) : undefined;
  }

  /**
   * Returns the schemas under a keyword such as `properties` or `prefixItems`, by name or index.
   *
   * @param {string} keyword
   * @returns {Map<string, Schema>}
   */
  children(keyword) {
    /** @type {Map<string, Json[]>} */
    const groups = new Map();
    for (const [name, subschema] of this.all(keyword).flatMap(Object.entries)) {
      groups.set(name, [...(groups.get(name) ?? []), subschema]);
    }
    return new Map([...groups].map(([name, subschemas]) => [name, new Schema(this.#document, subschemas)]));
  }

  /** The declared fields, and those that are only listed as required. */
  get fields() {
    const required = new Set(this.all('required').flat());
    const declared = this.children('properties');
    return [...new Set([...declared.keys(), ...required])].map((name) => ({
      name: String(name),
      schema: declared.get(name) ?? new Schema(this.#document, []),
      isRequired: required.has(name),
    }));
  }

  /** The allowed JSON types. Empty if the schema allows any. @returns {string[]} */
  get types() {
    const lists = this.all('type').map((type) => [type].flat());
    const common = intersection(lists, (type) => (type === 'integer' ? 'number' : type));
    if (common) {
      return common.map((type) => (type === 'number' && lists.some((list) => !list.includes(type)) ? 'integer' : type));
    }
    return this.first('properties') || this.first('required') ? ['object'] : this.first('items') ? ['array'] : [];
  }

  get format() {
    return textOf(this.first('format')) || (this.first('contentEncoding') === 'base64' ? 'byte' : '');
  }

  /** The values that `const` and `enum` allow, if the schema has either. @returns {unknown[] | undefined} */
  get values() {
    return intersection([...this.all('const').map((value) => [value]), ...this.all('enum')], (value) => JSON.stringify(value));
  }

  /** The limits of a number, in the notations of both OpenAPI 3.0 and 3.1. */
  get bounds() {
    return this.#parts.flatMap((part) =>
      [
        { isLower: true, value: part.minimum, isExclusive: part.exclusiveMinimum === true },
        { isLower: true, value: part.exclusiveMinimum, isExclusive: true },
        { isLower: false, value: part.maximum, isExclusive: part.exclusiveMaximum === true },
        { isLower: false, value: part.exclusiveMaximum, isExclusive: true },
      ].filter(({ value }) => value !== undefined && typeof value !== 'boolean'),
    );
  }

  /** The options of each `oneOf` and `anyOf`. @returns {Schema[][]} */
  get choices() {
    return this.#choices.map((options) => options.map((option) => new Schema(this.#document, [option])));
  }

  /** Returns this schema with the first option of each choice applied. @returns {Schema} */
  withFirstOptions() {
    const chosen = new Schema(this.#document, []);
    chosen.#parts = [...this.#parts];
    chosen.#choices = [...this.#choices];
    for (let options = chosen.#choices.shift(); options; options = chosen.#choices.shift()) {
      chosen.#add([options[0]]);
    }
    return chosen;
  }
}
