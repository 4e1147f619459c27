/**
 * Damage to a host's files. Each kind is a file in this directory that exports `damage`, named like its entry in
 * core/contract/faults/host.
 */
import { existsSync } from "node:fs";
import { CommandError } from "../../../contract/backend.ts";
import type { SimulatedHost } from "../../../hosts/simulated-host.ts";

/** One change to a file. `real` is its path on the user's computer. */
export type FileChange =
  | {
      readonly how: "bytes";
      readonly real: string;
      readonly offset: number;
      readonly before: Buffer;
      readonly after: Buffer;
    }
  /** moved away, and replaced with `instead` if that is given */
  | { readonly how: "moved"; readonly real: string; readonly instead?: Buffer };

export interface DamagePlan {
  /** describes the fault while it is active */
  readonly text: string;
  readonly changes: readonly FileChange[];
}

/**
 * Plans the changes without making them.
 * @param now wall ms
 * @throws CommandError "failed"; the errors of the format readers
 */
export type DamagePlanner = (host: SimulatedHost, now: number) => DamagePlan | Promise<DamagePlan>;

/** @throws CommandError if the host has no such file */
export function existing(host: SimulatedHost, shown: string): string {
  const real = host.files.real(shown);
  if (!existsSync(real)) throw new CommandError("failed", `${shown} does not exist on ${host.name}`);
  return real;
}
