/**
 * The text of an export. Its YAML documents have only what the user selected, so that plain `kubectl apply` is safe.
 * Everything else is in comments: the notes, the commands, and the objects that other namespaces may use.
 */
import { plainLine } from "../../../base/text/plain-line.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { jsonValue } from "../../../kubernetes/schema/json-text.ts";
import {
  END_OF_DEFINITIONS,
  type ExportedDocument,
  IF_MISSING,
  nameArgument,
  RUN,
  scriptOf,
  usedDefinitions,
} from "./commands.ts";

interface Header {
  /** the backup and the revision */
  readonly source: string;
  /** runs the file's commands */
  readonly command: string;
  readonly notes: readonly string[];
}

/** @param documents in the order in which to apply them */
export function fileOf(documents: readonly ExportedDocument[], header: Header): string {
  if (documents.length === 0) return "";
  const dependencies = documents.filter(({ isDependency }) => isDependency);
  const lastDefinition = usedDefinitions(documents).at(-1);
  const texts = documents
    .filter(({ isDependency }) => !isDependency)
    .map((one) => (one === lastDefinition ? `${one.text}${END_OF_DEFINITIONS}\n` : one.text));
  const comments = [
    // A note names objects, and a line break in a name would end the comment.
    ...introduction(header).map((line) => `# ${plainLine(line)}`.trimEnd()),
    ...scriptOf(documents).map((line) => RUN + line),
    ...dependencies.map(({ entry, text }) => `${IF_MISSING}${entry.resource}/${nameArgument(entry.name)} ${text}`),
  ];
  return `${comments.join("\n")}\n${texts.join("---\n")}`;
}

function introduction({ source, command, notes }: Header): string[] {
  return [
    `Exported by quorum-lab backup extract from ${source}.`,
    `To apply it, run this command in a POSIX shell, with the path of this file at its end:`,
    `  ${command}`,
    `It runs the commands in the ${RUN}comments below, which read the other comments.`,
    `"kubectl apply -f" is safe too, but it skips those commands, and creates no object that is in a comment.`,
    "",
    ...notes.map((note) => `note: ${note}`),
    ...(notes.length > 0 ? [""] : []),
  ];
}

/** The objects that are in comments. In a report, they come before the objects of the YAML documents. */
export function dependenciesIn(file: string): KubeObject[] {
  return file
    .split("\n")
    .filter((line) => line.startsWith(IF_MISSING))
    .map((line) => jsonValue(line.slice(line.indexOf("{"))) as KubeObject);
}
