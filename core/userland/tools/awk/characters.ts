/** String positions counted in characters. JavaScript counts characters beyond U+FFFF as two. */

const PAIR = /[\ud800-\udbff]/;

/**
 * The engine answers this without scanning a one-byte string, which matters because loops test the same long line
 * repeatedly.
 */
const hasPairs = (text: string): boolean => PAIR.test(text);

export function lengthOf(text: string): number {
  return hasPairs(text) ? [...text].length : text.length;
}

/** The characters from `start` up to but excluding `end`, both zero-based. */
export function characters(text: string, start: number, end: number): string {
  // text after the last relevant position does not matter
  return hasPairs(text.slice(0, end === Infinity ? start : end))
    ? [...text].slice(start, end).join("")
    : text.slice(start, end);
}

/** The number of characters before the UTF-16 offset `at`. */
export function charactersBefore(text: string, at: number): number {
  return at <= 0 ? at : lengthOf(text.slice(0, at));
}

/** The UTF-16 offset after the character at `at`. */
export function afterCharacter(text: string, at: number): number {
  return at + (text.codePointAt(at)! > 0xffff ? 2 : 1);
}
