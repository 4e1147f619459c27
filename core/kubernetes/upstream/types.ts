/** Looks up the messages of the generated table. The text of an apiVersion is parsed when it is first needed. */
import { define, JSON_SCHEMA, type Message, type TypeTable } from "../schema/table/define.ts";
import { withNullTimestamps } from "../schema/table/null-timestamps.ts";
import { PACKAGES } from "./gen/table.ts";

export const OBJECT_META = "meta.k8s.io/v1.ObjectMeta";

const messages = new Map<string, Message>();
const unparsed = new Set(Object.keys(PACKAGES));

/** undefined for custom resources, and for kinds that Kubernetes itself does not have */
export function upstreamMessage(apiVersion: string, kind: string): Message | undefined {
  if (unparsed.delete(apiVersion)) {
    const qualified = PACKAGES[apiVersion]!.replace(/(?<=[ [\]])\./g, `${apiVersion}.`);
    for (const message of define(apiVersion, qualified)) messages.set(message.name, message);
  }
  return messages.get(`${apiVersion}.${kind}`);
}

function parsed(name: string): Message {
  if (name === JSON_SCHEMA) return upstreamTypes("apiextensions.k8s.io/v1.JSONSchemaProps");
  const dot = name.lastIndexOf(".");
  const message = upstreamMessage(name.slice(0, dot), name.slice(dot + 1));
  if (message === undefined) throw new RangeError(`no message ${name} in the generated table`);
  return message;
}

export const upstreamTypes: TypeTable = (name) => messages.get(name) ?? parsed(name);

/** The first minor release of Kubernetes that omits `creationTimestamp: null` from templates. */
const OMITS_ZERO_TIMESTAMP = 34;
const earlierTypes = withNullTimestamps(upstreamTypes, OBJECT_META);

/** The types as that minor release of Kubernetes prints them; by default, as the newest does. */
export function typesOf(release = Infinity): TypeTable {
  return release < OMITS_ZERO_TIMESTAMP ? earlierTypes : upstreamTypes;
}
