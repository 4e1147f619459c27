/** The CronJob controller: creates a Job for each scheduled time (kubernetes pkg/controller/cronjob). */
import type { KubeObject } from "../../schema/index.ts";
import { type CalendarTimes, nextTime } from "../../../base/schedule/calendar.ts";
import { cronTimes } from "../../../base/schedule/crontab.ts";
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
import type { Cluster } from "../cluster.ts";
import { isFinished } from "./jobs.ts";
import { ownerOf } from "../pods.ts";

const NAME = "cronjob-controller";
const AT = "batch.kubernetes.io/cronjob-scheduled-timestamp";
/** Searches for missed times in growing windows, so that a long pause costs no more than a short one. */
const LOOK_BACK_MS = [1 / 24, 1, 32, 366, 5000].map((days) => days * 86_400_000);

function after(times: CalendarTimes, zone: string, now: number): number {
  return nextTime(zone === "" ? times : { ...times, zone }, now) ?? Infinity;
}

/** The latest scheduled time that has no Job yet, and the next scheduled time, in wall-clock ms. Pure. */
export function dueTimes(cron: KubeObject, now: number): { readonly due: number | undefined; readonly next: number } {
  const times = cronTimes(textAt(cron, "spec.schedule"));
  const zone = textAt(cron, "spec.timeZone");
  const from = Math.max(
    Date.parse(textAt(cron, "status.lastScheduleTime") || cron.metadata.creationTimestamp!),
    now - numberAt(cron, "spec.startingDeadlineSeconds", Infinity) * 1000,
  );
  let due: number | undefined;
  let next = Infinity;
  for (const back of LOOK_BACK_MS) {
    next = after(times, zone, Math.max(from, now - back));
    for (; next <= now; next = after(times, zone, next)) due = next;
    if (due !== undefined || now - back <= from) break;
  }
  return { due, next };
}

/** @param reported the last skipped time of each CronJob, so that it is reported once @returns ms until the next sync */
export async function syncCronJobs(cluster: Cluster, reported: Map<string, number>): Promise<number> {
  let next = Infinity;
  for (const cron of cluster.all("cronjobs"))
    if (cron.metadata.deletionTimestamp === undefined) next = Math.min(next, await syncOne(cluster, cron, reported));
  return next;
}

async function syncOne(cluster: Cluster, cron: KubeObject, reported: Map<string, number>): Promise<number> {
  const jobs = cluster.ownedBy("jobs", cron);
  const before = (at(cron, "status") ?? {}) as JsonMap;
  const known = listAt(before, "active").filter(isPlainObject);
  // ignore Jobs that a user created from this CronJob's template
  const started = jobs.filter((job) => known.some(({ uid }) => uid === job.metadata.uid));
  const running = started.filter((job) => !isFinished(job));
  for (const job of started.filter(isFinished))
    await cluster.report(
      cron,
      "Normal",
      "SawCompletedJob",
      `Saw completed job: ${job.metadata.name!}, condition: ${conditionOf(job)}`,
      NAME,
    );
  await tidy(cluster, cron, jobs);
  const now = cluster.clock.now();
  const { due, next } = dueTimes(cron, now);
  let made: KubeObject | undefined;
  const policy = textAt(cron, "spec.concurrencyPolicy");
  if (due === undefined || at(cron, "spec.suspend") === true) {
    // nothing to start
  } else if (running.length > 0 && policy === "Forbid") {
    if (reported.get(cron.metadata.uid!) !== due)
      await cluster.report(
        cron,
        "Normal",
        "JobAlreadyActive",
        "Not starting job because prior execution is running and concurrency policy is Forbid",
        NAME,
      );
    reported.set(cron.metadata.uid!, due);
  } else {
    for (const job of policy === "Replace" ? running.splice(0) : []) {
      await cluster.remove("batch", "jobs", job, NAME);
      await cluster.report(cron, "Normal", "SuccessfulDelete", `Deleted job ${job.metadata.name!}`, NAME);
    }
    const wanted = jobOf(cron, due);
    // the Job was already created, but the status update was lost
    made = jobs.find(({ metadata }) => metadata.name === wanted.metadata["name"]);
    if (made === undefined) {
      made = await cluster.create("batch", "jobs", wanted, NAME);
      if (made !== undefined)
        await cluster.report(cron, "Normal", "SuccessfulCreate", `Created job ${made.metadata.name!}`, NAME);
    }
  }
  const active = [...running, ...(made === undefined || isFinished(made) ? [] : [made])].map(({ metadata }) => ({
    apiVersion: "batch/v1",
    kind: "Job",
    name: metadata.name,
    namespace: metadata.namespace,
    uid: metadata.uid,
    resourceVersion: metadata.resourceVersion,
  }));
  const successes = jobs
    .filter((job) => conditionOf(job) === "Complete")
    .map((job) => textAt(job, "status.completionTime"))
    .sort();
  const lastScheduleTime = made === undefined ? before["lastScheduleTime"] : timeText(due!);
  const lastSuccessfulTime = successes.at(-1) ?? before["lastSuccessfulTime"];
  const status = {
    ...(active.length === 0 ? {} : { active: active.map((one) => known.find(({ uid }) => uid === one.uid) ?? one) }),
    ...(lastScheduleTime === undefined ? {} : { lastScheduleTime }),
    ...(lastSuccessfulTime === undefined ? {} : { lastSuccessfulTime }),
  };
  if (!sameJson(before, status))
    await cluster.change("batch", "cronjobs", cron, "status", NAME, (found) => ({ ...found, status }));
  return next - now;
}

function conditionOf(job: KubeObject): string {
  const found = listAt(job, "status.conditions").find(
    (one) => isPlainObject(one) && ["Complete", "Failed"].includes(String(one["type"])) && one["status"] === "True",
  );
  return textAt(found, "type");
}

/** Deletes finished Jobs beyond the history limits. */
async function tidy(cluster: Cluster, cron: KubeObject, jobs: readonly KubeObject[]): Promise<void> {
  const limits = {
    Complete: numberAt(cron, "spec.successfulJobsHistoryLimit", 3),
    Failed: numberAt(cron, "spec.failedJobsHistoryLimit", 1),
  };
  for (const [condition, limit] of Object.entries(limits)) {
    const ended = jobs
      .filter((job) => conditionOf(job) === condition && job.metadata.deletionTimestamp === undefined)
      .sort((a, b) => (textAt(a, "status.startTime") < textAt(b, "status.startTime") ? 1 : -1));
    for (const job of ended.slice(limit)) {
      await cluster.remove("batch", "jobs", job, NAME);
      await cluster.report(cron, "Normal", "SuccessfulDelete", `Deleted job ${job.metadata.name!}`, NAME);
    }
  }
}

function jobOf(cron: KubeObject, due: number): JsonMap & { readonly metadata: JsonMap } {
  const template = at(cron, "spec.jobTemplate");
  return {
    apiVersion: "batch/v1",
    kind: "Job",
    metadata: {
      // the name is derived from the scheduled time, so no time gets two Jobs
      name: `${cron.metadata.name!}-${Math.floor(due / 60_000)}`,
      namespace: cron.metadata.namespace!,
      labels: at(template, "metadata.labels"),
      annotations: { ...(at(template, "metadata.annotations") as JsonMap | undefined), [AT]: timeText(due) },
      ownerReferences: [ownerOf(cron)],
    },
    spec: structuredClone(at(template, "spec")),
  };
}
