/** String positions counted in characters. JavaScript counts characters beyond U+FFFF as two. */

const PAIR = /[\ud800-\udbff]/;

/**
 * Of a text of one byte a character the engine knows it without looking: loops ask about the same long line again and
 * again.
 */
const hasPairs = (text: string): boolean => PAIR.test(text);

export function lengthOf(text: string): number {
  return hasPairs(text) ? [...text].length : text.length;
}

/** From the character at `start` to that before `end`, both counted from 0. */
export function characters(text: string, start: number, end: number): string {
  // what lies behind the last place that is counted to does not matter
  return hasPairs(text.slice(0, end === Infinity ? start : end))
    ? [...text].slice(start, end).join("")
    : text.slice(start, end);
}

/** How many characters stand before the place `at` of JavaScript's count. */
export function charactersBefore(text: string, at: number): number {
  return at <= 0 ? at : lengthOf(text.slice(0, at));
}

/** The place behind the character at `at`, in JavaScript's count. */
export function afterCharacter(text: string, at: number): number {
  return at + (text.codePointAt(at)! > 0xffff ? 2 : 1);
}
