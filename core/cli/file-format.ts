/** The format that the name of an output file asks for. */
import { extname } from "node:path";
import type { OverviewFormat } from "../contract/classroom/state.ts";

export type FileFormat = OverviewFormat;

/** The usual extension comes first. */
const EXTENSIONS: Readonly<Record<FileFormat, readonly string[]>> = {
  markdown: [".md", ".markdown"],
  html: [".html", ".htm"],
  csv: [".csv"],
  json: [".json"],
};

/** Formats that no report has. Any other ending, such as `.txt` or a date, promises no format. */
const UNSUPPORTED =
  /^\.(pdf|rtf|tex|epub|(doc|xls|ppt)[xm]?|od[tsp]|pages|numbers|tsv|xml|zip|tar|t?gz|png|jpe?g|svg|ya?ml)$/;

/** @returns undefined if the extension names none of the formats */
export function formatOf<T extends FileFormat>(file: string, formats: readonly T[]): T | undefined {
  return formats.find((format) => EXTENSIONS[format].includes(extname(file).toLowerCase()));
}

/** @returns undefined unless the extension names a format other than these */
export function extensionProblem(file: string, formats: readonly FileFormat[]): string | undefined {
  const extension = extname(file).toLowerCase();
  const namesFormat = UNSUPPORTED.test(extension) || Object.values(EXTENSIONS).flat().includes(extension);
  if (!namesFormat || formatOf(file, formats) !== undefined) return undefined;
  const choices = formats.map((format) => EXTENSIONS[format][0]).join(", ");
  return `${extension} is not supported; use ${choices.replace(/, (?=\S+$)/, " or ")}`;
}
