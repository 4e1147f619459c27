/** Splits the keys under an API server's --etcd-prefix into resource, namespace and name. */
import type { UpstreamResource } from "./index.ts";

type Known = Pick<UpstreamResource, "kind" | "namespaced" | "storagePrefix">;

interface KeyLocation {
  /** as in the key: "minions", "services/specs", "example.com/widgets" */
  readonly resource: string;
  readonly namespace: string;
  readonly name: string;
}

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
  of(key: string): KeyLocation | undefined {
    // Without `split`, because this runs for each of a backup's millions of keys.
    const start = this.root.length + 1;
    if (!key.startsWith(this.root) || key[start - 1] !== "/") return undefined;
    const one = key.indexOf("/", start);
    if (one < 0 || key.endsWith("/") || key.includes("//", start - 1)) return undefined;
    let resource = key.slice(start, one);
    if (!this.byPrefix.has(resource)) {
      const two = key.indexOf("/", one + 1);
      const longer = key.slice(start, two < 0 ? undefined : two);
      // The group of a custom resource has a dot. OpenShift stores its OAuth kinds under oauth/.
      if (this.byPrefix.has(longer) || resource.includes(".") || resource === "oauth") {
        if (two < 0) return undefined;
        resource = longer;
      }
    }
    const end = start + resource.length;
    const slash = this.byPrefix.get(resource)?.namespaced === false ? -1 : key.indexOf("/", end + 1);
    return slash < 0
      ? { resource, namespace: "", name: key.slice(end + 1) }
      : { resource, namespace: key.slice(end + 1, slash), name: key.slice(slash + 1) };
  }

  /** The key prefix of a resource's objects, optionally within one namespace. */
  prefixOf(resource: string, namespace: string): string {
    return `${this.root}/${resource}/${namespace === "" ? "" : `${namespace}/`}`;
  }
}
