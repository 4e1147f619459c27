/** Quotes text so that the shell reads it back unchanged. */
import { ansiQuoted } from "../../base/text/shell-quote.ts";

export { quote } from "../../base/text/shell-quote.ts";

const unprintable = (text: string): boolean => /[\x00-\x1f\x7f]/.test(text);

/** Quotes like bash's `set -x`. Unlike `${x@Q}`, it leaves plain words unquoted. */
export function traceQuoted(text: string): string {
  if (text === "") return "''";
  if (unprintable(text)) return ansiQuoted(text);
  return /[\s'"\\$`&|;<>()*?[\]{}!^~#=]/.test(text) && !/^[\w@%+=:,./-]+$/.test(text)
    ? `'${text.replaceAll("'", "'\\''")}'`
    : text;
}

/**
 * A name in a bash error message. Unprintable characters, such as the CR of a Windows line ending, are made visible.
 */
export const printable = (name: string): string => (unprintable(name) ? ansiQuoted(name) : name);

export function wholeQuoted(text: string): string {
  return unprintable(text) ? ansiQuoted(text) : `'${text.replaceAll("'", "'\\''")}'`;
}

/** As `declare -p` and `export -p` write a value. */
export function declaredValue(text: string): string {
  return unprintable(text) ? ansiQuoted(text) : `"${text.replace(/[\\"$`]/g, "\\$&")}"`;
}

/** As `printf %q` writes a word. */
export function backslashQuoted(text: string): string {
  if (text === "") return "''";
  return unprintable(text)
    ? ansiQuoted(text)
    : text.replace(/[^\w@%+=:./\u0080-\uffff-]/g, "\\$&").replace(/\\,/g, "\\,");
}
