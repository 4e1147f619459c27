/**
 * Discovers the server's resources (aggregated discovery, apidiscovery.k8s.io/v2), and maps command-line arguments to
 * them.
 */
import { ConnectionError, KubectlError } from "../failures.ts";
import { isPlainObject, type Json, listAt, mapsAt, textAt } from "../objects/json.ts";
import type { ApiClient } from "./api-client.ts";
import { klogLine } from "./klog.ts";

export interface Mapping {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  readonly plural: string;
  readonly singular: string;
  readonly namespaced: boolean;
  readonly shortNames: readonly string[];
  readonly categories: readonly string[];
  readonly verbs: readonly string[];
  readonly subresources: readonly string[];
}

const ACCEPT =
  "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json;g=apidiscovery.k8s.io;v=v2beta1;as=APIGroupDiscoveryList,application/json";
/** The number of attempts that kubectl's cached discovery makes. */
const TRIES = 5;

export function apiVersionOf({ group, version }: { readonly group: string; readonly version: string }): string {
  return group === "" ? version : `${group}/${version}`;
}

/** "deployments.apps", as results and errors name a resource. */
export function qualified(mapping: Mapping, name = mapping.plural): string {
  return mapping.group === "" ? name : `${name}.${mapping.group}`;
}

/** "deployment.apps/web": what `-o name` prints and most verbs begin their line with. */
export function objectName(mapping: Mapping, name: string): string {
  return `${qualified(mapping, mapping.singular === "" ? mapping.kind.toLowerCase() : mapping.singular)}/${name}`;
}

/** @param name "" for the collection, namespace "" for all of them */
export function pathOf(mapping: Mapping, namespace: string, name = "", subresource = ""): string {
  const root = mapping.group === "" ? `/api/${mapping.version}` : `/apis/${mapping.group}/${mapping.version}`;
  const place = mapping.namespaced && namespace !== "" ? `/namespaces/${encodeURIComponent(namespace)}` : "";
  return `${root}${place}/${mapping.plural}${name === "" ? "" : `/${encodeURIComponent(name)}`}${subresource === "" ? "" : `/${subresource}`}`;
}

export class Discovery {
  private loaded: Promise<readonly Mapping[]> | undefined;

  constructor(
    private readonly client: ApiClient,
    private readonly warn: (text: string) => void,
    /** whether the error for an unknown type names its group separately */
    private readonly namesGroup: boolean,
  ) {}

  /** All resources, the core group first. */
  all(): Promise<readonly Mapping[]> {
    this.loaded ??= this.load();
    return this.loaded;
  }

  /** Each resource once, in its group's preferred version; versions are listed in order of preference. */
  async preferred(): Promise<readonly Mapping[]> {
    const seen = new Set<string>();
    return (await this.all()).filter((one) => !seen.has(qualified(one)) && seen.add(qualified(one)));
  }

  private async load(): Promise<readonly Mapping[]> {
    try {
      const found: Mapping[] = [];
      // sequentially, as kubectl does: a second connection's handshake takes longer than the response
      for (const path of ["/api", "/apis"])
        found.push(...(await this.read(await this.client.get(path, { accept: ACCEPT, query: { timeout: "32s" } }))));
      return found;
    } catch (error) {
      if (error instanceof ConnectionError) {
        const output = `couldn't get current server API group list: Get "${error.url.replace(/\/apis\?/, "/api?")}": ${error.said}`;
        for (let tried = 0; tried < TRIES; tried++)
          this.warn(klogLine("E", "memcache.go:265", `"Unhandled Error" err=${JSON.stringify(output)}`));
      }
      throw error;
    }
  }

  private async read(document: Json): Promise<Mapping[]> {
    if (document["kind"] === "APIGroupDiscoveryList") return mapsAt(document, "items").flatMap(aggregated);
    // a server without aggregated discovery
    const versions =
      document["kind"] === "APIVersions"
        ? listAt(document, "versions").map((one) => `/api/${String(one)}`)
        : mapsAt(document, "groups").flatMap((group) =>
            mapsAt(group, "versions").map((one) => `/apis/${textAt(one, "groupVersion")}`),
          );
    return (await Promise.all(versions.map(async (path) => plain(await this.client.get(path))))).flat();
  }

  /** Resolves names such as "po", "pods", "Pod", "deployments.apps" and "deployments.v1.apps". @throws KubectlError */
  async resolve(word: string): Promise<Mapping> {
    const found = await this.lookUp(word);
    if (found !== undefined) return found;
    const [, type = word, group] = /^([^.]*)\.(.+)$/s.exec(word) ?? [];
    const where = group !== undefined && this.namesGroup ? ` in group ${JSON.stringify(group)}` : "";
    throw new KubectlError(`the server doesn't have a resource type ${JSON.stringify(type)}${where}`);
  }

  async lookUp(word: string): Promise<Mapping | undefined> {
    const mappings = await this.all();
    const [name, ...rest] = word.toLowerCase().split(".");
    const named = mappings.filter(
      (one) => one.plural === name || one.singular === name || one.kind.toLowerCase() === name,
    );
    const short = mappings.filter((one) => one.shortNames.includes(name!));
    const candidates = named.length > 0 ? named : short;
    if (rest.length === 0) return candidates[0];
    const whole = rest.join(".");
    const [version, ...group] = rest;
    return (
      candidates.find((one) => one.group === whole) ??
      candidates.find((one) => one.version === version && one.group === group.join(".")) ??
      candidates.find((one) => one.group.startsWith(whole))
    );
  }

  /** The types of a comma-separated list; categories such as "all" stand for many. */
  async types(list: string): Promise<readonly Mapping[]> {
    const found: Mapping[] = [];
    for (const word of list.split(",").filter((one) => one !== "")) {
      const category = (await this.preferred()).filter(
        (one) => one.categories.includes(word.toLowerCase()) && one.verbs.includes("list"),
      );
      found.push(...(category.length > 0 ? category : [await this.resolve(word)]));
    }
    return [...new Set(found)];
  }

  /** @throws KubectlError with the message for an unknown kind in a manifest */
  async kind(apiVersion: string, kind: string, source: string): Promise<Mapping> {
    const found = (await this.all()).find((one) => apiVersionOf(one) === apiVersion && one.kind === kind);
    if (found !== undefined) return found;
    throw new KubectlError(
      `resource mapping not found for name: "" namespace: "" from "${source}": no matches for kind "${kind}" in version "${apiVersion}"\nensure CRDs are installed first`,
    );
  }

  forget(): void {
    this.loaded = undefined;
  }
}

function aggregated(group: Json): Mapping[] {
  return mapsAt(group, "versions").flatMap((version) =>
    mapsAt(version, "resources").flatMap((resource) => {
      const plural = textAt(resource, "resource");
      const mapping = mappingOf(
        textAt(group, "metadata.name"),
        textAt(version, "version"),
        textAt(resource, "responseKind.kind"),
        plural,
        textAt(resource, "singularResource"),
        textAt(resource, "scope") === "Namespaced",
        resource,
      );
      return mapping === undefined
        ? []
        : [{ ...mapping, subresources: mapsAt(resource, "subresources").map((one) => textAt(one, "subresource")) }];
    }),
  );
}

function mappingOf(
  group: string,
  version: string,
  kind: string,
  plural: string,
  singular: string,
  namespaced: boolean,
  resource: Json,
): Mapping | undefined {
  if (kind === "" || plural === "") return undefined;
  const words = (name: string): readonly string[] => listAt(resource, name).map(String);
  return {
    group,
    version,
    kind,
    plural,
    singular,
    namespaced,
    shortNames: words("shortNames"),
    categories: words("categories"),
    verbs: words("verbs"),
    subresources: [],
  };
}

function plain(document: Json): Mapping[] {
  const groupVersion = textAt(document, "groupVersion");
  const [group, version] = groupVersion.includes("/")
    ? (groupVersion.split("/") as [string, string])
    : (["", groupVersion] as const);
  const resources = mapsAt(document, "resources").filter(isPlainObject);
  return resources.flatMap((resource) => {
    const plural = textAt(resource, "name");
    if (plural.includes("/")) return [];
    const mapping = mappingOf(
      group,
      version,
      textAt(resource, "kind"),
      plural,
      textAt(resource, "singularName"),
      resource["namespaced"] === true,
      resource,
    );
    const subresources = resources
      .map((one) => textAt(one, "name"))
      .filter((name) => name.startsWith(`${plural}/`))
      .map((name) => name.slice(plural.length + 1));
    return mapping === undefined ? [] : [{ ...mapping, subresources }];
  });
}
