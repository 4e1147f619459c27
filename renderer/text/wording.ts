/** Formats lists and sentences for UI strings. */

/** Such as "flip.db", "m1" or the "backup:" with which an error names its file. */
const BEGINS_WITH_NAME = /^\S*(?:[./_]\w|\d)|^\S+: /;

/** A name at the beginning keeps its spelling. */
export const capitalized = (words: string): string =>
  BEGINS_WITH_NAME.test(words) ? words : words.charAt(0).toUpperCase() + words.slice(1);
export const list = (names: readonly string[]): string =>
  names.length < 2 ? (names[0] ?? "") : `${names.slice(0, -1).join(", ")} and ${names.at(-1) ?? ""}`;
