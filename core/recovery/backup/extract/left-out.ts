/** Decides which objects of a namespace are not exported, because the cluster recreates them or they have finished. */
import type { BackupObjectName } from "../../../contract/backups/report.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { at, isPlainObject, listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import type { ObjectEntry, ObjectStore } from "../objects/object-store.ts";
import type { Lookup } from "./lookup.ts";
import type { Candidate } from "./timeline.ts";

const BY_CLUSTER = "recreated by the cluster";
const LEASE = "a lease, which its holder acquires again";
const CA_BUNDLES = new Set(["kube-root-ca.crt", "openshift-service-ca.crt"]);
const API_SERVER_SERVICE = new Set(["services", "endpoints", "endpointslices.discovery.k8s.io"]);
const SLICE_CONTROLLERS = new Set(["endpointslice-controller.k8s.io", "endpointslicemirroring-controller.k8s.io"]);

/** A controller would create these again, but with another password or an empty volume. */
export const DATA_RESOURCES: readonly string[] = ["secrets", "persistentvolumeclaims"];

/** The reasons that need no value, and so also hold for an object that cannot be decrypted. */
export function leftOutByName({ resource, namespace, name }: BackupObjectName): string | undefined {
  if (resource === "events") return "an event, which only records the past";
  if (resource === "leases.coordination.k8s.io") return LEASE;
  if (resource === "configmaps" && CA_BUNDLES.has(name)) return BY_CLUSTER;
  if (API_SERVER_SERVICE.has(resource) && namespace === "default" && name === "kubernetes") return BY_CLUSTER;
  return undefined;
}

/** The name that Kubernetes gave to the token Secrets that it generated before 1.24. */
export function isGeneratedToken(name: string, serviceAccount: string): boolean {
  return name.startsWith(`${serviceAccount}-token-`) && /-token-[b-df-hj-np-tv-xz24-9]{5}$/.test(name);
}

export function hasFinished(resource: string, object: KubeObject): boolean {
  if (resource === "pods") return ["Succeeded", "Failed"].includes(textAt(object, "status.phase"));
  const isEnd = (condition: unknown): boolean =>
    ["Complete", "Failed"].includes(textAt(condition, "type")) && textAt(condition, "status") === "True";
  return resource === "jobs.batch" && listAt(object, "status.conditions").some(isEnd);
}

/** An object that belongs to a Pod, such as a CiliumEndpoint, ends with it even if the Pod is not its controller. */
export function controllerOf(object: KubeObject): unknown {
  const owners = listAt(object, "metadata.ownerReferences");
  return (
    owners.find((owner) => at(owner, "controller") === true) ?? owners.find((owner) => at(owner, "kind") === "Pod")
  );
}

export class LeftOutRules {
  private readonly readable = new Map<string, boolean>();

  /** @param owned whether objects that have an owner are exported */
  constructor(
    private readonly objects: ObjectStore,
    private readonly lookup: Lookup,
    private readonly owned: boolean,
  ) {}

  /** @returns why it is left out; undefined if it is exported */
  reason(candidate: Candidate, object: KubeObject): string | undefined {
    const { resource } = candidate.entry;
    return (
      this.byKind(candidate, object) ??
      this.byOwner(candidate, object) ??
      (hasFinished(resource, object) ? "finished, and would run again" : undefined)
    );
  }

  /** Its controller, if the backup has it. */
  ownerOf({ entry, revision }: Omit<Candidate, "named">, object: KubeObject): ObjectEntry | undefined {
    const reference = controllerOf(object);
    return this.lookup.findByKind(reference, entry.namespace, textAt(reference, "name"), revision);
  }

  private byKind({ entry, revision }: Candidate, object: KubeObject): string | undefined {
    const { annotations, labels } = object.metadata;
    if (annotations?.["control-plane.alpha.kubernetes.io/leader"] !== undefined) {
      if (entry.resource === "configmaps" || entry.resource === "endpoints") return LEASE;
    }
    switch (entry.resource) {
      case "pods":
        return annotations?.["kubernetes.io/config.mirror"] === undefined ? undefined : "a static pod of the kubelet";
      case "secrets": {
        const account = String(annotations?.["kubernetes.io/service-account.name"]);
        const isToken = object["type"] === "kubernetes.io/service-account-token";
        return isToken && isGeneratedToken(entry.name, account) ? "a generated service account token" : undefined;
      }
      // Even with a bare Pod: its admission waits for the controller to create this account, while an exported one
      // races with the controller and often fails with AlreadyExists.
      case "serviceaccounts":
        return entry.name === "default" && !isCustomized(object) ? BY_CLUSTER : undefined;
      case "endpoints": {
        const service = this.lookup.find("services", entry.namespace, entry.name, revision);
        const selector = service && at(this.objects.readStored(service.record).object, "spec.selector");
        return isPlainObject(selector) && Object.keys(selector).length > 0 ? "recreated by its Service" : undefined;
      }
      case "endpointslices.discovery.k8s.io":
        return SLICE_CONTROLLERS.has(String(labels?.["endpointslice.kubernetes.io/managed-by"]))
          ? "recreated by its Service"
          : undefined;
      default:
        return undefined;
    }
  }

  private byOwner({ entry, revision }: Candidate, object: KubeObject): string | undefined {
    const reference = controllerOf(object);
    const kind = textAt(reference, "kind");
    if (reference === undefined || (DATA_RESOURCES.includes(entry.resource) && kind !== "Pod")) return undefined;
    // The new Pod or Job has another UID, so it would not adopt these, and a Job's Pod would run twice.
    if (this.owned && kind !== "Pod" && !(kind === "Job" && entry.resource === "pods")) return undefined;
    const owner = this.ownerOf({ entry, revision }, object);
    if (owner === undefined || owner.key === entry.key) return undefined;
    if (owner.deletedAt > 0) return `its ${kind} had been deleted`;
    return this.isReadable(owner) ? `managed by its ${kind}` : undefined;
  }

  private isReadable({ key, record }: ObjectEntry): boolean {
    if (!this.readable.has(key)) this.readable.set(key, this.objects.readStored(record).object !== undefined);
    return this.readable.get(key)!;
  }
}

function isCustomized(account: KubeObject): boolean {
  const { labels, annotations } = account.metadata;
  return (
    Object.keys({ ...labels, ...annotations }).length > 0 ||
    account["automountServiceAccountToken"] !== undefined ||
    listAt(account, "imagePullSecrets").length > 0 ||
    listAt(account, "secrets").some((secret) => !isGeneratedToken(textAt(secret, "name"), "default"))
  );
}
