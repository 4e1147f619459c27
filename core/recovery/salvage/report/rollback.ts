/** What the report says about a snapshot of an earlier moment. */
import { plural } from "../../../base/text/numbers.ts";
import type { FixStep } from "../../../contract/diagnosis/report.ts";
import { BUMP_FLAGS, firstWithBump, restoreTool, REVISION_BUMP } from "../../findings/index.ts";
import type { HistorySources } from "../inputs.ts";
import type { RolledBack } from "../rollback/index.ts";
import { argument } from "./lists.ts";

export function leftOutText({ revision, lastRevision }: RolledBack): string {
  const count = lastRevision - revision;
  return count === 0
    ? "The files show no later revision."
    : `Left out ${plural(count, "later revision")}, up to ${lastRevision}, as requested.`;
}

/** A rollback undoes every later write, also those that had effects outside etcd. */
export function saferStep(
  { revision, plan }: RolledBack,
  { directories, snapshots }: HistorySources,
  isKubernetes: boolean,
): FixStep {
  const examples = isKubernetes ? ": nodes, volumes and cloud resources stay as they are now" : "";
  const text = `It is usually safer to extract only the ${isKubernetes ? "objects" : "keys"} that you need, because the world outside etcd does not roll back${examples}.`;
  const [directory] = directories;
  if (directory === undefined || directory === "-")
    return { text: `${text} See quorum-lab backup extract.`, command: "" };
  const older = snapshots.find((path) => path === plan.base?.member.name);
  const from = `--revision ${revision}${older === undefined ? "" : ` --older-snapshot ${argument(older)}`}`;
  return {
    text: `${text} Replace ${isKubernetes ? "NAMESPACE" : "PREFIX"}; --at TIME works too.`,
    command: `quorum-lab backup extract ${argument(directory)} ${isKubernetes ? "-n NAMESPACE" : "PREFIX"} ${from}`,
  };
}

export function restoreStep({ revision, highestRevision }: RolledBack, minor: string, isKubernetes: boolean): FixStep {
  // The usual bump is not enough to go back across an earlier one.
  const bump = REVISION_BUMP * (1 + Math.round((highestRevision - revision) / REVISION_BUMP));
  const flags = BUMP_FLAGS.replace(String(REVISION_BUMP), String(bump));
  const since = firstWithBump(minor);
  const sentences = [
    `To roll back, save a snapshot of the present, and stop ${isKubernetes ? "every API server and " : ""}every member.`,
    `Then run the restore command that the check prints on every member, with ${flags}.`,
    "Clients have seen the later revisions, and without these flags their caches and watches stay stale.",
    ...(since === undefined ? [] : [`The flags need ${restoreTool(minor)} ${since} or later.`]),
  ];
  return { text: sentences.join(" "), command: "" };
}
