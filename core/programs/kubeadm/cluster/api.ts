/** kubeadm's API client. In a dry run, it prints what it would write. */
import { userAgentOf } from "../../../base/platform/kubernetes-versions.ts";
import { KubeClient, MERGE_PATCH, pathOf, NO_RESPONSE } from "../../../kubernetes/client/kube-client.ts";
import { type Access, readAccess } from "../../../kubernetes/client/kubeconfig.ts";
import { type KubeObject, RESOURCES } from "../../../kubernetes/schema/index.ts";
import { ApiError } from "../../../kubernetes/server/api-error.ts";
import { type JsonMap, listAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { yamlText } from "../../../kubernetes/schema/yaml-text.ts";
import { type KubeadmHost, wrapped } from "../host.ts";

export const SYSTEM = "kube-system";
const RBAC = "rbac.authorization.k8s.io";

const typeOf = (kind: string): (typeof RESOURCES)[number] => RESOURCES.find((one) => one.kind === kind)!;

export function objectOf(kind: string, namespace: string, name: string, body: JsonMap = {}): KubeObject {
  const { group, version } = typeOf(kind);
  return {
    apiVersion: group === "" ? version : `${group}/${version}`,
    kind,
    ...body,
    metadata: { ...(body["metadata"] as JsonMap | undefined), name, ...(namespace !== "" && { namespace }) },
  };
}

export const groups = (...names: readonly string[]): JsonMap[] => names.map((name) => ({ kind: "Group", name }));

export function clusterBinding(name: string, role: string, subjects: readonly JsonMap[]): KubeObject {
  return objectOf("ClusterRoleBinding", "", name, {
    roleRef: { apiGroup: RBAC, kind: "ClusterRole", name: role },
    subjects,
  });
}

/** A role that grants read access to one object, and its binding. */
export function readers(role: string, { kind, metadata }: KubeObject, subjects: readonly JsonMap[]): KubeObject[] {
  const rules = [{ apiGroups: [""], resourceNames: [metadata.name], resources: [typeOf(kind).plural], verbs: ["get"] }];
  const namespace = metadata.namespace!;
  return [
    objectOf("Role", namespace, role, { rules }),
    objectOf("RoleBinding", namespace, role, { roleRef: { apiGroup: RBAC, kind: "Role", name: role }, subjects }),
  ];
}

/** @throws KubeadmError */
export function loadAccess(machine: KubeadmHost, kubeconfig: string): Promise<Access> {
  const read = async (): Promise<Access> => readAccess(kubeconfig, (path) => machine.read(path));
  return wrapped("failed to load admin kubeconfig", read());
}

export class Api {
  readonly client: KubeClient;

  /** @param patienceMs how long to retry an unresponsive server */
  constructor(
    private readonly machine: KubeadmHost,
    access: Access,
    private readonly patienceMs: number,
  ) {
    this.client = new KubeClient(access, machine.io.addressBook, userAgentOf("kubeadm", machine.version), {
      now: machine.now,
    });
  }

  /** Runs an action with a kubeconfig's credentials. @throws KubeadmError */
  static async with<T>(
    machine: KubeadmHost,
    from: string | Access,
    patienceMs: number,
    work: (api: Api) => Promise<T>,
  ): Promise<T> {
    const api = new Api(machine, typeof from === "string" ? await loadAccess(machine, from) : from, patienceMs);
    const end = (): void => api.client.close();
    machine.io.signal.addEventListener("abort", end);
    try {
      return await work(api);
    } finally {
      machine.io.signal.removeEventListener("abort", end);
      end();
    }
  }

  /** @returns undefined if the object does not exist */
  get(kind: string, namespace: string, name: string): Promise<KubeObject | undefined> {
    return this.patiently(() => this.client.find("GET", pathOf(typeOf(kind), namespace, name)));
  }

  async list(kind: string, namespace: string, query = ""): Promise<readonly KubeObject[]> {
    return listAt(
      await this.patiently(() => this.client.call("GET", `${pathOf(typeOf(kind), namespace)}?${query}`)),
      "items",
    ) as KubeObject[];
  }

  /** @throws ApiError 409 if the object exists */
  async create(object: KubeObject): Promise<KubeObject> {
    const type = typeOf(object.kind);
    if (this.machine.isDry) return this.printDryRun("CREATE", object);
    return this.patiently(() => this.client.call("POST", pathOf(type, object.metadata.namespace), { body: object }));
  }

  /** Creates or updates each object. */
  async put(...objects: readonly KubeObject[]): Promise<void> {
    for (const object of objects) {
      await this.create(object).catch((error: unknown) => {
        if (!(error instanceof ApiError) || error.code !== 409) throw error;
        return this.patch(object);
      });
    }
  }

  async patch(object: KubeObject): Promise<KubeObject> {
    if (this.machine.isDry) return this.printDryRun("PATCH", object);
    const { namespace, name } = object.metadata;
    return this.patiently(() =>
      this.client.call("PATCH", pathOf(typeOf(object.kind), namespace, name!), { body: object, type: MERGE_PATCH }),
    );
  }

  async remove(kind: string, namespace: string, name: string): Promise<void> {
    await this.patiently(() => this.client.call("DELETE", pathOf(typeOf(kind), namespace, name)));
  }

  private printDryRun(action: string, object: KubeObject): KubeObject {
    const { plural, group, version } = typeOf(object.kind);
    this.machine.say(
      `[dryrun] Would perform action ${action} on resource "${plural}" in API group "${group || "core"}/${version}"\n[dryrun] Attached object:\n${yamlText(object)}`,
    );
    return object;
  }

  /**
   * Retries connection failures, because a load balancer may pick an API server that just stopped. An error response is
   * final.
   */
  private async patiently<T>(call: () => Promise<T>): Promise<T> {
    const outcome = await this.machine.until(this.patienceMs, () =>
      call().then(
        (value) => ({ value }),
        (error: unknown) => {
          if (error instanceof ApiError && (error.code === NO_RESPONSE || error.code >= 500)) throw error;
          return { error };
        },
      ),
    );
    if ("error" in outcome) throw outcome.error;
    return outcome.value;
  }
}
