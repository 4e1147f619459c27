/** Describes Jobs and CronJobs. */
import { humanDuration } from "../../../kubernetes/schema/durations.ts";
import { at, type Json, mapsAt, numberAt, textAt } from "../objects/json.ts";
import { controllerOf, type Describer, type Page, selectorText, timeText } from "./page.ts";
import { describeTemplate } from "./pod.ts";

const go = (value: unknown): string => (value === true ? "True" : "False");

/** Prints the fields that a Job and a CronJob's template share. */
function counts(page: Page, spec: unknown): void {
  page.line(0, "Parallelism:", textAt(spec, "parallelism") || "<unset>");
  page.line(0, "Completions:", textAt(spec, "completions") || "<unset>");
}

export const describeJob: Describer = async (page, info) => {
  const { object } = info;
  const text = (path: string): string => textAt(object, path);
  page.line(0, "Name:", info.name);
  page.line(0, "Namespace:", info.namespace);
  page.line(0, "Selector:", selectorText(at(object, "spec.selector")));
  page.labels("Labels", object.metadata.labels);
  page.annotations("Annotations", object.metadata.annotations);
  if (controllerOf(info) !== "") page.line(0, "Controlled By:", controllerOf(info));
  counts(page, at(object, "spec"));
  if (text("spec.completionMode") !== "") page.line(0, "Completion Mode:", text("spec.completionMode"));
  if (at(object, "spec.suspend") !== undefined) page.line(0, "Suspend:", text("spec.suspend"));
  if (at(object, "spec.backoffLimit") !== undefined) page.line(0, "Backoff Limit:", text("spec.backoffLimit"));
  if (at(object, "spec.ttlSecondsAfterFinished") !== undefined)
    page.line(0, "TTL Seconds After Finished:", text("spec.ttlSecondsAfterFinished"));
  const [started, completed] = [text("status.startTime"), text("status.completionTime")];
  if (started !== "") page.line(0, "Start Time:", timeText(started));
  if (completed !== "") page.line(0, "Completed At:", timeText(completed));
  if (started !== "" && completed !== "")
    page.line(0, "Duration:", humanDuration(Math.floor((Date.parse(completed) - Date.parse(started)) / 1000)));
  if (at(object, "spec.activeDeadlineSeconds") !== undefined)
    page.line(0, "Active Deadline Seconds:", `${text("spec.activeDeadlineSeconds")}s`);
  const count = (field: string): number => numberAt(object, `status.${field}`);
  const ready = at(object, "status.ready") === undefined ? "" : ` (${count("ready")} Ready)`;
  page.line(
    0,
    "Pods Statuses:",
    `${count("active")} Active${ready} / ${count("succeeded")} Succeeded / ${count("failed")} Failed`,
  );
  if (text("spec.completionMode") === "Indexed")
    page.line(0, "Completed Indexes:", text("status.completedIndexes") || "<none>");
  describeTemplate(page, at(object, "spec.template"));
  await page.events(info);
};

export const describeCronJob: Describer = async (page, info) => {
  const { object } = info;
  const text = (path: string, otherwise = "<unset>"): string => textAt(object, path) || otherwise;
  page.head(info);
  page.line(0, "Schedule:", text("spec.schedule"));
  page.line(0, "Concurrency Policy:", text("spec.concurrencyPolicy"));
  page.line(0, "Suspend:", go(at(object, "spec.suspend")));
  page.line(0, "Time Zone:", text("spec.timeZone"));
  page.line(0, "Successful Job History Limit:", text("spec.successfulJobsHistoryLimit"));
  page.line(0, "Failed Job History Limit:", text("spec.failedJobsHistoryLimit"));
  page.line(
    0,
    "Starting Deadline Seconds:",
    at(object, "spec.startingDeadlineSeconds") === undefined ? "<unset>" : `${text("spec.startingDeadlineSeconds")}s`,
  );
  const job = at(object, "spec.jobTemplate.spec");
  page.line(0, "Selector:", at(job, "selector") === undefined ? "<unset>" : selectorText(at(job, "selector")));
  counts(page, job);
  if (at(job, "activeDeadlineSeconds") !== undefined)
    page.line(0, "Active Deadline Seconds:", `${textAt(job, "activeDeadlineSeconds")}s`);
  describeTemplate(page, at(job, "template"));
  const last = text("status.lastScheduleTime", "");
  page.line(0, "Last Schedule Time:", last === "" ? "<unset>" : timeText(last));
  const active: readonly Json[] = mapsAt(object, "status.active");
  page.line(0, "Active Jobs:", active.map((one) => textAt(one, "name")).join(", ") || "<none>");
  await page.events(info);
};
