/**
 * Reads the objects under /registry from any serving member, as an ordinary client. The schema is loaded on first use.
 */
import type { Client } from "../../etcd/client/index.ts";
import { prefixEnd } from "../../base/proto/prefix-end.ts";
import { yieldIfDue } from "../../base/platform/time-slice.ts";
import type { KubeRequest, ObjectSummary } from "../../contract/kubernetes/state.ts";
import type { Args, Reply } from "../../contract/commands.ts";
import { searchKeys, withValues } from "../keys/key-search.ts";
import { justAfter } from "../keys/range-pages.ts";
import { countResources } from "./count-resources.ts";
import type { Relations } from "./relations.ts";

const CALL_MS = 5000;
/** Maximum objects in one reply. */
const OBJECTS_MAX = 500;

const loadDecoder = () => import("./decode-object.ts");

export class Objects {
  private related: Promise<Relations> | undefined;

  /** @param answer converts failed calls into errors for the UI @param root such as /registry */
  constructor(
    private readonly client: () => Client,
    private readonly answer: <T>(call: Promise<T>) => Promise<T>,
    private readonly root: () => string,
  ) {}

  async resources({ revision }: Args<"kubernetes.resources">): Promise<Reply<"kubernetes.resources">> {
    const { layoutOf } = await loadDecoder();
    return this.answer(countResources(this.client(), layoutOf(this.root()), revision));
  }

  objects(args: Args<"kubernetes.objects">): Promise<Reply<"kubernetes.objects">> {
    return this.answer(this.page(args));
  }

  async object({ key, revision }: Args<"kubernetes.object">): Promise<Reply<"kubernetes.object">> {
    const { detailOf, layoutOf, readObject } = await loadDecoder();
    const { kvs, header } = await this.answer(
      this.client().range({ key: Buffer.from(key, "base64"), revision }, { timeoutMs: CALL_MS }),
    );
    const [kv] = kvs;
    const found = kv === undefined ? null : detailOf(readObject(kv, layoutOf(this.root())), kv.value);
    return { found, revision: header?.revision ?? 0 };
  }

  async relations({ key }: Args<"kubernetes.relations">): Promise<Reply<"kubernetes.relations">> {
    return this.answer((await this.loadRelations()).of(Buffer.from(key, "base64")));
  }

  async deletion(names: readonly string[], requests: readonly KubeRequest[]): Promise<Reply<"kubernetes.deletion">> {
    return (await this.loadRelations()).deletion(names, requests);
  }

  private loadRelations(): Promise<Relations> {
    return (this.related ??= import("./relations.ts").then(({ Relations }) => new Relations(this.client, this.root)));
  }

  private async page({
    resource,
    namespace,
    after,
    revision,
    ...args
  }: Args<"kubernetes.objects">): Promise<Reply<"kubernetes.objects">> {
    const { layoutOf, readObject } = await loadDecoder();
    const layout = layoutOf(this.root());
    const client = this.client();
    const prefix = Buffer.from(layout.prefixOf(resource, namespace));
    const wanted = args.containing?.toLowerCase() ?? "";
    const limit = Math.min(args.limit, OBJECTS_MAX);
    const { runs, ...found } = await searchKeys(client, {
      start: after === "" ? prefix : justAfter(Buffer.from(after, "base64")),
      end: prefixEnd(prefix),
      revision,
      limit,
      matches: (key) => (layout.of(key.toString())?.name ?? key.toString()).toLowerCase().includes(wanted),
      ...(wanted === "" && { examinedMax: limit }),
    });
    const objects: ObjectSummary[] = [];
    for await (const kvs of withValues(client, runs, revision === 0 ? found.revision : revision))
      for (const kv of kvs) {
        objects.push(readObject(kv, layout).summary);
        await yieldIfDue();
      }
    return { objects, ...found };
  }
}
