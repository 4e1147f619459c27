/** Computes a Deployment's status: its replica counts and its Available and Progressing conditions. Pure. */
import type { KubeObject } from "../../schema/index.ts";
import { conditionOf } from "../../server/objects/conditions.ts";
import {
  at,
  isPlainObject,
  type JsonMap,
  listAt,
  numberAt,
  textAt,
  timeText,
} from "../../server/objects/kube-object.ts";
import { positive } from "./counts.ts";
import { availableOf, rolloutLimitsOf, replicasOf, sum, desiredReplicasOf } from "./deployment-scales.ts";

/** The progressDeadlineSeconds value that means no deadline. */
const NO_DEADLINE = 2 ** 31 - 1;
const DONE = "NewReplicaSetAvailable";
const LATE = "ProgressDeadlineExceeded";
const PAUSED = "DeploymentPaused";

interface Saying {
  readonly status: string;
  readonly reason: string;
  readonly message: string;
  /** update the timestamp even if the condition is unchanged */
  readonly again?: boolean;
}

export interface Sets {
  /** the ReplicaSet of the current template; a paused Deployment may have none */
  readonly current: KubeObject | undefined;
  /** the ReplicaSet was just created */
  readonly isNew: boolean;
  readonly all: readonly KubeObject[];
}

/** The progress deadline of the rollout; Infinity if no rollout is in progress. */
export function deadlineOf(deployment: KubeObject): number {
  const progress = conditionOf(deployment, "Progressing");
  if (progress === undefined || [DONE, LATE, PAUSED].includes(textAt(progress, "reason"))) return Infinity;
  return (
    Date.parse(textAt(progress, "lastUpdateTime")) +
      numberAt(deployment, "spec.progressDeadlineSeconds", NO_DEADLINE) * 1000 || Infinity
  );
}

/** @returns undefined if the Progressing condition is unchanged */
function progressOf(
  deployment: KubeObject,
  counts: Readonly<Record<string, number>>,
  { current, isNew }: Sets,
  now: number,
): Saying | undefined {
  const before = textAt(conditionOf(deployment, "Progressing"), "reason");
  if (at(deployment, "spec.paused") === true)
    return before === LATE ? undefined : { status: "Unknown", reason: PAUSED, message: "Deployment is paused" };
  if (current === undefined) return undefined;
  const name = JSON.stringify(current.metadata.name);
  const { replicas = 0, updatedReplicas: updated = 0, availableReplicas: available } = counts;
  if (isNew)
    return { status: "True", reason: "NewReplicaSetCreated", message: `Created new replica set ${name}`, again: true };
  if ([replicas, updated, available].every((count) => count === desiredReplicasOf(deployment)))
    return { status: "True", reason: DONE, message: `ReplicaSet ${name} has successfully progressed.` };
  // pods that fail after a rollout do not restart it
  if (before === DONE && replicas === updated) return undefined;
  const had = (field: string): number => numberAt(deployment, `status.${field}`, 0);
  const gained = ["updatedReplicas", "readyReplicas", "availableReplicas"].some((field) => counts[field]! > had(field));
  if (gained || replicas - updated < had("replicas") - had("updatedReplicas"))
    return { status: "True", reason: "ReplicaSetUpdated", message: `ReplicaSet ${name} is progressing.`, again: true };
  if (before === PAUSED) return { status: "Unknown", reason: "DeploymentResumed", message: "Deployment is resumed" };
  if (before === "") return { status: "True", reason: "FoundNewReplicaSet", message: `Found new replica set ${name}` };
  return now > deadlineOf(deployment)
    ? { status: "False", reason: LATE, message: `ReplicaSet ${name} has timed out progressing.` }
    : undefined;
}

/** A changed condition moves to the end of the list. @param saying undefined removes the condition */
function withSaying(
  conditions: readonly JsonMap[],
  type: string,
  saying: Saying | undefined,
  now: number,
): readonly JsonMap[] {
  const before = conditions.find((one) => one["type"] === type);
  const others = conditions.filter((one) => one !== before);
  if (saying === undefined) return others;
  const { again = false, ...words } = saying;
  if (
    !again &&
    before?.["status"] === words.status &&
    before["reason"] === words.reason &&
    before["message"] === words.message
  )
    return conditions;
  const lastTransitionTime = before?.["status"] === words.status ? before["lastTransitionTime"] : timeText(now);
  return [...others, { type, ...words, lastUpdateTime: timeText(now), lastTransitionTime }];
}

export function statusOf(deployment: KubeObject, sets: Sets, now: number): JsonMap {
  const { current, all } = sets;
  const available = sum(all, availableOf);
  const counts = {
    replicas: sum(all, (set) => numberAt(set, "status.replicas", 0)),
    updatedReplicas: numberAt(current, "status.replicas", 0),
    readyReplicas: sum(all, (set) => numberAt(set, "status.readyReplicas", 0)),
    availableReplicas: available,
    unavailableReplicas: sum(all, replicasOf) - available,
  };
  let conditions: readonly JsonMap[] = listAt(deployment, "status.conditions").filter(isPlainObject);
  const say = (type: string, saying: Saying | undefined): void =>
    void (conditions = withSaying(conditions, type, saying, now));
  say(
    "Available",
    available >= desiredReplicasOf(deployment) - rolloutLimitsOf(deployment).missing
      ? { status: "True", reason: "MinimumReplicasAvailable", message: "Deployment has minimum availability." }
      : {
          status: "False",
          reason: "MinimumReplicasUnavailable",
          message: "Deployment does not have minimum availability.",
        },
  );
  const progress = progressOf(deployment, counts, sets, now);
  if (numberAt(deployment, "spec.progressDeadlineSeconds", NO_DEADLINE) === NO_DEADLINE) say("Progressing", undefined);
  else if (progress !== undefined) say("Progressing", progress);
  const [failure] = all.flatMap((set) => conditionOf(set, "ReplicaFailure") ?? []);
  say(
    "ReplicaFailure",
    failure === undefined
      ? undefined
      : { status: "True", reason: textAt(failure, "reason"), message: textAt(failure, "message") },
  );
  return { observedGeneration: deployment.metadata.generation, ...positive(counts), conditions };
}
