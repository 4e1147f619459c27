/** Quotes file names in error messages as GNU tools do, so that they can be pasted into a shell. */

const SPECIAL = /[\s'"!$&()*;<>[\]^`|?\\\x00-\x1f\x7f]|^[#~=]|^[{}]$/;
const UNPRINTABLE = /([\x00-\x1f\x7f]+)/;
const ESCAPES: Readonly<Record<string, string>> = {
  "\x07": "a",
  "\b": "b",
  "\t": "t",
  "\n": "n",
  "\v": "v",
  "\f": "f",
  "\r": "r",
};

const inQuotes = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;
const escaped = (text: string): string =>
  `$'${[...text].map((char) => `\\${ESCAPES[char] ?? char.charCodeAt(0).toString(8).padStart(3, "0")}`).join("")}'`;

/**
 * Always quotes, and escapes unprintable characters. `'snapshot.db'$'\r'` shows users that their script has Windows
 * line endings.
 */
export function quoted(name: string): string {
  const parts = name.split(UNPRINTABLE);
  if (parts.length > 1)
    return parts
      .map((part, at) => (at % 2 === 1 ? escaped(part) : part === "" && at > 0 ? "" : inQuotes(part)))
      .join("");
  return name.includes("'") && !/["$`\\!]/.test(name) ? `"${name}"` : inQuotes(name);
}

/** Quotes only if a shell would require it. */
export function quotedIfNeeded(name: string): string {
  return name === "" || SPECIAL.test(name) ? quoted(name) : name;
}
