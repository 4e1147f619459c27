/** Splits a key under /registry into resource, namespace and name. */
import type { RegistryLocation } from "../../contract/kubernetes.ts";
import type { UpstreamResource } from "../../kubernetes/upstream/index.ts";

type Known = Pick<UpstreamResource, "kind" | "namespaced" | "storagePrefix">;

export class KeyLayout {
  private readonly byPrefix: ReadonlyMap<string, Known>;

  /** @param root such as /registry */
  constructor(
    readonly root: string,
    resources: readonly Known[],
  ) {
    // several versions of a resource share one prefix: the first one wins
    this.byPrefix = new Map(
      [...resources]
        .reverse()
        .filter((one) => one.storagePrefix !== "")
        .map((one) => [one.storagePrefix, one]),
    );
  }

  /** "" for custom resources, which have their kind in each object */
  kindOf(resource: string): string {
    return this.byPrefix.get(resource)?.kind ?? "";
  }

  /** false for custom resources too */
  isNamespaced(resource: string): boolean {
    return this.byPrefix.get(resource)?.namespaced === true;
  }

  /** undefined if the key is not under the root, or is not an object */
  of(key: string): RegistryLocation | undefined {
    const prefix = `${this.root}/`;
    if (!key.startsWith(prefix)) return undefined;
    const parts = key.slice(prefix.length).split("/");
    const two = parts.slice(0, 2).join("/");
    const known = this.byPrefix.get(two) ?? this.byPrefix.get(parts[0] ?? "");
    // the group of a CustomResourceDefinition has a dot in its name
    const depth = this.byPrefix.has(two) || (known === undefined && (parts[0] ?? "").includes(".")) ? 2 : 1;
    const resource = parts.slice(0, depth).join("/");
    const rest = parts.slice(depth);
    if (rest.length === 0 || rest.some((part) => part === "")) return undefined;
    const namespaced = known?.namespaced ?? rest.length > 1;
    if (rest.length > (namespaced ? 2 : 1) && known !== undefined)
      return { resource, namespace: namespaced ? rest[0]! : "", name: rest.slice(namespaced ? 1 : 0).join("/") };
    return namespaced && rest.length > 1
      ? { resource, namespace: rest[0]!, name: rest.slice(1).join("/") }
      : { resource, namespace: "", name: rest.join("/") };
  }

  /** The key prefix of a resource's objects, optionally within one namespace. */
  prefixOf(resource: string, namespace: string): string {
    return `${this.root}/${resource}/${namespace === "" ? "" : `${namespace}/`}`;
  }
}
