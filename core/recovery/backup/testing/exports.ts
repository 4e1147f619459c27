/** Runs `extract` on a snapshot that a test describes. */
import { parseAllDocuments } from "yaml";
import type { ExtractReport, ExtractSelection } from "../../../contract/backups/report.ts";
import { nameOf } from "../../findings/format.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { dependenciesIn } from "../extract/file.ts";
import { type ExtractOptions, extractObjects } from "../extract/index.ts";
import type { SnapshotOptions, TestBackups, Write } from "./backups.ts";
import { CLUSTER } from "./writes.ts";

export const TERMINATING = { metadata: { deletionTimestamp: "2026-01-01T00:00:00Z" } };
export const APP = { namespace: "app" };

interface Export extends ExtractReport {
  readonly names: readonly string[];
  readonly reasons: Readonly<Record<string, string>>;
  /** the notes, one a line */
  readonly text: string;
  /** the commands in the file, without its first and last lines, which are always the same */
  readonly steps: readonly string[];
  /** what plain `kubectl apply` reads */
  readonly documents: readonly KubeObject[];
  /** also one that is in a comment */
  readonly object: (name: string) => KubeObject;
}

/** The first of the writes has revision 5. */
type Extract = (
  writes: readonly Write[],
  selection?: ExtractSelection,
  options?: Partial<ExtractOptions> & SnapshotOptions,
) => Promise<Export>;

export function extractor(files: TestBackups): Extract {
  return async (writes, selection = APP, options = {}) => {
    const backup = await files.open(files.snapshot([...CLUSTER, ...writes], options));
    const report = await extractObjects(backup, selection, { secrets: true, ...options });
    const documents = parseAllDocuments(report.yaml).flatMap(
      (document) => (document.toJS() as KubeObject | null) ?? [],
    );
    return {
      ...report,
      names: report.objects.map(nameOf),
      reasons: Object.fromEntries(report.leftOut.map((one) => [nameOf(one), one.reason])),
      text: report.notes.join("\n"),
      steps: report.yaml.match(/(?<=^#run ).*(?= \|\| failed=1$)/gm) ?? [],
      documents,
      object: (name) => [...dependenciesIn(report.yaml), ...documents].find(({ metadata }) => metadata.name === name)!,
    };
  };
}

export function ownedBy(apiVersion: string, kind: string, name: string): Pick<KubeObject, "metadata"> {
  return { metadata: { ownerReferences: [{ apiVersion, kind, name, uid: `uid-${name}`, controller: true }] } };
}
