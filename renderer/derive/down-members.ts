/**
 * Members whose process has ended. The backend lists only the faults that it injected and can revert, but to the user a
 * killed member is a fault too, however it was killed. So is a component that was stopped in a window.
 */
import { isLessonPace } from "../../core/contract/faults/severity.ts";
import type { LabState } from "../../core/contract/state.ts";
import type { ActiveFault } from "../../core/contract/faults/state.ts";
import { type ComponentView, isComponent, type MemberView } from "../../core/contract/members/state.ts";
import { clusterMembersOf } from "./cluster-status.ts";
import { shapeOf } from "./member-display.ts";
import { directFaultsOf } from "./zones.ts";

/** None while a drill conceals its cause. A powered-off host is not included, because it is an injected fault. */
export function downMembersOf(state: LabState): MemberView[] {
  if (state.lab.concealed === true) return [];
  return clusterMembersOf(state).filter(
    (member) =>
      shapeOf(member) === "down" &&
      !state.faults.some(({ kind, host }) => kind === "powered-off" && host === member.host),
  );
}

/** None in a drill, where stopping a component is a part of the learner's solution. */
export function stoppedComponentsOf({ lab, services }: LabState): (ComponentView & { readonly stoppedAt: number })[] {
  if (lab.concealed === true || lab.id?.startsWith("drill~") === true) return [];
  return services
    .filter(isComponent)
    .flatMap(({ stoppedAt, ...part }) => (stoppedAt === undefined ? [] : { ...part, stoppedAt }));
}

/** The injected faults that the UI counts and lists. */
export function listedFaultsOf(labId: string | undefined, faults: readonly ActiveFault[]): ActiveFault[] {
  return directFaultsOf(faults).filter(({ kind }) => !isLessonPace(labId, kind));
}

/** The injected faults and the programs that are down, for the time strip. */
export function faultOnsetsOf(state: LabState): Pick<ActiveFault, "id" | "since">[] {
  return [
    ...listedFaultsOf(state.lab.id, state.faults),
    ...downMembersOf(state).map(({ host, processSince }) => ({ id: `down-${host}`, since: processSince })),
    ...stoppedComponentsOf(state).map(({ host, name, stoppedAt }) => ({
      id: `down-${host}-${name}`,
      since: stoppedAt,
    })),
  ];
}
