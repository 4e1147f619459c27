/** Where a procedure's blocks run. A block is the same on every host, because the preflight has set that host's variables. */
import type { MemberProfile } from "../../../contract/rehearsal/state.ts";
import { runbookId } from "./preflight/index.ts";
import { chain } from "./shell.ts";
import type { Action, ProcedureInput } from "./step.ts";

/** A shell without the preflight has no function that could say so. This drops the block, and an interactive shell stays open. */
const HAS_PREFLIGHT = ': "${RUNBOOK:?Run the preflight in this shell first}"';

type Place = (...commands: readonly string[]) => Action[];

export interface Places {
  readonly members: Place;
  readonly voters: Place;
  readonly learners: Place;
  readonly anyVoter: Place;
  readonly controlPlane: Place;
  /** @param role names them in the runbook, where the reader chooses; `members` are those of the rehearsal */
  chosen(role: string, members: readonly MemberProfile[], kind?: "member" | "voter" | "control-plane"): Place;
}

/** @param isRenewal whether the blocks may run while certificates have expired */
export function placesOf(input: ProcedureInput, isRenewal = false): Places {
  const { members, learners, controlPlane } = input.profile;
  const guard = (kind: string): string =>
    `${HAS_PREFLIGHT} && checked ${runbookId(input)} ${kind}${isRenewal ? " renewal" : ""}`;
  const hostsOf = (some: readonly MemberProfile[]): string[] => some.map(({ host }) => host);
  const place =
    (hosts: readonly string[], kind: string, role?: string): Place =>
    (...commands) =>
      hosts.map((host) => ({
        host,
        commands: chain(guard(kind), ...commands),
        ...(role !== undefined && { role }),
      }));
  return {
    members: place(hostsOf([...members, ...learners]), "member"),
    voters: place(hostsOf(members), "voter"),
    learners: place(hostsOf(learners), "learner"),
    anyVoter: place(hostsOf(members.slice(0, 1)), "voter", members.length > 1 ? "one voting member" : undefined),
    controlPlane: place(controlPlane?.hosts ?? [], "control-plane"),
    chosen: (role, some, kind = "member") => place(hostsOf(some), kind, role),
  };
}
