/** Selects the parts of a drill's file that apply to a seed: the lines between {{if cause: a, b}} and {{end if}}. */
import type { VariableTable } from "./variables.ts";

// the colon and the spaces keep these lines apart from variables, and from Go templates for kubectl
const START = /^\s*\{\{if ([a-z][a-z0-9-]*):(.*)\}\}\s*$/;
const END = /^\s*\{\{end if\}\}\s*$/;
const DEPTH_MAX = 10;

export interface SelectedText {
  readonly text: string;
  /** For each remaining line, its number in the file. */
  readonly lines: readonly number[];
}

export function readConditions(
  text: string,
  table: VariableTable,
  drawn: Readonly<Record<string, string>>,
  say: (line: number, message: string) => void,
): SelectedText {
  const open: { line: number; holds: boolean }[] = [];
  const kept: string[] = [];
  const lines: number[] = [];
  for (const [at, content] of text.split("\n").entries()) {
    const line = at + 1;
    const start = START.exec(content);
    if (start !== null) {
      if (open.length === DEPTH_MAX) {
        say(line, `{{if}} is nested more than ${DEPTH_MAX} levels deep`);
        return { text: kept.join("\n"), lines };
      }
      const name = start[1]!;
      const values = start[2]!.split(",").map((value) => value.trim());
      const problem = conditionProblem(table, name, values);
      if (problem !== undefined) say(line, problem);
      open.push({ line, holds: values.some((value) => value === drawn[name]) });
    } else if (END.test(content)) {
      if (open.pop() === undefined) say(line, "{{end if}} has no {{if NAME: VALUE}} before it");
    } else if (open.every(({ holds }) => holds)) {
      kept.push(content);
      lines.push(line);
    }
  }
  for (const { line } of open) say(line, "{{if}} has no {{end if}} after it");
  return { text: kept.join("\n"), lines };
}

/** A mistyped name or value would silently drop the lines for every seed. */
function conditionProblem(table: VariableTable, name: string, values: readonly string[]): string | undefined {
  const spec = table.get(name);
  if (spec?.kind !== "choice") return `{{if}} refers to ${name}, which is not a list of choices in vars`;
  const unknown = values.find((value) => !spec.of.includes(value));
  return unknown === undefined ? undefined : `${name} is never "${unknown}"; its values are ${spec.of.join(", ")}`;
}
