/** Random protobuf for any of Kubernetes' messages, with the fields that the objects of the fixtures never set. */
import type { Random } from "../../../base/platform/random.ts";
import { wireOf } from "../../../kubernetes/schema/decode.ts";
import type { FieldType, Message, Special } from "../../../kubernetes/schema/table/define.ts";
import { upstreamTypes } from "../../../kubernetes/upstream/types.ts";

/** Some are words that the columns of pods look for. */
const TEXTS = ["", "é", "7", "__proto__", "Always", "Ready", "True", "Completed"];
const DEPTH_MAX = 6;

function varint(value: number): Buffer {
  return value < 128 ? Buffer.of(value) : Buffer.of((value % 128) + 128, ...varint(Math.floor(value / 128)));
}

export function delimitedField(no: number, content: Buffer | string): Buffer {
  return Buffer.concat([varint(no * 8 + 2), varint(Buffer.byteLength(content)), Buffer.from(content)]);
}

function specialValue(special: Special, random: Random): Buffer {
  if (special.endsWith("Time")) return Buffer.of(8, ...varint(random.below(2e9)));
  if (special === "IntOrString") return Buffer.of(8, random.below(2), 16, 5, ...delimitedField(3, "http"));
  if (special.startsWith("SchemaOr"))
    return delimitedField(special === "SchemaOrBool" ? 2 : 1, delimitedField(1, "id"));
  return delimitedField(1, special === "Quantity" ? "1Gi" : '{"f:a":{}}');
}

function randomField(no: number, type: FieldType, random: Random, depth: number): Buffer {
  const text = TEXTS[random.below(TEXTS.length)]!;
  switch (type.kind) {
    case "list":
      return randomField(no, type.of, random, depth);
    case "map": {
      const isList = type.of.kind === "list";
      const value = randomField(isList ? 1 : 2, type.of, random, depth);
      return delimitedField(no, Buffer.concat([delimitedField(1, text), isList ? delimitedField(2, value) : value]));
    }
    case "message":
      return delimitedField(no, randomMessage(upstreamTypes(type.name), random, depth + 1));
    case "special":
      return delimitedField(no, specialValue(type.special, random));
    case "scalar": {
      const wire = wireOf(type);
      if (wire === 2) return delimitedField(no, text);
      return Buffer.concat([varint(no * 8 + wire), Buffer.alloc(wire === 1 ? 8 : 1, random.below(3))]);
    }
  }
}

/** Its fields are in any order, and some are repeated. */
export function randomMessage({ fields }: Message, random: Random, depth = 0): Buffer {
  const length = depth > DEPTH_MAX ? 0 : Math.min(fields.length, depth < 2 ? 40 : 8);
  const chosen = Array.from({ length }, () => fields[random.below(fields.length)]!);
  return Buffer.concat(chosen.map(({ no, type }) => randomField(no, type, random, depth)));
}
