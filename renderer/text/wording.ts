/** Formats lists and sentences for UI strings. */

export const capitalized = (words: string): string => words.charAt(0).toUpperCase() + words.slice(1);
export const list = (names: readonly string[]): string =>
  names.length < 2 ? (names[0] ?? "") : `${names.slice(0, -1).join(", ")} and ${names.at(-1) ?? ""}`;
