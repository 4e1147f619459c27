/** Decodes a stored value into a Kubernetes object and formats it as YAML or JSON. */
import { DecodeError, decodeProtobuf, type KubeObject, unknownFields } from "../../kubernetes/schema/index.ts";
import { type DecodedValue, decodeUpstream } from "../../kubernetes/upstream/index.ts";
import type { ProgramIo } from "../program.ts";
import { Exit, ExitError } from "../cobra/command.ts";
import { yamlText } from "../../kubernetes/schema/yaml-text.ts";
import { withNullTimestamps } from "../../kubernetes/schema/table/null-timestamps.ts";
import { messageNamed } from "../../kubernetes/schema/table/registry.ts";
import { jsonText } from "../../kubernetes/schema/json-text.ts";

const TYPES = withNullTimestamps(messageNamed, "meta.ObjectMeta");

export const failure = (message: string): ExitError => new ExitError(Exit.Error, message);

/** The first bytes of protobuf, an encrypted value, JSON and CBOR. */
const START = /k8s\0|k8s:enc:\w+:v\d:[^:]*|\{|\xd9\xd9\xf7/;

/** Skips any leading text, such as the key line that `etcdctl get` prints. @throws ExitError */
function storedIn(data: Buffer): Buffer {
  const start = START.exec(data.toString("latin1"));
  if (start === null) throw failure("error reading input, does not appear to contain valid JSON or binary data");
  if (start[0].startsWith("k8s:"))
    throw failure(`the value is encrypted at rest (${start[0]}): only the API server has the key`);
  return data.subarray(start.index);
}

/**
 * The lab's own schema comes first, if it has every field of the value: scripts may rely on its order of JSON
 * fields, and on `creationTimestamp: null` in templates. @throws ExitError, DecodeError
 */
function decode(data: Buffer): DecodedValue {
  const value = storedIn(data);
  try {
    if (unknownFields(value).length === 0) return { object: decodeProtobuf(value, TYPES), undecoded: [] };
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
  }
  return decodeUpstream(value);
}

/** @throws ExitError, DecodeError */
export const objectIn = (data: Buffer): KubeObject => decode(data).object;

/** Lists on stderr the fields that the output lacks. @throws ExitError, DecodeError */
export function formatStoredValue(data: Buffer, format: string, io: ProgramIo): string {
  const { object, undecoded } = decode(data);
  if (format === "proto") throw failure("the lab's auger writes yaml and json only");
  if (format !== "yaml" && format !== "json") throw failure(`unrecognized 'out' flag value: ${format}`);
  if (undecoded.length > 0)
    io.stderr.write(
      `warning: not shown, because the lab's schema lacks these protobuf fields: ${undecoded.join(", ")}\n`,
    );
  return format === "json" ? `${jsonText(object)}\n` : yamlText(object);
}
