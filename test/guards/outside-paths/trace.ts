/** Runs a command under strace, and finds what it touched outside a directory. */
import { execFile, spawnSync } from "node:child_process";
import { readFileSync, realpathSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { promisify } from "node:util";

/** A network namespace, because a path that is taken for a hostname causes a DNS query. */
const ISOLATED = [...(process.getuid?.() === 0 ? [] : ["--map-root-user"]), "--net"];
const CALLS = "open|creat|mkdir|rmdir|unlink|rename|link|symlink|chmod|fchmodat|l?chown|fchownat|truncate|utime|mknod";
const STRACE = ["-f", "-qq", "-y", "--seccomp-bpf", "-s", "4096", "-e", "signal=none"];

export const canTrace =
  process.platform === "linux" &&
  spawnSync("unshare", [...ISOLATED, "strace", ...STRACE, "ip", "link", "set", "lo", "up"]).status === 0;

/** What Node, the C library and the build consist of. A lab may only read these. */
const RUNTIME = [
  ...["/usr", "/lib", "/lib64", "/proc", "/sys", "/dev/urandom", "/etc/ssl", "/etc/localtime", "/etc/timezone"],
  ...["/etc/ld.so.cache", "/etc/hosts", "/etc/host.conf", "/etc/resolv.conf", "/etc/nsswitch.conf", "/etc/gai.conf"],
  ...["/etc/passwd", "/etc/services", "/etc/netsvc.conf", "/etc/svc.conf", "/run/systemd/resolve"],
  dirname(dirname(realpathSync(process.execPath))),
  join(import.meta.dirname, "../../../dist"),
].filter((path) => path !== "/");
/** The C library asks these for names. */
const NAME_SERVICES = ["/var/run/nscd", "/run/systemd/resolve", "/run/systemd/userdb"];
/** Node looks for these in every parent directory of the build: the optional addons of `ws`. */
const MODULE_LOOKUP = /\/node_modules\/(?:bufferutil|utf-8-validate)\/package\.json$/;
/** Node has no file locks, so a member runs one of these on an open file. */
const LOCK_PROGRAMS = ["flock", "perl"];

export interface Access {
  readonly call: string;
  readonly path: string;
  readonly line: string;
}

export async function traced(
  command: readonly string[],
  log: string,
  options: { readonly cwd: string; readonly env: Readonly<Record<string, string | undefined>> },
): Promise<{ readonly output: string; readonly accesses: readonly Access[] }> {
  const strace = ["strace", ...STRACE, "-o", log, "-e", `trace=/^(${CALLS}|execve|connect|bind|chdir|inotify_add)`];
  const { stdout } = await promisify(execFile)(
    "unshare",
    [...ISOLATED, "sh", "-c", 'ip link set lo up && "$@" 2>&1 </dev/null; true', "sh", ...strace, ...command],
    { ...options, maxBuffer: 256 * 1024 * 1024 },
  );
  const lines = readFileSync(log, "utf8").split("\n");
  // A relative path is resolved in the working directory that strace last showed for that thread.
  const directories = new Map<number, string>();
  const accesses = lines.flatMap((line) => {
    const [thread, shown] = [Number.parseInt(line), /AT_FDCWD<([^>]*)>/.exec(line)?.[1]];
    if (shown !== undefined) directories.set(thread, shown);
    return accessesIn(line, directories.get(thread) ?? options.cwd);
  });
  return { output: stdout, accesses };
}

function accessesIn(line: string, cwd: string): Access[] {
  const call = /^\d+ +(?:<\.\.\. )?(\w+)/.exec(line)?.[1];
  if (call === undefined) return [];
  if (call === "connect" || call === "bind") {
    const path = /sun_path="([^"]+)"/.exec(line)?.[1];
    return path === undefined ? [] : [{ call, path: resolve(cwd, path), line }];
  }
  const named = [...line.matchAll(/(?:<([^>]*)>, )?"((?:[^"\\]|\\.)*)"/g)].map(([, directory, path]) =>
    resolve(directory ?? cwd, path!),
  );
  // The target of a link is only text, and so are the arguments of a program.
  const paths = call.startsWith("symlink") ? named.slice(1) : call.startsWith("exec") ? named.slice(0, 1) : named;
  // The file that was opened in the end, after any symbolic links.
  const opened = / = \d+<(\/[^>]*)>/.exec(line)?.[1];
  return [...paths, ...(opened === undefined ? [] : [opened])].map((path) => ({ call, path, line }));
}

export const isIn = (path: string, directory: string): boolean =>
  path === directory || path.startsWith(`${directory}/`);

/** @returns the lines of the trace that touch something other than `directory` and the runtime */
export function outsideOf(directory: string, accesses: readonly Access[]): string[] {
  const isAllowed = ({ call, path, line }: Access): boolean => {
    if (call.startsWith("exec")) return path === process.execPath || LOCK_PROGRAMS.includes(basename(path));
    if (isIn(path, directory) || path === "/dev/null") return true;
    if (call === "connect") return NAME_SERVICES.some((one) => isIn(path, one));
    const onlyReads = call.startsWith("open") && !/O_WRONLY|O_RDWR|O_CREAT|O_TRUNC/.test(line);
    return onlyReads && (RUNTIME.some((one) => isIn(path, one)) || MODULE_LOOKUP.test(path));
  };
  return [...new Set(accesses.filter((one) => !isAllowed(one)).map(({ line }) => line.replace(/^\d+ +/, "")))];
}
