/** Describes ResourceQuotas, LimitRanges, and the namespaces that contain them. */
import { printQuantity } from "../../../kubernetes/schema/quantity.ts";
import { amountIn, ZERO_QUANTITY } from "../../../kubernetes/server/objects/amounts.ts";
import { type Json, listAt, mapAt, mapsAt, textAt, textOf } from "../objects/json.ts";
import { listAll } from "../objects/targets.ts";
import type { Describer, Page } from "./page.ts";

const SCOPES: Readonly<Record<string, string>> = {
  Terminating:
    "Matches all pods that have an active deadline. These pods have a limited lifespan on a node before being actively terminated by the system.",
  NotTerminating:
    "Matches all pods that do not have an active deadline. These pods usually include long running pods whose container command is not expected to terminate.",
  BestEffort:
    "Matches all pods that do not have resource requirements set. These pods have a best effort quality of service.",
  NotBestEffort:
    "Matches all pods that have at least one resource requirement set. These pods have a burstable or guaranteed quality of service.",
};

function scopes(page: Page, level: number, quota: Json): void {
  const names = listAt(quota, "spec.scopes").map(textOf).sort();
  if (names.length > 0) page.line(level, "Scopes:", names.join(", "));
  for (const name of names) if (name in SCOPES) page.line(level, `${level === 0 ? " " : ""}* ${SCOPES[name]!}`);
}

/** @param alike print usage in the units of the limit */
function usage(quota: Json, alike: boolean): string[][] {
  const [hard, used] = [mapAt(quota, "status.hard"), mapAt(quota, "status.used")];
  const rows = Object.keys(hard)
    .sort()
    .map((name) => {
      const [most = ZERO_QUANTITY, now = ZERO_QUANTITY] = [amountIn(hard, name), amountIn(used, name)];
      return [name, printQuantity(alike ? { ...now, format: most.format } : now), printQuantity(most)];
    });
  return [["Resource", "Used", "Hard"], ...rows];
}

const BOUNDS = {
  Min: "min",
  Max: "max",
  "Default Request": "defaultRequest",
  "Default Limit": "default",
  "Max Limit/Request Ratio": "maxLimitRequestRatio",
};

/** @param space before each line */
function bounds(page: Page, ranges: readonly Json[], space: string): void {
  const titles = ["Type", "Resource", ...Object.keys(BOUNDS)];
  const rows = ranges
    .flatMap((range) => mapsAt(range, "spec.limits"))
    .flatMap((limit) => {
      const amounts = Object.values(BOUNDS).map((field) => mapAt(limit, field));
      const resources = [...new Set(amounts.flatMap(Object.keys))].sort();
      return resources.map((name) => [textAt(limit, "type"), name, ...amounts.map((one) => textOf(one[name]) || "-")]);
    });
  for (const [first, ...rest] of [titles, titles.map((title) => "-".repeat(title.length)), ...rows])
    page.line(0, `${space}${first!}`, ...rest);
}

export const describeQuota: Describer = (page, { name, namespace, object }) => {
  page.line(0, "Name:", name);
  page.line(0, "Namespace:", namespace);
  scopes(page, 0, object);
  page.table(0, usage(object, true));
};

export const describeLimitRange: Describer = (page, { name, namespace, object }) => {
  page.line(0, "Name:", name);
  page.line(0, "Namespace:", namespace);
  bounds(page, [object], "");
};

export const describeNamespace: Describer = async (page, info, session) => {
  const { object, name } = info;
  page.head(info, { namespace: false });
  page.line(0, "Status:", textAt(object, "status.phase"));
  page.conditions(object, [
    ["Type", "type"],
    ["Status", "status"],
    ["LastTransitionTime", "lastTransitionTime"],
    ["Reason", "reason"],
    ["Message", "message"],
  ]);
  const quotas = await listAll(session, await session.discovery.resolve("resourcequotas"), name);
  page.line(0, quotas.length === 0 ? "\nNo resource quota." : "\nResource Quotas");
  for (const quota of quotas) {
    page.line(1, "Name:", textAt(quota, "metadata.name"));
    scopes(page, 1, quota);
    page.table(1, usage(quota, false), ["--------", "---", "---"]);
  }
  const ranges = await listAll(session, await session.discovery.resolve("limitranges"), name);
  page.line(0, ranges.length === 0 ? "\nNo LimitRange resource." : "\nResource Limits");
  if (ranges.length > 0) bounds(page, ranges, " ");
};
