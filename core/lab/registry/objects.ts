/**
 * Reads the objects under /registry from any serving member, as an ordinary client. The schema is loaded on first use.
 */
import type { Client } from "../../etcd/client/index.ts";
import type { RangeRequest, RangeResponse } from "../../base/proto/gen/etcdserverpb.ts";
import { prefixEnd } from "../../base/proto/prefix-end.ts";
import {
  type KubernetesCommands,
  type ObjectSummary,
  REGISTRY_KEYS_MAX,
  type ResourceCount,
} from "../../contract/kubernetes.ts";
import { rangePages } from "../keys/range-pages.ts";
import { detailOf, readObject } from "./decode-object.ts";
import { KeyLayout } from "./key-layout.ts";

const CALL_MS = 5000;
const PAGE = 5000;
/** Maximum objects in one reply. */
const OBJECTS_MAX = 500;
const ZERO = Buffer.from([0]);

type Args<K extends keyof KubernetesCommands> = KubernetesCommands[K]["args"];
type Reply<K extends keyof KubernetesCommands> = Promise<KubernetesCommands[K]["reply"]>;
const loadSchema = () => import("../../kubernetes/schema/index.ts");
type Schema = Awaited<ReturnType<typeof loadSchema>>;

export class Objects {
  private loading: Promise<Schema> | undefined;
  private places: KeyLayout | undefined;

  /** @param answer converts failed calls into errors for the UI @param root such as /registry */
  constructor(
    private readonly client: () => Client,
    private readonly answer: <T>(call: Promise<T>) => Promise<T>,
    private readonly root: () => string,
  ) {}

  async resources({ revision }: Args<"kubernetes.resources">): Reply<"kubernetes.resources"> {
    const places = await this.known();
    const counts = new Map<string, Map<string, number>>();
    const prefix = Buffer.from(`${places.root}/`);
    let others = 0;
    let read = 0;
    let at = revision;
    let more = true;
    for (let key: Buffer = prefix; more && read < REGISTRY_KEYS_MAX;) {
      const page = await this.range({ key, rangeEnd: prefixEnd(prefix), limit: PAGE, keysOnly: true, revision: at });
      // read the following pages at the same revision
      at = at === 0 ? (page.header?.revision ?? 0) : at;
      for (const kv of page.kvs) {
        const place = places.of(kv.key.toString("utf8"));
        if (place === undefined) others++;
        else {
          const by = counts.get(place.resource) ?? new Map<string, number>();
          counts.set(place.resource, by.set(place.namespace, (by.get(place.namespace) ?? 0) + 1));
        }
      }
      read += page.kvs.length;
      more = page.more && page.kvs.length > 0;
      key = Buffer.concat([page.kvs.at(-1)?.key ?? prefix, ZERO]);
    }
    const resources = [...counts].map(([resource, by]): ResourceCount => {
      const namespaces = [...by].filter(([name]) => name !== "").sort(([a], [b]) => (a < b ? -1 : 1));
      return {
        resource,
        kind: places.kindOf(resource),
        count: [...by.values()].reduce((sum, one) => sum + one, 0),
        namespaces,
      };
    });
    return {
      resources: resources.sort((a, b) => (a.resource < b.resource ? -1 : 1)),
      others,
      whole: !more,
      revision: at,
    };
  }

  async objects({
    resource,
    namespace,
    after,
    limit,
    revision,
  }: Args<"kubernetes.objects">): Reply<"kubernetes.objects"> {
    const places = await this.known();
    const { decodeStored } = await this.schema();
    const prefix = Buffer.from(places.prefixOf(resource, namespace));
    const key = after === "" ? prefix : Buffer.concat([Buffer.from(after, "base64"), ZERO]);
    const read = async (): Reply<"kubernetes.objects"> => {
      const objects: ObjectSummary[] = [];
      let first: RangeResponse | undefined;
      let more = false;
      for await (const { answer } of rangePages(this.client(), {
        start: key,
        end: prefixEnd(prefix),
        revision,
        limit: Math.min(limit, OBJECTS_MAX),
      })) {
        first ??= answer;
        more = answer.more;
        for (const kv of answer.kvs) objects.push(readObject(kv, places, decodeStored).summary);
      }
      return { objects, more, count: first?.count ?? 0, revision: first?.header?.revision ?? 0 };
    };
    return this.answer(read());
  }

  async object({ key, revision }: Args<"kubernetes.object">): Reply<"kubernetes.object"> {
    const places = await this.known();
    const schema = await this.schema();
    const answer = await this.range({ key: Buffer.from(key, "base64"), revision });
    const [kv] = answer.kvs;
    const at = answer.header?.revision ?? 0;
    if (kv === undefined) return { found: null, revision: at };
    return { found: detailOf(readObject(kv, places, schema.decodeStored), kv.value, schema), revision: at };
  }

  private range(request: Partial<RangeRequest>): Promise<RangeResponse> {
    return this.answer(this.client().range(request, { timeoutMs: CALL_MS }));
  }

  private async known(): Promise<KeyLayout> {
    const { RESOURCES } = await this.schema();
    if (this.places?.root !== this.root()) this.places = new KeyLayout(this.root(), RESOURCES);
    return this.places;
  }

  private schema(): Promise<Schema> {
    this.loading ??= loadSchema();
    return this.loading;
  }
}
