/**
 * The interface through which controllers access the API: in process (in-process-access.ts), or over HTTPS with a
 * kubeconfig (remote-access.ts).
 */
import type { KubeObject, ResourceType } from "../schema/index.ts";
import type { DeleteOptions } from "../server/http/delete-options.ts";
import type { JsonMap } from "../server/objects/kube-object.ts";
import type { Modify } from "../server/storage/resource-store.ts";

export type Kind = Pick<ResourceType, "group" | "version" | "plural" | "kind" | "namespaced"> & {
  readonly scales: boolean;
};

/** A field selector: the required value of each field. */
export type Fields = Readonly<Record<string, string>>;

export interface ApiWatchSink {
  /** Existing objects arrive as ADDED events, followed by a BOOKMARK. */
  event(type: string, object: KubeObject): void;
  /** The watch has closed. @param why "" if it closed without an error */
  ended(why: string): void;
}

/** `as` is the controller that makes the request. All methods throw ApiError. */
export interface ApiAccess {
  /** One kind for each storage prefix. */
  stored(): Promise<readonly Kind[]>;
  /**
   * Group versions, such as "metrics.k8s.io/v1beta1", whose APIService is unavailable: `stored` lacks their resources.
   */
  undiscovered(): Promise<readonly string[]>;
  byKind(apiVersion: string, kind: string): Promise<Kind | undefined>;
  get(group: string, plural: string, namespace: string, name: string, as: string): Promise<KubeObject>;
  list(group: string, plural: string, namespace: string, fields?: Fields): Promise<readonly KubeObject[]>;
  /** Lists from the API server's watch cache (resourceVersion=0), which does not read etcd and may be behind. */
  listCached(group: string, plural: string): Promise<readonly KubeObject[]>;
  /** @returns a function that cancels the watch */
  watch(group: string, plural: string, fields: Fields, sink: ApiWatchSink): () => void;
  create(group: string, plural: string, object: JsonMap, as: string): Promise<KubeObject>;
  /** @param object the last observed version @param make called again after a conflict */
  change(
    group: string,
    plural: string,
    object: KubeObject,
    subresource: string,
    as: string,
    make: Modify,
  ): Promise<KubeObject>;
  remove(group: string, plural: string, object: KubeObject, as: string, options: DeleteOptions): Promise<KubeObject>;
}
