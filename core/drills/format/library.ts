/** Reads and validates the drills in a directory, which has one subdirectory per drill. */
import { existsSync, lstatSync, readdirSync, readFileSync, realpathSync, statSync } from "node:fs";
import { join, sep } from "node:path";
import { decodeText } from "../../base/platform/decode-text.ts";
import { type Drill, DrillFormatError, type DrillNeeds, type Problem } from "./drill.ts";
import { type DrillFiles, needsOf, readDrill } from "./read-drill.ts";
import type { HostAddresses } from "./variables.ts";

const LINT_SEEDS = [1, 2, 3, 4, 5];

/** What version control, archivers, file managers and editors leave in a directory. */
const IGNORED = /^(\..*|__MACOSX|Thumbs\.db|desktop\.ini|#.*#|.*(~|\.bak|\.orig|\.swp|:Zone\.Identifier))$/i;

/** Far more than any drill has. */
const FILE_BYTES_MAX = 1024 * 1024;

/**
 * Drills are untrusted input: a symbolic link may point only into the drills directory, and special or oversized files
 * are not read.
 * @throws DrillFormatError
 */
function textOf(folder: string, file: string, drill: string): string {
  const refuse = (message: string): never => {
    throw new DrillFormatError(drill, [{ file, line: 0, message }]);
  };
  const path = join(folder, file);
  if (!existsSync(path)) return refuse("is a broken symbolic link");
  const real = realpathSync(path);
  if (lstatSync(path).isSymbolicLink() && !real.startsWith(join(realpathSync(folder), "..") + sep))
    return refuse("is a symbolic link that points outside the drills directory");
  const about = statSync(real);
  if (!about.isFile()) return refuse("is not a regular file");
  if (about.size > FILE_BYTES_MAX) return refuse(`is larger than ${FILE_BYTES_MAX} bytes`);
  return decodeText(readFileSync(real)).replace(/\r\n?/g, "\n");
}

export class DrillLibrary {
  constructor(readonly folder: string) {}

  names(): string[] {
    if (!existsSync(this.folder)) return [];
    return readdirSync(this.folder)
      .filter(
        (name) =>
          !IGNORED.test(name) && statSync(join(this.folder, name), { throwIfNoEntry: false })?.isDirectory() === true,
      )
      .sort();
  }

  /** The files of one drill. @throws DrillFormatError if its directory does not exist */
  files(name: string): DrillFiles {
    const folder = name.includes("/") || name.includes("\\") ? name : join(this.folder, name);
    if (!existsSync(folder) || !statSync(folder).isDirectory())
      throw new DrillFormatError(name, [
        { file: "", line: 0, message: `no such drill; there are ${this.names().join(", ")}` },
      ]);
    const title = folder
      .split(/[/\\]/)
      .filter((part) => part !== "")
      .at(-1)!;
    const texts = new Map(
      readdirSync(folder)
        .filter((file) => !IGNORED.test(file))
        .map((file) => [file, textOf(folder, file, title)]),
    );
    return { name: title, texts };
  }

  /** @throws DrillFormatError with all of the drill's problems */
  read(name: string, seed: number, places?: readonly HostAddresses[]): Drill {
    const files = this.files(name);
    const { drill, problems } = readDrill(files, seed, places);
    if (drill === undefined) throw new DrillFormatError(files.name, problems);
    return drill;
  }

  /** Every drill that can be read, and the reason for each that cannot. */
  readAll(): { readonly drills: Drill[]; readonly invalid: { readonly name: string; readonly problem: string }[] } {
    const drills: Drill[] = [];
    const invalid: { name: string; problem: string }[] = [];
    for (const name of this.names()) {
      try {
        drills.push(this.read(name, 1));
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
