/** Answers the questions about owners and deletions. Imported on first use, because the type tables are large. */
import { StatusError } from "../../base/proto/errors.ts";
import type { KubeRequest, RegistryLocation } from "../../contract/kubernetes/state.ts";
import type { DeletionTree, ObjectRelations } from "../../contract/kubernetes/object-relations.ts";
import type { Client } from "../../etcd/client/index.ts";
import { rangeAt } from "../keys/range-pages.ts";
import { layoutOf } from "./decode-object.ts";
import { Deletions } from "./deletion-tree.ts";
import { GraphReader, storedFacts } from "./graph-reader.ts";
import type { ObjectGraph } from "./object-graph.ts";
import { relationsOf } from "./owner-tree.ts";

export class Relations {
  /** @param root such as /registry */
  constructor(
    private readonly client: () => Client,
    private readonly root: () => string,
    private readonly reader = new GraphReader(),
  ) {}

  /** @returns null if the key does not exist or cannot be decoded @throws StatusError */
  async of(key: Buffer): Promise<ObjectRelations | null> {
    const [client, layout] = [this.client(), layoutOf(this.root())];
    const { kvs, header } = await rangeAt(client, { key, revision: 0 });
    const object = kvs[0] && storedFacts(kvs[0], layout);
    if (object === undefined || object.kind === "") return null;
    const graph = await this.reader.read({ client, layout, revision: header?.revision ?? 0 }, [object], [object]);
    return relationsOf(object, graph);
  }

  /** @param names the requests of a command */
  async deletion(names: readonly string[], requests: readonly KubeRequest[]): Promise<DeletionTree> {
    const deletions = new Deletions(names, requests);
    const layout = layoutOf(this.root());
    const places = deletions.roots.flatMap(({ key }) => layout.of(key) ?? []);
    return deletions.tree(places.length === 0 ? undefined : await this.graphAround(places));
  }

  /** @returns undefined if no member is serving: the traced writes are still worth showing */
  private async graphAround(places: readonly RegistryLocation[]): Promise<ObjectGraph | undefined> {
    try {
      const [client, layout] = [this.client(), layoutOf(this.root())];
      const { header } = await rangeAt(client, { key: Buffer.from(layout.root), revision: 0 });
      return await this.reader.read({ client, layout, revision: header?.revision ?? 0 }, places);
    } catch (error) {
      if (error instanceof StatusError) return undefined;
      throw error;
    }
  }
}
