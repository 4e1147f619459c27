/** What every step takes for granted: which members run and lead, the faults, and step mode. */
import type { LabState } from "../../contract/state.ts";
import type { ActiveFault, FaultKind } from "../../contract/faults/state.ts";
import type { MemberView } from "../../contract/members/state.ts";
import { raftVariables } from "../format/variables.ts";

/** These are compared as a member's state or as step mode. The pace is the learner's choice. */
const NOT_FAULTS: readonly FaultKind[] = ["paused", "powered-off", "step-mode", "slow-motion"];

export const isUp = ({ process }: MemberView): boolean => process === "running" || process === "starting";

export class Situation {
  private constructor(
    readonly running: readonly string[],
    /** "" if there is none */
    readonly leader: string,
    private readonly faults: readonly ActiveFault[],
    private readonly stepping: boolean,
  ) {}

  static of({ members, faults, mail }: Pick<LabState, "members" | "faults" | "mail">): Situation {
    const running = members.filter(isUp).map(({ host }) => host);
    return new Situation(running, raftVariables(members).leader ?? "", faults, mail.stepping);
  }

  inStepMode(): Situation {
    return new Situation(this.running, this.leader, this.faults, true);
  }

  /**
   * @param changes what may differ: hosts, "faults" and "step-mode"
   * @returns the first other difference, in the learner's words; "" if there is none. The leader is not compared.
   */
  differenceOf(now: Situation, changes: readonly string[] = []): string {
    const stopped = this.running.find((host) => !now.running.includes(host) && !changes.includes(host));
    if (stopped !== undefined) return now.whyDown(stopped);
    const started = now.running.find((host) => !this.running.includes(host) && !changes.includes(host));
    if (started !== undefined) return `etcd is running on ${started}, but the lesson needs it to be down here.`;
    if (this.stepping !== now.stepping && !changes.includes("step-mode"))
      return now.stepping
        ? "Step mode is on, so the members cannot talk to each other. Leave step mode to go on."
        : "Step mode was turned off, so messages no longer wait for you.";
    if (changes.includes("faults")) return "";
    const [added, healed] = [now.faultNotIn(this), this.faultNotIn(now)];
    if (added !== undefined) return `The lab has a fault that is not part of the lesson: ${added.text}.`;
    return healed === undefined ? "" : `A fault that the lesson needs was healed: "${healed.text}".`;
  }

  private faultNotIn(other: Situation): ActiveFault | undefined {
    return this.faults.find(({ id, kind }) => !NOT_FAULTS.includes(kind) && other.faults.every((one) => one.id !== id));
  }

  private whyDown(host: string): string {
    const has = (kind: FaultKind): boolean => this.faults.some((fault) => fault.kind === kind && fault.host === host);
    if (has("powered-off"))
      return `${host} is powered off, but the lesson needs it. Run \`fault undo off:${host}\` to go on.`;
    if (has("paused")) return `etcd on ${host} is paused, but the lesson needs it. Resume it to go on.`;
    return `etcd on ${host} is not running, but the lesson needs it. Start it again to go on.`;
  }
}
