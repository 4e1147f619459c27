/**
 * Reads the metadata of the objects that may be related to an object. etcd has no index of owners, so all of them are
 * read, within limits; a value is read again only when its key has changed.
 */
import { yieldIfDue } from "../../base/platform/time-slice.ts";
import type { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { prefixEnd } from "../../base/proto/prefix-end.ts";
import type { RegistryLocation } from "../../contract/kubernetes/state.ts";
import type { Client } from "../../etcd/client/index.ts";
import type { KeyLayout } from "../../kubernetes/upstream/key-layout.ts";
import { searchKeys, withValues } from "../keys/key-search.ts";
import { readObject } from "./decode-object.ts";
import { factsOf, isContent, type ObjectFacts, ObjectGraph } from "./object-graph.ts";

export interface GraphLimits {
  /** keys examined, and objects read, in each part of a search */
  readonly keys: number;
  readonly objects: number;
  readonly bytes: number;
}

const LIMITS: GraphLimits = { keys: 30_000, objects: 4000, bytes: 32 * 1024 * 1024 };
const CACHED_MAX = 20_000;

interface Search {
  readonly client: Client;
  readonly layout: KeyLayout;
  readonly revision: number;
}

export function storedFacts(kv: KeyValue, layout: KeyLayout): ObjectFacts {
  const { summary, decoded } = readObject(kv, layout);
  return factsOf(summary.key, summary, decoded?.object);
}

const versionOf = ({ key, createRevision, modRevision, version }: KeyValue): string =>
  `${key.toString("latin1")} ${createRevision} ${modRevision} ${version}`;

export class GraphReader {
  private readonly cache = new Map<string, ObjectFacts>();
  private revision = 0;

  constructor(private readonly limits = LIMITS) {}

  /** @param known objects that belong in the graph even if the search misses them @throws StatusError */
  async read(
    search: Search,
    around: readonly RegistryLocation[],
    known: readonly ObjectFacts[] = [],
  ): Promise<ObjectGraph> {
    // After a restore, a revision can have another value.
    if (search.revision < this.revision || this.cache.size > CACHED_MAX) this.cache.clear();
    this.revision = search.revision;
    const found = new Map(known.map((object) => [object.key, object]));
    const namespaces = new Set(around.map(({ namespace }) => namespace));
    // Only a cluster-scoped object can have dependents in any namespace.
    const isNear = ({ namespace }: RegistryLocation): boolean =>
      namespace === "" || namespaces.has(namespace) || namespaces.has("");
    const complete = await this.collect(search, isNear, found);
    if (!complete && namespaces.has(""))
      await this.collect(search, (place) => around.some((one) => isContent(one, place)), found);
    return new ObjectGraph([...found.values()], !complete);
  }

  /** @returns whether every wanted object was read */
  private async collect(
    { client, layout, revision }: Search,
    isWanted: (place: RegistryLocation) => boolean,
    found: Map<string, ObjectFacts>,
  ): Promise<boolean> {
    const { limits, cache } = this;
    const [root, events] = [Buffer.from(`${layout.root}/`), Buffer.from(layout.prefixOf("events", ""))];
    const matches = (key: Buffer): boolean => {
      const place = layout.of(key.toString());
      // The API server keeps its own records under these prefixes.
      return place !== undefined && !["masterleases", "ranges"].includes(place.resource) && isWanted(place);
    };
    let [complete, bytes] = [true, 0];
    // Events are most of the keys, and take no part in ownership.
    for (const [start, end] of [
      [root, events],
      [prefixEnd(events), prefixEnd(root)],
    ] as const) {
      const { runs, more } = await searchKeys(client, {
        start,
        end,
        revision,
        matches,
        limit: limits.objects,
        examinedMax: limits.keys,
      });
      complete &&= !more;
      for await (const kvs of withValues(client, this.uncached(runs), revision)) {
        for (const kv of kvs) {
          cache.set(versionOf(kv), storedFacts(kv, layout));
          bytes += kv.value.length;
          await yieldIfDue();
        }
        if (bytes > limits.bytes) break;
      }
      for (const kv of runs.flat()) {
        const facts = cache.get(versionOf(kv));
        if (facts === undefined) complete = false;
        else if (!found.has(facts.key)) found.set(facts.key, facts);
      }
    }
    return complete;
  }

  /** Splits runs of adjacent keys at those that are cached. */
  private uncached(runs: readonly (readonly KeyValue[])[]): KeyValue[][] {
    const parts: KeyValue[][] = [];
    for (const run of runs) {
      let part: KeyValue[] | undefined;
      for (const kv of run) {
        if (this.cache.has(versionOf(kv))) part = undefined;
        else if (part === undefined) parts.push((part = [kv]));
        else part.push(kv);
      }
    }
    return parts;
  }
}
