/** Rules on what a backup holds, what it does not hold, and how it is restored. */
import { plural } from "../../../../base/text/numbers.ts";
import { argument, notChecked, type Result } from "../../../findings/index.ts";
import type { CheckContext } from "../context.ts";
import { howToRestore } from "../restore/index.ts";
import { obstacleOf } from "../verdict.ts";
import { lackOfData } from "./completeness.ts";

/** The CAs' keys in the archives of k0s and RKE1. */
const PKI_ENTRY = /(^|\/)pki\/ca\.key$|\.rkestate$/;

export function contents(context: CheckContext): Result {
  const { summary, objects } = context.backup;
  const { prefixes, otherPrefixes } = objects.layout;
  const keys = `${plural(summary.keys, "key")} at revision ${summary.revision}`;
  if (summary.keys === 0 && summary.damaged) return notChecked("Contents", "the damaged part of the file");
  const lack = lackOfData(context);
  if (lack !== "")
    return {
      status: "error",
      message: `The backup ${lack}: it has ${keys}.`,
      fix: `${context.backup.worded({ cli: "If you expect this, add --ignore contents. Otherwise", ui: "Unless you expect this," })} make sure that the backup job connects to the right etcd: etcdctl endpoint status -w table`,
      caveat: `it ${lack}`,
    };
  if (prefixes.length === 0) return { status: "passed", message: `${keys}, without Kubernetes.` };
  const message = `${keys}; ${plural(context.inventory.objects, "Kubernetes object")} under ${prefixes.join(" and ")}.`;
  const keep = pkiToKeep(context);
  if (otherPrefixes.length === 0) return { status: "passed", message, keep };
  return {
    status: "info",
    message,
    evidence: otherPrefixes.map((prefix) => `the objects of another cluster, under ${prefix}, were not checked`),
    fix: `quorum-lab backup check ${argument(summary.file.name)} --prefix ${argument(otherPrefixes[0]!)}`,
    keep,
  };
}

function pkiToKeep({ backup: { input, summary, keys } }: CheckContext): string[] {
  if (
    keys.bootstrap.exists ||
    input.staticResources?.problem === "" ||
    input.otherEntries.some((entry) => PKI_ENTRY.test(entry))
  )
    return [];
  if (summary.prefixes.includes("/openshift.io")) return ["the static_kuberesources archive of the same backup"];
  return ["the cluster's PKI (CAs and service account key)"];
}

export function restore(context: CheckContext): Result | undefined {
  if (obstacleOf(context.backup) !== "") return undefined;
  return howToRestore(context);
}
