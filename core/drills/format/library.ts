/** Reads and validates drills. */
import { type Drill, DrillFormatError, type DrillNeeds, type Problem } from "./drill.ts";
import { Material } from "./material.ts";
import { ParseCache } from "./parse-cache.ts";
import { type DrillFiles, needsOf, readDrill } from "./read-drill.ts";
import type { HostAddresses } from "./variables.ts";

const LINT_SEEDS = [1, 2, 3, 4, 5];

/** What an attempt needs from a library. A rehearsal generates its drill instead of reading it. */
export type DrillSource = Pick<DrillLibrary, "read" | "needs">;

function parse(files: DrillFiles, seed: number, places?: readonly HostAddresses[]): Drill {
  const { drill, problems } = readDrill(files, seed, places);
  if (drill === undefined) throw new DrillFormatError(files.name, problems);
  return drill;
}

export class DrillLibrary extends Material {
  private readonly listed = new ParseCache((files) => parse(files, 1));

  constructor(directory: string, more?: () => readonly string[], builtIn?: string) {
    super("drill", directory, more, builtIn);
  }

  /** @throws DrillFormatError with all of the drill's problems */
  read(name: string, seed: number, places?: readonly HostAddresses[]): Drill {
    return parse(this.files(name), seed, places);
  }

  /** Every drill that can be read, and the reason for each that cannot. */
  readAll(): { readonly drills: Drill[]; readonly invalid: { readonly name: string; readonly problem: string }[] } {
    const drills: Drill[] = [];
    const invalid: { name: string; problem: string }[] = [];
    for (const name of this.names()) {
      try {
        drills.push(this.listed.get(this.files(name)));
      } catch (error) {
        if (!(error instanceof DrillFormatError || error instanceof RangeError)) throw error;
        invalid.push({ name, problem: error.message });
      }
    }
    return { drills, invalid };
  }

  needs(name: string): DrillNeeds {
    return needsOf(this.files(name));
  }

  /** Validates a drill with several seeds, and returns all of its format errors. */
  lint(name: string): Problem[] {
    const found = new Map<string, Problem>();
    let files: DrillFiles;
    try {
      files = this.files(name);
    } catch (error) {
      // a file that cannot be read must not keep the other drills from being linted; a mistyped name is still an error
      if (error instanceof DrillFormatError && error.problems[0]?.file !== "") return [...error.problems];
      throw error;
    }
    for (const seed of LINT_SEEDS) {
      let problems: readonly Problem[];
      try {
        problems = readDrill(files, seed).problems;
      } catch (error) {
        if (!(error instanceof RangeError)) throw error;
        problems = [{ file: "drill.md", line: 1, message: error.message }];
      }
      for (const problem of problems) found.set(`${problem.file}:${problem.line}:${problem.message}`, problem);
    }
    return [...found.values()];
  }
}
