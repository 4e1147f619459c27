/** Searches short texts for words, in any order and case. */

export const wordsOf = (query: string): string[] =>
  query
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== "");

/** A word also matches if the text writes it as several: "backup" finds "Back up" and "back-up". */
export function matchesWords(text: string, words: readonly string[]): boolean {
  const low = text.toLowerCase();
  const parts = low.split(/[\s-]+/);
  return words.every((word) => {
    const joined = word.replaceAll("-", "");
    return low.includes(word) || (joined !== "" && parts.some((_, at) => parts.slice(at).join("").startsWith(joined)));
  });
}
