/** Sets up the confinement of a lab's connections (base/platform/confinement/lab-network.ts). */
import { realpathSync } from "node:fs";
import { join } from "node:path";
import { ALLOW_VARIABLE, parseAllowedAddresses } from "../../base/platform/confinement/allowed-addresses.ts";
import type { NetworkSettings } from "../../base/platform/address-book.ts";
import { Listeners } from "../../base/platform/confinement/listeners.ts";
import type { MemberSpawn, SpawnMember } from "../../hosts/member/member-process.ts";
import type { LabOptions } from "./lab-options.ts";

export interface NetworkSetup {
  readonly network?: NetworkSettings;
  /** removes the listeners of each process that exits */
  readonly spawnMember: SpawnMember;
}

/** @throws InputError if the user's list of addresses is invalid */
export function setUpNetwork({ directory, spawnMember, connectsAnywhere }: LabOptions): NetworkSetup {
  if (connectsAnywhere === true) return { spawnMember };
  const allowed = parseAllowedAddresses(process.env[ALLOW_VARIABLE] ?? "");
  const network = { listeners: join(realpathSync.native(directory), "run", "listeners"), allowed };
  const listeners = new Listeners(network.listeners);
  listeners.reset();
  return {
    network,
    spawnMember<Order, Word>(options: MemberSpawn) {
      const child = spawnMember<Order, Word>(options);
      const { pid } = child;
      if (pid !== undefined) child.onExit(() => listeners.removeAllOf(pid));
      return child;
    },
  };
}
