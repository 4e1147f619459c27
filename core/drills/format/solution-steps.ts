/** Splits a reference solution into the steps of a worked solution: a comment explains the commands below it. */
import type { SolutionStep } from "./drill.ts";

const HEADER = /^(#!.*\n)?(# (title|danger): .*\n)*/;
const HERE_DOCUMENT = /(?<!<)<<-?\s*["'\\]?(\w+)/;

export function solutionSteps(script: string): SolutionStep[] {
  const steps: { comment: string[]; commands: string[] }[] = [{ comment: [], commands: [] }];
  let delimiter: string | undefined;
  const lines = script.replace(HEADER, "").split("\n");
  for (const [at, line] of lines.entries()) {
    if (delimiter === undefined && line.startsWith("# ")) {
      if (steps.at(-1)!.commands.length > 0) steps.push({ comment: [], commands: [] });
      steps.at(-1)!.comment.push(line.slice(2));
      continue;
    }
    steps.at(-1)!.commands.push(line);
    if (delimiter === undefined) delimiter = delimiterOf(lines, at);
    else if (line.trim() === delimiter) delimiter = undefined;
  }
  return steps
    .map(({ comment, commands }) => ({ explanation: comment.join(" "), commands: commands.join("\n").trim() }))
    .filter(({ explanation, commands }) => explanation !== "" || commands !== "");
}

/** The delimiter of a here-document that starts on this line. Without a closing line, `<<` is a shift or plain text. */
function delimiterOf(lines: readonly string[], at: number): string | undefined {
  const word = HERE_DOCUMENT.exec(lines[at]!)?.[1];
  return word !== undefined && lines.slice(at + 1).some((line) => line.trim() === word) ? word : undefined;
}
