/**
 * The Warning headers of a response (apiserver pkg/endpoints/filters, warning): deduplicated, and truncated to fit a
 * client's header limit.
 */
const LETTERS_MAX = 4096;
/** the length of each warning if the total is too long */
const SHORTENED = 256;

/** The values of the header `Warning`. */
export function warningValues(warnings: readonly string[]): string[] {
  const all = [...new Set(warnings)].map((text) => Array.from(text));
  const tooMany = all.reduce((sum, letters) => sum + letters.length, 0) > LETTERS_MAX;
  const values: string[] = [];
  let sent = 0;
  for (const letters of all) {
    if (sent >= LETTERS_MAX) break;
    const reported = tooMany ? letters.slice(0, SHORTENED) : letters;
    const text = reported.join("");
    // control characters are not allowed in headers
    if (/\p{Cc}/u.test(text)) continue;
    sent += reported.length;
    // Node sends each character of a header as one byte
    values.push(Buffer.from(`299 - "${text.replace(/["\\]/g, "\\$&")}"`).toString("latin1"));
  }
  return values;
}
