/**
 * API access for controllers that run as separate programs: over HTTPS, as the user in their kubeconfig, and using only
 * the verbs that the default Kubernetes roles allow. In a controller manager, each controller writes as its own service
 * account.
 */
import { type KubeRequestOptions, type KubeClient, MERGE_PATCH, pathOf } from "../client/kube-client.ts";
import { type KubeObject, RESOURCES } from "../schema/index.ts";
import { ApiError, noSuchResource } from "../server/api-error.ts";
import type { DeleteOptions } from "../server/http/delete-options.ts";
import { at, isPlainObject, type JsonMap, listAt, sameJson, textAt } from "../server/objects/kube-object.ts";
import type { Modify } from "../server/storage/resource-store.ts";
import type { ApiAccess, ApiWatchSink, Fields, Kind } from "./api-access.ts";

interface List {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly resourceVersion: string };
  readonly items: readonly KubeObject[];
}

/** Service account names that differ from the controller's event source; "" means the program's own credentials. */
const ACCOUNTS: Readonly<Record<string, string>> = {
  "daemonset-controller": "daemon-set-controller",
  "garbage-collector": "generic-garbage-collector",
  "garbage-collector-controller": "generic-garbage-collector",
  "persistentvolume-controller": "persistent-volume-binder",
  "taint-eviction-controller": "node-controller",
  "kube-controller-manager": "",
};
const SERVICE_ACCOUNTS = "/api/v1/namespaces/kube-system/serviceaccounts";
const CHANGE_TRIES = 5;

export class RemoteApiAccess implements ApiAccess {
  private readonly tokens = new Map<string, string>();
  private kinds: readonly Kind[] = [];

  /** @param ownAccounts --use-service-account-credentials */
  constructor(
    private readonly client: KubeClient,
    private readonly ownAccounts = false,
  ) {}

  async stored(): Promise<readonly Kind[]> {
    const groups = listAt(await this.client.call("GET", "/apis"), "groups").map((group) =>
      textAt(group, "preferredVersion.groupVersion"),
    );
    const known = new Set(RESOURCES.map(({ group }) => group));
    const kinds: Kind[] = RESOURCES.filter(
      ({ storagePrefix }, index) =>
        storagePrefix !== "" && RESOURCES.findIndex((one) => one.storagePrefix === storagePrefix) === index,
    ).map((type) => ({ ...type, scales: type.subresources.some(({ name }) => name === "scale") }));
    for (const [group = "", version = ""] of groups.map((one) => one.split("/"))) {
      if (known.has(group)) continue;
      const resources = (await this.resourcesOf(`${group}/${version}`)) ?? [];
      for (const one of resources.filter((resource) => listAt(resource, "verbs").includes("list"))) {
        const plural = textAt(one, "name");
        const scales = resources.some((other) => textAt(other, "name") === `${plural}/scale`);
        kinds.push({
          group,
          version,
          plural,
          kind: textAt(one, "kind"),
          namespaced: at(one, "namespaced") === true,
          scales,
        });
      }
    }
    return (this.kinds = kinds);
  }

  async undiscovered(): Promise<readonly string[]> {
    const versions = listAt(await this.client.call("GET", "/apis"), "groups")
      .filter((group) => !RESOURCES.some((type) => type.group === textAt(group, "name")))
      .flatMap((group) => listAt(group, "versions").map((one) => textAt(one, "groupVersion")));
    const found = await Promise.all(versions.map((one) => this.resourcesOf(one)));
    return versions.filter((_, index) => found[index] === undefined);
  }

  async byKind(apiVersion: string, kind: string): Promise<Kind | undefined> {
    const group = apiVersion.includes("/") ? apiVersion.split("/")[0]! : "";
    const fits = (one: Kind): boolean => one.group === group && one.kind === kind;
    return this.kinds.find(fits) ?? (await this.stored()).find(fits);
  }

  async get(group: string, plural: string, namespace: string, name: string, as: string): Promise<KubeObject> {
    return this.call(as, "GET", this.path(group, plural, namespace, name));
  }

  async list(group: string, plural: string, namespace: string, fields: Fields = {}): Promise<readonly KubeObject[]> {
    return (await this.listed(`${this.path(group, plural, namespace)}?${selecting(fields)}`)).items;
  }

  async listCached(group: string, plural: string): Promise<readonly KubeObject[]> {
    return (await this.listed(`${this.path(group, plural, "")}?resourceVersion=0`)).items;
  }

  watch(group: string, plural: string, fields: Fields, sink: ApiWatchSink): () => void {
    const path = `${this.path(group, plural, "")}?${selecting(fields)}`;
    let end: (() => void) | undefined;
    let over = false;
    this.listed(path).then(
      ({ items, metadata, apiVersion, kind }) => {
        if (over) return;
        for (const item of items) sink.event("ADDED", item);
        sink.event("BOOKMARK", { apiVersion, kind, metadata });
        end = this.client.watch(
          `${path}&watch=true&resourceVersion=${metadata.resourceVersion}`,
          (type, object) => sink.event(type, object),
          () => sink.ended(""),
        );
      },
      (error: unknown) => void (over || sink.ended((error as Error).message)),
    );
    return () => {
      over = true;
      end?.();
    };
  }

  async create(group: string, plural: string, object: JsonMap, as: string): Promise<KubeObject> {
    return this.call(as, "POST", this.path(group, plural, textAt(object, "metadata.namespace")), { body: object });
  }

  async change(
    group: string,
    plural: string,
    object: KubeObject,
    subresource: string,
    as: string,
    make: Modify,
  ): Promise<KubeObject> {
    const { namespace = "", name = "", uid } = object.metadata;
    const path = this.path(group, plural, namespace, name, subresource);
    for (let before = object, tries = 1; ; tries++) {
      const after = make(structuredClone(before));
      if (sameJson(after, before)) return before;
      try {
        return await this.call(as, ...requestFor(path, before, after, subresource));
      } catch (error) {
        if (
          !(error instanceof ApiError) ||
          error.code !== 409 ||
          subresource === "binding" ||
          plural === "leases" ||
          tries === CHANGE_TRIES
        )
          throw error;
        // use list, because a controller that may update an object may lack permission to get it
        const [now] = await this.list(group, plural, namespace, { "metadata.name": name });
        if (now === undefined || now.metadata.uid !== uid) throw error;
        before = now;
      }
    }
  }

  async remove(
    group: string,
    plural: string,
    object: KubeObject,
    as: string,
    { grace, propagation, uid, resourceVersion }: DeleteOptions,
  ): Promise<KubeObject> {
    const preconditions = { ...(uid !== "" && { uid }), ...(resourceVersion !== "" && { resourceVersion }) };
    const body = {
      apiVersion: "v1",
      kind: "DeleteOptions",
      gracePeriodSeconds: grace,
      propagationPolicy: propagation || undefined,
      preconditions,
    };
    return this.call(as, "DELETE", this.path(group, plural, object.metadata.namespace ?? "", object.metadata.name!), {
      body,
    });
  }

  /** @returns undefined if its APIService is unavailable */
  private async resourcesOf(groupVersion: string): Promise<readonly unknown[] | undefined> {
    try {
      return listAt(await this.client.find("GET", `/apis/${groupVersion}`), "resources");
    } catch (error) {
      if (error instanceof ApiError && error.code === 503) return undefined;
      throw error;
    }
  }

  /** The items of a list have no apiVersion or kind. */
  private async listed(path: string): Promise<List> {
    const list = await this.client.call<List>("GET", path);
    const { apiVersion } = list;
    return {
      ...list,
      items: list.items.map((item) => ({ ...item, apiVersion, kind: list.kind.replace(/List$/, "") })),
    };
  }

  private path(group: string, plural: string, namespace: string, ...below: readonly string[]): string {
    const type = [...RESOURCES, ...this.kinds].find((one) => one.group === group && one.plural === plural);
    if (type === undefined) throw noSuchResource();
    return pathOf(type, namespace, ...below);
  }

  private async call(
    controller: string,
    method: string,
    path: string,
    asked: KubeRequestOptions = {},
  ): Promise<KubeObject> {
    const account = this.ownAccounts ? (ACCOUNTS[controller] ?? controller) : "";
    if (account === "") return this.client.call(method, path, asked);
    const agent = `${this.client.userAgent}/system:serviceaccount:kube-system:${account}`;
    const send = async (): Promise<KubeObject> =>
      this.client.call(method, path, { ...asked, as: { token: await this.tokenOf(account), agent } });
    try {
      return await send();
    } catch (error) {
      // the token has expired, or its account was deleted
      if (!(error instanceof ApiError) || error.code !== 401) throw error;
      this.tokens.delete(account);
      return send();
    }
  }

  private async tokenOf(account: string): Promise<string> {
    const known = this.tokens.get(account);
    if (known !== undefined) return known;
    const ask = (): Promise<KubeObject | undefined> =>
      this.client.find("POST", `${SERVICE_ACCOUNTS}/${account}/token`, {
        body: { apiVersion: "authentication.k8s.io/v1", kind: "TokenRequest", spec: {} },
      });
    let answer = await ask();
    if (answer === undefined) {
      await this.client.call("POST", SERVICE_ACCOUNTS, {
        body: { apiVersion: "v1", kind: "ServiceAccount", metadata: { name: account } },
      });
      answer = await ask();
    }
    this.tokens.set(account, textAt(answer, "status.token"));
    return textAt(answer, "status.token");
  }
}

function selecting(fields: Fields): string {
  return `fieldSelector=${encodeURIComponent(
    Object.entries(fields)
      .map(([path, value]) => `${path}=${value}`)
      .join(","),
  )}`;
}

function requestFor(
  path: string,
  before: KubeObject,
  after: KubeObject,
  subresource: string,
): [method: string, path: string, asked: KubeRequestOptions] {
  const { name, namespace, resourceVersion, uid } = before.metadata;
  if (subresource === "binding")
    return [
      "POST",
      path,
      {
        body: {
          apiVersion: "v1",
          kind: "Binding",
          metadata: { name, namespace, uid },
          target: { kind: "Node", name: at(after, "spec.nodeName") },
        },
      },
    ];
  if (subresource === "scale")
    return [
      "PUT",
      path,
      {
        body: {
          apiVersion: "autoscaling/v1",
          kind: "Scale",
          metadata: { name, namespace, resourceVersion },
          spec: { replicas: at(after, "spec.replicas") },
        },
      },
    ];
  if (before.kind !== "Pod") return ["PUT", path, { body: after }];
  // controllers may patch pods, not replace them
  const patch = difference(before, after);
  return [
    "PATCH",
    path,
    {
      body: { ...patch, metadata: { ...(patch["metadata"] as JsonMap | undefined), resourceVersion } },
      type: MERGE_PATCH,
    },
  ];
}

/** The merge patch (RFC 7386) from `before` to `after`. */
function difference(before: JsonMap, after: JsonMap): JsonMap {
  const patch: JsonMap = {};
  for (const key of new Set([...Object.keys(before), ...Object.keys(after)])) {
    const [was, is] = [before[key], after[key]];
    if (!sameJson(was, is)) patch[key] = isPlainObject(was) && isPlainObject(is) ? difference(was, is) : (is ?? null);
  }
  return patch;
}
