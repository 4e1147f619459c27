/**
 * Binds each PersistentVolumeClaim to the smallest volume that satisfies it (kubernetes
 * pkg/controller/volume/persistentvolume, pvcprotection, pvprotection). Nothing is provisioned, and no volume has real
 * storage.
 */
import { type KubeObject, parseQuantity } from "../schema/index.ts";
import { at, isPlainObject, type JsonMap, listAt, sameJson, textAt } from "../server/objects/kube-object.ts";
import { matchesLabels, selectorOf } from "../server/objects/selectors.ts";
import type { Cluster } from "./cluster.ts";
import { isPodTerminal } from "./pods.ts";

const NAME = "persistentvolume-controller";
const BY_CONTROLLER = "pv.kubernetes.io/bound-by-controller";
const COMPLETED = "pv.kubernetes.io/bind-completed";
const DEFAULT_CLASS = "storageclass.kubernetes.io/is-default-class";
export const NO_PROVISIONER = "kubernetes.io/no-provisioner";

const sizeOf = (object: KubeObject, path: string): bigint =>
  parseQuantity(textAt(at(object, path), "storage"))?.nanos ?? 0n;
const phaseOf = (object: KubeObject): string => textAt(object, "status.phase");

/** Whether the volume's claimRef names this claim, either bound or reserved by name. */
function isFor(volume: KubeObject, claim: KubeObject): boolean {
  const reference = at(volume, "spec.claimRef");
  if (
    !isPlainObject(reference) ||
    reference["name"] !== claim.metadata.name ||
    reference["namespace"] !== claim.metadata.namespace
  )
    return false;
  return (reference["uid"] ?? "") === "" || reference["uid"] === claim.metadata.uid;
}

function suits(volume: KubeObject, claim: KubeObject): boolean {
  const modes = listAt(volume, "spec.accessModes");
  const selector = selectorOf(at(claim, "spec.selector"));
  return (
    volume.metadata.deletionTimestamp === undefined &&
    sizeOf(volume, "spec.capacity") >= sizeOf(claim, "spec.resources.requests") &&
    textAt(volume, "spec.storageClassName") === textAt(claim, "spec.storageClassName") &&
    textAt(volume, "spec.volumeMode") === textAt(claim, "spec.volumeMode") &&
    listAt(claim, "spec.accessModes").every((mode) => modes.includes(mode)) &&
    (selector === undefined || matchesLabels(selector, volume.metadata.labels))
  );
}

/** Chooses a claim's volume: the one that it names, else one reserved for it, else the smallest available one. Pure. */
export function volumeFor(claim: KubeObject, volumes: readonly KubeObject[]): KubeObject | undefined {
  const named = textAt(claim, "spec.volumeName");
  if (named !== "")
    return volumes.find(
      (one) => one.metadata.name === named && (isFor(one, claim) || at(one, "spec.claimRef") === undefined),
    );
  const kept = volumes.find((one) => isFor(one, claim) && suits(one, claim));
  const free = volumes.filter(
    (one) => at(one, "spec.claimRef") === undefined && phaseOf(one) === "Available" && suits(one, claim),
  );
  return (
    kept ??
    free.sort(
      (a, b) =>
        Number(sizeOf(a, "spec.capacity") - sizeOf(b, "spec.capacity")) ||
        (a.metadata.name! < b.metadata.name! ? -1 : 1),
    )[0]
  );
}

/** @param reported the last event of each claim, to avoid duplicates */
export async function syncVolumes(cluster: Cluster, reported: Map<string, string>): Promise<void> {
  const used = new Set(
    cluster
      .all("pods")
      .filter((pod) => !isPodTerminal(pod))
      .flatMap((pod) => claimsOf(pod).map((name) => `${pod.metadata.namespace!}/${name}`)),
  );
  for (const volume of cluster.all("persistentvolumes")) await syncVolume(cluster, volume);
  await cluster.settle();
  for (const claim of cluster.all("persistentvolumeclaims")) {
    const key = `${claim.metadata.namespace!}/${claim.metadata.name!}`;
    if (claim.metadata.deletionTimestamp !== undefined) {
      if (!used.has(key)) await release(cluster, "persistentvolumeclaims", claim, "kubernetes.io/pvc-protection");
    } else if (phaseOf(claim) === "Bound") await watchBound(cluster, claim);
    else await syncClaim(cluster, claim, used.has(key), reported);
    await cluster.settle();
  }
}

/** The claims that a pod's volumes name. */
export function claimsOf(pod: KubeObject): string[] {
  return listAt(pod, "spec.volumes")
    .map((volume) => textAt(volume, "persistentVolumeClaim.claimName"))
    .filter((name) => name !== "");
}

async function syncVolume(cluster: Cluster, volume: KubeObject): Promise<void> {
  const reference = at(volume, "spec.claimRef");
  if (volume.metadata.deletionTimestamp !== undefined) {
    if (phaseOf(volume) !== "Bound") await release(cluster, "persistentvolumes", volume, "kubernetes.io/pv-protection");
    return;
  }
  if (!isPlainObject(reference) || (reference["uid"] ?? "") === "")
    return void (await setPhase(cluster, volume, "Available"));
  const claim = cluster.get("persistentvolumeclaims", String(reference["namespace"]), String(reference["name"]));
  if (claim !== undefined && claim.metadata.uid === reference["uid"]) return;
  const policy = textAt(volume, "spec.persistentVolumeReclaimPolicy");
  if (policy === "Recycle") {
    // the recycler pod is simulated too
    await cluster.change("", "persistentvolumes", volume, "", NAME, (found) =>
      withSpec(found, { claimRef: undefined }),
    );
    await cluster.report(volume, "Normal", "VolumeRecycled", "Volume recycled", NAME);
  } else if (policy === "Delete" && at(volume, "spec.csi") === undefined) {
    const path = textAt(volume, "spec.hostPath.path");
    if (/\/tmp\/./.test(path)) return cluster.remove("", "persistentvolumes", volume, NAME);
    const message =
      path === ""
        ? `error getting deleter volume plugin for volume "${volume.metadata.name!}": no deletable volume plugin matched`
        : `host_path deleter only supports /tmp/.+ but received provided ${path}`;
    if (await setPhase(cluster, volume, "Failed", message))
      await cluster.report(volume, "Warning", "VolumeFailedDelete", message, NAME);
  } else await setPhase(cluster, volume, "Released");
}

async function syncClaim(
  cluster: Cluster,
  claim: KubeObject,
  isUsed: boolean,
  reported: Map<string, string>,
): Promise<void> {
  const say = async (type: "Normal" | "Warning", reason: string, message: string): Promise<void> => {
    if (reported.get(claim.metadata.uid!) === message) return;
    reported.set(claim.metadata.uid!, message);
    await cluster.report(claim, type, reason, message, NAME);
  };
  if (at(claim, "spec.storageClassName") === undefined) {
    const fallback = cluster
      .all("storageclasses")
      .filter(({ metadata }) => metadata.annotations?.[DEFAULT_CLASS] === "true")
      .sort((a, b) => (a.metadata.creationTimestamp! < b.metadata.creationTimestamp! ? 1 : -1))[0];
    if (fallback !== undefined)
      return void (await cluster.change("", "persistentvolumeclaims", claim, "", NAME, (found) =>
        withSpec(found, { storageClassName: fallback.metadata.name }),
      ));
  }
  const className = textAt(claim, "spec.storageClassName");
  const kind = cluster.get("storageclasses", "", className);
  if (
    textAt(kind, "volumeBindingMode") === "WaitForFirstConsumer" &&
    !isUsed &&
    textAt(claim, "spec.volumeName") === ""
  ) {
    return say("Normal", "WaitForFirstConsumer", "waiting for first consumer to be created before binding");
  }
  const volume = volumeFor(claim, cluster.all("persistentvolumes"));
  if (volume !== undefined) return bind(cluster, claim, volume);
  if (textAt(claim, "spec.volumeName") !== "") return undefined;
  if (className === "")
    return say("Normal", "FailedBinding", "no persistent volumes available for this claim and no storage class is set");
  if (kind === undefined)
    return say("Warning", "ProvisioningFailed", `storageclass.storage.k8s.io "${className}" not found`);
  const provisioner = textAt(kind, "provisioner");
  if (provisioner === NO_PROVISIONER)
    return say("Warning", "ProvisioningFailed", `no volume plugin matched name: ${NO_PROVISIONER}`);
  return say(
    "Normal",
    "ExternalProvisioning",
    `Waiting for a volume to be created either by the external provisioner '${provisioner}' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.`,
  );
}

/** Updates the volume first, so that no other claim takes it, then the claim. */
async function bind(cluster: Cluster, claim: KubeObject, volume: KubeObject): Promise<void> {
  const { name, namespace, uid, resourceVersion } = claim.metadata;
  const note = (object: KubeObject, chosen: boolean, more: Record<string, string>): KubeObject["metadata"] => ({
    ...object.metadata,
    annotations: { ...object.metadata.annotations, ...(chosen ? { [BY_CONTROLLER]: "yes" } : {}), ...more },
  });
  if (textAt(volume, "spec.claimRef.uid") !== uid) {
    const claimRef = { apiVersion: "v1", kind: "PersistentVolumeClaim", name, namespace, uid, resourceVersion };
    const taken = await cluster.change("", "persistentvolumes", volume, "", NAME, (found) => ({
      ...withSpec(found, { claimRef }),
      metadata: note(found, at(found, "spec.claimRef") === undefined, {}),
    }));
    if (taken === undefined) return;
  }
  await setPhase(cluster, volume, "Bound");
  const bound = await cluster.change("", "persistentvolumeclaims", claim, "", NAME, (found) => ({
    ...withSpec(found, { volumeName: volume.metadata.name }),
    metadata: note(found, textAt(found, "spec.volumeName") === "", { [COMPLETED]: "yes" }),
  }));
  const status = { phase: "Bound", accessModes: at(volume, "spec.accessModes"), capacity: at(volume, "spec.capacity") };
  if (bound !== undefined)
    await cluster.change("", "persistentvolumeclaims", claim, "status", NAME, (found) => ({ ...found, status }));
}

async function watchBound(cluster: Cluster, claim: KubeObject): Promise<void> {
  if (cluster.get("persistentvolumes", "", textAt(claim, "spec.volumeName")) !== undefined) return;
  const status = { phase: "Lost" };
  await cluster.change("", "persistentvolumeclaims", claim, "status", NAME, (found) => ({ ...found, status }));
  await cluster.report(
    claim,
    "Warning",
    "ClaimLost",
    "Bound claim has lost its PersistentVolume. Data on the volume is lost!",
    NAME,
  );
}

function withSpec(object: KubeObject, fields: JsonMap): KubeObject {
  return { ...object, spec: { ...(object["spec"] as JsonMap), ...fields } };
}

async function setPhase(cluster: Cluster, volume: KubeObject, phase: string, message = ""): Promise<boolean> {
  if (phaseOf(volume) === phase) return false;
  const status = { phase, ...(message === "" ? {} : { message }), lastPhaseTransitionTime: cluster.now() };
  if (sameJson(at(volume, "status"), status)) return false;
  return (
    (await cluster.change("", "persistentvolumes", volume, "status", NAME, (found) => ({ ...found, status }))) !==
    undefined
  );
}

async function release(
  cluster: Cluster,
  plural: "persistentvolumes" | "persistentvolumeclaims",
  object: KubeObject,
  finalizer: string,
): Promise<void> {
  if (object.metadata.finalizers?.includes(finalizer) !== true) return;
  await cluster.change("", plural, object, "", NAME, (found) => ({
    ...found,
    metadata: { ...found.metadata, finalizers: (found.metadata.finalizers ?? []).filter((one) => one !== finalizer) },
  }));
}
