/** The files of `backup check --pki`, as text. */
import type { PkiReport } from "../../contract/backups/report.ts";
import { table } from "./table.ts";

/** @returns nothing if no file was examined */
export function pkiText(report: PkiReport | undefined): string[] {
  if (report === undefined || report.files.length === 0) return [];
  const rows = report.files.map(({ name, result, detail }) => [name, result.replace("-", " "), `It ${detail}.`]);
  return [table([["SAVED FILE", "RESULT", "EVIDENCE"], ...rows], [], 2)];
}
