/**
 * Summarizes the state of a namespace in deterministic lines, without generated names, addresses, times or ordering.
 */
import type { KubeClient } from "../../core/kubernetes/client/kube-client.ts";
import type { KubeObject } from "../../core/kubernetes/schema/index.ts";
import { conditionOf } from "../../core/kubernetes/server/objects/conditions.ts";
import { at, listAt, numberAt, textAt } from "../../core/kubernetes/server/objects/kube-object.ts";

const counts = (object: KubeObject, fields: Readonly<Record<string, string>>): string =>
  Object.entries(fields)
    .map(([word, path]) => `${numberAt(object, path, 0)} ${word}`)
    .join(", ");

const REPLICAS = { wanted: "spec.replicas", there: "status.replicas", available: "status.availableReplicas" };
const UPDATED = { ...REPLICAS, updated: "status.updatedReplicas" };
const DAEMONS = {
  wanted: "status.desiredNumberScheduled",
  ready: "status.numberReady",
  available: "status.numberAvailable",
  updated: "status.updatedNumberScheduled",
};

/** Which of these reasons a Deployment reports last depends on the order of writes. */
const UNDER_WAY = /NewReplicaSetCreated|FoundNewReplicaSet|ReplicaSetUpdated/;

/** Omits the part about preemption. */
const whyUnscheduled = (pod: KubeObject): string =>
  /:[^.]*/.exec(textAt(conditionOf(pod, "PodScheduled"), "message"))?.[0] ?? "";
const appOf = ({ metadata }: KubeObject): string => metadata.labels?.["app"] ?? "";
const imageAt = (object: KubeObject, spec: string): string => textAt(listAt(object, `${spec}.containers`)[0], "image");
const addresses = (object: KubeObject, field: string): number =>
  listAt(object, "subsets").flatMap((subset) => listAt(subset, field)).length;

/** By the list path of each kind: a line that identifies an object and gives its state. */
const KINDS: Readonly<Record<string, (object: KubeObject) => [name: string, state: string]>> = {
  "apis/apps/v1 deployments": (one) => [one.metadata.name!, counts(one, UPDATED)],
  "apis/apps/v1 replicasets": (one) => [
    `${imageAt(one, "spec.template.spec")} #${one.metadata.annotations?.["deployment.kubernetes.io/revision"] ?? "-"}`,
    counts(one, REPLICAS),
  ],
  "apis/apps/v1 statefulsets": (one) => [one.metadata.name!, counts(one, UPDATED)],
  "apis/apps/v1 daemonsets": (one) => [one.metadata.name!, counts(one, DAEMONS)],
  "apis/apps/v1 controllerrevisions": (one) => [
    `#${numberAt(one, "revision", 0)}`,
    imageAt(one, "data.spec.template.spec"),
  ],
  "api/v1 pods": (one) => [
    `app=${appOf(one)}`,
    `${imageAt(one, "spec")} ${textAt(one, "status.phase")}${whyUnscheduled(one)}`,
  ],
  "api/v1 persistentvolumeclaims": (one) => [one.metadata.name!, textAt(one, "status.phase")],
  "apis/batch/v1 jobs": (one) => [
    one.metadata.name!,
    counts(one, { active: "status.active", succeeded: "status.succeeded", failed: "status.failed" }),
  ],
  "apis/discovery.k8s.io/v1 endpointslices": (one) => [
    one.metadata.labels!["kubernetes.io/service-name"]!,
    `${listAt(one, "endpoints").filter((endpoint) => at(endpoint, "conditions.ready") === true).length} of ${listAt(one, "endpoints").length} ready`,
  ],
  "api/v1 resourcequotas": (one) => [
    one.metadata.name!,
    `${textAt(one, "status.used.pods")} of ${textAt(one, "status.hard.pods")} pods`,
  ],
  "api/v1 endpoints": (one) => [
    one.metadata.name!,
    `${addresses(one, "addresses")} ready, ${addresses(one, "notReadyAddresses")} not, labels (${Object.keys(
      one.metadata.labels ?? {},
    )
      .sort()
      .join(" ")})`,
  ],
};

function lineOf(plural: string, object: KubeObject, [name, state]: readonly [string, string]): string {
  const { ownerReferences = [], deletionTimestamp, generation } = object.metadata;
  const seen = at(object, "status.observedGeneration");
  const remarks = [
    ...listAt(object, "status.conditions").flatMap((one) =>
      plural === "pods" ? [] : [textAt(one, "reason").replace(UNDER_WAY, "under way")],
    ),
    ...(deletionTimestamp === undefined ? [] : ["going"]),
    ...(seen === undefined || seen === generation ? [] : ["behind its spec"]),
  ];
  return [
    `${plural} ${name}${ownerReferences.map(({ kind }) => ` of ${kind}`).join("")}: ${state}`,
    ...remarks.sort(),
  ].join("; ");
}

export async function summarizeNamespace(client: KubeClient, namespace: string): Promise<string[]> {
  const lines = Object.entries(KINDS).map(async ([where, report]) => {
    const [group, plural] = where.split(" ") as [string, string];
    const { items } = await client.call<{ items: KubeObject[] }>("GET", `/${group}/namespaces/${namespace}/${plural}`);
    return items.map((item) => lineOf(plural, item, report(item)));
  });
  return (await Promise.all(lines)).flat().sort();
}
