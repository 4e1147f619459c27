/**
 * namei: lists each component of a path with its owner and mode, which shows the directory that denies a service
 * access.
 */
import { posix } from "node:path";
import { lstatSync } from "../../../base/platform/permissions/fs.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { permissionString } from "../shared/modes.ts";
import { targetOf } from "../shared/file-lookup.ts";
import { entryPath } from "../../../programs/entry-path.ts";
import { type Tool, tool } from "../shared/tool.ts";

const LINKS_MAX = 20;

interface Step {
  /** number of symlinks followed to get here */
  readonly depth: number;
  readonly text: string;
  /** type and mode, user, group; undefined if stat failed */
  readonly facts?: readonly [string, string, string];
}

/** @returns the resolved path, or undefined if resolution fails */
function walk(call: Tool, path: string, from: string, depth: number, steps: Step[]): string | undefined {
  let at: string | undefined = from;
  for (const name of [...(path.startsWith("/") ? ["/"] : []), ...path.split("/").filter(Boolean)]) {
    const own: string = posix.resolve(at, name);
    try {
      const real = entryPath(call.io, own);
      const stats = lstatSync(real);
      const target = stats.isSymbolicLink() ? targetOf(call.shell.host, real) : undefined;
      const mode =
        target === undefined ? `${stats.isDirectory() ? "d" : "-"}${permissionString(stats.mode)}` : "lrwxrwxrwx";
      const facts = [mode, call.accounts.name("passwd", stats.uid), call.accounts.name("group", stats.gid)] as const;
      steps.push({ depth, text: target === undefined ? name : `${name} -> ${target}`, facts });
      at = target === undefined ? own : depth < LINKS_MAX ? walk(call, target, at, depth + 1, steps) : undefined;
    } catch (error) {
      steps.push({ depth, text: `${name} - ${fileError(error)}` });
      at = undefined;
    }
    if (at === undefined) return undefined;
  }
  return at;
}

function namei(call: Tool): void {
  call.operand(0);
  const [long, modes, owners] = [call.has("l"), call.has("l") || call.has("m"), call.has("l") || call.has("o")];
  for (const path of call.words) {
    const steps: Step[] = [];
    if (walk(call, path, call.io.cwd, 0, steps) === undefined) call.code = 1;
    const width = (column: 1 | 2): number => Math.max(...steps.map(({ facts }) => facts?.[column].length ?? 0));
    const lines = steps.map(({ depth, text, facts: [mode, user, group] = ["", "", ""] }) => {
      const facts = [
        modes ? mode.padEnd(10) : mode.slice(0, 1).padEnd(1),
        ...(owners ? [user.padEnd(width(1)), group.padEnd(width(2))] : []),
      ].join(" ");
      return long ? `${facts} ${"  ".repeat(depth)}${text}\n` : ` ${"  ".repeat(depth)}${facts} ${text}\n`;
    });
    call.io.stdout.write(`f: ${path}\n${lines.join("")}`);
  }
}

export const commands: Commands = { namei: tool("namei", "l,long m,modes o,owners", namei) };
