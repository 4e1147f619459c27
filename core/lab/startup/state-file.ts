/**
 * state.json: the part of a lab's state that is not in any host's files. It exists only if there are faults, or units
 * that were stopped or started by hand.
 */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { replaceFile } from "../../base/platform/node/replace-file.ts";
import type { LinkRule } from "../../userland/commands/network/link-rules.ts";
import type { UnitState } from "../../hosts/units/unit-state.ts";
import { CommandError } from "../../contract/backend.ts";
import { COMPONENT_NAMES } from "../../contract/control-plane/components.ts";
import { diskFaultKinds } from "../../contract/faults/host/index.ts";
import { linkFaultKinds } from "../../contract/faults/link/index.ts";
import {
  anyText,
  bad,
  type Check,
  id,
  integer,
  list,
  oneOf,
  optional,
  record,
  text,
} from "../../contract/validators.ts";
import { ZONE_FAULT_KINDS } from "../../contract/zones/state.ts";
import type { StoredFault } from "../faults/active-faults.ts";
import { readJsonFile } from "../json-file.ts";
import { LabDirectoryError } from "../library/lab-file.ts";

export const STATE_FILE = "state.json";
export const STATE_VERSION = 2;
/** A file without these faults is written as version 1, so that earlier releases open the lab. */
const SINCE_VERSION_2 = ["component-isolated", "controller-steps", "stall", ...ZONE_FAULT_KINDS] as const;

export interface HostState {
  readonly name: string;
  /** link faults refer to member IDs, and must be active before the peer has started; "" if unknown */
  readonly memberId: string;
  readonly units: readonly UnitState[];
  /** containers that were still running after the kubelet had been stopped */
  readonly containers: readonly string[];
}

export interface StoredState {
  /** all but the file faults */
  readonly faults: readonly StoredFault[];
  readonly rules: readonly LinkRule[];
  /** faults whose member was still running on the data directory that they deleted */
  readonly deletedInUse: readonly string[];
  readonly hosts: readonly HostState[];
}

const ENTRIES_MAX = 10_000;
const words = anyText(4096);
const whole = integer(0, Number.MAX_SAFE_INTEGER);
const finite: Check<number> = (value, name) =>
  typeof value === "number" && Number.isFinite(value) ? value : bad(`${name}: expected a number`);
const many = <T>(check: Check<T>): Check<readonly T[]> => list(check, ENTRIES_MAX);

/** @param names the lab's host names @throws LabDirectoryError */
export function readState(directory: string, names: readonly string[]): StoredState {
  const [host, hostOrNone] = [oneOf(...names), oneOf("", ...names)];
  const kind = oneOf(
    ...linkFaultKinds,
    ...diskFaultKinds,
    "clock-skew",
    "paused",
    "powered-off",
    "slow-motion",
    "step-mode",
    ...SINCE_VERSION_2,
  );
  const unit = record<UnitState>({
    name: words,
    activity: oneOf("active", "inactive", "failed"),
    result: words,
    outcome: words,
  });
  const check = record<StoredState>({
    faults: many(
      record<StoredFault>({
        kind,
        host: hostOrNone,
        to: hostOrNone,
        amount: finite,
        since: finite,
        part: optional(oneOf(...COMPONENT_NAMES)),
        zones: optional(list(text(/^[\w.-]{1,63}$/, "a zone's name"), 2)),
        causedBy: optional(id),
      }),
    ),
    rules: many(
      record<LinkRule>({ number: whole, host, program: oneOf("tc", "iptables", "nft"), text: words, faults: many(id) }),
    ),
    deletedInUse: many(id),
    hosts: many(
      record<HostState>({
        name: host,
        memberId: text(/^[0-9a-f]{0,16}$/, "a member ID"),
        units: many(unit),
        containers: many(words),
      }),
    ),
  });
  return readJsonFile(join(directory, STATE_FILE), check) ?? { faults: [], rules: [], deletedInUse: [], hosts: [] };
}

/**
 * Restores all faults but the pauses, which must wait for their processes.
 * @param restore throws a CommandError if a fault does not fit the lab
 * @throws LabDirectoryError
 */
export function restoreFaults(
  directory: string,
  { faults }: StoredState,
  restore: (faults: readonly StoredFault[]) => void,
): void {
  try {
    restore(faults.filter(({ kind }) => kind !== "paused"));
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    throw new LabDirectoryError("lab-unreadable", `${join(directory, STATE_FILE)} cannot be read: ${error.message}`);
  }
}

export function writeState(directory: string, state: StoredState): void {
  const path = join(directory, STATE_FILE);
  const version = state.faults.some(({ kind }) => SINCE_VERSION_2.some((one) => one === kind)) ? STATE_VERSION : 1;
  if (state.faults.length + state.deletedInUse.length + state.hosts.length === 0) rmSync(path, { force: true });
  else replaceFile(path, `${JSON.stringify({ version, ...state }, null, 2)}\n`);
}
