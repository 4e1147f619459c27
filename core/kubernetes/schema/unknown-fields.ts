/**
 * Protobuf fields that the type table lacks, such as those of a later Kubernetes. They have no JSON name here, so no
 * client sees or sends them. A write copies them from the stored bytes into the new ones.
 */
import { isDeepStrictEqual } from "node:util";
import { BackWriter } from "./back-writer.ts";
import { decodeMessage, type WireField, wireFields } from "./decode.ts";
import type { Field, Message } from "./table/define.ts";
import { messageNamed } from "./table/registry.ts";

/** A map's entry is a message of key and value. */
function entryOf(field: Field, value: Field["type"]): Message {
  const plain = { ...field, inline: false };
  const fields: Field[] = [
    { ...plain, no: 1, name: "key", type: { kind: "scalar", scalar: "string" } },
    { ...plain, no: 2, name: "value", type: value },
  ];
  return {
    ...messageNamed("meta.ObjectMeta"),
    name: "MapEntry",
    fields,
    byNumber: new Map(fields.map((one) => [one.no, one])),
  };
}

/** The message type of a field's values; undefined if they are not messages. */
function innerOf(field: Field): Message | undefined {
  const { type } = field;
  if (type.kind === "message") return messageNamed(type.name);
  if (type.kind === "list" && type.of.kind === "message") return messageNamed(type.of.name);
  return type.kind === "map" && type.of.kind === "message" ? entryOf(field, type.of) : undefined;
}

/**
 * The unknown fields that are set, such as `spec.behavior.scaleUp.#4`. Go also writes the zero values of most fields.
 */
export function unknownIn(message: Message, bytes: Buffer, path = ""): string[] {
  const counts = new Map<number, number>();
  return wireFields(bytes).flatMap(({ no, wire, value }) => {
    const field = message.byNumber.get(no);
    if (field === undefined)
      return value.every((byte) => byte === 0) && (wire !== 2 || value.length === 0) ? [] : [`${path}#${no}`];
    const inner = innerOf(field);
    const index = counts.get(no) ?? 0;
    counts.set(no, index + 1);
    const step = field.inline ? "" : `${field.name}${field.type.kind === "message" ? "" : `[${index}]`}.`;
    return inner === undefined ? [] : unknownIn(inner, value, path + step);
  });
}

/**
 * Matches each new element of a list or map to a stored element: an unchanged one, else the one with the same key,
 * else, in an unkeyed list of unchanged length, the one at the same index.
 */
function predecessors(
  field: Field,
  inner: Message,
  stored: readonly WireField[],
  written: readonly WireField[],
): (WireField | undefined)[] {
  if (field.type.kind === "message") return [stored.at(-1)];
  const named = inner.fields.some(({ name }) => name === "name") ? ["name"] : [];
  const keys =
    field.type.kind === "map"
      ? ["key"]
      : field.keys.length > 0
        ? field.keys
        : field.patch?.key === undefined
          ? named
          : [field.patch.key];
  const [before, after] = [stored, written].map((list) => list.map(({ value }) => decodeMessage(inner, value))) as [
    Json[],
    Json[],
  ];
  const found = written.map((): WireField | undefined => undefined);
  const free = new Set(stored.keys());
  const match = (fits: (old: number, now: number) => boolean): void => {
    for (const now of written.keys()) {
      if (found[now] !== undefined) continue;
      for (const old of free) {
        if (!fits(old, now)) continue;
        found[now] = stored[old];
        free.delete(old);
        break;
      }
    }
  };
  match((old, now) => isDeepStrictEqual(before[old], after[now]));
  if (keys.length > 0) match((old, now) => keys.every((key) => isDeepStrictEqual(before[old]![key], after[now]![key])));
  else if (stored.length === written.length) match((old, now) => old === now);
  return found;
}

type Json = Record<string, unknown>;

function hasUnknown(message: Message, bytes: Buffer): boolean {
  return wireFields(bytes).some(({ no, value }) => {
    const field = message.byNumber.get(no);
    const inner = field && innerOf(field);
    return field === undefined || (inner !== undefined && hasUnknown(inner, value));
  });
}

/**
 * `written` with the unknown fields of `stored`. Unknown fields inside a removed part are dropped. @throws DecodeError
 */
export function withUnknown(message: Message, stored: Buffer, written: Buffer): Buffer {
  if (!hasUnknown(message, stored)) return written;
  const [before, after] = [wireFields(stored), wireFields(written)];
  const parts = before.filter(({ no }) => !message.byNumber.has(no)).map(({ no, whole }) => ({ no, whole }));
  for (const field of message.fields) {
    const [old, now] = [before, after].map((list) => list.filter(({ no }) => no === field.no)) as [
      WireField[],
      WireField[],
    ];
    const inner = innerOf(field);
    const sources =
      inner !== undefined && old.some(({ value }) => hasUnknown(inner, value))
        ? predecessors(field, inner, old, now)
        : [];
    for (const [index, one] of now.entries()) {
      const source = sources[index];
      parts.push(
        source === undefined
          ? one
          : { no: one.no, whole: framed(one.no, withUnknown(inner!, source.value, one.value)) },
      );
    }
  }
  return Buffer.concat(parts.sort((a, b) => a.no - b.no).map(({ whole }) => whole));
}

function framed(no: number, body: Buffer): Buffer {
  const out = new BackWriter();
  out.raw(body);
  out.close(no, 0);
  return out.finish();
}
