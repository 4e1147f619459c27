/** Reads a drill's solutions: reference.sh and correct-N.sh, which must pass, and wrong-N.sh, which must fail. */
import type { CheckSpec } from "../checks/evaluate.ts";
import { DANGERS, isDanger, type Solution, SOLUTION_NAME } from "./drill.ts";

/** Parses the leading comment lines of a script, which have the form `# name: value`. */
function headOf(script: string): Map<string, string[]> {
  const head = new Map<string, string[]>();
  for (const line of script.split("\n")) {
    if (!line.startsWith("#")) break;
    const match = /^# ([a-z]+): (.*)$/.exec(line);
    if (match !== null) head.set(match[1]!, [...(head.get(match[1]!) ?? []), match[2]!.trim()]);
  }
  return head;
}

/** @param checks undefined if checks.yaml cannot be parsed */
export function readSolutions(
  texts: ReadonlyMap<string, string>,
  checks: readonly CheckSpec[] | undefined,
  say: (file: string, line: number, message: string) => void,
): Solution[] {
  if (!texts.has("reference.sh")) say("reference.sh", 0, "is missing");
  if (!texts.has("wrong-1.sh")) say("wrong-1.sh", 0, "is missing: a drill needs at least one plausible wrong solution");
  const solutions: Solution[] = [];
  for (const [file, script] of [...texts].sort(([a], [b]) => (a < b ? -1 : 1))) {
    const name = file.replace(/\.sh$/, "");
    if (name === file || !SOLUTION_NAME.test(name)) continue;
    const head = headOf(script);
    const wrong = file.startsWith("wrong");
    const fails: { check: string; because: RegExp }[] = [];
    for (const line of head.get("fails") ?? []) {
      const match = /^([a-z][a-z0-9-]*) because \/(.+)\/$/.exec(line);
      if (match === null) say(file, 1, `"# fails: ${line}" is not of the form "# fails: CHECK because /PATTERN/"`);
      else if (checks?.some((check) => check.id === match[1]) === false)
        say(file, 1, `fails refers to the check ${match[1]!}, which is not in checks.yaml`);
      else {
        try {
          fails.push({ check: match[1]!, because: new RegExp(match[2]!) });
        } catch (error) {
          say(
            file,
            1,
            `/${match[2]!}/ is not a valid regular expression: ${error instanceof Error ? error.message : String(error)}`,
          );
        }
      }
    }
    const dangers = (head.get("danger") ?? []).flatMap((line) => line.split(/[ ,]+/));
    for (const one of dangers) if (!isDanger(one)) say(file, 1, `danger ${one} is not one of ${DANGERS.join(", ")}`);
    const title = head.get("title")?.[0] ?? "";
    const costs = (head.get("costs") ?? []).join(" ");
    if (wrong && title === "") say(file, 1, 'must have a line "# title: the misconception, as one sentence"');
    if (wrong && fails.length === 0) say(file, 1, 'must have a line "# fails: CHECK because /PATTERN/"');
    if (wrong && costs === "") say(file, 1, 'must have a line "# costs: the consequences"');
    if (!wrong && fails.length > 0)
      say(
        file,
        1,
        name === "reference"
          ? "the reference solution must not fail a check"
          : "a correct solution must not fail a check",
      );
    solutions.push({ name, correct: !wrong, title, fails, costs, dangers: dangers.filter(isDanger), script });
  }
  return solutions;
}
