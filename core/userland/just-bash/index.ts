/**
 * The programs taken from just-bash. They read all input as one string and return all output at once; this adapter
 * gives them streams like other programs.
 */
import { buffer } from "node:stream/consumers";
import type { Bash } from "just-bash";
import type { Program, ProgramIo } from "../../programs/program.ts";
import { isStandardInput, piecesOf } from "../tools/text/input.ts";
import type { HostFileSystem } from "../host-file-system.ts";
import { forJustBash } from "./file-system.ts";

const NAMES = ["html-to-markdown", "rg", "tree", "xan", "yq"] as const;

const LIMITS = {
  maxExecutionTimeMs: 2 ** 31 - 1,
  maxCommandCount: 100_000_000,
  maxLoopIterations: 100_000_000,
  maxWorkUnits: Number.MAX_SAFE_INTEGER,
} as const;

const PIECE_BYTES = 64 * 1024;

const libraries = new WeakMap<HostFileSystem, Bash>();

/** Loaded on demand, because it is large and most sessions never need it. */
async function libraryOf(files: HostFileSystem): Promise<Bash> {
  const { Bash } = await import("just-bash");
  let library = libraries.get(files);
  if (library === undefined) {
    library = new Bash({
      fs: forJustBash(files),
      cwd: "/",
      executionLimits: LIMITS,
      processInfo: { pid: 1000, ppid: 1, uid: 0, gid: 0 },
      defenseInDepth: false,
    });
    libraries.set(files, library);
  }
  return library;
}

/** One call. @param stdin bytes, as latin1 */
async function call(
  name: string,
  written: readonly string[],
  stdin: string,
  io: ProgramIo,
  files: HostFileSystem,
): Promise<number> {
  const library = await libraryOf(files);
  const result = await library.exec(name, {
    args: [...written],
    stdin,
    stdinKind: "bytes",
    cwd: io.cwd,
    env: Object.fromEntries(
      Object.entries(io.env).filter((entry): entry is [string, string] => entry[1] !== undefined),
    ),
    replaceEnv: true,
    signal: io.signal,
  });
  if (io.signal.aborted) return result.exitCode;
  const output = Buffer.from(
    result.stdout,
    result.stdoutKind === "bytes" || result.stdoutEncoding === "binary" ? "latin1" : "utf8",
  );
  // write in chunks, because the reader may exit early
  for (let at = 0; at < output.length && !io.signal.aborted; at += PIECE_BYTES) {
    io.stdout.write(output.subarray(at, at + PIECE_BYTES));
    await io.stdout.drained?.();
  }
  if (result.stderr !== "") io.stderr.write(result.stderr);
  return result.exitCode;
}

/** yq options whose value is not a file. */
const VALUED = /^(?:-[opI]|--(?:input|output)-format|--indent)$/;

function readsInput(name: string, args: readonly string[]): boolean {
  if (name === "tree" || args.includes("--help") || args.includes("--version")) return false;
  return (
    args.includes("-") ||
    args.filter((arg, at) => !arg.startsWith("-") && !(name === "yq" && VALUED.test(args[at - 1] ?? ""))).length <= 1
  );
}

function programOf(name: string, files: HostFileSystem): Program {
  return async (io) => {
    let input: Promise<Buffer> | undefined;
    const read = async (file: string): Promise<Buffer> => {
      if (isStandardInput(file)) return (input ??= buffer(io.stdin));
      return file.startsWith("/dev/fd/")
        ? buffer(piecesOf(io, file))
        : Buffer.from(await files.readFileBuffer(files.resolvePath(io.cwd, file)));
    };
    // the library's yq would silently drop an update such as `(.a[] | select(.b)).c = 1`
    const code = name === "yq" ? await (await import("../tools/yq/index.ts")).yq(io, read) : undefined;
    if (code !== undefined) return code;
    const argv = io.argv.map((word) => (isStandardInput(word) ? "-" : word));
    const stdin = readsInput(name, argv) ? (await read("-")).toString("latin1") : "";
    return io.signal.aborted ? 130 : call(name, argv, stdin, io, files);
  };
}

export const justBashNames: readonly string[] = NAMES;

export function justBashPrograms(files: HostFileSystem): ReadonlyMap<string, Program> {
  return new Map(NAMES.map((name) => [name, programOf(name, files)]));
}
