/** Turns a value into the text of a text area and back, without changing a byte that the user has not edited. */
import { base64Of, base64OfText, bytesOf, textOf } from "./bytes.ts";

/** A text area turns every line ending into LF. "escaped" is for values that neither LF nor CRLF restores. */
export type ValueEncoding = "lf" | "crlf" | "escaped";

export interface EditableValue {
  readonly text: string;
  readonly encoding: ValueEncoding;
}

const ESCAPE = /(\\\\|\\x[\da-fA-F]{2})/;

function escaped(byte: number): string {
  if (byte === 0x5c) return "\\\\";
  const isPlain = byte === 0x0a || (byte >= 0x20 && byte < 0x7f);
  return isPlain ? String.fromCharCode(byte) : `\\x${byte.toString(16).padStart(2, "0")}`;
}

/** @param value base64 */
export function editableOf(value: string): EditableValue {
  const text = textOf(value)?.replace(/\r\n?/g, "\n");
  // The comparison also finds a byte order mark, which the decoder drops.
  for (const encoding of ["lf", "crlf"] as const)
    if (text !== undefined && valueOf({ text, encoding }) === value) return { text, encoding };
  return { text: Array.from(bytesOf(value), escaped).join(""), encoding: "escaped" };
}

/** @returns base64; undefined if a backslash begins no escape */
export function valueOf({ text, encoding }: EditableValue): string | undefined {
  if (encoding !== "escaped") return base64OfText(encoding === "crlf" ? text.replaceAll("\n", "\r\n") : text);
  const encoder = new TextEncoder();
  const bytes: number[] = [];
  // Every second part is an escape.
  for (const [at, part] of text.split(ESCAPE).entries())
    if (at % 2 === 1) bytes.push(part === "\\\\" ? 0x5c : Number.parseInt(part.slice(2), 16));
    else if (part.includes("\\")) return undefined;
    else if (part !== "") for (const byte of encoder.encode(part)) bytes.push(byte);
  return base64Of(Uint8Array.from(bytes));
}
