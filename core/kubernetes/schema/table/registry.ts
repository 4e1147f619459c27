/**
 * Looks up messages by name, or by an object's apiVersion and kind. It also generates the list type of each resource.
 */
import type { Api } from "./api.ts";
import * as catalog from "./catalog.ts";
import { define, type Message } from "./define.ts";
import { meta } from "./meta.ts";

/** In the order in which groups are listed by discovery. */
export const APIS: readonly Api[] = Object.values<readonly Api[]>(catalog)
  .flat()
  .sort((a, b) => a.at - b.at);

/** Kinds of meta/v1, which every group version understands. */
const META = ["Status", "DeleteOptions"];

const messages = new Map([...meta, ...APIS.flatMap((api) => api.messages)].map((message) => [message.name, message]));
for (const api of APIS) {
  for (const { listKind, kind } of api.resources.filter(({ verbs }) => verbs.includes("list"))) {
    const doc = `${listKind} is a list of ${kind} objects.`;
    const text = `message ${listKind} ; ${doc}\n1 metadata meta.ListMeta ! ; Standard list metadata.\n2 items []${api.package}.${kind} ! required ; The objects.`;
    for (const message of define(api.package, text)) messages.set(message.name, message);
  }
}

const packages = new Map([
  ["meta.k8s.io/v1", "meta"],
  ...APIS.map((api) => [`${api.group}/${api.version}`, api.package] as const),
]);

function packageOf(group: string, version: string): string | undefined {
  return packages.get(`${group}/${version}`);
}

/** @throws RangeError for an unknown name, which is a bug in the table */
export function messageNamed(name: string): Message {
  const message = messages.get(name);
  if (message === undefined) throw new RangeError(`no message ${name} in the type table`);
  return message;
}

export function groupOf(apiVersion: string): { group: string; version: string } {
  const slash = apiVersion.indexOf("/");
  return slash < 0
    ? { group: "", version: apiVersion }
    : { group: apiVersion.slice(0, slash), version: apiVersion.slice(slash + 1) };
}

/** The message type for this apiVersion and kind; undefined for custom resources and unknown kinds. */
export function messageOf(apiVersion: string, kind: string): Message | undefined {
  const { group, version } = groupOf(apiVersion);
  if (META.includes(kind)) return messages.get(`meta.${kind}`);
  const pkg = packageOf(group, version);
  return pkg === undefined ? undefined : messages.get(`${pkg}.${kind}`);
}

/** The OpenAPI name of a message, such as `io.k8s.api.core.v1.Pod`. */
export function definitionName(name: string): string {
  const dot = name.indexOf(".");
  const pkg = name.slice(0, dot);
  const short = name.slice(dot + 1);
  if (pkg === "meta") return `io.k8s.apimachinery.pkg.apis.meta.v1.${short}`;
  if (pkg === "apiextensions") return `io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.${short}`;
  if (pkg === "apiregistration") return `io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.${short}`;
  return pkg === "autoscaling2" ? `io.k8s.api.autoscaling.v2.${short}` : `io.k8s.api.${pkg}.v1.${short}`;
}
