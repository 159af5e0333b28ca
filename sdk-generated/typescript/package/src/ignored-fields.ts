import { IgnoredFieldsError } from './errors.js';
import type { Reply } from './reply.js';
import type { Plan } from './transport.js';

/** Returns the result of a successful response, or throws if the server ignored fields of the caller. */
export function checkIgnoredFields<T>(plan: Plan, reply: Reply, result: T): T {
  const names = reply.headers.get('Agwp-Ignored-Fields')?.match(/[^\s,]+/g) ?? [];
  const fields = names.filter((name) => !(plan.generatesRequestIds && name.split('.').at(-1) === 'request_id'));
  if (fields.length > 0) {
    const error = new IgnoredFieldsError(plan.operation, fields, result, reply.status, reply.headers.get('X-Request-Id') ?? undefined);
    if (plan.warnIgnoredFields === undefined) {
      throw error;
    }
    plan.warnIgnoredFields(error.message);
  }
  return result;
}
