/**
 * The Job controller: creates pods until enough have succeeded (kubernetes pkg/controller/job). Each pod has a
 * finalizer until its result is recorded in the Job's status, so that no pod is counted twice and no deleted pod is
 * missed.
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
  timeText,
} from "../../server/objects/kube-object.ts";
import { BURST, type Cluster } from "../cluster.ts";
import { isReady } from "../../server/objects/conditions.ts";
import { isPodTerminal, podFrom } from "../pods.ts";
import { type Verdict, verdictOn } from "./failure-policy.ts";

const NAME = "job-controller";
const TRACKED = "batch.kubernetes.io/job-tracking";
const INDEX = "batch.kubernetes.io/job-completion-index";
/** The initial back-off after a failure; it doubles with each further failure. */
const BACK_OFF_MS = 10_000;
const LONGEST_BACK_OFF_MS = 600_000;

export interface JobPlan {
  readonly status: JsonMap;
  /** the completion index of each pod to create; undefined if the Job is not indexed */
  readonly create: readonly (number | undefined)[];
  readonly remove: readonly KubeObject[];
  /** deleted pods count as failures, because the Job itself has finished */
  readonly removedCount: boolean;
  /** pods whose termination is recorded in the status */
  readonly release: readonly KubeObject[];
  readonly events: readonly (readonly ["Normal" | "Warning", string, string])[];
  /** until the next sync */
  readonly inMs: number;
}

const isTracked = (pod: KubeObject): boolean => pod.metadata.finalizers?.includes(TRACKED) === true;
const indexOf = (pod: KubeObject): number => Number(pod.metadata.annotations?.[INDEX] ?? -1);
const endOf = (pod: KubeObject): number =>
  Math.max(
    0,
    ...listAt(pod, "status.containerStatuses").map(
      (one) => Date.parse(textAt(one, "state.terminated.finishedAt")) || 0,
    ),
  );

export function isFinished(job: KubeObject): boolean {
  return listAt(job, "status.conditions").some(
    (one) => isPlainObject(one) && ["Complete", "Failed"].includes(String(one["type"])) && one["status"] === "True",
  );
}

/** Index lists have the form `0-2,5`. */
export function parseIndexes(text: string): Set<number> {
  const found = new Set<number>();
  for (const part of text.split(",").filter((one) => one !== "")) {
    const [from, to = from] = part.split("-").map(Number);
    for (let index = from!; index <= to!; index++) found.add(index);
  }
  return found;
}
export function printIndexes(indexes: ReadonlySet<number>): string {
  const parts: [number, number][] = [];
  for (const index of [...indexes].sort((a, b) => a - b)) {
    if (parts.at(-1)?.[1] === index - 1) parts.at(-1)![1] = index;
    else parts.push([index, index]);
  }
  return parts
    .map(([from, to]) => (from === to ? `${from}` : to === from + 1 ? `${from},${to}` : `${from}-${to}`))
    .join(",");
}

/** @param now wall-clock time in ms. Pure. */
export function planJob(job: KubeObject, pods: readonly KubeObject[], now: number): JobPlan {
  const before = at(job, "status");
  const indexed = textAt(job, "spec.completionMode") === "Indexed";
  const completions = at(job, "spec.completions") as number | undefined;
  const conditions = listAt(job, "status.conditions").filter(isPlainObject);
  const is = (type: string): boolean => conditions.some((one) => one["type"] === type && one["status"] === "True");
  const events: (readonly ["Normal" | "Warning", string, string])[] = [];
  const condition = (type: string, status: string, reason: string, message: string): void => {
    const old = conditions.findIndex((one) => one["type"] === type);
    const next = { type, status, lastProbeTime: timeText(now), lastTransitionTime: timeText(now), reason, message };
    if (old < 0) conditions.push(next);
    else if (conditions[old]!["status"] !== status) conditions[old] = next;
  };

  // a terminated pod is first listed in the status, then counted once its finalizer is removed
  const failed = (pod: KubeObject): boolean =>
    textAt(pod, "status.phase") === "Failed" ||
    (pod.metadata.deletionTimestamp !== undefined && textAt(pod, "status.phase") !== "Succeeded");
  const waiting = {
    succeeded: listAt(before, "uncountedTerminatedPods.succeeded").map(String),
    failed: listAt(before, "uncountedTerminatedPods.failed").map(String),
  };
  const tracked = new Map(pods.filter(isTracked).map((pod) => [pod.metadata.uid!, pod]));
  const counts = { succeeded: numberAt(before, "succeeded", 0), failed: numberAt(before, "failed", 0) };
  const uncounted: { succeeded: string[]; failed: string[] } = { succeeded: [], failed: [] };
  for (const kind of ["succeeded", "failed"] as const) {
    for (const uid of waiting[kind]) {
      if (tracked.has(uid)) uncounted[kind].push(uid);
      else counts[kind]++;
    }
  }
  const known = new Set([...waiting.succeeded, ...waiting.failed]);
  const done = indexed ? parseIndexes(textAt(before, "completedIndexes")) : new Set<number>();
  const ignored: KubeObject[] = [];
  let fatal: Verdict | undefined;
  for (const [uid, pod] of tracked) {
    const succeeded = textAt(pod, "status.phase") === "Succeeded";
    if (succeeded && indexed) done.add(indexOf(pod));
    if (known.has(uid) || !(succeeded || failed(pod))) continue;
    const verdict = succeeded ? undefined : verdictOn(job, pod);
    if (verdict?.action === "FailJob") fatal ??= verdict;
    if (verdict?.action === "Ignore") ignored.push(pod);
    else uncounted[succeeded ? "succeeded" : "failed"].push(uid);
  }
  const release = [
    ...ignored,
    ...[...uncounted.succeeded, ...uncounted.failed].filter((uid) => known.has(uid)).map((uid) => tracked.get(uid)!),
  ];
  const succeeded = indexed ? done.size : counts.succeeded + uncounted.succeeded.length;
  const failures = counts.failed + uncounted.failed.length;

  const alive = pods.filter((pod) => !isPodTerminal(pod));
  const active = alive.filter((pod) => pod.metadata.deletionTimestamp === undefined);
  const suspended = at(job, "spec.suspend") === true;
  const started = Date.parse(textAt(before, "startTime"));
  const limit = numberAt(job, "spec.backoffLimit", 6);
  const restarts = alive
    .flatMap((pod) => listAt(pod, "status.containerStatuses"))
    .reduce<number>((sum, one) => sum + numberAt(one, "restartCount", 0), 0);
  const deadline = numberAt(job, "spec.activeDeadlineSeconds", Infinity) * 1000 + started;
  let inMs = Infinity;

  if (!is("FailureTarget") && !is("SuccessCriteriaMet")) {
    const fail = (reason: string, message: string): void => condition("FailureTarget", "True", reason, message);
    if (fatal !== undefined) fail("PodFailurePolicy", fatal.message);
    else if (failures > limit || (restarts > 0 && restarts >= limit))
      fail("BackoffLimitExceeded", "Job has reached the specified backoff limit");
    else if (!suspended && now >= deadline) fail("DeadlineExceeded", "Job was active longer than specified deadline");
    else if (completions === undefined ? succeeded > 0 && alive.length === 0 : succeeded >= completions)
      condition("SuccessCriteriaMet", "True", "CompletionsReached", "Reached expected number of succeeded pods");
    else if (!suspended && deadline !== Infinity) inMs = Math.min(inMs, Math.max(0, deadline - now) || Infinity);
  }
  const over = is("FailureTarget") || is("SuccessCriteriaMet");
  const criterion = conditions.find((one) => one["type"] === "FailureTarget" || one["type"] === "SuccessCriteriaMet");
  const settled = over && alive.length === 0 && uncounted.succeeded.length + uncounted.failed.length === 0;
  if (settled && !is("Complete") && !is("Failed")) {
    const [reason, message] = [String(criterion!["reason"]), String(criterion!["message"])];
    if (is("FailureTarget")) condition("Failed", "True", reason, message);
    else condition("Complete", "True", reason, message);
    events.push(is("FailureTarget") ? ["Warning", reason, message] : ["Normal", "Completed", "Job completed"]);
  }
  if (!over && suspended !== is("Suspended")) {
    condition(
      "Suspended",
      suspended ? "True" : "False",
      suspended ? "JobSuspended" : "JobResumed",
      suspended ? "Job suspended" : "Job resumed",
    );
    events.push(suspended ? ["Normal", "Suspended", "Job suspended"] : ["Normal", "Resumed", "Job resumed"]);
  }

  const create: (number | undefined)[] = [];
  let remove: readonly KubeObject[] = [];
  if (over || suspended) remove = active;
  else {
    const parallel = numberAt(job, "spec.parallelism", 1);
    const wanted =
      completions === undefined
        ? succeeded > 0
          ? Math.min(active.length, parallel)
          : parallel
        : Math.min(parallel, completions - succeeded);
    remove = active.slice(wanted);
    const missing = wanted - alive.length;
    const wait = missing > 0 ? backOff(pods, now) : 0;
    if (wait > 0) inMs = Math.min(inMs, wait);
    else if (indexed) {
      const taken = new Set([...done, ...alive.map(indexOf)]);
      for (let index = 0; index < (completions ?? 0) && create.length < missing; index++)
        if (!taken.has(index)) create.push(index);
    } else for (let count = 0; count < missing; count++) create.push(undefined);
  }

  const startTime = suspended ? undefined : (at(before, "startTime") ?? timeText(now));
  const status: JsonMap = {
    ...(conditions.length === 0 ? {} : { conditions }),
    ...(startTime === undefined ? {} : { startTime }),
    ...(is("Complete") ? { completionTime: at(before, "completionTime") ?? timeText(now) } : {}),
    ...(active.length === 0 ? {} : { active: active.length }),
    ...(counts.succeeded === 0 ? {} : { succeeded: counts.succeeded }),
    ...(counts.failed === 0 ? {} : { failed: counts.failed }),
    ...(indexed && done.size > 0 ? { completedIndexes: printIndexes(done) } : {}),
    uncountedTerminatedPods: Object.fromEntries(Object.entries(uncounted).filter(([, uids]) => uids.length > 0)),
    ready: active.filter(isReady).length,
    terminating: alive.length - active.length,
  };
  return { status, create, remove, removedCount: over, release, events, inMs };
}

/** The remaining back-off for the failures since the last success. @returns ms */
function backOff(pods: readonly KubeObject[], now: number): number {
  const phase = (pod: KubeObject): string => textAt(pod, "status.phase");
  const success = Math.max(0, ...pods.filter((pod) => phase(pod) === "Succeeded").map(endOf));
  const failures = pods
    .filter((pod) => phase(pod) === "Failed")
    .map(endOf)
    .filter((end) => end > success);
  if (failures.length === 0) return 0;
  return Math.max(
    0,
    Math.max(...failures) + Math.min(BACK_OFF_MS * 2 ** (failures.length - 1), LONGEST_BACK_OFF_MS) - now,
  );
}

/** @returns ms until the next sync */
export async function syncJobs(cluster: Cluster): Promise<number> {
  const uids = new Set(cluster.all("jobs").map(({ metadata }) => metadata.uid));
  const isOrphan = ({ metadata }: KubeObject): boolean =>
    !metadata.ownerReferences?.some(({ uid, controller }) => controller === true && uids.has(uid));
  for (const pod of cluster.all("pods").filter(isTracked).filter(isOrphan).slice(0, BURST)) await release(cluster, pod);
  return cluster.reconcileAll(NAME, "jobs", (job) => syncOne(cluster, job));
}

async function syncOne(cluster: Cluster, job: KubeObject): Promise<number> {
  const pods = cluster.ownedBy("pods", job);
  if (isFinished(job)) return expire(cluster, job);
  const plan = planJob(job, pods, cluster.clock.now());
  cluster.compared(NAME, job, () => {
    const active = numberAt(plan.status, "active", 0);
    return {
      "succeeded pods": [numberAt(job, "spec.completions", 1), numberAt(plan.status, "succeeded", 0)],
      "active pods": [active + plan.create.length - plan.remove.length, active],
    };
  });
  // record terminated pods in the status before removing their finalizers
  if (
    !sameJson(at(job, "status"), plan.status) &&
    (await cluster.change("batch", "jobs", job, "status", NAME, (found) => ({ ...found, status: plan.status }))) ===
      undefined
  )
    return 0;
  for (const pod of plan.release.slice(0, BURST)) await release(cluster, pod);
  for (const pod of plan.remove.slice(0, BURST)) {
    if (!plan.removedCount) await release(cluster, pod);
    await cluster.remove("", "pods", pod, NAME);
    await cluster.report(job, "Normal", "SuccessfulDelete", `Deleted pod: ${pod.metadata.name!}`, NAME);
  }
  for (const index of plan.create.slice(0, BURST)) {
    const pod = await cluster.create("", "pods", podOf(job, index), NAME);
    if (pod !== undefined)
      await cluster.report(job, "Normal", "SuccessfulCreate", `Created pod: ${pod.metadata.name!}`, NAME);
  }
  for (const [type, reason, message] of plan.events) await cluster.report(job, type, reason, message, NAME);
  return plan.inMs;
}

/** ttlSecondsAfterFinished (kubernetes pkg/controller/ttlafterfinished). @returns ms until the Job expires */
async function expire(cluster: Cluster, job: KubeObject): Promise<number> {
  const seconds = at(job, "spec.ttlSecondsAfterFinished");
  if (typeof seconds !== "number") return Infinity;
  const ended = listAt(job, "status.conditions")
    .filter(isPlainObject)
    .find((one) => (one["type"] === "Complete" || one["type"] === "Failed") && one["status"] === "True");
  const left = Date.parse(textAt(ended, "lastTransitionTime")) + seconds * 1000 - cluster.clock.now();
  if (left > 0) return left;
  await cluster.remove("batch", "jobs", job, "ttl-after-finished-controller", { propagation: "Foreground" });
  return Infinity;
}

async function release(cluster: Cluster, pod: KubeObject): Promise<void> {
  await cluster.change("", "pods", pod, "", NAME, (found) => {
    const finalizers = (found.metadata.finalizers ?? []).filter((one) => one !== TRACKED);
    const { finalizers: _, ...metadata } = found.metadata;
    return { ...found, metadata: finalizers.length === 0 ? metadata : { ...metadata, finalizers } };
  });
}

function podOf(job: KubeObject, index: number | undefined): JsonMap {
  const pod = podFrom(job) as { metadata: JsonMap; spec: JsonMap };
  pod.metadata["finalizers"] = [TRACKED];
  if (index === undefined) return pod;
  const value = String(index);
  const path = `metadata.labels['${INDEX}']`;
  const env = { name: "JOB_COMPLETION_INDEX", valueFrom: { fieldRef: { fieldPath: path } } };
  const containers = listAt(pod.spec, "containers")
    .filter(isPlainObject)
    .map((one) => ({ ...one, env: [...listAt(one, "env"), env] }));
  const [labels, annotations] = ["labels", "annotations"].map((field) => ({
    ...(pod.metadata[field] as JsonMap | undefined),
    [INDEX]: value,
  }));
  return {
    ...pod,
    metadata: { ...pod.metadata, generateName: `${job.metadata.name!}-${value}-`, labels, annotations },
    spec: { ...pod.spec, hostname: `${job.metadata.name!}-${value}`, containers },
  };
}
