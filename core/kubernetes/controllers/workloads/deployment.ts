/**
 * The Deployment controller: one ReplicaSet per template, and the rollout from old to new (kubernetes
 * pkg/controller/deployment).
 */
import type { KubeObject } from "../../schema/index.ts";
import { at, isPlainObject, type JsonMap, numberAt, sameJson } from "../../server/objects/kube-object.ts";
import type { Cluster } from "../cluster.ts";
import { isPodTerminal, ownerOf, templateHash } from "../pods.ts";
import {
  desiredReplicasOf,
  isResized,
  nextScales,
  proportionalScales,
  recreates,
  replicasOf,
  REVISION,
  revisionOf,
  type Scales,
  replicaAnnotations,
} from "./deployment-scales.ts";
import { deadlineOf, statusOf } from "./deployment-status.ts";
import { claim } from "./ownership.ts";

const NAME = "deployment-controller";
const HASH = "pod-template-hash";
/** The revision numbers that a ReplicaSet had before a rollback to it. */
const EARLIER = "deployment.kubernetes.io/revision-history";
const NOT_HANDED_DOWN =
  /^kubectl\.kubernetes\.io\/last-applied-configuration$|^deployment\.kubernetes\.io\/(revision-history|desired-replicas|max-replicas)$/;

/** The annotations to copy to the newest ReplicaSet. `rollout history` reads the change cause from them. */
function handedDown({ metadata: { annotations = {} } }: KubeObject, revision: number): Record<string, string> {
  return {
    ...Object.fromEntries(Object.entries(annotations).filter(([name]) => !NOT_HANDED_DOWN.test(name))),
    [REVISION]: String(revision),
  };
}

/** A template without the pod-template-hash label. */
function bare(template: unknown): unknown {
  if (!isPlainObject(template)) return template;
  const metadata = isPlainObject(template["metadata"]) ? { ...template["metadata"] } : {};
  const labels = isPlainObject(metadata["labels"]) ? { ...metadata["labels"] } : {};
  delete labels[HASH];
  return { ...template, metadata: { ...metadata, labels } };
}

/** @returns ms until the next progress deadline */
export function syncDeployments(cluster: Cluster): Promise<number> {
  return cluster.reconcileAll(NAME, "deployments", async (deployment) => {
    await syncOne(cluster, deployment);
    return Math.max(0, deadlineOf(deployment) - cluster.clock.now()) + 1;
  });
}

async function syncOne(cluster: Cluster, deployment: KubeObject): Promise<void> {
  const sets = (await claim(cluster, "replicasets", deployment, NAME)).filter(
    (set) => set.metadata.deletionTimestamp === undefined,
  );
  const template = bare(at(deployment, "spec.template"));
  // the newest: templates of a later Kubernetes may differ only in fields that the schema lacks
  const [known] = sets
    .filter((set) => sameJson(bare(at(set, "spec.template")), template))
    .sort((a, b) => revisionOf(b) - revisionOf(a));
  const old = sets.filter((set) => set !== known);
  const revision = Math.max(0, ...old.map(revisionOf)) + 1;
  const onlyScales = at(deployment, "spec.paused") === true || isResized(deployment, sets);
  // with Recreate, terminating pods must be gone too
  const waits =
    recreates(deployment) &&
    old.some((set) => replicasOf(set) > 0 || !cluster.ownedBy("pods", set).every(isPodTerminal));
  cluster.compared(NAME, deployment, () => {
    const wanted = desiredReplicasOf(deployment);
    if (known === undefined) return { "ReplicaSets with its pod template": [1, 0] };
    return {
      "replicas of its ReplicaSet": [wanted, replicasOf(known)],
      ...(old.length > 0 && { "replicas of old ReplicaSets": [0, old.reduce((sum, set) => sum + replicasOf(set), 0)] }),
      "available pods": [wanted, sets.reduce((sum, set) => sum + numberAt(set, "status.availableReplicas", 0), 0)],
    };
  });
  let current = known && (await keepUp(cluster, deployment, known, revision));
  if (known === undefined && !onlyScales && !waits)
    current = await createSet(cluster, deployment, setFor(deployment, revision), old);
  const all = current === undefined ? old : [current, ...old];
  let scales: Scales = new Map();
  if (onlyScales) scales = proportionalScales(deployment, all);
  else if (waits) scales = new Map(old.filter((set) => replicasOf(set) > 0).map((set) => [set.metadata.uid!, 0]));
  else if (current !== undefined) scales = nextScales(deployment, current, old);
  for (const set of all)
    if (scales.has(set.metadata.uid!)) await scale(cluster, deployment, set, scales.get(set.metadata.uid!)!);

  if (current !== undefined)
    await revise(cluster, "deployments", deployment, { [REVISION]: String(revisionOf(current)) });
  const status = statusOf(deployment, { current, isNew: known === undefined, all }, cluster.clock.now());
  if (!sameJson(deployment["status"], status))
    await cluster.change("apps", "deployments", deployment, "status", NAME, (found) => ({ ...found, status }));
  const idle = old.filter(
    (set) => replicasOf(set) === 0 && numberAt(set, "status.replicas", 0) === 0 && !scales.has(set.metadata.uid!),
  );
  for (const set of idle
    .sort((a, b) => revisionOf(b) - revisionOf(a))
    .slice(numberAt(deployment, "spec.revisionHistoryLimit", 10)))
    await cluster.remove("apps", "replicasets", set, NAME);
}

/** As in Kubernetes, a new ReplicaSet is created with as many replicas as the rollout allows. */
async function createSet(
  cluster: Cluster,
  deployment: KubeObject,
  empty: KubeObject,
  old: readonly KubeObject[],
): Promise<KubeObject | undefined> {
  const replicas = nextScales(deployment, { ...empty, metadata: { uid: "" } }, old).get("") ?? 0;
  const spec = { ...(empty["spec"] as JsonMap), replicas };
  const set = await cluster.create("apps", "replicasets", { ...empty, spec }, NAME);
  if (set !== undefined) await reportScale(cluster, deployment, set, 0, replicas);
  return set;
}

function setFor(deployment: KubeObject, revision: number): KubeObject {
  const template = structuredClone(at(deployment, "spec.template")) as JsonMap;
  const hash = templateHash(bare(template));
  const metadata = template["metadata"] as { labels?: Record<string, string> };
  metadata.labels = { ...metadata.labels, [HASH]: hash };
  const selector = structuredClone(at(deployment, "spec.selector")) as { matchLabels?: Record<string, string> };
  selector.matchLabels = { ...selector.matchLabels, [HASH]: hash };
  return {
    apiVersion: "apps/v1",
    kind: "ReplicaSet",
    metadata: {
      name: `${deployment.metadata.name!}-${hash}`,
      namespace: deployment.metadata.namespace!,
      labels: metadata.labels,
      annotations: { ...handedDown(deployment, revision), ...replicaAnnotations(deployment) },
      ownerReferences: [ownerOf(deployment)],
    },
    spec: { replicas: 0, minReadySeconds: numberAt(deployment, "spec.minReadySeconds", 0), selector, template },
  };
}

/**
 * Syncs the current ReplicaSet with its Deployment. @param least its minimum revision: a reused old template gets a new
 * revision
 */
function keepUp(cluster: Cluster, deployment: KubeObject, set: KubeObject, least: number): Promise<KubeObject> {
  const was = revisionOf(set);
  const earlier = was > 0 &&
    was < least && { [EARLIER]: [set.metadata.annotations?.[EARLIER] ?? [], was].flat().join(",") };
  const annotations = { ...handedDown(deployment, Math.max(was, least)), ...earlier };
  return revise(cluster, "replicasets", set, annotations, {
    minReadySeconds: numberAt(deployment, "spec.minReadySeconds", 0),
  });
}

async function scale(cluster: Cluster, deployment: KubeObject, set: KubeObject, replicas: number): Promise<void> {
  await revise(cluster, "replicasets", set, replicaAnnotations(deployment), { replicas });
  await reportScale(cluster, deployment, set, replicasOf(set), replicas);
}

async function reportScale(
  cluster: Cluster,
  deployment: KubeObject,
  set: KubeObject,
  before: number,
  replicas: number,
): Promise<void> {
  if (replicas === before) return;
  const message = `Scaled ${replicas > before ? "up" : "down"} replica set ${set.metadata.name!} from ${before} to ${replicas}`;
  await cluster.report(deployment, "Normal", "ScalingReplicaSet", message, NAME);
}

/** Writes these annotations and spec fields, unless they are already set. */
async function revise(
  cluster: Cluster,
  plural: "deployments" | "replicasets",
  object: KubeObject,
  annotations: Readonly<Record<string, string>>,
  spec: Readonly<Record<string, number>> = {},
): Promise<KubeObject> {
  const hasAnnotations = Object.entries(annotations).every(
    ([name, text]) => object.metadata.annotations?.[name] === text,
  );
  if (hasAnnotations && Object.entries(spec).every(([name, count]) => numberAt(object, `spec.${name}`, 0) === count))
    return object;
  const changed = await cluster.change("apps", plural, object, "", NAME, (found) => ({
    ...found,
    metadata: { ...found.metadata, annotations: { ...found.metadata.annotations, ...annotations } },
    spec: { ...(found["spec"] as JsonMap), ...spec },
  }));
  return changed ?? object;
}
