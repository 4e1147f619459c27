/** Decodes a stored value, in any of the three encodings that an API server writes. */
import { decodeMessage } from "../schema/decode.ts";
import { DecodeError, type KubeObject } from "../schema/object.ts";
import { asObject, decodeStored, openEnvelope } from "../schema/stored.ts";
import { define, type Message } from "../schema/table/define.ts";
import { cborValue, isCbor } from "./cbor.ts";
import type { ClusterApis } from "./cluster-apis.ts";
import { decodeCompiled, type FieldFilter } from "./compiled/decoder.ts";
import { decompress } from "./compression.ts";
import { OBJECT_META, typesOf, upstreamMessage } from "./types.ts";

export interface DecodedValue {
  /** in the version in which it is stored */
  readonly object: KubeObject;
  /** the fields that are not in `object`, by path and number; of a kind that is not known, all but its metadata */
  readonly undecoded: readonly string[];
}

/** Far beyond any real object. Printing and comparing are recursive, and would exhaust the stack at a few thousand. */
const DEPTH_MAX = 500;

const [METADATA_ONLY, NO_FIELDS] = define(
  "unknown",
  `message MetadataOnly\n1 metadata ${OBJECT_META}\n\nmessage NoFields`,
) as [Message, Message];

function decodeEnvelope(value: Buffer, cluster: ClusterApis | undefined, needs?: FieldFilter): DecodedValue {
  const { apiVersion, kind, start, end } = openEnvelope(value);
  const decodeAs = (message: Message): DecodedValue => {
    const unknown = new Set<string>();
    const table = typesOf(cluster?.release);
    const fields =
      decodeCompiled(message, value.subarray(start, end), table, needs) ??
      decodeMessage(message, value, start, end, { table, unknown });
    return { object: { kind, apiVersion, metadata: {}, ...fields }, undecoded: [...unknown] };
  };
  const message = upstreamMessage(apiVersion, kind);
  // The table also has the parts of objects, which are not kinds.
  if (message?.fields.some(({ type }) => type.kind === "message" && type.name === OBJECT_META))
    return decodeAs(message);
  try {
    return decodeAs(METADATA_ONLY);
  } catch (error) {
    // That the first field is the metadata is only a convention.
    if (!(error instanceof DecodeError)) throw error;
    return decodeAs(NO_FIELDS);
  }
}

function decodeValue(value: Buffer, cluster?: ClusterApis, needs?: FieldFilter): DecodedValue {
  if (value[0] === 0x7b) return { object: decodeStored(value), undecoded: [] };
  if (isCbor(value)) return { object: asObject(cborValue(value)), undecoded: [] };
  return decodeEnvelope(value, cluster, needs);
}

function isDeeperThan(levels: number, value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  if (levels === 0) return true;
  if (Array.isArray(value)) return value.some((one) => isDeeperThan(levels - 1, one));
  for (const name in value) if (isDeeperThan(levels - 1, (value as Record<string, unknown>)[name])) return true;
  return false;
}

/**
 * Decodes protobuf, JSON or CBOR, also if it is compressed.
 * @param cluster the one that stored it; by default, empty fields are those of the newest Kubernetes
 * @param needs the fields that it rejects may be missing from the object; problems in them are still reported
 * @throws DecodeError, whose `expected` never quotes the value
 */
export function decodeUpstream(stored: Buffer, cluster?: ClusterApis, needs?: FieldFilter): DecodedValue {
  const value = decompress(stored);
  const decoded = decodeValue(value, cluster, needs);
  // Each level takes at least one byte.
  if (value.length > DEPTH_MAX && isDeeperThan(DEPTH_MAX, decoded.object))
    throw new DecodeError(0, `at most ${DEPTH_MAX} levels of nesting`, "more");
  return decoded;
}
