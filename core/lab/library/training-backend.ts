/**
 * How the lab manager reaches the drills, lessons and classes, which it may not import: the CLI or Electron gives it a factory for this
 * interface. A drill runs in its own lab, outside the library, and windows show it like any other.
 */
import type { TrainingService } from "../../contract/command-entry.ts";
import type { ServedBy } from "../../contract/commands.ts";
import type { Lab } from "../lab.ts";
import type { LabCatalog } from "./catalog.ts";

export interface TrainingBackend {
  /** @throws CommandError */
  execute(name: ServedBy<TrainingService>, args: unknown): Promise<unknown>;
  /** the lab of a lesson, or of a drill whose setup is complete */
  labOf(id: string): Lab | undefined;
  close(): Promise<void>;
}

/** What drills and lessons need from the lab manager. */
export interface LabManagerAccess {
  /** Switches all windows away from this lab, which is about to close. */
  vacate(id: string): void;
  /** the address blocks that the library's labs use */
  takenBlocks(): ReadonlySet<number>;
  /** Where a lesson creates its lab, which the learner may keep. Drills do not need it. */
  readonly library?: Pick<LabCatalog, "temporaryDirectory" | "createPrepared">;
}

export type TrainingBackendFactory = (manager: LabManagerAccess) => Promise<TrainingBackend>;
