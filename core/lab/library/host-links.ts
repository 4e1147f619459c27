/**
 * Keeps the hosts' symbolic links valid when a lab is moved or copied. An absolute link is stored with the real path of
 * its host's root as a prefix, so that programs on the user's computer can follow it; that prefix is wrong at the new
 * location.
 */
import { existsSync, readdirSync, realpathSync, renameSync, rmSync } from "node:fs";
import { join, posix } from "node:path";
import { pathMappingUnder } from "../../base/platform/node/follow-links.ts";
import { linksAreFiles, lstatSync, readlinkSync, symlinkSync } from "../../base/platform/node/links.ts";
import { ORIGINALS, readUndoRecords } from "../faults/undo-records.ts";

/** The name of an original starts with the host that it came from. */
const IN_ORIGINAL = new RegExp(`^(${ORIGINALS}/[^/]+/hosts_([a-z0-9-]+)_[^/]*)/.`, "s");
const ON_HOST = /^(hosts\/([a-z0-9-]+))\/./s;

/**
 * @param path below the lab's directory @returns its host, and the directory that a relative link there must not leave
 */
function homeOf(path: string): { readonly top: string; readonly host: string } | undefined {
  const [, top, host] = ON_HOST.exec(path) ?? IN_ORIGINAL.exec(path) ?? [];
  return top === undefined || host === undefined ? undefined : { top, host };
}

function rootOf(directory: string, host: string): string {
  const root = join(realpathSync.native(directory), "hosts", host);
  return existsSync(root) ? realpathSync.native(root) : root;
}

/**
 * Whether a link at `path` with this target stays on its host when the operating system follows it. A target with `..`
 * only at the start resolves lexically, provided that every link along the path meets the same condition.
 * @param target as the host sees it
 */
export function staysOnHost(path: string, target: string): boolean {
  const home = homeOf(path);
  if (home === undefined || target === "" || target.includes("\0")) return false;
  const names = target.split("/");
  const up = names.lastIndexOf("..") + 1;
  return names.slice(0, up).every((name) => name === "..") && up < path.slice(home.top.length + 1).split("/").length;
}

/**
 * The target of the link at `path`, in a form that does not depend on the lab's location. @returns undefined outside
 * the hosts, where a lab has no links
 */
export function portableTarget(dir: string, path: string, stored: string): string | undefined {
  const home = homeOf(path);
  if (home === undefined) return undefined;
  const target = shownTarget(dir, home.host, stored);
  if (staysOnHost(path, target)) return target;
  // on a host, ".." of the root is the root
  if (target.startsWith("/")) return posix.resolve(target);
  const directory = directoryOnHost(dir, path, home.top);
  const place = posix.resolve(directory, target);
  const relative = posix.relative(directory, place) || ".";
  return staysOnHost(path, relative) ? relative : place;
}

function directoryOnHost(directory: string, path: string, top: string): string {
  const records = top.startsWith(ORIGINALS) ? readUndoRecords(directory) : [];
  const origin = records.flatMap(({ undo }) => undo).find((undo) => undo.how === "moved" && undo.to === top);
  return posix.dirname(
    (origin?.how === "moved" ? origin.from + path.slice(top.length) : path).replace(/^hosts\/[^/]+|^(?!\/)/, "/"),
  );
}

/** A portable target as a relative one, which any tar extracts safely. */
export function relativeTarget(path: string, target: string): string {
  return target.startsWith("/")
    ? posix.relative(posix.dirname(`/${path}`), `/hosts/${homeOf(path)!.host}${target}`) || "."
    : target;
}

/** What to store in the link at `path` of the lab in `directory`. @param target one that `staysOnHost` */
export function storedTarget(directory: string, path: string, target: string): string {
  return target.startsWith("/") && !linksAreFiles ? rootOf(directory, homeOf(path)!.host) + target : target;
}

/** Strips the host's root, including one from an earlier location of the lab. @param earlier that location, if known */
function shownTarget(directory: string, host: string, stored: string, earlier?: string): string {
  if (linksAreFiles || !stored.startsWith("/")) return stored;
  const root = rootOf(directory, host);
  for (const known of [root, ...(earlier === undefined ? [] : [join(earlier, "hosts", host)])]) {
    const shown = pathMappingUnder(known).shown(stored);
    if (shown !== stored) return shown;
  }
  // a stored lab may have links that were copied from another host, with that host's root
  const roots = [...stored.matchAll(/\/hosts\/([a-z0-9-]+)(?=\/|$)/g)].filter(([, name]) =>
    existsSync(join(directory, "hosts", name!)),
  );
  const candidates = roots.map((found) => stored.slice(found.index + found[0].length) || "/");
  return candidates.find((candidate) => existsSync(root + posix.resolve(candidate))) ?? candidates[0] ?? stored;
}

/**
 * Makes the absolute links of a locked lab point into its current location. Each link is replaced atomically.
 * @param earlier the real path at which the links were created, if known
 */
export function repairLinks(directory: string, earlier?: string): void {
  if (linksAreFiles) return;
  const hosts = namesIn(join(directory, "hosts")).map((host) => `hosts/${host}`);
  for (const path of [...hosts, ORIGINALS].flatMap((top) => linksBelow(directory, top))) {
    const host = homeOf(path)?.host;
    if (host === undefined) continue;
    const stored = readlinkSync(join(directory, path));
    const target = shownTarget(directory, host, stored, earlier);
    if (target === stored || rootOf(directory, host) + target === stored) continue;
    const fresh = join(directory, ".link.new");
    rmSync(fresh, { recursive: true, force: true });
    symlinkSync(storedTarget(directory, path, staysOnHost(path, target) ? target : posix.resolve(target)), fresh);
    renameSync(fresh, join(directory, path));
  }
}

const isDirectory = (path: string): boolean => lstatSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
const namesIn = (path: string): string[] => (isDirectory(path) ? readdirSync(path) : []);

function linksBelow(directory: string, path: string): string[] {
  if (!isDirectory(join(directory, path))) return [];
  return readdirSync(join(directory, path), { withFileTypes: true }).flatMap((entry) => {
    if (entry.isSymbolicLink()) return [`${path}/${entry.name}`];
    return entry.isDirectory() ? linksBelow(directory, `${path}/${entry.name}`) : [];
  });
}
