/** Checks that converting an object loses nothing. */
import { fieldsOf } from "../../schema/read.ts";
import type { FieldType, Message } from "../../schema/table/define.ts";
import { isPlainObject, type JsonMap } from "../../server/objects/kube-object.ts";
import { upstreamTypes } from "../types.ts";

function fitsType(type: FieldType, value: unknown): boolean {
  if (type.kind === "list") return Array.isArray(value) && value.every((one) => fitsType(type.of, one));
  if (type.kind === "map") return isPlainObject(value) && Object.values(value).every((one) => fitsType(type.of, one));
  if (type.kind === "message") return isPlainObject(value) && fits(upstreamTypes(type.name), value);
  return type.kind === "special" || typeof value !== "object";
}

/** Whether the message has a field of the right shape for everything that is set in the value. */
export function fits(message: Message, value: JsonMap): boolean {
  const fields = fieldsOf(message, upstreamTypes);
  return Object.entries(value).every(([name, one]) => {
    if (one === undefined || one === null) return true;
    const field = fields.get(name);
    // The type of an object is not among the fields of its message.
    return field === undefined ? name === "apiVersion" || name === "kind" : fitsType(field.type, one);
  });
}
