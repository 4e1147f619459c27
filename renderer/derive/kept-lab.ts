/** How far a lesson's lab has come back after it was kept, which stops it and starts it again. Pure. */
import type { LabState } from "../../core/contract/state.ts";
import { clusterStatusOf } from "./cluster-status.ts";

/** What worked in the lab. A lesson may end with members or services down, and those are not awaited. */
export interface Working {
  readonly members: number;
  /** as host/name */
  readonly services: readonly string[];
}

export function workingIn(state: LabState): Working {
  return {
    // In step mode, nobody would deliver the votes.
    members: state.mail.stepping ? 0 : clusterStatusOf(state).serving,
    services: state.services.filter(({ active }) => active === "active").map(({ host, name }) => `${host}/${name}`),
  };
}

export function awaitedIn(state: LabState, before: Working): "members" | "services" | "nothing" {
  const { members, services } = workingIn(state);
  if (members < before.members) return "members";
  return before.members === 0 || before.services.every((one) => services.includes(one)) ? "nothing" : "services";
}
