/**
 * The script dist/lib/host-modules.js, which puts a process on a lab's host. A launcher (tools/launcher.mjs) gives its
 * modules to the program instead of Node's. It is a bundle of its own, so that it alone keeps the real ones.
 */
import os from "node:os";
import { posix } from "node:path";
import { enterRoot, rootIn, translatorOf } from "../confinement/server-process.ts";
import { pathMappingUnder } from "../node/follow-links.ts";
import { Owners } from "../permissions/owners.ts";
import { currentUser } from "../permissions/user.ts";
import { hostFs } from "./host-fs.ts";
import { SHELL_VARIABLE, type ShellSettings } from "./shell-settings.ts";

/** @returns the replacements, by the ID that `require` takes */
export function modules(): [id: string, exports: unknown][] {
  const root = rootIn(process.env);
  if (root === undefined) throw new Error("only a lab starts this program");
  enterRoot(process.env);
  Owners.inherit(process.env);
  const { home, temporaryDirectory, terminals } = JSON.parse(process.env[SHELL_VARIABLE]!) as ShellSettings;
  process.cwd = () => root.cwd;
  process.getuid = () => currentUser().uid;
  for (const stream of terminals) process[stream].isTTY = true;
  const fs = hostFs({ real: translatorOf(process.env)!, shown: pathMappingUnder(root.root).shown });
  const replaced = {
    fs,
    "fs/promises": fs.promises,
    path: posix,
    os: { ...os, homedir: () => home, tmpdir: () => temporaryDirectory },
  };
  return Object.entries(replaced).flatMap(([id, exports]): [string, unknown][] => [
    [id, exports],
    [`node:${id}`, exports],
  ]);
}
