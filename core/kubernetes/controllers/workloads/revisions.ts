/**
 * Stores the template history of DaemonSets and StatefulSets as ControllerRevisions (kubernetes
 * pkg/controller/history). `kubectl rollout history` lists them, and `undo` restores one, which then becomes the
 * newest.
 */
import { applyDefaults, type KubeObject, readObject, ShapeError } from "../../schema/index.ts";
import { at, isPlainObject, type JsonMap, numberAt, sameJson, textAt } from "../../server/objects/kube-object.ts";
import type { Cluster } from "../cluster.ts";
import { ownerOf, templateHash } from "../pods.ts";
import { claim } from "./ownership.ts";

const HISTORY = 10;

/** A revision's data: a patch that restores its template. */
function dataOf(set: KubeObject): JsonMap {
  return { spec: { template: { ...(structuredClone(at(set, "spec.template")) as JsonMap), $patch: "replace" } } };
}

/** The template stored in a revision; undefined if the revision does not exist. */
function templateOf(revision: KubeObject | undefined): JsonMap | undefined {
  const template = at(revision, "data.spec.template");
  if (!isPlainObject(template)) return undefined;
  const { $patch: _, ...rest } = template;
  return rest;
}

/** Cached, because revisions are immutable and every sync compares them. */
const normalised = new WeakMap<KubeObject, unknown>();

/**
 * A template as this server would store it. Another version of Kubernetes writes other empty fields and defaults, and
 * fields unknown here.
 */
function normalTemplate(holder: KubeObject, template: unknown): unknown {
  if (!normalised.has(holder)) {
    try {
      const { object } = readObject({ apiVersion: "apps/v1", kind: "ReplicaSet", spec: { template } });
      applyDefaults(object);
      normalised.set(holder, at(object, "spec.template"));
    } catch (error) {
      if (!(error instanceof ShapeError)) throw error;
      normalised.set(holder, template);
    }
  }
  return normalised.get(holder);
}

/** How pods and a set's status refer to a revision. */
export interface Revision {
  /** `agent-cdgfkmb` */
  readonly name: string;
  readonly hash: string;
}

/**
 * Stores the current template, and prunes the others to revisionHistoryLimit. @param label the label that holds a
 * revision's hash @param inUse the names of revisions that pods still use @returns the revision of the current
 * template. It is found by content, because Kubernetes computes different hashes
 */
export async function keepRevisions(
  cluster: Cluster,
  set: KubeObject,
  label: string,
  inUse: ReadonlySet<string>,
  manager: string,
): Promise<Revision> {
  const all = (await claim(cluster, "controllerrevisions", set, manager)).sort(
    (a, b) => numberAt(a, "revision", 0) - numberAt(b, "revision", 0),
  );
  const hash = templateHash(at(set, "spec.template"));
  const name = `${set.metadata.name!}-${hash}`;
  const newest = numberAt(all.at(-1), "revision", 0);
  const data = dataOf(set);
  const template = normalTemplate(set, at(set, "spec.template"));
  const present = all.findLast(
    (one) => one.metadata.name === name || sameJson(normalTemplate(one, templateOf(one)), template),
  );
  if (present === undefined) {
    const labels = { ...(at(set, "spec.template.metadata.labels") as JsonMap | undefined), [label]: hash };
    const metadata = {
      name,
      namespace: set.metadata.namespace!,
      labels,
      annotations: set.metadata.annotations,
      ownerReferences: [ownerOf(set)],
    };
    await cluster.create(
      "apps",
      "controllerrevisions",
      { apiVersion: "apps/v1", kind: "ControllerRevision", metadata, data, revision: newest + 1 },
      manager,
    );
  } else if (numberAt(present, "revision", 0) < newest) {
    await cluster.change("apps", "controllerrevisions", present, "", manager, (found) => ({
      ...found,
      revision: newest + 1,
    }));
  }
  const old = all.filter((one) => one !== present && !inUse.has(one.metadata.name!));
  for (const one of old.slice(0, Math.max(0, old.length - numberAt(set, "spec.revisionHistoryLimit", HISTORY))))
    await cluster.remove("apps", "controllerrevisions", one, manager);
  return { name: present?.metadata.name ?? name, hash: present?.metadata.labels?.[label] ?? hash };
}

/** The set as it was at a revision; undefined if that revision is not stored. */
export function setAt(cluster: Cluster, set: KubeObject, name: string): KubeObject | undefined {
  const template =
    name === "" ? undefined : templateOf(cluster.get("controllerrevisions", set.metadata.namespace ?? "", name));
  return template === undefined ? undefined : { ...set, spec: { ...(set["spec"] as JsonMap), template } };
}

/** The revision names that a set's status and pods refer to. */
export function referencedRevisions(
  set: KubeObject,
  pods: readonly KubeObject[],
  nameOf: (label: string) => string,
): Set<string> {
  const labels = pods.map((pod) => pod.metadata.labels?.["controller-revision-hash"] ?? "");
  return new Set([
    ...labels.filter((one) => one !== "").map(nameOf),
    textAt(set, "status.currentRevision"),
    textAt(set, "status.updateRevision"),
  ]);
}
