/** Resolves a command name to one of the lab's programs or to a script file. */
import { isExecutableMode } from "../executable.ts";
import type { Program } from "../../programs/program.ts";
import { fileError } from "../../base/platform/errno-text.ts";
import { IMAGE_DIRECTORY } from "../containers.ts";
import type { ShellHost } from "../world.ts";
import { accessSync, constants, readFileSync, type Stats, statSync } from "../../base/platform/permissions/fs.ts";

export type Found =
  | { readonly kind: "program"; readonly path: string; readonly program: Program }
  /** `words` precede the file's path */
  | { readonly kind: "script"; readonly path: string; readonly words: readonly string[] }
  /** `byEnv`: the error comes from env in the shebang line, not from the shell */
  | { readonly kind: "problem"; readonly message: string; readonly code: number; readonly byEnv?: boolean };

/** Directories that contain the lab's programs, in addition to any real files. */
const PROGRAM_DIRECTORY = /^\/(?:usr\/)?s?bin$/;
const NOT_FOUND: Found = { kind: "problem", message: "command not found", code: 127 };

export class Lookup {
  constructor(
    private readonly programs: ReadonlyMap<string, Program>,
    private readonly host: Pick<ShellHost, "files" | "imagePrograms">,
  ) {}

  find(name: string, path: string | undefined, cwd: string): Found {
    if (name === "") return NOT_FOUND;
    if (name.includes("/")) {
      const slash = name.lastIndexOf("/");
      return this.program(name.slice(slash + 1), name.slice(0, slash)) ?? this.file(name, cwd);
    }
    for (const directory of (path ?? "").split(":")) {
      const program = this.program(name, directory);
      if (program !== undefined) return program;
      const found = this.file(`${directory || "."}/${name}`, cwd);
      // an executable file that cannot run reports why; other files are skipped
      if (
        found.kind === "script" ||
        (found.kind === "problem" && (found.byEnv === true || found.message.startsWith("cannot execute")))
      )
        return found;
    }
    return path === undefined || path === ""
      ? { kind: "problem", message: "No such file or directory", code: 127 }
      : NOT_FOUND;
  }

  private program(name: string, directory: string): Found | undefined {
    const hasPrograms =
      this.host.imagePrograms === undefined ? PROGRAM_DIRECTORY.test(directory) : directory === IMAGE_DIRECTORY;
    const program = hasPrograms ? this.programs.get(name) : undefined;
    return program === undefined ? undefined : { kind: "program", path: `${directory}/${name}`, program };
  }

  /** Determines from the shebang line how to run a file, or why it cannot run. */
  private file(path: string, cwd: string): Found {
    const problem = (message: string, code: number): Found => ({ kind: "problem", message, code });
    let real: string;
    let info: Stats | undefined;
    try {
      real = this.host.files.real(path, cwd);
      info = statSync(real, { throwIfNoEntry: false });
      if (info !== undefined) accessSync(real, constants.R_OK | constants.X_OK);
    } catch (error) {
      return problem(fileError(error), 126);
    }
    if (info === undefined) return problem("No such file or directory", 127);
    if (info.isDirectory()) return problem("Is a directory", 126);
    if (!isExecutableMode(info.mode)) return problem("Permission denied", 126);
    const text = readFileSync(real);
    const start = text.subarray(0, 256).toString("utf8");
    if (!start.startsWith("#!")) {
      return text.subarray(0, 80).includes(0)
        ? problem("cannot execute binary file: Exec format error", 126)
        : { kind: "script", path, words: ["bash"] };
    }
    // as on Linux, the CR of a Windows line ending is part of the last word
    const [, interpreter = "", flag = ""] = /^#![ \t]*([^ \t\n]+)[ \t]*([^\n]*?)[ \t]*(?:\n|$)/.exec(start) ?? [];
    // env splits its argument only with -S
    const words = interpreter.endsWith("/env")
      ? flag.replace(/^-S\s*/, "").split(/[ \t]+/)
      : [interpreter, ...(flag === "" ? [] : [flag])];
    const name = words[0]!.split("/").at(-1)!;
    if (this.programs.has(name) || /^(ba|da|a|z)?sh$/.test(name))
      return { kind: "script", path, words: [name, ...words.slice(1)] };
    if (!interpreter.endsWith("/env")) return problem("cannot execute: required file not found", 127);
    const hint = name.includes("\r") ? `\n${interpreter}: use -[v]S to pass options in shebang lines` : "";
    return {
      kind: "problem",
      message: `${interpreter}: ‘${name.replace("\r", "\\r")}’: No such file or directory${hint}`,
      code: 127,
      byEnv: true,
    };
  }
}
