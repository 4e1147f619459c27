/** Serves the UI's classroom commands. */
import { CommandError } from "../contract/backend.ts";
import type { ClassCommands } from "../contract/classroom.ts";
import type { DrillFile } from "../contract/drills.ts";
import type { DrillLibrary } from "../drills/index.ts";
import { parseProgress, ProgressError, readProgress, type RecordFile } from "../drills/progress.ts";
import { overview } from "./overview.ts";

const TYPES = { markdown: "text/markdown", json: "application/json", csv: "text/csv" } as const;
const EXTENSIONS = { markdown: "md", json: "json", csv: "csv" } as const;

export interface ClassServiceOptions {
  readonly drills: DrillLibrary;
  readonly record: RecordFile;
}

export class ClassService {
  constructor(private readonly options: ClassServiceOptions) {}

  async execute(name: keyof ClassCommands, args: unknown): Promise<unknown> {
    try {
      switch (name) {
        case "class.overview":
          return this.overview(args as ClassCommands[typeof name]["args"]);
      }
    } catch (error) {
      throw error instanceof ProgressError ? new CommandError("failed", error.message, { cause: error }) : error;
    }
  }

  private overview({ format, records }: ClassCommands["class.overview"]["args"]): DrillFile {
    const { drills, record } = this.options;
    const mine = readProgress(record.file, record.learner);
    const others = records.map((text, at) => parseProgress(text, `record ${at + 1}`));
    const text = overview([...(mine.attempts.length > 0 ? [mine] : []), ...others], drills.names(), format);
    return { name: `drills-overview.${EXTENSIONS[format]}`, type: TYPES[format], text };
  }
}
