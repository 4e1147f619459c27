/** The faults of a whole zone. Each reply is the zone's fault, and `fault.undo` with its ID reverses all of it. */
import * as v from "valibot";
import { CHANGES_LAB, type CommandTable, INJECTS_FAULT, replyOf } from "../command-entry.ts";
import type { ActiveFault } from "../faults/state.ts";
import { numberUpTo } from "../fields.ts";
import { zoneName } from "./state.ts";

export const zoneCommands = {
  "zone.powerOff": { ...CHANGES_LAB, args: v.object({ zone: zoneName }), reply: replyOf<ActiveFault>() },
  /** Cuts the zone's hosts off from all other hosts, in both directions. */
  "zone.isolate": { ...INJECTS_FAULT, args: v.object({ zone: zoneName }), reply: replyOf<ActiveFault>() },
  /** Adds `amount` ms in each direction. Setting it again replaces it. */
  "zone.latency": {
    ...INJECTS_FAULT,
    args: v.object({ zone: zoneName, other: zoneName, amount: numberUpTo(1e12) }),
    reply: replyOf<ActiveFault>(),
  },
} satisfies CommandTable;
