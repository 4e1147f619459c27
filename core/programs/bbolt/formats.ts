/** Formats keys and values as text, and parses them from arguments. */
import { createHash } from "node:crypto";
import type { FlagDefinition } from "../cobra/flags.ts";
import { goQuote, isGoPrintable } from "../go/quote.ts";
import { failure } from "./source.ts";

const FORMATS = new Map<string, (bytes: Buffer) => Buffer | string>([
  ["auto", (bytes) => (isGoPrintable(bytes) ? bytes : bytes.toString("hex"))],
  ["ascii-encoded", goQuote],
  ["hex", (bytes) => bytes.toString("hex")],
  ["bytes", (bytes) => bytes],
  ["redacted", (bytes) => `<redacted len:${bytes.length} sha256:${createHash("sha256").update(bytes).digest("hex")}>`],
]);

export const formatFlag = (name: string): FlagDefinition => ({
  name,
  kind: "string",
  default: "auto",
  usage: `One of: ${[...FORMATS.keys()].join("|")}`,
});

/** @throws ExitError */
export function lineOf(bytes: Buffer, format: string, before = ""): Buffer {
  const text = FORMATS.get(format)?.(bytes);
  if (text === undefined) throw failure(`formatBytes: unsupported format: ${format}`);
  return Buffer.concat([before, text, "\n"].map((part) => Buffer.from(part)));
}

/** @throws ExitError */
export function bytesOf(text: string, format: string): Buffer {
  if (format === "ascii-encoded") return Buffer.from(text);
  if (format !== "hex") throw failure(`parseBytes: unsupported format: ${format}`);
  const wrong = /[^\da-f]/i.exec(text)?.[0];
  if (wrong !== undefined)
    throw failure(
      `encoding/hex: invalid byte: U+${wrong.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0")} '${wrong}'`,
    );
  if (text.length % 2 === 1) throw failure("encoding/hex: odd length hex string");
  return Buffer.from(text, "hex");
}
