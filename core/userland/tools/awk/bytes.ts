/**
 * How awk stores text that is not valid UTF-8. Each invalid byte becomes a lone surrogate, U+DC80 to U+DCFF, which
 * valid text never contains, and is converted back to the same byte on output.
 */
import { isUtf8 } from "node:buffer";

const STRAY = 0xdc00;
const STRAYS = /[\uDC80-\uDCFF]/;

/** The number of trailing bytes that form an incomplete character. */
export function unfinishedBytes(bytes: Buffer): number {
  for (let back = 1; back <= 3 && back <= bytes.length; back++) {
    const byte = bytes[bytes.length - back]!;
    if (byte < 0x80) return 0;
    if (byte >= 0xc0) return back < (byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : 2) ? back : 0;
  }
  return 0;
}

export function textOfBytes(bytes: Buffer): string {
  if (isUtf8(bytes)) return bytes.toString("utf8");
  let text = "";
  let from = 0;
  for (let at = 0; at < bytes.length;) {
    const size = sizeOfCharacter(bytes, at);
    if (size === 0) {
      text += bytes.toString("utf8", from, at) + String.fromCharCode(STRAY + bytes[at]!);
      from = ++at;
    } else at += size;
  }
  return text + bytes.toString("utf8", from);
}

/** Returns 0 if the byte does not start a valid character. */
function sizeOfCharacter(bytes: Buffer, at: number): number {
  const byte = bytes[at]!;
  if (byte < 0x80) return 1;
  const size = byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : 2;
  return byte >= 0xc0 && at + size <= bytes.length && isUtf8(bytes.subarray(at, at + size)) ? size : 0;
}

export function bytesOfText(text: string): Buffer {
  // low surrogates of valid pairs are in the same range, so only a lone one is an invalid byte
  if (!STRAYS.test(text)) return Buffer.from(text);
  const parts: Buffer[] = [];
  let from = 0;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code >= 0xd800 && code < 0xdc00) at++;
    else if (code >= STRAY + 0x80 && code <= STRAY + 0xff) {
      parts.push(Buffer.from(text.slice(from, at)), Buffer.of(code - STRAY));
      from = at + 1;
    }
  }
  return Buffer.concat([...parts, Buffer.from(text.slice(from))]);
}
