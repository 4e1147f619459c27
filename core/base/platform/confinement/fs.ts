/**
 * `node:fs`, confined to the hosts (`roots.ts`), for a host's services and other code that acts as root.
 * `permissions/fs.ts` is confined in the same way, and also checks the rights of the current user.
 */
import fs from "node:fs";
import * as links from "../node/links.ts";
import { replaceFile as replace } from "../node/replace-file.ts";
import { confinedArguments } from "./arguments.ts";
import { confinedPath } from "./roots.ts";

export { closeSync, fdatasyncSync, fstatSync, ftruncateSync, readSync, writeSync } from "node:fs";
export type { Stats, StatsFs } from "node:fs";

type Call = (...args: readonly unknown[]) => unknown;

/** @param instead replaces Node's function */
function confined<Name extends keyof typeof fs>(name: Name, instead?: unknown): (typeof fs)[Name] {
  return ((...args: readonly unknown[]) =>
    ((instead ?? fs[name]) as Call)(...confinedArguments(name, args))) as (typeof fs)[Name];
}

export const appendFileSync = confined("appendFileSync");
export const createWriteStream = confined("createWriteStream");
export const lstatSync = confined("lstatSync", links.lstatSync);
export const mkdirSync = confined("mkdirSync");
export const readdirSync = confined("readdirSync");
export const readFileSync = confined("readFileSync");
export const readlinkSync = confined("readlinkSync", links.readlinkSync);
export const renameSync = confined("renameSync");
export const rmSync = confined("rmSync");
export const statfsSync = confined("statfsSync");
export const statSync = confined("statSync");
export const symlinkSync = confined("symlinkSync", links.symlinkSync);
export const utimesSync = confined("utimesSync");
export const watch = confined("watch");
export const writeFileSync = confined("writeFileSync");

export function existsSync(path: string): boolean {
  try {
    return statSync(path, { throwIfNoEntry: false }) !== undefined;
  } catch {
    return false;
  }
}

/** Replaces a file atomically. @param mode defaults to the mode of the replaced file, or 0644 */
export function replaceFile(path: string, content: string | Uint8Array, mode?: number): void {
  const [, real] = confinedArguments("rename", [0, confinedPath(path, "open")] as const);
  replace(real, content, mode);
}
