/** Converts between base64, in which keys and values are transferred, and displayable text. */

const strict = new TextDecoder("utf-8", { fatal: true });
const encoder = new TextEncoder();

export function bytesOf(base64: string): Uint8Array<ArrayBuffer> {
  const binary = atob(base64);
  const bytes = new Uint8Array(binary.length);
  for (let at = 0; at < binary.length; at += 1) bytes[at] = binary.charCodeAt(at);
  return bytes;
}

export function base64Of(bytes: Uint8Array): string {
  let binary = "";
  // Spreading the array is eight times slower, and whole snapshots are encoded here.
  for (let at = 0; at < bytes.length; at += 8192)
    binary += Reflect.apply(String.fromCharCode, null, bytes.subarray(at, at + 8192)) as string;
  return btoa(binary);
}

export function base64OfText(text: string): string {
  return base64Of(encoder.encode(text));
}

/** Whether the text contains a control character other than tab, line feed or carriage return. */
function hasControls(text: string): boolean {
  for (let at = 0; at < text.length; at += 1) {
    const code = text.charCodeAt(at);
    if (code === 127 || (code < 32 && code !== 9 && code !== 10 && code !== 13)) return true;
  }
  return false;
}

/** The text, or null when the bytes are not UTF-8 or hold control characters other than white space. */
export function textOf(base64: string): string | null {
  try {
    const text = strict.decode(bytesOf(base64));
    return hasControls(text) ? null : text;
  } catch {
    // Not UTF-8: the caller shows bytes instead.
    return null;
  }
}

/** The first characters of a value, without decoding the rest; null if it is not text. */
export function excerptOf(base64: string, chars: number): string | null {
  // At most four bytes per character, rounded up to whole base64 groups.
  const start = base64.slice(0, Math.ceil((chars * 4) / 3) * 4);
  try {
    // In streaming mode, a truncated last character is not an error.
    const text = new TextDecoder("utf-8", { fatal: true }).decode(bytesOf(start), {
      stream: start.length < base64.length,
    });
    return hasControls(text) ? null : text.slice(0, chars);
  } catch {
    // Not UTF-8: the caller labels the value as binary.
    return null;
  }
}

/** A key in one line: text as it is, other bytes as \xNN. */
export function printableKey(base64: string): string {
  const text = textOf(base64);
  if (text !== null && !/[\n\r\t]/.test(text)) return text;
  let out = "";
  for (const byte of bytesOf(base64))
    out += byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : `\\x${byte.toString(16).padStart(2, "0")}`;
  return out;
}

/** A JSON string or number. */
const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[-\d][-+.\deE]*/g;

/** Indented JSON, or null when the text is not a JSON object or list. */
export function prettyJson(text: string): string | null {
  if (!/^\s*[[{]/.test(text)) return null;
  try {
    JSON.parse(text);
    // JSON.parse rounds large integers, so numbers pass through as strings: "n" marks them, "s" the real strings
    const marked = text.replace(TOKEN, (token) => (token.startsWith('"') ? `"s${token.slice(1)}` : `"n${token}"`));
    return JSON.stringify(JSON.parse(marked) as unknown, null, 2).replace(TOKEN, (token) =>
      token[1] === "n" ? token.slice(2, -1) : `"${token.slice(2)}`,
    );
  } catch {
    // Not JSON: the caller shows it as text.
    return null;
  }
}
