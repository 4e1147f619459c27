/**
 * How the text tools store text that is not valid UTF-8. Each invalid byte becomes a lone surrogate, U+DC80 to U+DCFF,
 * which valid text never contains, and is converted back to the same byte on output.
 */
import { isUtf8 } from "node:buffer";

const CHARACTER =
  /[\xc2-\xdf][\x80-\xbf]|\xe0[\xa0-\xbf][\x80-\xbf]|\xed[\x80-\x9f][\x80-\xbf]|[\xe1-\xef][\x80-\xbf]{2}|\xf0[\x90-\xbf][\x80-\xbf]{2}|[\xf1-\xf3][\x80-\xbf]{3}|\xf4[\x80-\x8f][\x80-\xbf]{2}|[\x80-\xff]/g;
const STRAY = 0xdc00;
const STRAYS = /([\uDC80-\uDCFF]+)/u;
/** A fast pre-check, which also matches the low surrogate of a valid pair. */
const HALVES = /[\uDC80-\uDCFF]/;

export function textOf(bytes: Buffer): string {
  if (isUtf8(bytes)) return bytes.toString("utf8");
  return bytes
    .toString("latin1")
    .replace(CHARACTER, (found) =>
      found.length === 1 || /^\xed[\xa0-\xbf]/.test(found)
        ? [...found].map((byte) => String.fromCharCode(STRAY + byte.charCodeAt(0))).join("")
        : Buffer.from(found, "latin1").toString("utf8"),
    );
}

export function bytesOf(text: string): Buffer {
  if (!hasInvalidBytes(text)) return Buffer.from(text);
  const parts = text.split(STRAYS);
  return Buffer.concat(
    parts.map((part, at) =>
      at % 2 === 0 ? Buffer.from(part) : Buffer.from([...part].map((half) => half.charCodeAt(0) - STRAY)),
    ),
  );
}

/** Whether the text contains invalid UTF-8 bytes. */
export function hasInvalidBytes(text: string): boolean {
  return HALVES.test(text) && STRAYS.test(text);
}

/** The text's length in bytes. */
export function sizeOf(text: string): number {
  return hasInvalidBytes(text) ? bytesOf(text).length : Buffer.byteLength(text);
}
