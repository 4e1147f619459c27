/**
 * Counts the objects under /registry by resource and namespace, without reading every key. A range response says how
 * many keys remain, so after each page the rest of its last namespace is skipped, and counted by subtraction.
 */
import { prefixEnd } from "../../base/proto/prefix-end.ts";
import type { RegistryLocation, ResourceCount } from "../../contract/kubernetes/state.ts";
import type { Reply } from "../../contract/commands.ts";
import type { Client } from "../../etcd/client/index.ts";
import type { KeyLayout } from "../../kubernetes/upstream/key-layout.ts";
import { justAfter, KEY_ROWS_MAX, rangeAt } from "../keys/range-pages.ts";

/** The first key after all keys that are counted together with this one. */
function endOfGroup(key: Buffer, place: RegistryLocation | undefined, layout: KeyLayout): Buffer {
  // Only the shape of each key says whether a resource that is not built in has namespaces.
  if (place === undefined || (place.namespace === "" && layout.kindOf(place.resource) === "")) return justAfter(key);
  const prefix = Buffer.from(layout.prefixOf(place.resource, place.namespace));
  // A key that is not UTF-8, or that lacks its namespace, does not begin with its group's prefix.
  const isGroup =
    prefix.equals(key.subarray(0, prefix.length)) && (place.namespace !== "" || !layout.isNamespaced(place.resource));
  return isGroup ? prefixEnd(prefix) : justAfter(key);
}

/** @param revision 0 for the current one @throws StatusError */
export async function countResources(
  client: Client,
  layout: KeyLayout,
  revision: number,
  pageKeys = KEY_ROWS_MAX,
): Promise<Reply<"kubernetes.resources">> {
  const counts = new Map<string, Map<string, number>>();
  let others = 0;
  const add = (place: RegistryLocation | undefined, keys: number): void => {
    if (place === undefined) others += keys;
    else {
      const by = counts.get(place.resource) ?? new Map<string, number>();
      counts.set(place.resource, by.set(place.namespace, (by.get(place.namespace) ?? 0) + keys));
    }
  };
  const root = Buffer.from(`${layout.root}/`);
  const range = { rangeEnd: prefixEnd(root), limit: pageKeys, keysOnly: true };
  let page = await rangeAt(client, { ...range, key: root, revision });
  const at = revision === 0 ? (page.header?.revision ?? 0) : revision;
  for (;;) {
    const places = page.kvs.map(({ key }) => layout.of(key.toString("utf8")));
    for (const place of places) add(place, 1);
    const last = page.kvs.at(-1);
    if (last === undefined || !page.more) break;
    const next = await rangeAt(client, { ...range, key: endOfGroup(last.key, places.at(-1), layout), revision: at });
    add(places.at(-1), page.count - page.kvs.length - next.count);
    page = next;
  }
  const resources = [...counts].map(([resource, by]): ResourceCount => ({
    resource,
    kind: layout.kindOf(resource),
    count: [...by.values()].reduce((sum, one) => sum + one, 0),
    namespaces: [...by].filter(([name]) => name !== "").sort(([a], [b]) => (a < b ? -1 : 1)),
  }));
  return { resources: resources.sort((a, b) => (a.resource < b.resource ? -1 : 1)), others, revision: at };
}
