/**
 * Deletes the contents of a terminating namespace, and reports what remains in its conditions (kubernetes
 * pkg/controller/namespace/deletion).
 */
import { hasChange } from "../../base/platform/kubernetes-changes/index.ts";
import { NO_RESPONSE } from "../client/kube-client.ts";
import type { KubeObject } from "../schema/index.ts";
import { ApiError } from "../server/api-error.ts";
import { conditionOf, withStatusCondition } from "../server/objects/conditions.ts";
import { at, type JsonMap, listAt } from "../server/objects/kube-object.ts";
import type { Cluster } from "./cluster.ts";
import type { Kind } from "./api-access.ts";

const NAME = "namespace-controller";
const FINALIZER = "kubernetes";

/** What blocks the deletion of a namespace, in the form that its conditions report. */
interface Obstacles {
  /** group versions whose discovery fails */
  readonly undiscovered: readonly string[];
  readonly errors: readonly string[];
  readonly resources: readonly string[];
  readonly finalizers: readonly string[];
  /** nothing else is deleted yet; as in Kubernetes, no condition says so */
  readonly awaitsPods: boolean;
}

/** @returns whether any object is still being deleted */
export async function emptyNamespaces(cluster: Cluster): Promise<boolean> {
  let busy = false;
  for (const namespace of cluster.all("namespaces")) {
    if (namespace.metadata.deletionTimestamp === undefined || !listAt(namespace, "spec.finalizers").includes(FINALIZER))
      continue;
    const obstacles = await empty(cluster, namespace.metadata.name!);
    const reported = await report(cluster, namespace, conditionsOf(obstacles));
    busy ||= obstacles.awaitsPods || obstacles.resources.length > 0;
    if (
      reported === undefined ||
      obstacles.awaitsPods ||
      [obstacles.undiscovered, obstacles.errors, obstacles.resources].some(({ length }) => length > 0)
    )
      continue;
    await cluster.change("", "namespaces", reported, "finalize", NAME, (found) => ({
      ...found,
      spec: {
        ...(at(found, "spec") as JsonMap | undefined),
        finalizers: listAt(found, "spec.finalizers").filter((one) => one !== FINALIZER),
      },
    }));
  }
  return busy;
}

async function empty(cluster: Cluster, namespace: string): Promise<Obstacles> {
  const [errors, resources]: [string[], string[]] = [[], []];
  const finalizers = new Map<string, number>();
  const goesFirst = ({ group, plural }: Kind): boolean =>
    group === "" && plural === "pods" && hasChange(cluster.release, "orderedNamespaceDeletion");
  const types = (await cluster.api.stored()).filter(({ namespaced }) => namespaced);
  let awaitsPods = false;
  for (const type of types.toSorted((a, b) => Number(goesFirst(b)) - Number(goesFirst(a)))) {
    try {
      const left = await deleteAll(cluster, type, namespace);
      awaitsPods = goesFirst(type) && left.length > 0;
      if (awaitsPods) break;
      if (left.length > 0) resources.push(`${type.plural}.${type.group} has ${left.length} resource instances`);
      for (const one of left.flatMap(({ metadata }) => metadata.finalizers ?? []))
        finalizers.set(one, (finalizers.get(one) ?? 0) + 1);
    } catch (error) {
      // without an API server nothing can be reported
      if (!(error instanceof ApiError) || error.code === NO_RESPONSE || error.code > 500) throw error;
      errors.push(error.message);
    }
  }
  return {
    undiscovered: await cluster.api.undiscovered(),
    errors,
    resources,
    awaitsPods,
    finalizers: [...finalizers].map(([name, count]) => `${name} in ${count} resource instances`),
  };
}

/** @returns the objects that remain */
async function deleteAll(cluster: Cluster, { group, plural }: Kind, namespace: string): Promise<readonly KubeObject[]> {
  const items = await cluster.api.list(group, plural, namespace);
  const due = items.filter(({ metadata }) => metadata.deletionTimestamp === undefined || plural === "pods");
  for (const object of due) await cluster.remove(group, plural, object, NAME, plural === "pods" ? { grace: 1 } : {});
  return due.length === 0 ? items : cluster.api.list(group, plural, namespace);
}

function conditionsOf({ undiscovered, errors, resources, finalizers }: Obstacles): JsonMap[] {
  type Outcome = readonly [reason: string, message: string];
  const condition = (
    type: string,
    causes: readonly string[],
    [reason, message]: Outcome,
    [failure, lead]: Outcome,
  ): JsonMap =>
    causes.length === 0
      ? { type, status: "False", reason, message }
      : { type, status: "True", reason: failure, message: `${lead}: ${causes.toSorted().join(", ")}` };
  return [
    condition(
      "NamespaceDeletionDiscoveryFailure",
      undiscovered.map((one) => `${one}: stale GroupVersion discovery: ${one}`),
      ["ResourcesDiscovered", "All resources successfully discovered"],
      [
        "DiscoveryFailed",
        `Discovery failed for some groups, ${undiscovered.length} failing: unable to retrieve the complete list of server APIs`,
      ],
    ),
    {
      type: "NamespaceDeletionGroupVersionParsingFailure",
      status: "False",
      reason: "ParsedGroupVersions",
      message: "All legacy kube types successfully parsed",
    },
    condition(
      "NamespaceDeletionContentFailure",
      errors,
      ["ContentDeleted", "All content successfully deleted, may be waiting on finalization"],
      ["ContentDeletionFailed", `Failed to delete all resource types, ${errors.length} remaining`],
    ),
    condition(
      "NamespaceContentRemaining",
      resources,
      ["ContentRemoved", "All content successfully removed"],
      ["SomeResourcesRemain", "Some resources are remaining"],
    ),
    condition(
      "NamespaceFinalizersRemaining",
      finalizers,
      ["ContentHasNoFinalizers", "All content-preserving finalizers finished"],
      ["SomeFinalizersRemain", "Some content in the namespace has finalizers remaining"],
    ),
  ];
}

/** @returns the namespace with these conditions, or undefined if it no longer exists */
async function report(
  cluster: Cluster,
  namespace: KubeObject,
  conditions: readonly JsonMap[],
): Promise<KubeObject | undefined> {
  if (conditions.every(({ type, message }) => conditionOf(namespace, String(type))?.["message"] === message))
    return namespace;
  return cluster.change("", "namespaces", namespace, "status", NAME, (found) =>
    conditions.reduce<KubeObject>((object, one) => withStatusCondition(object, one, cluster.now()), found),
  );
}
