/** Evaluates the conditions of a step against the lab, and says in the learner's words why one does not hold. */
import * as v from "valibot";
import { checkOf, evaluate } from "../../drills/checks/evaluate.ts";
import { duration } from "../../drills/checks/fields.ts";
import { readArguments } from "../../drills/format/read-arguments.ts";
import type { CommandArgs, Condition, RaftArgs } from "../format/lesson.ts";
import { CHECK_KINDS, isCommandKind } from "../format/read-conditions.ts";
import type { LessonLab } from "./lesson-lab.ts";
import { raftUnmet } from "./raft-condition.ts";
import type { TypedCommand } from "./transcript.ts";

const NOT_YET = "The lab does not show the result that this step describes.";

const matches = (pattern: unknown, text: string): boolean => new RegExp(String(pattern), "m").test(text);

/**
 * @param waitedMs how long the conditions have been awaited
 * @returns why the first unmet condition does not hold; "" if all hold
 */
export async function firstUnmet(
  conditions: readonly Condition[],
  lab: LessonLab,
  waitedMs = Infinity,
): Promise<string> {
  for (const condition of conditions) {
    const reason = await unmet(condition, lab, waitedMs);
    if (reason !== "") return isCommandKind(condition.kind) ? reason : condition.otherwise || reason;
  }
  return "";
}

/**
 * @param host where the step asks for its command
 * @returns how a command that the conditions ask for has ended differently; "" if none has
 */
export function commandDifference(
  conditions: readonly Condition[],
  commands: readonly TypedCommand[],
  host = "",
): string {
  for (const condition of conditions.filter(({ kind }) => isCommandKind(kind))) {
    const { run, reason } = commandResult(condition, commands);
    if (run?.status === undefined || reason === "") continue;
    // Any host may do, but the wrong terminal is the likely cause.
    const isElsewhere = host !== "" && run.host !== host && (condition.args as CommandArgs).host === "";
    return isElsewhere ? `The command ran on ${run.host}, not on ${host}. ${reason}` : reason;
  }
  return "";
}

/** The commands that the conditions evaluate, in the order in which they were typed. */
export function matchedCommands(conditions: readonly Condition[], commands: readonly TypedCommand[]): TypedCommand[] {
  const matched = conditions.filter(({ kind }) => isCommandKind(kind)).map((one) => commandResult(one, commands).run);
  return commands.filter((command) => matched.includes(command));
}

async function unmet(condition: Condition, lesson: LessonLab, waitedMs: number): Promise<string> {
  const { lab, transcript, inspector, state } = lesson;
  const { kind, args } = condition;
  switch (kind) {
    case "output":
      return transcript.outputs.some((text) => matches(args, text)) ? "" : "No terminal shows the result yet.";
    case "ran":
    case "failed":
      return commandResult(condition, transcript.commands).reason;
    case "held":
      return lab.world.steps.letters().some(({ text }) => matches(args, text))
        ? ""
        : "The message that this step is about is not in the queue.";
    case "wait":
      return waitedMs >= v.parse(duration, String(args)).ms ? "" : "This step gives you a moment to watch.";
    case "raft":
      return raftUnmet(args as RaftArgs, state);
    default: {
      const check = CHECK_KINDS.find(({ name }) => name === kind)!;
      // The lesson's reader has seen only samples of the variables.
      const problems: string[] = [];
      const values = readArguments(check, args, { hosts: inspector.hosts }, (problem) => problems.push(problem));
      if (values === undefined) return `This step cannot be checked: ${problems.join("; ")}.`;
      const { passed, reason } = await evaluate(checkOf(kind, check, values), inspector);
      return passed ? "" : check.quotesCommand || reason === "" ? NOT_YET : `Right now, ${reason}.`;
    }
  }
}

function commandResult(
  { kind, args, otherwise }: Condition,
  commands: readonly TypedCommand[],
): { run: TypedCommand | undefined; reason: string } {
  const wanted = args as CommandArgs;
  const reasonOf = ({ host, status, output }: TypedCommand): string => {
    if (status === undefined) return "The command is still running.";
    if (wanted.host !== "" && host !== wanted.host)
      return `The command ran on ${host}, but this step is about running it on ${wanted.host}.`;
    if (kind === "ran" && status !== 0) return otherwise || "The command failed. The terminal shows why.";
    if (kind === "failed" && status === 0)
      return otherwise || "The command succeeded, but this step is about its failure.";
    return matches(wanted.prints, output) ? "" : otherwise || "The command's output is not what this step describes.";
  };
  const runs = commands.filter(({ line }) => matches(wanted.command, line));
  const run = (wanted.any ? runs.findLast((one) => reasonOf(one) === "") : undefined) ?? runs.at(-1);
  return { run, reason: run === undefined ? "The command of this step has not been run yet." : reasonOf(run) };
}
