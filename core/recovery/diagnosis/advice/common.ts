/** What the advice for all causes shares. Commands have a placeholder in capitals for what the log does not show. */
import type { Advice } from "./damage.ts";
import { directoriesOf, proceduresFor, type Situation, step } from "../../procedures/index.ts";
import type { FixStep } from "../../../contract/diagnosis.ts";
import type { Facts } from "../logs/facts.ts";
import { UNAFFECTED } from "../risk.ts";

export { step };

/** What the log of the affected member shows. */
export interface Observed {
  readonly facts: Facts;
  readonly situation: Situation;
  /** the text of the evidence */
  readonly errors: string;
}

export type Adviser = (observed: Observed) => Advice;

export const KEEP_DATA =
  "Do not delete the data directory or restore a snapshot: that loses data, and leaves the cause in place.";

export const startAndCheck = (situation: Situation): FixStep => proceduresFor(situation).start(situation);

/** A step with a command for the member's host, if that has a shell. */
export function onHost(situation: Situation, text: string, command: string): FixStep {
  return step(text, proceduresFor(situation).hasShell ? command : "");
}

/** For a fix that has not looked at the files. A start without them can create a second, empty cluster. */
export function checkFilesAndStart(situation: Situation): FixStep[] {
  const text =
    "If this member has run before, check that its data directory on the host still has `member`. Without that, it starts as a new member.";
  return [onHost(situation, text, `ls -l ${directoriesOf(situation)[0]!}`), startAndCheck(situation)];
}

/** For steps about another member of the same cluster, which must not have the name, ID or paths of this one. */
export function anotherMember({ platform, kubernetes, etcdVersion }: Situation): Situation {
  return { platform, kubernetes, etcdVersion };
}

/** For a cause that leaves the files as they are. */
export function harmless(drill: string, fix: readonly FixStep[], ...avoid: string[]): Advice {
  return {
    ...UNAFFECTED,
    avoid: [...avoid, KEEP_DATA],
    fix,
    drill,
  };
}
