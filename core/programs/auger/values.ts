/** Decodes a stored value into a Kubernetes object and formats it as YAML or JSON. */
import { decodeStored, type KubeObject, unknownFields } from "../../kubernetes/schema/index.ts";
import type { ProgramIo } from "../program.ts";
import { Exit, ExitError } from "../cobra/command.ts";
import { yamlText } from "../../kubernetes/schema/yaml-text.ts";
import { jsonText } from "../../kubernetes/schema/json-text.ts";

export const failure = (message: string): ExitError => new ExitError(Exit.Error, message);

/** Something may stand before it, as the key's line does in what `etcdctl get` prints. @throws ExitError */
function storedIn(data: Buffer): Buffer {
  const text = data.toString("latin1");
  const start = /k8s\0|k8s:enc:\w+:v\d:[^:]*|\{/.exec(text);
  if (start === null) throw failure("error reading input, does not appear to contain valid JSON or binary data");
  if (start[0].startsWith("k8s:"))
    throw failure(`the value is encrypted at rest (${start[0]}): only the API server has the key`);
  return data.subarray(start.index);
}

/** @throws ExitError, DecodeError */
export const objectIn = (data: Buffer): KubeObject => decodeStored(storedIn(data));

/** Names on stderr the fields that the output lacks. @throws ExitError, DecodeError */
export function formatStoredValue(data: Buffer, format: string, io: ProgramIo): string {
  const object = objectIn(data);
  if (format === "proto") throw failure("the lab's auger writes yaml and json only");
  if (format !== "yaml" && format !== "json") throw failure(`unrecognized 'out' flag value: ${format}`);
  const unknown = unknownFields(storedIn(data));
  if (unknown.length > 0)
    io.stderr.write(
      `warning: not shown, because the lab's schema lacks these protobuf fields: ${unknown.join(", ")}\n`,
    );
  return format === "json" ? `${jsonText(object)}\n` : yamlText(object);
}
