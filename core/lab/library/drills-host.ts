/**
 * How drills, which stand above labs, are reached from the desk below them: whoever carries both hands the desk a way to make
 * this. A drill runs on a lab of its own that belongs to no library; windows can show it like any other.
 */
import type { DrillCommands } from "../../contract/drills.ts";
import type { Lab } from "../lab.ts";

export interface DrillsHost {
  /** @throws CommandError */
  execute(name: keyof DrillCommands, args: unknown): Promise<unknown>;
  /** the lab of the drill that was handed over, by its id */
  labOf(id: string): Lab | undefined;
  close(): Promise<void>;
}

/** What drills need of the desk. */
export interface DrillsDoor {
  /** No window shows this lab any more: it is about to end. */
  vacate(id: string): void;
  /** blocks of addresses that labs of the library have */
  takenBlocks(): ReadonlySet<number>;
}

export type MakeDrillsHost = (door: DrillsDoor) => Promise<DrillsHost>;

/** No id of a library's lab looks like this. */
const DRILL_LAB = /^drill~\d{1,9}$/;

export function isDrillLab(id: string): boolean {
  return DRILL_LAB.test(id);
}
