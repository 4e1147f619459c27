/**
 * `node:fs` for programs that may run on a lab host. Paths are confined to the hosts (`confinement/roots.ts`). On a
 * host, the calls also enforce and record ownership and permissions as a kernel would, and fail with the same errors.
 * Permissions are for teaching; they are not a security boundary against the user at the terminal.
 */
import fs from "node:fs";
import { confinedArguments } from "../confinement/arguments.ts";
import { confinedPath, refusal } from "../confinement/roots.ts";
import * as linux from "../node/linux-fs.ts";
import * as links from "../node/links.ts";
import { renameSync as renameOpen } from "../node/rename.ts";
import { type AfterCall, HostFile } from "./host-file.ts";
import { currentUser } from "./user.ts";

export { closeSync, constants, fstatSync, ftruncateSync, readSync, type Stats, writeSync, writevSync } from "node:fs";

const { R_OK, W_OK, O_WRONLY, O_RDWR, O_CREAT } = fs.constants;

/**
 * Checks a call before it is made; `rest` is the arguments after the path. @throws the error that the kernel would
 * return
 */
type Rule = (file: HostFile, ...rest: never[]) => AfterCall;
type Options = { readonly mode?: number; readonly recursive?: boolean } | undefined;
type Call = (...args: unknown[]) => unknown;

/** @param instead replaces Node's function if that does not behave as on Linux */
function guarded<Name extends keyof typeof fs>(
  name: Name,
  call: string,
  rule: Rule,
  instead?: unknown,
): (typeof fs)[Name] {
  return ((...args: [unknown, ...never[]]) => {
    const [path, ...rest] = confinedArguments(name, args);
    const file = HostFile.at(path, call);
    const afterwards = file && rule(file, ...rest);
    const result = ((instead ?? fs[name]) as Call)(path, ...rest);
    afterwards?.();
    return file !== undefined && result instanceof fs.Stats ? file.overlay(result) : result;
  }) as (typeof fs)[Name];
}

function promised<Name extends keyof typeof fs.promises>(name: Name, rule: Rule): (typeof fs.promises)[Name] {
  return (async (...args: [unknown, ...never[]]) => {
    const [path, ...rest] = confinedArguments(name, args);
    const file = HostFile.at(path, name);
    const afterwards = file && rule(file, ...rest);
    const result = await (fs.promises[name] as Call)(path, ...rest);
    afterwards?.();
    return file !== undefined && result instanceof fs.Stats ? file.overlay(result) : result;
  }) as (typeof fs.promises)[Name];
}

function opening(file: HostFile, flags: string | number = "r", mode = 0o666): AfterCall {
  const bits =
    typeof flags === "number"
      ? flags
      : (flags.startsWith("r") ? 0 : O_CREAT | O_WRONLY) | (flags.includes("+") ? O_RDWR : 0);
  file.need(bits & O_RDWR ? R_OK | W_OK : bits & O_WRONLY ? W_OK : R_OK);
  return bits & O_CREAT ? file.create(mode) : undefined;
}

const looking: Rule = () => undefined;
const reading: Rule = (file) => file.need(R_OK);
const writing: Rule = (file, _data: unknown, options: Options) => opening(file, "w", options?.mode);
const making: Rule = (file, options: Options) => file.create(options?.mode ?? 0o777, options?.recursive);
const removing: Rule = (file, options: Options) => file.remove(options?.recursive);

const renaming: Rule = (file, to: string) => {
  const steps = [file.remove(), file.name(HostFile.at(to, "rename"))].reverse();
  return () => steps.forEach((step) => step?.());
};

/** An existing target keeps its mode, as with cp(1); Node would copy the mode of the source. */
const copying: Rule = (file, to: string) => {
  file.need(R_OK);
  const target = HostFile.at(to, "open");
  const mode = (target?.stats() ?? file.stats())?.mode;
  if (target === undefined || mode === undefined) return undefined;
  return opening(target, "w", mode) ?? (() => target.keepMode(mode));
};

export const statSync = guarded("statSync", "stat", looking);
export const lstatSync = guarded("lstatSync", "lstat", looking, links.lstatSync);
export const readlinkSync = guarded("readlinkSync", "readlink", looking, links.readlinkSync);
export const realpathSync = guarded("realpathSync", "lstat", looking);
export const openSync = guarded("openSync", "open", opening, linux.openSync);
export const readFileSync = guarded("readFileSync", "open", reading);
export const readdirSync = guarded("readdirSync", "open", reading, linux.readdirSync);
export const createReadStream = guarded("createReadStream", "open", reading);
export const writeFileSync = guarded("writeFileSync", "open", writing);
export const appendFileSync = guarded("appendFileSync", "open", writing);
export const createWriteStream = guarded("createWriteStream", "open", (file, options: Options) =>
  opening(file, "w", options?.mode),
);
export const truncateSync = guarded("truncateSync", "open", (file) => file.need(W_OK), linux.truncateSync);
export const copyFileSync = guarded("copyFileSync", "open", copying, linux.copyFileSync);
export const mkdirSync = guarded("mkdirSync", "mkdir", making);
export const rmSync = guarded("rmSync", "unlink", removing);
export const unlinkSync = guarded("unlinkSync", "unlink", removing, linux.unlinkSync);
export const rmdirSync = guarded("rmdirSync", "rmdir", removing, linux.rmdirSync);
export const renameSync = guarded("renameSync", "rename", renaming, renameOpen);
export const linkSync = guarded("linkSync", "link", (file, to: string) => file.name(HostFile.at(to, "link")));
export const utimesSync = guarded("utimesSync", "utime", (file) => file.touch());
export const lutimesSync = guarded("lutimesSync", "lutime", (file) => file.touch());

export const open = promised("open", opening);
export const stat = promised("stat", looking);
export const readdir = promised("readdir", reading);
export const mkdir = promised("mkdir", making);
export const rename = promised("rename", renaming);
export const rm = promised("rm", removing);

export function accessSync(name: string, permissions: number): void {
  const path = confinedPath(name, "access");
  const file = HostFile.at(path, "access");
  if (file?.stats() === undefined) fs.accessSync(path, permissions);
  else file.need(permissions);
}

export function existsSync(path: string): boolean {
  try {
    return statSync(path, { throwIfNoEntry: false }) !== undefined;
  } catch {
    return false;
  }
}

export function symlinkSync(target: string, name: string): void {
  const [, path] = confinedArguments("symlink", [target, name] as const);
  HostFile.at(path, "symlink")?.create(undefined);
  links.symlinkSync(target, path);
}

export function cpSync(from: string, to: string, options: fs.CopySyncOptions): void {
  const steps: AfterCall[] = [];
  const filter = (source: string, target: string): boolean => {
    const from = links.lstatSync(source);
    if (from.isSymbolicLink()) confinedArguments("symlink", ["", target]);
    else if (links.lstatSync(target, { throwIfNoEntry: false })?.isSymbolicLink() === true) {
      // Depending on its version, Node would write through the link.
      if (from.isDirectory()) throw refusal("open", target);
      fs.unlinkSync(target);
    }
    const file = HostFile.at(source, "open");
    steps.push(file && copying(file, target as never));
    if (options.preserveTimestamps !== true) steps.push(() => linux.markNew(target));
    return true;
  };
  fs.cpSync(...confinedArguments("cp", [from, to] as const), { ...options, filter });
  for (const step of steps) step?.();
}

export function chmodSync(name: string, mode: number): void {
  const path = confinedPath(name, "chmod");
  const file = HostFile.at(path, "chmod");
  if (file?.stats() === undefined) fs.chmodSync(path, mode);
  else file.chmod(mode);
}

/** Does not follow symbolic links, and never changes the real owner on disk. */
export function chownSync(path: string, uid: number, gid: number): void {
  lstatSync(path);
  HostFile.at(confinedPath(path, "chown", "entry"), "chown")?.chown(uid, gid);
}

/** When run as root, gives a copy the owner of its original, as `cp -p`, tar and gzip do. */
export function keepOwner(path: string, { uid, gid }: { readonly uid: number; readonly gid: number }): void {
  if (currentUser().uid === 0) chownSync(path, uid, gid);
}
