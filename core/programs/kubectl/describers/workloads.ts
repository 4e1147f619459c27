/** Describes Deployments, ReplicaSets, DaemonSets, StatefulSets and autoscalers. */
import { listAll } from "../objects/targets.ts";
import { at, type Json, mapsAt, numberAt, textAt } from "../objects/json.ts";
import type { Session } from "../session.ts";
import { controllerOf, type Describer, selectorText, timeText } from "./page.ts";
import { describeTemplate } from "./pod.ts";
import { classOf } from "./storage.ts";

const REVISION = "deployment.kubernetes.io/revision";
const number = (object: unknown, path: string): string => String(numberAt(object, path));

async function owned(session: Session, type: string, namespace: string, uid: string): Promise<Json[]> {
  const all = await listAll(session, await session.discovery.resolve(type), namespace);
  return all.filter(
    ({ metadata }) =>
      metadata.ownerReferences?.some((owner) => owner.uid === uid && owner.controller === true) === true,
  );
}

async function podPhases(session: Session, namespace: string, uid: string): Promise<string> {
  const pods = await owned(session, "pods", namespace, uid);
  return ["Running", "Pending", "Succeeded", "Failed"]
    .map(
      (phase) =>
        `${pods.filter((pod) => textAt(pod, "status.phase") === phase).length} ${phase === "Pending" ? "Waiting" : phase}`,
    )
    .join(" / ");
}

export const describeDeployment: Describer = async (page, info, session) => {
  const { object, namespace } = info;
  page.line(0, "Name:", info.name);
  page.line(0, "Namespace:", namespace);
  page.line(0, "CreationTimestamp:", timeText(object.metadata.creationTimestamp ?? ""));
  page.labels("Labels", object.metadata.labels);
  page.annotations("Annotations", object.metadata.annotations);
  page.line(0, "Selector:", selectorText(at(object, "spec.selector")));
  const count = (path: string): string => number(object, `status.${path}`);
  page.line(
    0,
    "Replicas:",
    `${number(object, "spec.replicas")} desired | ${count("updatedReplicas")} updated | ${count("replicas")} total | ${count("availableReplicas")} available | ${count("unavailableReplicas")} unavailable`,
  );
  page.line(0, "StrategyType:", textAt(object, "spec.strategy.type"));
  page.line(0, "MinReadySeconds:", number(object, "spec.minReadySeconds"));
  const rolling = at(object, "spec.strategy.rollingUpdate");
  if (rolling !== undefined)
    page.line(
      0,
      "RollingUpdateStrategy:",
      `${textAt(rolling, "maxUnavailable")} max unavailable, ${textAt(rolling, "maxSurge")} max surge`,
    );
  describeTemplate(page, at(object, "spec.template"));
  page.conditions(object, [
    ["Type", "type"],
    ["Status", "status"],
    ["Reason", "reason"],
  ]);
  const sets = await owned(session, "replicasets.apps", namespace, object.metadata.uid ?? "");
  const reported = (list: readonly Json[]): string =>
    list
      .map(
        (set) =>
          `${textAt(set, "metadata.name")} (${number(set, "status.replicas")}/${number(set, "spec.replicas")} replicas created)`,
      )
      .join(", ") || "<none>";
  const isNew = (set: Json): boolean =>
    (set["metadata"] as { annotations?: Record<string, string> }).annotations?.[REVISION] ===
    object.metadata.annotations?.[REVISION];
  if (sets.length > 0) {
    page.line(0, "OldReplicaSets:", reported(sets.filter((set) => !isNew(set))));
    page.line(0, "NewReplicaSet:", reported(sets.filter(isNew)));
  }
  await page.events(info);
};

export const describeReplicaSet: Describer = async (page, info, session) => {
  const { object, namespace } = info;
  page.line(0, "Name:", info.name);
  page.line(0, "Namespace:", namespace);
  const selector = at(object, "spec.selector");
  // ReplicationControllers select by a plain label map
  page.line(
    0,
    "Selector:",
    selectorText(object.kind === "ReplicationController" ? { matchLabels: selector } : selector),
  );
  page.labels("Labels", object.metadata.labels);
  page.annotations("Annotations", object.metadata.annotations);
  if (controllerOf(info) !== "") page.line(0, "Controlled By:", controllerOf(info));
  page.line(
    0,
    "Replicas:",
    `${number(object, "status.replicas")} current / ${number(object, "spec.replicas")} desired`,
  );
  page.line(0, "Pods Status:", await podPhases(session, namespace, object.metadata.uid ?? ""));
  describeTemplate(page, at(object, "spec.template"));
  page.conditions(object, [
    ["Type", "type"],
    ["Status", "status"],
    ["Reason", "reason"],
  ]);
  await page.events(info);
};

export const describeDaemonSet: Describer = async (page, info, session) => {
  const { object, namespace } = info;
  page.line(0, "Name:", info.name);
  page.line(0, "Namespace:", namespace);
  page.line(0, "Selector:", selectorText(at(object, "spec.selector")));
  page.labels("Node-Selector", at(object, "spec.template.spec.nodeSelector"));
  page.labels("Labels", object.metadata.labels);
  page.annotations("Annotations", object.metadata.annotations);
  const counts = {
    "Desired Number of Nodes Scheduled": "desiredNumberScheduled",
    "Current Number of Nodes Scheduled": "currentNumberScheduled",
    "Number of Nodes Scheduled with Up-to-date Pods": "updatedNumberScheduled",
    "Number of Nodes Scheduled with Available Pods": "numberAvailable",
    "Number of Nodes Misscheduled": "numberMisscheduled",
  };
  for (const [title, field] of Object.entries(counts)) page.line(0, `${title}: ${number(object, `status.${field}`)}`);
  page.line(0, "Pods Status:", await podPhases(session, namespace, object.metadata.uid ?? ""));
  describeTemplate(page, at(object, "spec.template"));
  await page.events(info);
};

export const describeStatefulSet: Describer = async (page, info, session) => {
  const { object, namespace } = info;
  page.line(0, "Name:", info.name);
  page.line(0, "Namespace:", namespace);
  page.line(0, "CreationTimestamp:", timeText(object.metadata.creationTimestamp ?? ""));
  page.line(0, "Selector:", selectorText(at(object, "spec.selector")));
  page.labels("Labels", object.metadata.labels);
  page.annotations("Annotations", object.metadata.annotations);
  const showsPolicies = session.has("describedStatefulSetPolicies");
  const [service, order] = [textAt(object, "spec.serviceName"), textAt(object, "spec.podManagementPolicy")];
  if (showsPolicies && service !== "") page.line(0, "Service Name:", service);
  if (showsPolicies && order !== "") page.line(0, "Pod Management Policy:", order);
  page.line(0, "Replicas:", `${number(object, "spec.replicas")} desired | ${number(object, "status.replicas")} total`);
  page.line(0, "Update Strategy:", textAt(object, "spec.updateStrategy.type"));
  const rolling = at(object, "spec.updateStrategy.rollingUpdate");
  if (at(rolling, "partition") !== undefined) page.line(1, "Partition:", number(rolling, "partition"));
  if (at(rolling, "maxUnavailable") !== undefined) page.line(1, "MaxUnavailable:", textAt(rolling, "maxUnavailable"));
  const retention = at(object, "spec.persistentVolumeClaimRetentionPolicy");
  if (showsPolicies && retention !== undefined) {
    page.line(0, "Persistent Volume Claim Retention Policy:");
    page.line(1, "WhenDeleted:", textAt(retention, "whenDeleted"));
    page.line(1, "WhenScaled:", textAt(retention, "whenScaled"));
  }
  page.line(0, "Pods Status:", await podPhases(session, namespace, object.metadata.uid ?? ""));
  describeTemplate(page, at(object, "spec.template"));
  const claims = mapsAt(object, "spec.volumeClaimTemplates");
  page.line(0, "Volume Claims:", ...(claims.length === 0 ? ["<none>"] : []));
  for (const claim of claims) {
    page.line(1, "Name:", textAt(claim, "metadata.name"));
    page.line(1, "StorageClass:", classOf(claim));
    page.labels("  Labels", at(claim, "metadata.labels"));
    page.labels("  Annotations", at(claim, "metadata.annotations"));
    page.line(1, "Capacity:", textAt(claim, "spec.resources.requests.storage") || "<default>");
    page.line(1, "Access Modes:", `[${((at(claim, "spec.accessModes") as string[] | undefined) ?? []).join(" ")}]`);
  }
  await page.events(info);
};

/** An autoscaler's metric: its description, and its current and target values. */
function metricLine(metric: Json, current: Json | undefined): readonly [string, string] {
  const source = Object.keys(metric).find((key) => key !== "type") ?? "";
  const each = textAt(metric, `${source}.target.averageValue`);
  const now = (name: string): string => textAt(current, `${source}.current.${name}`) || "<unknown>";
  const value =
    each === "" ? `${now("value")} / ${textAt(metric, `${source}.target.value`)}` : `${now("averageValue")} / ${each}`;
  const name = JSON.stringify(textAt(metric, `${source}.metric.name`));
  if (source === "pods") return [`${name} on pods`, value];
  if (source === "object")
    return [
      `${name} on ${textAt(metric, "object.describedObject.kind")}/${textAt(metric, "object.describedObject.name")} (target ${each === "" ? "" : "average "}value)`,
      value,
    ];
  if (source === "external") return [`${name} (target ${each === "" ? "" : "average "}value)`, value];
  const what = `resource ${textAt(metric, `${source}.name`)} ${source === "resource" ? "on" : `of container "${textAt(metric, `${source}.container`)}" on`} pods`;
  if (each !== "") return [what, value];
  const busy = textAt(current, `${source}.current.averageUtilization`);
  return [
    `${what}  (as a percentage of request)`,
    `${busy === "" ? "<unknown>" : `${busy}% (${now("averageValue")})`} / ${textAt(metric, `${source}.target.averageUtilization`) || "<auto>"}%`,
  ];
}

export const describeAutoscaler: Describer = async (page, info) => {
  const { object } = info;
  const target = at(object, "spec.scaleTargetRef");
  page.head(info);
  page.line(0, "CreationTimestamp:", timeText(object.metadata.creationTimestamp ?? ""));
  page.line(0, "Reference:", `${textAt(target, "kind")}/${textAt(target, "name")}`);
  page.line(0, "Metrics:", "( current / target )");
  const current = mapsAt(object, "status.currentMetrics");
  for (const [index, metric] of mapsAt(object, "spec.metrics").entries()) {
    const [what, value] = metricLine(metric, current[index]);
    page.line(1, `${what}:`, value);
  }
  page.line(0, "Min replicas:", textAt(object, "spec.minReplicas") || "<unset>");
  page.line(0, "Max replicas:", textAt(object, "spec.maxReplicas"));
  const behavior = at(object, "spec.behavior");
  if (behavior !== undefined) page.line(0, "Behavior:");
  for (const [title, field] of [
    ["Scale Up", "scaleUp"],
    ["Scale Down", "scaleDown"],
  ] as const) {
    const rules = at(behavior, field);
    if (rules === undefined) continue;
    page.line(1, `${title}:`);
    if (at(rules, "stabilizationWindowSeconds") !== undefined)
      page.line(2, `Stabilization Window: ${textAt(rules, "stabilizationWindowSeconds")} seconds`);
    page.line(2, `Select Policy: ${textAt(rules, "selectPolicy")}`);
    page.line(2, "Policies:");
    for (const policy of mapsAt(rules, "policies"))
      page.line(
        3,
        `- Type: ${textAt(policy, "type")}`,
        `Value: ${textAt(policy, "value")}`,
        `Period: ${textAt(policy, "periodSeconds")} seconds`,
      );
  }
  page.line(
    0,
    `${textAt(target, "kind")} pods:`,
    `${number(object, "status.currentReplicas")} current / ${number(object, "status.desiredReplicas")} desired`,
  );
  const conditions = mapsAt(object, "status.conditions");
  if (conditions.length > 0) {
    page.line(0, "Conditions:");
    page.table(1, [
      ["Type", "Status", "Reason", "Message"],
      ...conditions.map((one) => ["type", "status", "reason", "message"].map((field) => textAt(one, field))),
    ]);
  }
  await page.events(info);
};
