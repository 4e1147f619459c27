/** Decodes the files that people give to Quorum Lab. The detector is too large for the UI, which uses `decode-text.ts`. */
import { getBOMEncoding, TextDecoder } from "@exodus/bytes/encoding-lite.js";
import { chardet } from "jschardet";
import { InputError } from "../input-text.ts";

/** The detector's names of the supported encodings, with the decoder's names. A byte order mark overrides the latter. */
const SUPPORTED: Readonly<Record<string, string>> = {
  ascii: "utf-8",
  "utf-8": "utf-8",
  "utf-8-sig": "utf-8",
  "utf-16": "utf-16",
  "utf-16-le": "utf-16le",
  "utf-16-be": "utf-16be",
  cp1252: "windows-1252",
};
/** Most bytes are valid Windows-1252. Without these candidates, Cyrillic and East Asian text would pass for it. */
const REFUSED = ["cp1251", "cp932", "cp949", "gb18030"];
const DETECTION: chardet.DetectOptions = {
  includeEncodings: [...Object.keys(SUPPORTED), ...REFUSED],
  // The only accented letter may be at the end.
  maxBytes: Number.MAX_SAFE_INTEGER,
  compatNames: false,
};

/** @throws InputError */
export function decodeInput(bytes: Uint8Array, file: string): string {
  // Without a name, the decoder requires UTF-8. The detector takes a token that begins with "MZ" for a program.
  return decodeAs(SUPPORTED[chardet.detect(bytes, DETECTION).encoding ?? ""], bytes, file);
}

/** The files that Quorum Lab writes or ships are UTF-8. They need no detector, whose models take 50 MB. @throws InputError */
export function decodeStored(bytes: Uint8Array, file: string): string {
  return decodeAs("utf-8", bytes, file);
}

function decodeAs(encoding: string | undefined, bytes: Uint8Array, file: string): string {
  try {
    const text = new TextDecoder(getBOMEncoding(bytes) ?? encoding, { fatal: true }).decode(bytes);
    if (!text.includes("\0")) return text;
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
  }
  throw new InputError(file, "is not a text file, or its encoding is not supported; save it as UTF-8");
}
