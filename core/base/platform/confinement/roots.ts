/**
 * Decides which real paths the programs of a lab may use. Commands translate a host's paths to real ones, but safety
 * does not depend on that: a path that was not translated is refused here, wherever it came from.
 *
 * A server's process knows the root of one host. The lab's process, which runs the programs of all its hosts, knows
 * theirs. A process without a lab, such as a standalone etcdctl, is not confined.
 */
import { basename, dirname, join, resolve, sep } from "node:path";
import { followLinks, pathMappingUnder } from "../node/follow-links.ts";

const roots = new Set<string>();
const grantedFiles = new Set<string>();
let confinements = 0;
let isSuspended = false;

/** Whether a symbolic link in the last component is followed ("target"), or is what the call acts on ("entry"). */
export type LastComponent = "target" | "entry";

/** @param root a real directory, without symbolic links in its path */
export function addHostRoot(root: string): void {
  roots.add(root);
}

export const isHostRoot = (path: string): boolean => roots.has(resolve(path));

/** Allows one file outside the hosts, which the lab wrote for this process. */
export function grantFile(path: string): void {
  grantedFiles.add(resolve(path));
}

/** Refuses all paths outside the hosts until the returned function is called. */
export function confine(): () => void {
  let isActive = true;
  confinements++;
  return () => {
    if (isActive) confinements--;
    isActive = false;
  };
}

export const isConfined = (): boolean => confinements > 0 && !isSuspended;

/**
 * For the lab's own files and the runtime's. Never use it with a path that a host's files or commands can influence.
 * It covers only the synchronous part of `work`.
 */
export function unconfined<T>(work: () => T): T {
  const before = isSuspended;
  isSuspended = true;
  try {
    return work();
  } finally {
    isSuspended = before;
  }
}

/**
 * The path to give to the OS. Symbolic links on a host are resolved within that host, because the OS would follow them
 * out of it.
 * @param call the system call, for the error
 * @throws EACCES for a path outside the hosts
 */
export function confinedPath(path: string, call: string, last: LastComponent = "target"): string {
  // For the OS, an empty path names nothing.
  if (path === "" || (roots.size === 0 && confinements === 0)) return path;
  const whole = resolve(path);
  const root = rootAround(whole);
  if (root === undefined) {
    if (!isConfined()) return path;
    if (grantedFiles.has(whole)) return whole;
    throw refusal(call, path);
  }
  const places = pathMappingUnder(root);
  const follow = (real: string): string => followLinks(places.shown(real), "/", places);
  // The OS follows a link before a trailing slash or dot, even in a call that acts on the entry.
  const mustBeDirectory = /[\\/]\.{0,2}$/.test(path) && (sep === "\\" || !/\\\.{0,2}$/.test(path));
  if (mustBeDirectory) return follow(whole) + sep + (basename(path) === "." ? "." : "");
  return last === "target" || whole === root ? follow(whole) : join(follow(dirname(whole)), basename(whole));
}

export function refusal(syscall: string, path: string): NodeJS.ErrnoException {
  return Object.assign(new Error(`EACCES: permission denied, ${syscall} '${path}'`), { code: "EACCES", syscall, path });
}

function rootAround(whole: string): string | undefined {
  for (let at = whole; ; at = dirname(at)) {
    if (roots.has(at)) return at;
    if (dirname(at) === at) return undefined;
  }
}
