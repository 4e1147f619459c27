/** What the advice for all causes shares. Commands have a placeholder in capitals for what the log does not show. */
import {
  COPY_BY_HAND,
  directoriesOf,
  notRunOn,
  proceduresFor,
  type Program,
  type Situation,
  step,
} from "../../procedures/index.ts";
import type { Cause, FixStep } from "../../../contract/diagnosis/report.ts";
import type { Platform } from "../../../contract/diagnosis/platforms.ts";
import type { Facts } from "../logs/facts.ts";
import { UNAFFECTED } from "../risk.ts";

export { step };

/** What the log of the affected member shows. */
export interface Observed {
  readonly facts: Facts;
  readonly situation: Situation;
  /** the text of the evidence */
  readonly errors: string;
  /** what the first line of the evidence is about, such as another member */
  readonly topic: string;
}

export type Advice = Pick<Cause, "dataAtRisk" | "risk" | "avoid" | "fix" | "drill">;
export type Adviser = (observed: Observed) => Advice;

export const KEEP_DATA = "Do not delete the data directory or restore a snapshot: that loses data, and fixes nothing.";

export const isServer = (platform: Platform | undefined): platform is Program =>
  platform === "k3s" || platform === "rke2";

/** Most control planes beside an etcd of no platform, or under systemd, were installed with kubeadm. */
export const usesKubeadm = (platform: Platform | undefined): boolean =>
  platform === undefined || platform === "kubeadm" || platform === "systemd";

/** The case of a fix that applies most often. The text of a report shows only this case by default. */
export const likeliest = (when: string, steps: readonly FixStep[]): FixStep[] =>
  steps.map((one) => ({ ...one, when, likeliest: true }));

/** On a platform where we have not run a fix, a checked copy comes before a restart. */
export function copyFirst({ platform }: Situation): FixStep[] {
  return notRunOn(platform) === "" ? [] : [step(`${COPY_BY_HAND} ${notRunOn(platform)}`)];
}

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
