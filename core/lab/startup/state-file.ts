/**
 * state.json: the part of a lab's state that is not in any host's files. It exists only if there are faults, or units
 * that were stopped or started by hand.
 */
import { rmSync } from "node:fs";
import { join } from "node:path";
import * as v from "valibot";
import { replaceFile } from "../../base/platform/node/replace-file.ts";
import { finite, integer, listUpTo, matching, textUpTo } from "../../base/schema/fields.ts";
import type { Infer } from "../../base/schema/validate.ts";
import { CommandError } from "../../contract/backend.ts";
import { COMPONENT_NAMES } from "../../contract/control-plane/components.ts";
import { diskFaultKinds } from "../../contract/faults/host/index.ts";
import { linkFaultKinds } from "../../contract/faults/link/index.ts";
import type { FaultKind } from "../../contract/faults/state.ts";
import { ZONE_FAULT_KINDS } from "../../contract/zones/state.ts";
import type { StoredFault } from "../faults/active-faults.ts";
import { LabDirectoryError, readLabJson } from "../library/lab-file.ts";

export const STATE_FILE = "state.json";
export const STATE_VERSION = 3;

const ENTRIES_MAX = 10_000;
const KINDS: readonly FaultKind[] = [
  ...linkFaultKinds,
  ...diskFaultKinds,
  ...ZONE_FAULT_KINDS,
  "clock-skew",
  "paused",
  "powered-off",
  "slow-motion",
  "step-mode",
  "component-isolated",
  "component-paused",
  "controller-steps",
];
const text = textUpTo(4096);
const faultId = matching(/^[\x21-\x7e]{1,128}$/, "an ID");
const unit = v.object({
  name: text,
  activity: v.picklist(["active", "inactive", "failed"]),
  result: text,
  outcome: text,
});

const secondaryAddress = v.object({
  address: v.pipe(v.string(), v.ipv4("an IPv4 address")),
  prefix: integer(0, 32),
  label: matching(/^[\w.:-]{1,15}$/, "an interface's label"),
});

/** The return type is inferred, because `StoredState` derives from it. @param names the lab's host names */
function schemaFor(names: readonly string[]) {
  const host = v.picklist(names);
  const hostOrNone = v.picklist([...names, ""], `one of ${names.join(", ")}, or ""`);
  const fault: v.GenericSchema<unknown, StoredFault> = v.object({
    kind: v.picklist(KINDS),
    host: hostOrNone,
    to: hostOrNone,
    amount: finite,
    since: finite,
    part: v.optional(v.picklist(COMPONENT_NAMES)),
    zones: v.optional(listUpTo(matching(/^[\w.-]{1,63}$/, "a zone's name"), 2)),
    causedBy: v.optional(faultId),
  } satisfies Record<keyof StoredFault, v.GenericSchema>);
  const rule = v.object({
    number: integer(0, Number.MAX_SAFE_INTEGER),
    host,
    program: v.picklist(["tc", "iptables", "nft"]),
    text,
    faults: listUpTo(faultId, ENTRIES_MAX),
  });
  const hostState = v.object({
    name: host,
    /** link faults refer to member IDs, and must be active before the peer has started; "" if unknown */
    memberId: matching(/^[0-9a-f]{0,16}$/, "a member ID"),
    units: listUpTo(unit, ENTRIES_MAX),
    /** containers that were still running after the kubelet had been stopped or paused */
    containers: listUpTo(text, ENTRIES_MAX),
    /** the number of application pods that were running then */
    pods: v.optional(integer(0, Number.MAX_SAFE_INTEGER), 0),
    /** secondary addresses, except those that keepalived will add again */
    addresses: v.optional(listUpTo(secondaryAddress, ENTRIES_MAX), []),
    /** components that were stopped in a window, with the wall time in ms */
    stopped: v.optional(listUpTo(v.object({ part: v.picklist(COMPONENT_NAMES), since: finite }), ENTRIES_MAX), []),
  });
  return v.object({
    /** all but the file faults */
    faults: listUpTo(fault, ENTRIES_MAX),
    rules: listUpTo(rule, ENTRIES_MAX),
    /** faults whose member was still running on the data directory that they deleted */
    deletedInUse: listUpTo(faultId, ENTRIES_MAX),
    hosts: listUpTo(hostState, ENTRIES_MAX),
  });
}

export type StoredState = Infer<ReturnType<typeof schemaFor>>;
export type HostState = StoredState["hosts"][number];

/** @param names the lab's host names @throws LabDirectoryError */
export function readState(directory: string, names: readonly string[]): StoredState {
  const stored = readLabJson(join(directory, STATE_FILE), { version: STATE_VERSION, schema: schemaFor(names) });
  return stored ?? { faults: [], rules: [], deletedInUse: [], hosts: [] };
}

/**
 * @param restore throws a CommandError if a fault does not fit the lab
 * @throws LabDirectoryError
 */
export function restoreFaults(
  directory: string,
  { faults }: StoredState,
  restore: (faults: readonly StoredFault[]) => void,
): void {
  try {
    restore(faults);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    throw new LabDirectoryError("lab-unreadable", `${join(directory, STATE_FILE)} cannot be read: ${error.message}`);
  }
}

export function writeState(directory: string, state: StoredState): void {
  const path = join(directory, STATE_FILE);
  if (state.faults.length + state.deletedInUse.length + state.hosts.length === 0) rmSync(path, { force: true });
  else replaceFile(path, `${JSON.stringify({ version: STATE_VERSION, ...state }, null, 2)}\n`);
}
