/** Decides which drills hide their cause, and what the learner may still see and do while it is hidden. Pure. */
import type { Drill } from "../format/drill.ts";
import type { CheckOutcome } from "./score.ts";

export type VisibleCheck = CheckOutcome & { readonly hidden?: true; readonly deferred?: true; readonly running?: true };

export function hidesCause({ topic, chaos }: Pick<Drill, "topic" | "chaos">): boolean {
  return topic === "troubleshooting" || chaos !== undefined;
}

/** The subcommands of `fault` that the drill's task, hints or solutions use, and that must therefore keep working. */
export function faultSubcommands({ task, hints, solutions }: Pick<Drill, "task" | "hints" | "solutions">): string[] {
  const code = [
    ...[task, ...hints].flatMap((text) => text.match(/```[^]*?```|`[^`]+`/g) ?? []),
    ...solutions.map(({ script }) => script.replace(/^\s*#.*/gm, "")),
  ].join("\n");
  return [...new Set([...code.matchAll(/(?<![\w/-])fault +([a-z][a-z-]*)/g)].map(([, subcommand]) => subcommand!))];
}

/**
 * Which checks fail at the start, and why, usually names the cause. So only what the learner has fixed is
 * shown, until every check passes. The progress of a chaos drill gives nothing away.
 */
export function concealChecks(
  drill: Pick<Drill, "checks">,
  atStart: readonly CheckOutcome[],
  checks: readonly CheckOutcome[],
): readonly VisibleCheck[] {
  if (checks.every(({ passed }) => passed)) return checks;
  return checks.map((check, at) =>
    (check.passed && atStart[at]?.passed === false) || drill.checks[at]?.kind.needs?.includes("chaos")
      ? check
      : { id: check.id, name: check.name, passed: false, reason: "", greenAt: undefined, hidden: true },
  );
}

/** What a final check will do can name the broken host, as "rebooting m2" does. It may be shown once the check runs. */
export function concealFinalCheck(check: VisibleCheck): VisibleCheck {
  return check.deferred && !check.running ? { ...check, reason: "checked when you finish" } : check;
}
