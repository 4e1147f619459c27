/** basename, dirname, readlink and realpath: names of files, and where they lead. */
import { posix } from "node:path";
import type { Commands } from "./command.ts";
import { Refusal, type Tool, tool } from "./tool.ts";
import { named } from "./quoted.ts";

const ending = (call: Tool): string => (call.has("z") ? "\0" : "\n");

function basename(call: Tool): void {
  call.operand(0);
  const suffix = call.value("s");
  const several = call.has("a") || suffix !== undefined;
  if (!several) call.noMoreThan(2);
  const cut = suffix ?? (several ? "" : (call.words[1] ?? ""));
  for (const word of several ? call.words : call.words.slice(0, 1)) {
    const name = posix.basename(word) || (word === "" ? "" : "/");
    call.io.stdout.write(
      `${cut !== "" && name !== cut && name.endsWith(cut) ? name.slice(0, -cut.length) : name}${ending(call)}`,
    );
  }
}

function dirname(call: Tool): void {
  call.operand(0);
  for (const word of call.words)
    call.io.stdout.write(`${posix.dirname(word).replace(/(?<=.)\/+$/, "")}${ending(call)}`);
}

/** What may be missing on the way to a file. */
type Missing = "nothing" | "last" | "all";

class Unresolved extends Error {}

const MOST_LINKS = 40;

/** Goes from folder to folder, through all links. @throws Unresolved */
async function resolved(call: Tool, name: string, missing: Missing, followsLinks = true): Promise<string> {
  const { fileSystem } = call.shell;
  const left = `${name.startsWith("/") ? "" : `${call.io.cwd}/`}${name}`.split("/").filter((part) => part !== "");
  let path = "/";
  let links = 0;
  if (name === "") throw new Unresolved("No such file or directory");
  for (let part = left.shift(); part !== undefined; part = left.shift()) {
    if (part === ".") continue;
    if (part === "..") {
      path = posix.dirname(path);
      continue;
    }
    const next = posix.join(path, part);
    const info = await fileSystem.lstat(next).catch(() => undefined);
    if (info?.isSymbolicLink === true && followsLinks) {
      if (++links > MOST_LINKS) throw new Unresolved("Too many levels of symbolic links");
      const target = await fileSystem.readlink(next);
      left.unshift(...target.split("/").filter((one) => one !== ""));
      if (target.startsWith("/")) path = "/";
      continue;
    }
    const isLast = left.length === 0;
    if (info === undefined && (missing === "nothing" || (missing === "last" && !isLast)))
      throw new Unresolved("No such file or directory");
    if (
      info !== undefined &&
      !info.isDirectory &&
      !info.isSymbolicLink &&
      (!isLast || name.endsWith("/")) &&
      missing !== "all"
    )
      throw new Unresolved("Not a directory");
    path = next;
  }
  return path;
}

async function realpath(call: Tool): Promise<void> {
  call.operand(0);
  const missing: Missing = call.has("e") ? "nothing" : call.has("m") ? "all" : "last";
  const follows = !call.has("s");
  const base = call.value("relative-base");
  const given = call.value("relative-to") ?? base;
  const from =
    given === undefined
      ? undefined
      : await resolved(call, given, missing, follows).catch((error: unknown) => refused(given, error));
  const within = base === undefined ? "/" : await resolved(call, base, missing, follows);
  for (const word of call.words) {
    try {
      const path = await resolved(call, word, missing, follows);
      const isNear = from !== undefined && (path === within || path.startsWith(within === "/" ? "/" : `${within}/`));
      call.io.stdout.write(`${isNear ? posix.relative(from, path) || "." : path}${ending(call)}`);
    } catch (error) {
      if (!(error instanceof Unresolved)) throw error;
      if (call.has("q")) call.code = 1;
      else call.fail(`${named(word)}: ${error.message}`);
    }
  }
}

function refused(name: string, error: unknown): never {
  throw error instanceof Unresolved ? new Refusal(`${named(name)}: ${error.message}`) : error;
}

async function readlink(call: Tool): Promise<void> {
  call.operand(0);
  const how = call.last("f", "e", "m");
  const texts: string[] = [];
  for (const word of call.words) {
    try {
      if (how === undefined)
        texts.push(await call.shell.fileSystem.readlink(call.shell.fileSystem.resolvePath(call.io.cwd, word)));
      else texts.push(await resolved(call, word, how === "f" ? "last" : how === "e" ? "nothing" : "all"));
    } catch (error) {
      // without -v it says nothing of a file that is no link
      if (call.has("v"))
        call.fail(`${named(word)}: ${error instanceof Unresolved ? error.message : "Invalid argument"}`);
      call.code = 1;
    }
  }
  const bare = call.has("n") && call.words.length === 1;
  call.io.stdout.write(texts.map((text) => text + (bare ? "" : ending(call))).join(""));
}

export const commands: Commands = {
  basename: tool("basename", "a,multiple s,suffix: z,zero", basename),
  dirname: tool("dirname", "z,zero", dirname),
  realpath: tool(
    "realpath",
    "e,canonicalize-existing m,canonicalize-missing L,logical P,physical q,quiet relative-to: relative-base: s,strip,no-symlinks z,zero",
    realpath,
  ),
  readlink: tool(
    "readlink",
    "f,canonicalize e,canonicalize-existing m,canonicalize-missing n,no-newline q,quiet s,silent v,verbose z,zero",
    readlink,
  ),
};
