/** A Linux host without Node.js: a directory with this computer's glibc and a few programs, which becomes the root. */
import { execFileSync, spawnSync } from "node:child_process";
import { chmodSync, copyFileSync, mkdirSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";

const PROGRAMS = ["/bin/sh", "/bin/tar", "/bin/gzip", "/usr/bin/readlink", "/usr/bin/flock"];
/** Besides those of the programs. */
const LIBRARIES = ["libm.so.6", "libdl.so.2", "librt.so.1", "libpthread.so.0", "libstdc++.so.6", "libgcc_s.so.1"];
const NAMESPACES = ["--map-root-user", "--mount", "--net"];
/** It has no entry in /etc/passwd, as in the image. */
export const USER = 65532;

const ENTER = `
  root=$1
  shift
  ip link set lo up
  mount --bind "$root" "$root"
  mount --bind "$root/tmp" "$root/tmp"
  mount --rbind /proc "$root/proc"
  mount --rbind /dev "$root/dev"
  mount -o remount,bind,ro "$root"
  unshare=$(command -v unshare)
  exec env -i "$unshare" --map-user=${USER} --map-group=${USER} --root="$root" --wd=/ "$@"`;

export const canEnterBareHost =
  process.platform === "linux" && spawnSync("unshare", [...NAMESPACES, "ip", "link", "set", "lo", "up"]).status === 0;

/** @param root a directory to create */
export function makeBareHost(root: string): void {
  const loaded = execFileSync("ldd", PROGRAMS, { encoding: "utf8" }).match(/\/\S+(?= \(0x)/g)!;
  const system = dirname(loaded.find((path) => path.endsWith("/libc.so.6"))!);
  for (const path of new Set([...PROGRAMS, ...loaded, ...LIBRARIES.map((name) => join(system, name))])) {
    mkdirSync(join(root, dirname(path)), { recursive: true });
    copyFileSync(path, join(root, path));
  }
  for (const directory of ["/dev", "/etc", "/opt", "/proc", "/tmp", homedir()])
    mkdirSync(join(root, directory), { recursive: true });
  chmodSync(join(root, "tmp"), 0o1777);
  // A Node.js from conda-forge has paths of the builder's home directory compiled in. Other users may not enter it.
  chmodSync(join(root, homedir()), 0);
}

/** Runs a program without privileges, environment variables or a network. Only /tmp is writable. */
export function runOnBareHost(root: string, ...words: string[]) {
  const { status, stdout, stderr } = spawnSync("unshare", [...NAMESPACES, "sh", "-ec", ENTER, "sh", root, ...words], {
    encoding: "utf8",
    timeout: 170_000,
  });
  return { status, stdout, stderr };
}
