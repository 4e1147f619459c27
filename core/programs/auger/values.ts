/** A stored value as the object that it is. */
import { decodeStored, type KubeObject } from "../../kubernetes/schema/index.ts";
import { Exit, ExitError } from "../cobra/command.ts";
import { yamlText } from "../kubectl/output/yaml.ts";

export const failure = (message: string): ExitError => new ExitError(Exit.Error, message);

/** Something may stand before it, as the key's line does in what `etcdctl get` prints. @throws ExitError, DecodeError */
export function objectIn(data: Buffer): KubeObject {
  const text = data.toString("latin1");
  const start = /k8s\0|k8s:enc:\w+:v\d:[^:]*|\{/.exec(text);
  if (start === null) throw failure("error reading input, does not appear to contain valid JSON or binary data");
  if (start[0].startsWith("k8s:")) throw failure(`the value is encrypted at rest (${start[0]}): only the API server has the key`);
  return decodeStored(data.subarray(start.index));
}

/** @throws ExitError */
export function written(object: KubeObject, format: string): string {
  if (format === "proto") throw failure("the lab's auger writes yaml and json only");
  if (format !== "yaml" && format !== "json") throw failure(`unrecognized 'out' flag value: ${format}`);
  return format === "json" ? `${JSON.stringify(object)}\n` : yamlText(object);
}
