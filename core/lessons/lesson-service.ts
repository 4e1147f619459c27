/** Serves the UI's lesson commands. */
import type { LessonCommands } from "../contract/lessons.ts";
import type { RecordFile } from "../drills/progress.ts";
import type { DrillLabOptions } from "../drills/service/drill-session.ts";
import type { Lab, LabManagerAccess } from "../lab/index.ts";
import type { LessonLibrary } from "./library.ts";

export interface LessonServiceOptions {
  readonly library: LessonLibrary;
  readonly record: RecordFile;
  readonly lab: DrillLabOptions;
}

export class LessonService {
  constructor(
    readonly options: LessonServiceOptions,
    readonly labs: LabManagerAccess,
  ) {}

  async execute(_name: keyof LessonCommands, _args: unknown): Promise<unknown> {
    return { lessons: [] };
  }

  labOf(_id: string): Lab | undefined {
    return undefined;
  }

  async close(): Promise<void> {}
}
