/** Prepares the text of the backend's reports, which is also written for a terminal, for the view. */
import type { CheckReport } from "../../../core/contract/backups/report.ts";

/** The verdict without the sentence that only repeats `keep`, which the view shows as a list. */
export function headlineOf({ verdict, keep }: Pick<CheckReport, "verdict" | "keep">): string {
  const items = `: ${keep.join("; ")}.`;
  const list = verdict.lastIndexOf(items);
  const end = keep.length === 0 || list < 0 ? -1 : verdict.lastIndexOf(". ", list);
  return end < 0 ? verdict : verdict.slice(0, end + 1) + verdict.slice(list + items.length);
}

/** Splits a fix into its prose and the command with which it ends. Either may be "". */
export function splitCommand(fix: string): readonly [prose: string, command: string] {
  const at = fix.search(
    /(?<=^|: )((etcd[cu]tl|kubectl|kubeadm|cmctl|quorum-lab|k[03]s|rke2?|talosctl|etcd-manager-ctl) |etcd --|head -|ETCDCTL_API=|\/usr\/local\/bin\/)/,
  );
  return at < 0 ? [fix, ""] : [fix.slice(0, at), fix.slice(at)];
}

/** An object's YAML as kubectl shows it without --show-managed-fields. */
export function withoutManagedFields(yaml: string): string {
  const lines = yaml.split("\n");
  const endOf = (start: number, inside: RegExp): number => {
    const end = lines.findIndex((line, at) => at > start && !inside.test(line));
    return end < 0 ? lines.length : end;
  };
  const metadata = lines.indexOf("metadata:");
  const start = lines.indexOf("  managedFields:", metadata);
  if (metadata < 0 || start < 0 || start > endOf(metadata, /^( |$)/)) return yaml;
  return lines.toSpliced(start, endOf(start, /^ {2}[- ]/) - start).join("\n");
}

/** What a diff cannot show, which it explains in lines that begin with "# ". */
export function diffNotes(diff: string): string[] {
  return diff.split("\n").flatMap((line) => (line.startsWith("# ") ? line.slice(2) : []));
}
