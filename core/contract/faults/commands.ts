/** The commands that inject and remove the faults of hosts and links. */
import * as v from "valibot";
import { integer, listUpTo, matching } from "../../base/schema/fields.ts";
import { FEW } from "../../base/schema/recorded.ts";
import type { Infer } from "../../base/schema/validate.ts";
import { CHANGES_LAB, type CommandTable, INJECTS_FAULT, noReply, replyOf } from "../command-entry.ts";
import { hostName, noArguments, numberUpTo, onHost, wholeNumber } from "../fields.ts";
import { onDataFile } from "../members/commands.ts";
import { diskFaultKinds, fileFaultKinds } from "./host/index.ts";
import { type LinkFaultKind, linkFaultKinds, linkFaults } from "./link/index.ts";
import { type ActiveFault, SKEW_MS_MAX, SLOWDOWN_MAX } from "./state.ts";

/**
 * Where to damage a file. In a WAL: the first, a middle or the last record. In a database: the current meta page, a
 * page header, or the newest value, which bbolt does not checksum. "offset" selects an explicit byte.
 */
const fileRegion = v.picklist(["start", "middle", "end", "offset"]);
export type FileRegion = Infer<typeof fileRegion>;

const highestAmountOf = (kind: LinkFaultKind): number => linkFaults[kind].amount?.highest ?? Infinity;

const linkFault = v.pipe(
  v.object({ from: hostName, to: hostName, kind: v.picklist(linkFaultKinds), amount: numberUpTo(1e12) }),
  v.forward(
    v.check(({ from, to }) => from !== to, "another host than the sender"),
    ["to"],
  ),
  v.forward(
    v.check(
      ({ kind, amount }) => amount <= highestAmountOf(kind),
      ({ input: { kind } }) => `0 to ${highestAmountOf(kind)} for ${kind}`,
    ),
    ["amount"],
  ),
);
/** A fault's ID can be longer than other IDs, because it can contain the names of two zones. */
const faultId = matching(/^[\x21-\x7e]{1,256}$/, "an ID");

export const faultCommands = {
  /** A fault on one direction of a link, with `amount` as in ActiveFault. Setting it again replaces it. */
  "fault.link": { ...INJECTS_FAULT, args: linkFault, reply: replyOf<ActiveFault>() },
  "fault.disk": {
    ...INJECTS_FAULT,
    args: v.object({ host: hostName, kind: v.picklist(diskFaultKinds), amount: numberUpTo(600_000) }),
    reply: replyOf<ActiveFault>(),
  },
  /** Isolates a member from all others, in both directions. */
  "fault.isolate": { ...INJECTS_FAULT, args: onHost, reply: noReply },
  /** Powers off the whole host. Undoing the fault powers it on. */
  "fault.power": { ...CHANGES_LAB, args: onHost, reply: noReply },
  /** Partitions `side` from all other hosts, in both directions. Cuts within `side` are removed. */
  "fault.partition": { ...INJECTS_FAULT, args: v.object({ side: listUpTo(hostName, FEW) }), reply: noReply },
  /** Sets a host's clock `amount` ms ahead. A negative amount sets it behind, and 0 resets it. */
  "fault.skew": {
    ...INJECTS_FAULT,
    args: v.object({ host: hostName, amount: integer(-SKEW_MS_MAX, SKEW_MS_MAX) }),
    reply: noReply,
  },
  /** Flips one bit of a file in the data directory. `offset` applies only with region "offset". */
  "fault.flip": {
    ...INJECTS_FAULT,
    args: v.object({ ...onDataFile.entries, region: fileRegion, offset: wholeNumber, bit: integer(0, 7) }),
    reply: replyOf<ActiveFault>(),
  },
  /**
   * Tears the last WAL write of a stopped member as a crash would, deletes the data directory, or replaces certificates
   * with identical expired ones.
   */
  "fault.file": {
    ...INJECTS_FAULT,
    args: v.object({ host: hostName, kind: v.picklist(fileFaultKinds) }),
    reply: replyOf<ActiveFault>(),
  },
  /** Slows Raft on all members by a factor of 1 to SLOWDOWN_MAX; 1 is real time. */
  "fault.pace": { ...CHANGES_LAB, args: v.object({ slowdown: integer(1, SLOWDOWN_MAX) }), reply: noReply },
  /** During a drill, the handler refuses the ID of a hidden fault. */
  "fault.undo": { ...CHANGES_LAB, args: v.object({ id: faultId }), reply: noReply },
  "fault.heal": { ...CHANGES_LAB, args: noArguments, reply: noReply },
} satisfies CommandTable;
