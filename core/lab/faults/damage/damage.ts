/** Damage to the files of a host. Each is a file of this folder that exports one as `damage`, named as its entry in core/contract/host-faults. */
import { existsSync } from "node:fs";
import { CommandError } from "../../../contract/host.ts";
import type { LabHostMachine } from "../../../hosts/lab-host.ts";

/** What changes at one place; `real` is where it lies on the laptop's disk. */
export type Change =
  | {
      readonly how: "bytes";
      readonly real: string;
      readonly offset: number;
      readonly before: Buffer;
      readonly after: Buffer;
    }
  /** taken away, and with a file in its place where one is given */
  | { readonly how: "moved"; readonly real: string; readonly instead?: Buffer };

export interface Wound {
  /** what the fault is called while it is there */
  readonly text: string;
  readonly changes: readonly Change[];
}

/**
 * Says what is to change, and changes nothing.
 * @param now wall ms
 * @throws CommandError "failed"; what the formats' readers throw
 */
export type Damage = (host: LabHostMachine, now: number) => Wound | Promise<Wound>;

/** @throws CommandError where the host has no such file */
export function existing(host: LabHostMachine, shown: string): string {
  const real = host.files.real(shown);
  if (!existsSync(real)) throw new CommandError("failed", `there is no ${shown} on ${host.name}`);
  return real;
}
