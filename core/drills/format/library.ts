/** Reads and validates drills. */
import { join } from "node:path";
import { type Drill, DrillFormatError, type DrillNeeds, type Problem } from "./drill.ts";
import { IncidentCatalog, layoutOf } from "./incidents/catalog.ts";
import { withIncidents } from "./incidents/with-incidents.ts";
import { Material } from "./material.ts";
import { ParseCache } from "./parse-cache.ts";
import { type DrillFiles, needsOf, readDrill } from "./read-drill.ts";
import { type HostAddresses, sampleAddresses } from "./variables.ts";

const LINT_SEEDS = [1, 2, 3, 4, 5];

/** What an attempt needs from a library. A rehearsal generates its drill instead of reading it. */
export type DrillSource = Pick<DrillLibrary, "read" | "needs"> & Partial<Pick<DrillLibrary, "incidents">>;

const incidentsBeside = (drills: string): string => join(drills, "..", "incidents");

export class DrillLibrary extends Material {
  /** The incidents that come with Quorum Lab, and those beside each further directory of drills. */
  readonly incidents: IncidentCatalog;
  private readonly listed = new ParseCache((files) => this.parse(files, 1));

  constructor(directory: string, more: () => readonly string[] = () => [], builtIn?: string) {
    super("drill", directory, more, builtIn);
    const own = incidentsBeside(builtIn ?? directory);
    this.incidents = new IncidentCatalog(own, () => more().map(incidentsBeside), builtIn && own);
  }

  /**
   * @param incidents names or paths, in place of those that the seed would draw
   * @throws DrillFormatError with all of the drill's problems
   */
  read(name: string, seed: number, places?: readonly HostAddresses[], incidents?: readonly string[]): Drill {
    return this.parse(this.files(name), seed, places, incidents);
  }

  /** With `extends: NAME`, a drill has the scripts and the checks of that built-in drill, unless it has its own. */
  override files(name: string): DrillFiles {
    const own = super.files(name);
    const base = /^extends: *([a-z][a-z0-9-]*) *$/m.exec(own.texts.get("drill.md")?.split("\n---")[0] ?? "")?.[1];
    if (base === undefined) return own;
    const inherited = new Material("drill", this.builtIn ?? this.directory, undefined, this.builtIn).files(base);
    return { name: own.name, texts: new Map([...inherited.texts, ...own.texts]) };
  }

  private parse(files: DrillFiles, seed: number, places?: readonly HostAddresses[], given?: readonly string[]): Drill {
    const { drill, problems } = readDrill(files, seed, places);
    if (drill === undefined) throw new DrillFormatError(files.name, problems);
    const { incidentCount = 0 } = drill;
    if (incidentCount === 0) return drill;
    const layout = layoutOf(needsOf(files), places ?? sampleAddresses(drill.hosts));
    const names = given ?? this.incidents.draw(seed, incidentCount, layout.kind);
    return withIncidents(drill, this.incidents.readDrawn(names, seed, layout));
  }

  /** Every drill that can be read, and the reason for each that cannot. */
  readAll(names = this.names()): {
    readonly drills: Drill[];
    readonly invalid: { readonly name: string; readonly problem: string }[];
  } {
    const drills: Drill[] = [];
    const invalid: { name: string; problem: string }[] = [];
    for (const name of names) {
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
