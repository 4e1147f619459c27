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

/** Only objects that have these values in these fields. */
export type Fields = Readonly<Record<string, string>>;

export interface ApiWatchSink {
  /** What is there comes as ADDED, and then a BOOKMARK. */
  event(type: string, object: KubeObject): void;
  /** Nothing more comes. @param why "" where it has just ended */
  ended(why: string): void;
}

/** `as` is the controller that acts. All throw ApiError. */
export interface ApiAccess {
  /** One for each place in the store. */
  stored(): Promise<readonly Kind[]>;
  /**
   * Group versions, such as "metrics.k8s.io/v1beta1", whose APIService is unavailable: `stored` lacks their resources.
   */
  undiscovered(): Promise<readonly string[]>;
  byKind(apiVersion: string, kind: string): Promise<Kind | undefined>;
  get(group: string, plural: string, namespace: string, name: string, as: string): Promise<KubeObject>;
  list(group: string, plural: string, namespace: string, fields?: Fields): Promise<readonly KubeObject[]>;
  /** @returns the way to end it */
  watch(group: string, plural: string, fields: Fields, sink: ApiWatchSink): () => void;
  create(group: string, plural: string, object: JsonMap, as: string): Promise<KubeObject>;
  /** @param object as it was last seen @param make is asked again where it has changed since */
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
