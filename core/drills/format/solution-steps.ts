/** Splits a reference solution into the steps of a worked solution: a comment explains the commands below it. */
import type { SolutionStep } from "./drill.ts";

const HEADER = /^(#!.*\n)?(# (title|danger): .*\n)*/;
const HERE_DOCUMENT = /(?<!<)<<-?\s*["'\\]?(\w+)/;

export function solutionSteps(script: string): SolutionStep[] {
  const steps: { comment: string[]; commands: string[] }[] = [{ comment: [], commands: [] }];
  let delimiter: string | undefined;
  for (const line of script.replace(HEADER, "").split("\n")) {
    if (delimiter === undefined && line.startsWith("# ")) {
      if (steps.at(-1)!.commands.length > 0) steps.push({ comment: [], commands: [] });
      steps.at(-1)!.comment.push(line.slice(2));
      continue;
    }
    steps.at(-1)!.commands.push(line);
    if (delimiter === undefined) delimiter = HERE_DOCUMENT.exec(line)?.[1];
    else if (line.trim() === delimiter) delimiter = undefined;
  }
  return steps
    .map(({ comment, commands }) => ({ explanation: comment.join(" "), commands: commands.join("\n").trim() }))
    .filter(({ explanation, commands }) => explanation !== "" || commands !== "");
}
