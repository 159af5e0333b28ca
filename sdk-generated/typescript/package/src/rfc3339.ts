const TIME = /^(\d{4}-\d\d-\d\d)T(\d\d:\d\d):(\d\d)(?:\.(\d+))?(Z|[+-](?:[01]\d|2[0-3]):[0-5]\d)$/i;

/** Returns the instant of an RFC 3339 time, truncated to milliseconds, or undefined for another string. A leap second becomes second 59. */
export function parseTime(text: string): Date | undefined {
  const [, date, minute, second, fraction = '', offset] = TIME.exec(text) ?? [];
  if (offset === undefined) {
    // A Date writes a year outside 0..9999 with a sign.
    return isExact(text) ? new Date(text) : undefined;
  }
  const local = `${date}T${minute}:${second === '60' ? '59' : second}.${fraction.padEnd(3, '0').slice(0, 3)}`;
  return isExact(`${local}Z`) ? new Date(local + offset.toUpperCase()) : undefined;
}

/** A Date would turn 30 February into a day of March. */
function isExact(text: string): boolean {
  return new Date(text).toJSON() === text;
}
