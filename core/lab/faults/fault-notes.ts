/** The timeline events for injecting and removing faults. `contract/timeline/causes.ts` reads their `what` and `peer`. Pure. */
import { isSevere } from "../../contract/faults/severity.ts";
import { hostFaults, isHostFault } from "../../contract/faults/host/index.ts";
import type { ActiveFault } from "../../contract/faults/state.ts";
import { ALL_PEERS, type TimelineEvent } from "../../contract/timeline/state.ts";
import type { TimelineNote } from "../observation/observation.ts";
import { isZoneLinkFault } from "./zone-layout.ts";

export const isPowerFault = ({ kind }: ActiveFault): boolean => kind === "powered-off" || kind === "zone-off";

/** The fault's target: a component, everything on a host, or the link to another host. */
const peerOf = (fault: ActiveFault): string => (isPowerFault(fault) ? ALL_PEERS : (fault.part ?? fault.to));

function whatOf(fault: ActiveFault): TimelineEvent["what"] {
  const { part, to, kind } = fault;
  if (part !== undefined || isPowerFault(fault)) return "part-fault";
  if (to !== "" || isZoneLinkFault(kind)) return "link-fault";
  return isHostFault(kind) && hostFaults[kind].ofDisk ? "disk-fault" : "";
}

export function injectedNote(fault: ActiveFault): TimelineNote {
  const { host, text, kind } = fault;
  return { host, kind: "fault", text, tone: isSevere(kind) ? "bad" : "warn", what: whatOf(fault), peer: peerOf(fault) };
}

/** @param remark "" if there is none */
export function removedNote(fault: ActiveFault, remark: string): TimelineNote {
  const subject = fault.zones === undefined ? fault.host : `zone ${fault.zones[0]!}`;
  const over = isPowerFault(fault) ? `${subject} is powered on` : `fault removed: ${fault.text}`;
  return {
    host: fault.host,
    kind: "fault",
    text: remark === "" ? over : `${over} (${remark})`,
    tone: "good",
    ...(whatOf(fault) !== "" && { what: "mended", peer: peerOf(fault) }),
  };
}

/** One event for each host of `side`. */
export function partitionNotes(side: readonly string[]): TimelineNote[] {
  const subject =
    side.length === 1
      ? `${side[0]!} is isolated`
      : `${side.slice(0, -1).join(", ")} and ${side.at(-1)!} are partitioned`;
  const text = `${subject} from all other hosts`;
  return side.map((host) => ({ host, kind: "fault", text, tone: "bad", what: "link-fault", peer: ALL_PEERS }));
}

export const PARTITION_HEALED: TimelineNote = {
  host: "",
  kind: "fault",
  text: "the network partition is healed",
  tone: "good",
  what: "mended",
  peer: ALL_PEERS,
};

/** It gives no count: an isolated member is one fault to the user, but four links to the lab. */
export function healedNote(healed: number, failed: number): TimelineNote {
  const text =
    failed > 0 ? "the other faults are healed" : healed === 1 ? "the fault is healed" : "all faults are healed";
  return { host: "", kind: "fault", text, tone: "good", what: "mended" };
}
