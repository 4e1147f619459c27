/**
 * Remembers the latest results of a pure function of a text, such as a parser. The key is the content itself, so a
 * changed file can never get a stale result. Callers share the results, and must not modify them.
 */

/** Longer texts are not remembered, so that the memory stays bounded whatever a peer or a file holds. */
const CHARS_MAX = 32 * 1024;

/** @param limit the number of results to keep; errors are not kept */
export function memoize<Texts extends readonly string[], Result>(
  limit: number,
  compute: (...texts: Texts) => Result,
): (...texts: Texts) => Result {
  const results = new Map<string, Result>();
  return (...texts) => {
    const key = texts.map((text) => `${text.length}:${text}`).join("");
    if (key.length > CHARS_MAX) return compute(...texts);
    const result = results.get(key) ?? compute(...texts);
    // A map keeps the order of insertion, so its first key is the least recently used.
    results.delete(key);
    results.set(key, result);
    if (results.size > limit) results.delete(results.keys().next().value!);
    return result;
  };
}
