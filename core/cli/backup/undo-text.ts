/** Prints the plan of `quorum-lab backup undo`. As with `extract`, the notes and the commands go to standard error. */
import { formatCount, plural } from "../../base/text/numbers.ts";
import { plainLine } from "../../base/text/plain-line.ts";
import { visibleWord } from "../../base/text/shell-quote.ts";
import type { HistoryChange } from "../../contract/backups/history.ts";
import {
  CHOICE_KINDS,
  STEP_PRECONDITION,
  UNDO_ACTIONS,
  type UndoChoice,
  type UndoPlan,
  type UndoStep,
} from "../../contract/backups/undo.ts";
import { someOf, subjectOf } from "../../recovery/backup/index.ts";
import { timeText } from "../../recovery/history/index.ts";
import type { BackupCall } from "./command.ts";
import { plainDiff } from "./diff.ts";

const CHANGES_MAX = 20;

const lines = (texts: readonly string[]): string => texts.map((text) => `${plainLine(text)}\n`).join("");

export async function printPlan(call: BackupCall, plan: UndoPlan): Promise<void> {
  const { changes, steps, choices, script } = plan;
  const more = changes.length - CHANGES_MAX;
  await call.print(
    lines([
      `Selected ${plural(changes.length, "change")}:`,
      ...changes.slice(0, CHANGES_MAX).map(changeLine),
      ...(more > 0 ? [`  and ${formatCount(more)} more, up to revision ${changes.at(-1)!.revision}`] : []),
      "",
    ]),
  );
  for (const step of steps) await call.print(stepText(step));
  if (steps.slice(-1).some(isOneLine)) await call.print("\n");
  for (const choice of choices) await call.print(lines([...choiceLines(choice), ""]));
  if (plan.leftAlone.length > 0) await call.print(lines(["Left alone:", ...leftAloneLines(plan), ""]));

  for (const warning of plan.warnings) call.note(`warning: ${warning}`);
  for (const note of [...plan.notes, ...openChoices(choices)]) call.note(`note: ${note}`);
  if (script === null) {
    const isDone = choices.length + plan.leftAlone.length === 0;
    return call.note(
      `Nothing to apply${isDone ? ": in the copy, nothing is left to undo" : ""}. No script was written.`,
    );
  }
  const commands = [
    `Wrote ${script.file}, which only you can read. ${STEP_PRECONDITION}`,
    "To try it without changing anything, run:",
    `  ${script.dryRun}`,
    ...(script.takesBack === "none" ? [] : ["To take the undo back afterward, run:", `  ${script.takeBack}`]),
    "To apply it, run:",
    `  ${script.apply}`,
  ];
  for (const line of commands) call.note(line);
}

function changeLine(change: HistoryChange): string {
  const { revision, time, manager } = change;
  return `  revision ${revision}${time === null ? "" : `, ${timeText(time)}`}: ${change.change} ${subjectOf(change)}${manager && `, by ${manager}`}`;
}

/** The diff of a whole object would bury the rest of the plan. */
const isOneLine = ({ action }: UndoStep): boolean => action === "create" || action === "delete";

function stepText(step: UndoStep): string {
  const title = lines([
    `=== ${UNDO_ACTIONS[step.action]} ${subjectOf(step)}${step.fields.length > 0 ? `: ${someOf(step.fields)}` : ""}`,
  ]);
  return isOneLine(step) ? title : `${title}${plainDiff(step.diff)}\n`;
}

function choiceLines(choice: UndoChoice): string[] {
  const { kind, field, values, chosen, id } = choice;
  const value = (label: string, text: string | null): string => `    ${label.padEnd(19)}${text ?? "(absent)"}`;
  const subject = `${subjectOf(choice)}${field === "" || kind === "immutable" ? "" : `: ${field}`}`;
  return [
    `${CHOICE_KINDS[kind]}, ${chosen ? "done as you chose" : "left alone"}: ${subject}`,
    `  ${choice.reason}`,
    ...(values === undefined
      ? []
      : [
          value("before the change:", values.before),
          value("after the change:", values.after),
          value("now:", values.now),
        ]),
    ...(chosen ? [] : [`  To do it anyway, add: --force${id.startsWith("-") ? "=" : " "}${visibleWord(id)}`]),
  ];
}

function leftAloneLines({ leftAlone }: UndoPlan): string[] {
  const byReason = new Map<string, string[]>();
  for (const one of leftAlone)
    if (byReason.get(one.reason)?.push(subjectOf(one)) === undefined) byReason.set(one.reason, [subjectOf(one)]);
  return [...byReason].map(([reason, names]) => `  ${someOf(names)}: ${reason}`);
}

/** Repeats them beside the commands, for a user who has scrolled past the plan or redirected it. */
function openChoices(choices: readonly UndoChoice[]): string[] {
  const open = (...kinds: UndoChoice["kind"][]): string =>
    someOf([...new Set(choices.filter(({ kind, chosen }) => !chosen && kinds.includes(kind)).map(subjectOf))]);
  const notes = [
    [open("conflict"), "Not wholly undone, because of a later change"],
    [open("immutable"), "Not wholly undone, because a field is immutable"],
    [open("destructive"), "Not wholly undone, because that can destroy data"],
    [open("breaking"), "Not wholly undone, because the result would be broken"],
    [open("creation"), "Not deleted, unless you add --delete-created"],
  ] as const;
  return notes.flatMap(([names, text]) => (names === "" ? [] : `${text}: ${names}.`));
}
