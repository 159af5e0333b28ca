/** @import { Json } from './schema.js' */
import { get } from './api.js';
import { exampleOf } from './schema-example.js';
import { Schema, targetOf, textOf } from './schema.js';

/**
 * @typedef {object} JobType
 * @property {string} name empty for jobs without a type
 * @property {string} summary
 * @property {string} description
 * @property {Schema} payload
 * @property {Schema | undefined} result
 * @property {() => string} example a payload, as JSON
 */
/** @typedef {{ revision: number, principal: string, created_at: string, types: JobType[] }} Contract */

/** @type {Map<string, Contract | undefined>} */
const loaded = new Map();

/** Returns the contract that was last loaded for the queue. It may be out of date. @param {string} queue */
export const cachedContract = (queue) => loaded.get(queue);

/**
 * Returns the queue's current contract, or undefined if it has none. The same revision yields the same object.
 *
 * @param {string} queue
 * @returns {Promise<Contract | undefined>}
 */
export async function loadContract(queue) {
  const response = await get(`/v1/queues/${encodeURIComponent(queue)}/contract`).catch((error) => {
    if (error.code !== 'not_found') {
      throw error;
    }
  });
  if (response?.revision !== loaded.get(queue)?.revision) {
    loaded.set(queue, response && { ...response, types: typesOf(response.document) });
  }
  return loaded.get(queue);
}

/** @param {string} name */
export const typeLabel = (name) => name || 'No type';

/**
 * @param {Json} document
 * @returns {JobType[]}
 */
function typesOf(document) {
  /** @type {(node: Json | undefined) => Json | undefined} */
  const resolve = (node) => (node?.$ref ? { ...resolve(targetOf(document, node.$ref)), ...node } : node);
  const contentOf = (/** @type {Json | undefined} */ message) => resolve(message)?.content?.['application/json'];
  return Object.entries(document.paths ?? {}).flatMap(([path, reference]) => {
    const item = path.startsWith('/') ? resolve(reference) : undefined;
    if (!item?.post) {
      return [];
    }
    const body = contentOf(item.post.requestBody);
    const result = contentOf(item.post.responses?.['200']);
    const payload = new Schema(document, [body?.schema]);
    const example = () => {
      const named = Object.values(body?.examples ?? {}).map((each) => resolve(each)?.value);
      return JSON.stringify([body?.example, ...named].find(isObject) ?? [exampleOf(payload)].find(isObject) ?? {}, null, 2);
    };
    return {
      name: path.slice(1),
      summary: textOf(item.post.summary ?? item.summary),
      description: textOf(item.post.description ?? item.description),
      payload,
      result: result && new Schema(document, [result.schema]),
      example,
    };
  });
}

/** @param {unknown} value */
const isObject = (value) => value instanceof Object && !Array.isArray(value);
