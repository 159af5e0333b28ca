// What the token allows. The server enforces this; the dashboard only avoids offering what would be rejected.
import { get } from './api.js';

/** @typedef {{ scope?: string, allQueues?: boolean }} Requirement */

/** Undefined while unknown, in which case everything is offered. @type {{ scopes: string[], queues: string[] } | undefined} */
let permissions;

/** The token is valid, but no page works with it. */
export class CannotRead extends Error {}

/** Reads the permissions once per token. */
export async function loadPermissions() {
  permissions ??= await get('/v1/permissions').catch((error) => {
    if (error.code === 'permission_denied') {
      throw new CannotRead('This token lacks the scope read, which the dashboard needs.');
    }
    throw error;
  });
}

export function forgetPermissions() {
  permissions = undefined;
}

/** Returns the queue patterns of a restricted token, and undefined for any other. */
export const queueRestriction = () => (permissions?.queues.includes('*') ? undefined : permissions?.queues);

/**
 * @param {string} subject the page or action, as the start of a sentence
 * @param {Requirement} [requirement]
 * @returns {string | undefined} why the token does not allow it, or undefined if it does
 */
export function denial(subject, { scope, allQueues } = {}) {
  if (scope && permissions && !permissions.scopes.includes(scope)) {
    return `${subject} needs a token with the scope ${scope}. Yours has: ${permissions.scopes.join(', ')}.`;
  }
  const patterns = allQueues && queueRestriction();
  return patterns ? `${subject} needs a token for all queues. Yours is restricted to: ${patterns.join(', ')}.` : undefined;
}
