import { exactNumber } from '../json.js';

/** ECMAScript writes a number without an exponent if 1e-6 <= |number| < 1e21. */
const PLAIN_EXPONENT_MIN = -6;
const PLAIN_EXPONENT_MAX = 20;
const NUMBER = /^(-?)(\d+)(?:\.(\d+))?(?:e([+-]?\d+))?$/i;

/**
 * Returns the canonical form of an object or array from `parseJson`: RFC 8785, except that a number keeps its exact value.
 *
 * @throws RangeError if it has been given NaN or an infinity
 */
export function canonicalJson(json: object, omitsNulls = false): string {
  const member = (key: string, value: unknown): string => {
    if (typeof value === 'number' || typeof value === 'bigint') {
      return canonicalNumber(exactNumber(json, key, value));
    }
    return typeof value === 'object' && value !== null ? canonicalJson(value, omitsNulls) : JSON.stringify(value);
  };
  if (Array.isArray(json)) {
    return `[${json.map((item, index) => member(String(index), item)).join(',')}]`;
  }
  const members = Object.entries(json)
    .filter(([, value]) => value !== null || !omitsNulls)
    .sort(([a], [b]) => (a < b ? -1 : 1));
  return `{${members.map(([key, value]) => `${JSON.stringify(key)}:${member(key, value)}`).join(',')}}`;
}

function canonicalNumber(literal: string): string {
  const [, sign, integer, fraction = '', power = '0'] = NUMBER.exec(literal) ?? [];
  if (integer === undefined) {
    throw new RangeError(`the payload has no digest, because it contains ${literal}`);
  }
  const significant = (integer + fraction).replace(/^0+/, '');
  const digits = significant.replace(/0+$/, '');
  const exponent = Number(power) + significant.length - fraction.length - 1;
  if (digits === '') {
    return '0';
  }
  if (exponent < PLAIN_EXPONENT_MIN || exponent > PLAIN_EXPONENT_MAX) {
    return `${sign}${withPoint(digits, 1)}e${exponent < 0 ? '' : '+'}${exponent}`;
  }
  return sign + (exponent < 0 ? `0.${'0'.repeat(-exponent - 1)}${digits}` : withPoint(digits, exponent + 1));
}

function withPoint(digits: string, integerDigits: number): string {
  return digits.length <= integerDigits ? digits.padEnd(integerDigits, '0') : `${digits.slice(0, integerDigits)}.${digits.slice(integerDigits)}`;
}
