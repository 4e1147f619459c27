/** The rule on etcd releases with known bugs. */
import { endOfSupport, knownBugs, notChecked, type Result } from "../../../findings/index.ts";
import { CONFIG } from "../../advice.ts";
import type { CheckContext } from "../context.ts";

export function version({ settings, backup }: CheckContext): Result {
  const [oldest] = settings
    .filter((one) => one.program === "etcd" && one.version.startsWith("3."))
    .sort((a, b) => a.version.localeCompare(b.version, "en", { numeric: true }));
  const needs = `${backup.worded(CONFIG)} with a manifest whose image tag has the patch version`;
  if (oldest !== undefined) return knownBugs(oldest.version, oldest.source);
  const unknown = notChecked("Known bugs", needs);
  return endOfSupport(backup.summary.etcdVersion, unknown.message) ?? unknown;
}
