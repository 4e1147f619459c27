/**
 * The binary encoding of objects: `k8s\0`, then a runtime.Unknown with the type and the message. This envelope is used
 * both for built-in types in etcd and for `application/vnd.kubernetes.protobuf` HTTP bodies. Custom resources are
 * stored as JSON.
 */
import { BackWriter } from "./back-writer.ts";
import { decodeMessage } from "./decode.ts";
import { encodeMessage } from "./encode.ts";
import { DecodeError, type KubeObject } from "./object.ts";
import { isPlainObject } from "../../base/proto/plain-object.ts";
import { define, type Message, type TypeTable } from "./table/define.ts";
import { messageNamed, messageOf } from "./table/registry.ts";
import { jsonText, jsonValue } from "./json-text.ts";
import { unknownIn, withUnknown } from "./unknown-fields.ts";

const MAGIC = Buffer.from("k8s\0");

const [unknown, typeMeta] = define(
  "runtime",
  `
message Unknown
1 typeMeta runtime.TypeMeta !
2 raw bytes
3 contentEncoding string
4 contentType string

message TypeMeta
1 apiVersion string
2 kind string
`,
);

function field(out: BackWriter, no: number, body: Uint8Array): void {
  const before = out.length;
  out.raw(body);
  out.close(no, before);
}

/** @throws DecodeError for a kind that has no protobuf form (custom resources) or an object that does not fit it */
export function encodeProtobuf(object: Record<string, unknown>): Buffer {
  const apiVersion = String(object["apiVersion"] ?? "");
  const kind = String(object["kind"] ?? "");
  const message = messageOf(apiVersion, kind);
  if (message === undefined) throw new DecodeError(0, "a built-in type", `${apiVersion} ${kind}`);
  return inEnvelope(apiVersion, kind, encodeMessage(message, object));
}

function inEnvelope(apiVersion: string, kind: string, raw: Buffer): Buffer {
  const out = new BackWriter();
  field(out, 4, Buffer.alloc(0));
  field(out, 3, Buffer.alloc(0));
  field(out, 2, raw);
  field(out, 1, encodeMessage(typeMeta!, { apiVersion, kind }));
  out.raw(MAGIC);
  return out.finish();
}

/**
 * One event of a watch in protobuf (apimachinery meta/v1 WatchEvent): its length in four bytes, then the type and the
 * object's own envelope. @throws DecodeError as encodeProtobuf
 */
export function encodeWatchEvent(type: string, object: Record<string, unknown>): Buffer {
  const out = new BackWriter();
  const before = out.length;
  field(out, 1, encodeProtobuf(object));
  out.close(2, before);
  field(out, 1, Buffer.from(type));
  const body = out.finish();
  const length = Buffer.alloc(4);
  length.writeUInt32BE(body.length);
  return Buffer.concat([length, body]);
}

/** Offsets of the parts of an envelope, found without looking into the object. */
interface Envelope {
  readonly apiVersion: string;
  readonly kind: string;
  readonly start: number;
  readonly end: number;
}

function varintAt(value: Buffer, at: number): { number: number; next: number } {
  let number = 0;
  for (let index = 0; index < 8; index++) {
    const byte = value[at + index];
    if (byte === undefined) throw new DecodeError(at, "a varint", "the end of the value");
    number += (byte & 0x7f) * 128 ** index;
    if (byte < 0x80) return { number, next: at + index + 1 };
  }
  throw new DecodeError(at, "a length", "a varint of more than 8 bytes");
}

/** @throws DecodeError */
export function openEnvelope(value: Buffer): Envelope {
  if (unknown === undefined || typeMeta === undefined) throw new RangeError("the envelope is not defined");
  if (!value.subarray(0, MAGIC.length).equals(MAGIC)) {
    const found = value.toString("hex", 0, MAGIC.length).replace(/(..)(?=.)/g, "$1 ");
    throw new DecodeError(0, "6b 38 73 00", found || "nothing");
  }
  let at = MAGIC.length;
  let meta: { apiVersion: string; kind: string } | undefined;
  let raw: { start: number; end: number } | undefined;
  while (at < value.length) {
    const tag = varintAt(value, at);
    const { name } = unknown.byNumber.get(tag.number >> 3) ?? {};
    if ((tag.number & 7) !== 2 || name === undefined)
      throw new DecodeError(at, "a field of runtime.Unknown", `tag ${tag.number}`);
    const length = varintAt(value, tag.next);
    const end = length.next + length.number;
    if (end > value.length)
      throw new DecodeError(
        tag.next,
        `at most ${value.length - length.next} bytes of ${name}`,
        `a length of ${length.number}`,
      );
    if (name === "typeMeta") {
      const decoded = decodeMessage(typeMeta, value, length.next, end);
      meta = { apiVersion: String(decoded["apiVersion"] ?? ""), kind: String(decoded["kind"] ?? "") };
    } else if (name === "raw") {
      raw = { start: length.next, end };
    }
    at = end;
  }
  if (meta === undefined) throw new DecodeError(MAGIC.length, "the type of the object", "none");
  return { apiVersion: meta.apiVersion, kind: meta.kind, start: raw?.start ?? at, end: raw?.end ?? at };
}

/** The type in the envelope of a protobuf value, of any kind; undefined for other encodings. @throws DecodeError */
export function protobufType(value: Buffer): Pick<KubeObject, "apiVersion" | "kind"> | undefined {
  return value.subarray(0, MAGIC.length).equals(MAGIC) ? openEnvelope(value) : undefined;
}

/** An object or a list. @throws DecodeError for damage and for kinds that are not built in */
export function decodeProtobuf(body: Buffer, table: TypeTable = messageNamed): KubeObject {
  const envelope = openEnvelope(body);
  const message = messageOf(envelope.apiVersion, envelope.kind);
  if (message === undefined)
    throw new DecodeError(MAGIC.length, "a built-in type", `${envelope.apiVersion} ${envelope.kind}`);
  const { apiVersion, kind } = envelope;
  const object: Record<string, unknown> = {
    kind,
    apiVersion,
    ...decodeMessage(message, body, envelope.start, envelope.end, { table }),
  };
  if (!Array.isArray(object["items"])) object["metadata"] ??= {};
  return object as unknown as KubeObject;
}

/** The value to store in etcd. `resourceVersion` is omitted, because it is the key's mod revision. */
export function encodeStored(object: KubeObject): Buffer {
  const { resourceVersion: _, selfLink: __, ...metadata } = object.metadata;
  const stored = { ...object, metadata };
  // the Kubernetes aggregator has its own storage configuration, which writes JSON
  if (messageOf(object.apiVersion, object.kind) !== undefined && object.kind !== "APIService")
    return encodeProtobuf(stored);
  return Buffer.from(`${jsonText(stored)}\n`);
}

/** The message in a stored value; undefined for JSON, and for kinds that are not built in. */
function opened(value: Buffer): (Envelope & { readonly message: Message; readonly raw: Buffer }) | undefined {
  if (!value.subarray(0, MAGIC.length).equals(MAGIC)) return undefined;
  const envelope = openEnvelope(value);
  const message = messageOf(envelope.apiVersion, envelope.kind);
  return message && { ...envelope, message, raw: value.subarray(envelope.start, envelope.end) };
}

/** The fields of a stored value that `decodeStored` leaves out, by path and number. @throws DecodeError */
export function unknownFields(value: Buffer): string[] {
  const found = opened(value);
  return found === undefined ? [] : [...new Set(unknownIn(found.message, found.raw))];
}

/**
 * The value to store in place of `stored`: `written`, with the fields that `decodeStored` left out. @throws DecodeError
 */
export function keepUnknownFields(stored: Buffer, written: Buffer): Buffer {
  const [before, after] = [opened(stored), opened(written)];
  if (before === undefined || after === undefined || before.message !== after.message) return written;
  const raw = withUnknown(after.message, before.raw, after.raw);
  return raw === after.raw ? written : inEnvelope(after.apiVersion, after.kind, raw);
}

/** Decodes a value under /registry, in protobuf or JSON. @throws DecodeError */
export function decodeStored(value: Buffer): KubeObject {
  if (value[0] !== 0x7b) return decodeProtobuf(value);
  let parsed: unknown;
  try {
    parsed = jsonValue(value.toString("utf8"));
  } catch (error) {
    throw new DecodeError(0, "JSON", error instanceof Error ? error.message : String(error));
  }
  return asObject(parsed);
}

/** @throws DecodeError */
export function asObject(parsed: unknown): KubeObject {
  if (!isPlainObject(parsed) || typeof parsed["kind"] !== "string" || typeof parsed["apiVersion"] !== "string") {
    throw new DecodeError(0, "an object with apiVersion and kind", "other JSON");
  }
  if (!isPlainObject(parsed["metadata"])) throw new DecodeError(0, "metadata", typeof parsed["metadata"], "metadata");
  return parsed as KubeObject;
}
