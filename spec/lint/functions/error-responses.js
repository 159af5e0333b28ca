import knownErrorCodes from './known-error-codes.js';

/**
 * Checks that an operation lists exactly the responses of its error codes.
 *
 * @param {{ 'x-error-codes': Record<string, string>, responses?: Record<string, { $ref?: string }> }} input the operation
 * @param {Record<string, [number | string, string]>} responseOfCode the status of each error code, and the name of its shared response
 * @param {unknown} context
 */
export default function errorResponses(input, responseOfCode, context) {
  // Missing and unknown codes are reported by error-codes-are-known.
  if (knownErrorCodes(input, undefined, context).length > 0) {
    return [];
  }
  const codes = Object.keys(input['x-error-codes']);
  const responses = input.responses ?? {};
  const missing = codes.flatMap((code) => {
    if (!responseOfCode[code]) {
      return [`${code} has no response in the options of this rule`];
    }
    const [status, name] = responseOfCode[code];
    const reference = `#/components/responses/${name}`;
    return responses[status]?.$ref === reference ? [] : [`${code} needs '${status}' with $ref: '${reference}'`];
  });
  const surplus = Object.keys(responses)
    .filter((status) => /^[45]/.test(status) && !codes.some((code) => String(responseOfCode[code]?.[0]) === status))
    .map((status) => `no error code has the status ${status}`);
  const problems = [...missing, ...surplus];
  return problems.length === 0 ? [] : [{ message: problems.join('; ') }];
}
