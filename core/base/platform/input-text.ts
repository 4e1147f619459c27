/**
 * Decodes and parses the files that people give to Quorum Lab. The programs on a lab's hosts use `decode-text.ts`
 * instead, because they must be as strict as the real ones. The UI imports this file too.
 */

/** Apart from recordings, the deepest of our formats, a list of results, has 5 levels. */
const JSON_DEPTH_MAX = 16;
/** Read as Latin-1: the UTF-8 of an accented letter or a symbol, or a word in another alphabet. */
const NOT_WESTERN = /[\xc2\xc3][\x80-\xbf]|\xe2[\x80-\xbf]{2}|[\xc0-\xff]{4}|[\x81\x8d\x8f\x90\x9d]/;

/** A file that cannot be used. */
export class InputError extends Error {
  override readonly name = "InputError";

  /** @param problem completes a sentence that begins with the file's name */
  constructor(
    file: string,
    readonly problem: string,
    options?: ErrorOptions,
  ) {
    super(`${file} ${problem}`, options);
  }
}

/** Reads UTF-8 and UTF-16, with or without a byte order mark, and Windows-1252. @throws InputError */
export function decodeInput(bytes: Uint8Array, file: string): string {
  const encoding = unicodeEncodingOf(bytes);
  const text = decodeStrictly(bytes, encoding) ?? (encoding === "utf-8" ? decodeWindows1252(bytes) : undefined);
  if (text === undefined ? bytes.includes(0) : text.includes("\0"))
    throw new InputError(file, "is not a text file, or its encoding is not supported; save it as UTF-8");
  if (text === undefined)
    throw new InputError(file, "is in an encoding other than UTF-8, UTF-16 and Windows-1252; save it as UTF-8");
  return text;
}

/** All of our formats begin with an ASCII character, which shows UTF-16 without a byte order mark. */
function unicodeEncodingOf([first, second]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || second === 0) return "utf-16le";
  return (first === 0xfe && second === 0xff) || first === 0 ? "utf-16be" : "utf-8";
}

function decodeStrictly(bytes: Uint8Array, encoding: string): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** Any bytes are valid Windows-1252, so this refuses those that are more likely something else. */
function decodeWindows1252(bytes: Uint8Array): string | undefined {
  const latin1 = new TextDecoder("utf-16le").decode(Uint16Array.from(bytes));
  if (latin1.startsWith("\xef\xbb\xbf") || NOT_WESTERN.test(latin1)) return undefined;
  // Without `stream`, some versions of Node decode Latin-1, which has no euro sign, dashes or curly quotes.
  return new TextDecoder("windows-1252").decode(bytes, { stream: true });
}

/** JSON.parse accepts any depth, but JSON.stringify and other recursive code do not. @throws InputError, SyntaxError */
export function parseInputJson(text: string, file: string, depthMax = JSON_DEPTH_MAX): unknown {
  let depth = 0;
  let inString = false;
  for (let at = 0; at < text.length; at++) {
    const char = text[at];
    if (char === '"') inString = !inString;
    else if (inString) at += char === "\\" ? 1 : 0;
    else if (char === "]" || char === "}") depth--;
    else if ((char === "[" || char === "{") && ++depth > depthMax)
      throw new InputError(file, `is nested more than ${depthMax} levels deep`);
  }
  return JSON.parse(text);
}
