/**
 * Reads the CBOR that the feature gate CBORServingAndStorage stores. Kubernetes writes strings, keys included, as byte
 * strings, and marks real bytes with the tag "expected conversion to base64".
 */
import { decode, type DecodeOptions } from "cborg";
import { exactInteger } from "../schema/json-text.ts";
import { DecodeError } from "../schema/object.ts";

/** The tag "self-described CBOR", with which every stored value begins. */
const MAGIC = Buffer.from([0xd9, 0xd9, 0xf7]);
const BASE64_TAG = 22;

const bufferOf = (bytes: Uint8Array): Buffer => Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);

const OPTIONS: DecodeOptions = {
  useMaps: true,
  allowUndefined: false,
  allowNaN: false,
  allowInfinity: false,
  tags: {
    [BASE64_TAG]: (content: () => unknown): unknown => {
      const value = content();
      return value instanceof Uint8Array ? bufferOf(value).toString("base64") : value;
    },
  },
};

function asJson(value: unknown): unknown {
  if (value instanceof Uint8Array) return bufferOf(value).toString("utf8");
  if (typeof value === "bigint") return exactInteger(value);
  if (Array.isArray(value)) return value.map(asJson);
  if (!(value instanceof Map)) return value;
  return Object.fromEntries([...value].map(([key, one]) => [String(asJson(key)), asJson(one)]));
}

export function isCbor(value: Buffer): boolean {
  return MAGIC.every((byte, index) => value[index] === byte);
}

/** @throws DecodeError */
export function cborValue(value: Buffer): unknown {
  try {
    return asJson(decode(value.subarray(MAGIC.length), OPTIONS));
  } catch (error) {
    throw new DecodeError(MAGIC.length, "CBOR", error instanceof Error ? error.message : String(error));
  }
}
