/** The result for one file, and how the files of a rule become its finding. */
import type { PkiFile } from "../../../contract/backups/report.ts";
import { notChecked, type Result } from "../../findings/index.ts";
import type { SavedFile } from "./copy.ts";

export interface FileCheck extends PkiFile {
  /** for a gap: one of `BREAKS` */
  readonly breaks?: string;
  /** in place of the usual fix */
  readonly fix?: string;
  /** a warning about a file that is no gap; it continues a sentence about the file */
  readonly caution?: string | undefined;
  /** for "not-checked": the evidence that is lacking */
  readonly needs?: string;
}

const GAPS: readonly PkiFile["result"][] = ["missing", "invalid", "expired", "foreign", "rotated"];
const COPY_AGAIN =
  "Copy /etc/kubernetes again from a control-plane host of this cluster, with the other files that the API server's flags name. If the hosts are gone, look for a copy from the time of the snapshot.";

export const isGap = ({ result }: PkiFile): boolean => GAPS.includes(result);

/** @param problem of a file that has text; it continues a sentence about the file */
export function unusable(file: SavedFile, breaks: string, problem = file.problem): FileCheck {
  const { name } = file;
  return problem === undefined
    ? { name, result: "missing", detail: "is not in the copy", breaks }
    : { name, result: "invalid", detail: problem.replace(/\.$/, ""), breaks };
}

/** @param subject continues "The copy has ..." */
export function resultOf(subject: string, files: readonly FileCheck[]): Result {
  const sentence = ({ name }: FileCheck, text: string): string => `${name} ${text}.`;
  const gaps = files.filter(isGap);
  if (gaps.length > 0)
    return {
      status: "error",
      message: gaps.map((file) => sentence(file, file.detail)).join(" "),
      evidence: [...new Set(gaps.map(({ breaks }) => `What breaks: ${breaks!}`))],
      fix: [...new Set(gaps.map(({ fix = COPY_AGAIN }) => fix))].join(" "),
    };
  const cautions = files.flatMap((file) => (file.caution === undefined ? [] : sentence(file, file.caution)));
  if (cautions.length > 0) return { status: "warning", message: cautions.join(" ") };
  const needs = [...new Set(files.flatMap(({ needs }) => needs ?? []))];
  return needs.length > 0
    ? notChecked(`Whether the copy has ${subject}`, needs.join(", and "))
    : { status: "passed", message: `The copy has ${subject}.` };
}
