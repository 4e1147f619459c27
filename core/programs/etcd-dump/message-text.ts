/** Formats messages as etcd 3.6 does: single-line protobuf text format, as produced by gogo's String(). */
import type { Codec, FieldInfo } from "../../base/proto/wire.ts";

export function messageText<T>(codec: Codec<T>, message: T): string {
  let text = "";
  for (const field of codec.fields) {
    const value = (message as Record<string, unknown>)[field.key];
    if (field.repeated) for (const one of value as unknown[]) text += fieldText(field, one);
    else if (field.optional ? value !== undefined : !isZero(value)) text += fieldText(field, value);
  }
  return text;
}

function isZero(value: unknown): boolean {
  return (
    value === 0 || value === 0n || value === false || value === "" || (Buffer.isBuffer(value) && value.length === 0)
  );
}

const ESCAPES: Readonly<Record<string, string>> = { "\n": "\\n", "\r": "\\r", "\t": "\\t", '"': '\\"', "\\": "\\\\" };

/** Non-ASCII bytes are escaped in octal. */
function quoted(value: Buffer | string): string {
  const bytes = Buffer.from(value).toString("latin1");
  return `"${bytes.replace(/["\\]|[^ -~]/g, (char) => ESCAPES[char] ?? `\\${char.charCodeAt(0).toString(8).padStart(3, "0")}`)}"`;
}

function fieldText(field: FieldInfo, value: unknown): string {
  if (field.kind === "message") return `${field.name}:<${messageText(field.message!(), value)}> `;
  if (field.kind === "bytes" || field.kind === "string") return `${field.name}:${quoted(value as Buffer | string)} `;
  if (field.kind !== "enum") return `${field.name}:${String(value)} `;
  const { values } = field.enumeration!;
  return `${field.name}:${Object.keys(values).find((name) => values[name] === value) ?? String(value)} `;
}
