/** Shared by basename, dirname, readlink and realpath: symbolic link resolution and the output terminator. */
import { posix } from "node:path";
import type { Tool } from "../shared/tool.ts";

export const lineTerminator = (call: Tool): string => (call.has("z") ? "\0" : "\n");

/** Which path components may be missing. */
export type Missing = "nothing" | "last" | "all";

export class Unresolved extends Error {}

const MOST_LINKS = 40;

/** Resolves a path component by component, following all symlinks. @throws Unresolved */
export async function resolved(call: Tool, name: string, missing: Missing, followsLinks = true): Promise<string> {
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
