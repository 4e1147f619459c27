/** Flips one bit at a location that readers of the file will encounter. */
import { posix } from "node:path";
import type { FileRegion } from "../../../contract/faults/commands.ts";
import { kindOf } from "../../disk/data-dir.ts";
import { WalRecords } from "../../disk/wal-records.ts";
import { readAt, findDamageTarget } from "../../disk/damage-targets.ts";
import type { SimulatedHost } from "../../../hosts/simulated-host.ts";
import { existing, type DamagePlan } from "./damage.ts";

/** This many bytes before the flipped bit must be unchanged for the undo to apply. */
const BEFORE_BYTES = 24;

export interface Flip {
  readonly file: string;
  readonly region: FileRegion;
  readonly offset: number;
  readonly bit: number;
}

/** @throws the same errors as a DamagePlanner */
export async function flipBit(host: SimulatedHost, { file, region, offset, bit }: Flip): Promise<DamagePlan> {
  const shown = posix.join(host.dataDirectory(), file);
  const real = existing(host, shown);
  const spot = await findDamageTarget({ real, shown, kind: kindOf(file), region, offset }, new WalRecords());
  const from = Math.max(0, spot.offset - BEFORE_BYTES);
  const before = readAt(real, from, spot.offset - from + 1);
  const after = Buffer.from(before);
  after[spot.offset - from]! ^= 1 << bit;
  const where = spot.what === "" ? "" : ` (${spot.what})`;
  return {
    text: `bit ${bit} of byte ${spot.offset} of ${shown} on ${host.name} is flipped${where}`,
    changes: [{ how: "bytes", real, offset: from, before, after }],
  };
}
