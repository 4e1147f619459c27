/**
 * Text files as editors and shells save them: UTF-8, or UTF-16 with a byte order mark (PowerShell 5's `>` writes that).
 */

/** The byte order mark is not part of the result. */
export function decodeText(bytes: Uint8Array): string {
  const encoding =
    bytes[0] === 0xff && bytes[1] === 0xfe ? "utf-16le" : bytes[0] === 0xfe && bytes[1] === 0xff ? "utf-16be" : "utf-8";
  return new TextDecoder(encoding).decode(bytes);
}
