/** Creates the `DrillManager` with the real drill runner, for both the web UI and the desktop app. */
import { randomInt } from "node:crypto";
import { userInfo } from "node:os";
import type { LabManagerAccess, DrillBackend } from "../../lab/index.ts";
import { DrillLibrary } from "../format/library.ts";
import { DrillRun } from "../run/drill-run.ts";
import { DrillManager } from "./drill-manager.ts";
import type { DrillLabOptions } from "./drill-session.ts";

const SEEDS = 1_000_000;

interface DrillManagerSetup {
  /** The directory that contains the drills. */
  readonly folder: string;
  /** the file of the learner's record */
  readonly record: string;
  readonly lab: DrillLabOptions;
}

export function createDrillManager({ folder, record, lab }: DrillManagerSetup, labs: LabManagerAccess): DrillBackend {
  return new DrillManager(
    {
      library: new DrillLibrary(folder),
      lab,
      record: { file: record, learner: userInfo().username },
      prepare: (options, signal) => DrillRun.prepare(options, signal),
      drawSeed: () => randomInt(1, SEEDS),
    },
    labs,
  );
}
