/**
 * The StatefulSet controller: pods with stable names, created in ordinal order and deleted in reverse (kubernetes
 * pkg/controller/statefulset). A pod below an update's partition is created from the previous template.
 */
import type { KubeObject } from "../../schema/index.ts";
import {
  at,
  isPlainObject,
  type JsonMap,
  listAt,
  numberAt,
  sameJson,
  textAt,
} from "../../server/objects/kube-object.ts";
import { BURST, type Cluster } from "../cluster.ts";
import { isReady } from "../../server/objects/conditions.ts";
import { isActive, ownerOf, podFrom } from "../pods.ts";
import { isAvailable, msUntilNext } from "./availability.ts";
import { claim, withOwners } from "./ownership.ts";
import { keepRevisions, referencedRevisions, setAt } from "./revisions.ts";

const NAME = "statefulset-controller";
const HASH = "controller-revision-hash";

export type Step = { readonly create: string } | { readonly remove: KubeObject };

const ordinal = ({ metadata }: KubeObject): number => Number(/\d+$/.exec(metadata.name!)?.[0]);
const claimName = (template: unknown, pod: string): string => `${textAt(template, "metadata.name")}-${pod}`;

/**
 * The next actions; the rest follow in later syncs, once the pods have changed. Pure. @param revision the name of the
 * newest revision
 */
export function nextSteps(set: KubeObject, revision: string, pods: readonly KubeObject[], now: number): Step[] {
  const [first, count] = [numberAt(set, "spec.ordinals.start", 0), numberAt(set, "spec.replicas", 1)];
  const all = textAt(set, "spec.podManagementPolicy") === "Parallel";
  const names = Array.from({ length: count }, (_, index) => `${set.metadata.name!}-${first + index}`);
  const steps: Step[] = [];
  for (const name of names) {
    const pod = pods.find(({ metadata }) => metadata.name === name);
    if (pod === undefined) steps.push({ create: name });
    else if (!isActive(pod) && pod.metadata.deletionTimestamp === undefined) steps.push({ remove: pod });
    else if (all || (isAvailable(set, pod, now) && isActive(pod))) continue;
    if (!all) return steps;
  }
  const last = [...pods].sort((a, b) => ordinal(b) - ordinal(a));
  const surplus = last.filter(({ metadata }) => !names.includes(metadata.name!));
  for (const pod of all ? surplus : surplus.slice(0, 1))
    if (pod.metadata.deletionTimestamp === undefined) steps.push({ remove: pod });
  if (steps.length > 0 || surplus.length > 0 || textAt(set, "spec.updateStrategy.type") === "OnDelete") return steps;
  // update from the highest ordinal down to the partition, each pod after the higher ones are ready
  for (const pod of last) {
    if (ordinal(pod) < numberAt(set, "spec.updateStrategy.rollingUpdate.partition", 0)) break;
    if (pod.metadata.deletionTimestamp !== undefined) break;
    if (pod.metadata.labels?.[HASH] !== revision) return [{ remove: pod }];
    if (!isAvailable(set, pod, now)) break;
  }
  return steps;
}

/** @returns ms until the next sync */
export function syncStatefulSets(cluster: Cluster): Promise<number> {
  return cluster.reconcileAll(NAME, "statefulsets", (set) => syncOne(cluster, set));
}

async function syncOne(cluster: Cluster, set: KubeObject): Promise<number> {
  const pods = await claim(
    cluster,
    "pods",
    set,
    NAME,
    (pod) => pod.metadata.name === `${set.metadata.name!}-${ordinal(pod)}`,
  );
  const now = cluster.clock.now();
  const wanted = numberAt(set, "spec.replicas", 1);
  cluster.compared(NAME, set, () => ({
    pods: [wanted, pods.length],
    "ready pods": [wanted, pods.filter(isReady).length],
  }));
  for (const pod of pods) await tieClaims(cluster, set, pod);
  const { name: revision } = await keepRevisions(
    cluster,
    set,
    "controller.kubernetes.io/hash",
    referencedRevisions(set, pods, (label) => label),
    NAME,
  );
  const reported = (verb: string, name: string): Promise<void> =>
    cluster.report(
      set,
      "Normal",
      `Successful${verb}`,
      `${verb.toLowerCase()} Pod ${name} in StatefulSet ${set.metadata.name!} successful`,
      NAME,
    );
  for (const step of nextSteps(set, revision, pods, now).slice(0, BURST)) {
    if ("remove" in step) {
      await cluster.remove("", "pods", step.remove, NAME);
      await reported("Delete", step.remove.metadata.name!);
      continue;
    }
    const earlier = earlierVersion(cluster, set, step.create);
    const version = earlier ?? set;
    const pod = podNamed(
      version,
      earlier === undefined ? revision : textAt(set, "status.currentRevision"),
      step.create,
    );
    if (!(await makeClaims(cluster, version, step.create))) break;
    if ((await cluster.create("", "pods", pod, NAME)) !== undefined) await reported("Create", step.create);
  }
  await reportStatus(cluster, set, revision, pods.filter(isActive), now);
  return msUntilNext(set, pods, now);
}

/**
 * Claims are kept unless the retention policy gives them an owner to be deleted with: the StatefulSet, or a pod that is
 * being scaled down.
 */
async function tieClaims(cluster: Cluster, set: KubeObject, pod: KubeObject): Promise<void> {
  const deletes = (when: string): boolean =>
    textAt(set, `spec.persistentVolumeClaimRetentionPolicy.${when}`) === "Delete";
  const place = ordinal(pod) - numberAt(set, "spec.ordinals.start", 0);
  const isSurplus = place < 0 || place >= numberAt(set, "spec.replicas", 1);
  const wanted = (isSurplus && deletes("whenScaled") ? [pod] : deletes("whenDeleted") ? [set] : []).map(ownerOf);
  const tied = (found: KubeObject): KubeObject =>
    withOwners(found, (owners) => {
      const others = owners.filter(({ uid }) => uid !== set.metadata.uid && uid !== pod.metadata.uid);
      return others.some(({ controller }) => controller === true) ? others : [...others, ...wanted];
    });
  for (const template of listAt(set, "spec.volumeClaimTemplates")) {
    const found = cluster.get(
      "persistentvolumeclaims",
      set.metadata.namespace!,
      claimName(template, pod.metadata.name!),
    );
    if (found !== undefined && !sameJson(tied(found), found))
      await cluster.change("", "persistentvolumeclaims", found, "", NAME, tied);
  }
}

/** For a pod below the partition of an update, the set as it was before; otherwise undefined. */
function earlierVersion(cluster: Cluster, set: KubeObject, name: string): KubeObject | undefined {
  const partition = at(set, "spec.updateStrategy.rollingUpdate.partition");
  if (
    typeof partition !== "number" ||
    Number(/\d+$/.exec(name)![0]) >= numberAt(set, "spec.ordinals.start", 0) + partition
  )
    return undefined;
  return setAt(cluster, set, textAt(set, "status.currentRevision"));
}

/** Creates the named pod's missing claims, which outlive the pod. @returns false if one is rejected */
async function makeClaims(cluster: Cluster, set: KubeObject, pod: string): Promise<boolean> {
  for (const template of listAt(set, "spec.volumeClaimTemplates").filter(isPlainObject)) {
    const name = claimName(template, pod);
    if (cluster.get("persistentvolumeclaims", set.metadata.namespace!, name) !== undefined) continue;
    const metadata = {
      ...(template["metadata"] as JsonMap),
      name,
      namespace: set.metadata.namespace!,
      labels: {
        ...(at(template, "metadata.labels") as JsonMap | undefined),
        ...(at(set, "spec.selector.matchLabels") as JsonMap | undefined),
      },
    };
    const wanted = { apiVersion: "v1", kind: "PersistentVolumeClaim", metadata, spec: template["spec"] };
    let refusal: string | undefined;
    const made = await cluster.create("", "persistentvolumeclaims", wanted, NAME, (message) => (refusal = message));
    const whose = `Pod ${pod} in StatefulSet ${set.metadata.name!}`;
    if (made !== undefined)
      await cluster.report(set, "Normal", "SuccessfulCreate", `create Claim ${name} ${whose} success`, NAME);
    if (refusal === undefined) continue;
    await cluster.reportRefusal(set, `create Claim ${name} for ${whose} failed error: ${refusal}`, NAME);
    return false;
  }
  return true;
}

function podNamed(set: KubeObject, revision: string, name: string): JsonMap {
  const volumes = listAt(set, "spec.volumeClaimTemplates").map((template) => ({
    name: textAt(template, "metadata.name"),
    persistentVolumeClaim: { claimName: claimName(template, name) },
  }));
  const others = listAt(set, "spec.template.spec.volumes").filter(
    (one) => !volumes.some((volume) => isPlainObject(one) && one["name"] === volume.name),
  );
  const labels = {
    "apps.kubernetes.io/pod-index": /\d+$/.exec(name)![0],
    [HASH]: revision,
    "statefulset.kubernetes.io/pod-name": name,
  };
  const pod = podFrom(set, {
    labels,
    spec: {
      hostname: name,
      ...(textAt(set, "spec.serviceName") === "" ? {} : { subdomain: textAt(set, "spec.serviceName") }),
      ...(volumes.length + others.length === 0 ? {} : { volumes: [...volumes, ...others] }),
    },
  });
  const { generateName: _, ...metadata } = pod["metadata"] as JsonMap;
  return { ...pod, metadata: { ...metadata, name, generateName: `${set.metadata.name!}-` } };
}

async function reportStatus(
  cluster: Cluster,
  set: KubeObject,
  revision: string,
  pods: readonly KubeObject[],
  now: number,
): Promise<void> {
  const of = (name: string): number => pods.filter((pod) => pod.metadata.labels?.[HASH] === name).length;
  const ready = pods.filter(isReady).length;
  const before = textAt(set, "status.currentRevision") || revision;
  // the update revision becomes the current revision when all pods use it
  const current =
    of(revision) === pods.length && ready === pods.length && pods.length === numberAt(set, "spec.replicas", 1)
      ? revision
      : before;
  const status = {
    ...(set.metadata.generation === undefined ? {} : { observedGeneration: set.metadata.generation }),
    replicas: pods.length,
    ...(ready === 0 ? {} : { readyReplicas: ready }),
    ...(of(current) === 0 ? {} : { currentReplicas: of(current) }),
    ...(of(revision) === 0 ? {} : { updatedReplicas: of(revision) }),
    currentRevision: current,
    updateRevision: revision,
    collisionCount: numberAt(set, "status.collisionCount", 0),
    availableReplicas: pods.filter((pod) => isAvailable(set, pod, now)).length,
  };
  if (!sameJson(at(set, "status"), status))
    await cluster.change("apps", "statefulsets", set, "status", NAME, (found) => ({ ...found, status }));
}
