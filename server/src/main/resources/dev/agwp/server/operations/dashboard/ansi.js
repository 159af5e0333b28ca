// Converts terminal output to styled text. Colours and emphasis are kept; all other escape sequences are dropped.

/** @typedef {{ color?: string, backgroundColor?: string, fontWeight?: string, fontStyle?: string, textDecoration?: string }} Style */
/** @typedef {{ text: string, style: Style }} Span */

/** The 16 standard colours, adjusted to be readable on the log's dark background. */
const PALETTE =
  '#9aa4b2 #ff8078 #56d364 #e3b341 #79b8ff #d2a8ff #56d4dd #d0d7de #9aa4b2 #ffa198 #7ee787 #f2cc60 #a5d6ff #e2c5ff #b3f0ff #ffffff'.split(' ');
// biome-ignore lint/suspicious/noControlCharactersInRegex: escape sequences consist of control characters
const ESCAPE = /\x1b(?:\[([0-?]*)[ -/]*([@-~]|$)|\][^\x07\x1b]*(?:\x07|\x1b\\)?|[ -/]*[0-~]?)/g;
/** @type {Record<number, Style>} */
const EMPHASIS = {
  1: { fontWeight: 'bold' },
  3: { fontStyle: 'italic' },
  4: { textDecoration: 'underline' },
  22: { fontWeight: undefined },
  23: { fontStyle: undefined },
  24: { textDecoration: undefined },
  39: { color: undefined },
  49: { backgroundColor: undefined },
};

/** @type {Style} */
export const PLAIN = {};

/** Removes all escape sequences. @param {string} text */
export const stripAnsi = (text) => text.replace(ESCAPE, '');

/**
 * @param {string} line
 * @param {Style} initial the style that the previous line left active
 * @returns {{ spans: Span[], style: Style }} the spans, and the style at the end of the line
 */
export function parseAnsi(line, initial) {
  const spans = [];
  let style = initial;
  let from = 0;
  for (const sequence of line.matchAll(ESCAPE)) {
    if (sequence.index > from) {
      spans.push({ text: line.slice(from, sequence.index), style });
    }
    from = sequence.index + sequence[0].length;
    if (sequence[2] === 'm') {
      style = apply(style, sequence[1].split(/[;:]/).map(Number));
    }
  }
  if (from < line.length) {
    spans.push({ text: line.slice(from), style });
  }
  return { spans, style };
}

/**
 * @param {Style} initial
 * @param {number[]} codes the parameters of one "select graphic rendition" sequence
 */
function apply(initial, codes) {
  let style = initial;
  for (let code = codes.shift(); code !== undefined; code = codes.shift()) {
    style = code === 0 ? PLAIN : { ...style, ...change(code, codes) };
  }
  return style;
}

/**
 * @param {number} code
 * @param {number[]} rest an extended colour removes its arguments
 * @returns {Style | undefined}
 */
function change(code, rest) {
  const property = { 3: 'color', 9: 'color', 4: 'backgroundColor', 10: 'backgroundColor' }[Math.floor(code / 10)];
  if (!property || code % 10 === 9) {
    return EMPHASIS[code];
  }
  if (code % 10 < 8) {
    return { [property]: PALETTE[(code % 10) + (code >= 90 ? 8 : 0)] };
  }
  return { [property]: rest.shift() === 5 ? indexedColour(rest.shift() ?? 0) : `rgb(${rest.splice(0, 3).join(' ')})` };
}

/** @param {number} index in xterm's palette of 256 colours */
function indexedColour(index) {
  if (index < 16) {
    return PALETTE[index];
  }
  const cube = [36, 6, 1].map((step) => Math.floor((index - 16) / step) % 6).map((level) => level && 55 + level * 40);
  return `rgb(${(index < 232 ? cube : Array(3).fill(8 + (index - 232) * 10)).join(' ')})`;
}
