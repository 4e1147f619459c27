/**
 * Swap and sysctl. A host has no kernel of its own, so settings are stored under /proc, where kubeadm and the kubelet
 * read them.
 */
import { dirname } from "node:path";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "../../base/platform/permissions/fs.ts";
import type { HostFiles } from "../world.ts";

export const SWAPS = "/proc/swaps";
export const NO_SWAPS = "Filename\tType\tSize\tUsed\tPriority\n";
export const SWAP_BYTES = 2_097_148 * 1024;

/** The defaults of an unconfigured host. */
export const DEFAULT_SYSCTLS: Readonly<Record<string, string>> = {
  "fs.file-max": "9223372036854775807",
  "fs.inotify.max_user_watches": "8192",
  "net.bridge.bridge-nf-call-ip6tables": "1",
  "net.bridge.bridge-nf-call-iptables": "1",
  "net.core.somaxconn": "4096",
  "net.ipv4.ip_forward": "1",
  "net.ipv4.ip_nonlocal_bind": "0",
  "vm.drop_caches": "0",
  "vm.overcommit_memory": "0",
  "vm.swappiness": "60",
};

/** The lines without comments, or none if the file does not exist. */
export function linesIn(files: HostFiles, path: string, cwd?: string): string[] {
  const real = files.real(path, cwd);
  return (existsSync(real) ? readFileSync(real, "utf8").split("\n") : []).filter((line) => /^\s*[^#;\s]/.test(line));
}

function put(files: HostFiles, path: string, text: string): void {
  mkdirSync(dirname(files.real(path)), { recursive: true });
  writeFileSync(files.real(path), text);
}

export function usedSwaps(files: HostFiles): string[] {
  return linesIn(files, SWAPS)
    .slice(1)
    .map((line) => line.split("\t")[0]!);
}

/** The swap entries in /etc/fstab. */
export function listedSwaps(files: HostFiles): string[] {
  return linesIn(files, "/etc/fstab")
    .map((line) => line.trim().split(/\s+/))
    .flatMap(([name, , type]) => (type === "swap" ? [name!] : []));
}

export function useSwaps(files: HostFiles, names: Iterable<string>): void {
  put(files, SWAPS, NO_SWAPS + [...names].map((name) => `${name}\tfile\t${SWAP_BYTES / 1024}\t0\t-2\n`).join(""));
}

export const settingPath = (name: string): string => `/proc/sys/${name.replaceAll(".", "/")}`;

/** @param line `name = value`, or a name alone @returns the name */
export function applySetting(files: HostFiles, line: string): string {
  const [name = "", value] = line.split("=").map((one) => one.trim());
  // a kernel has about a thousand settings, so accept any name with a known prefix
  if (value !== undefined && /^(abi|debug|dev|fs|kernel|net|user|vm)[./]./.test(name))
    put(files, settingPath(name), `${value}\n`);
  return name;
}

/** The files that `sysctl --system` reads, in order. */
export function settingFiles(files: HostFiles): string[] {
  const directory = "/etc/sysctl.d";
  const names = existsSync(files.real(directory)) ? readdirSync(files.real(directory)) : [];
  return [
    ...names
      .filter((name) => name.endsWith(".conf"))
      .sort()
      .map((name) => `${directory}/${name}`),
    "/etc/sysctl.conf",
  ];
}

/** Applies a host's configuration files at boot. Like systemd, it skips anything that cannot be read or set. */
export function setUpKernel(files: HostFiles): void {
  const orNothing = <T>(step: () => T): T | undefined => {
    try {
      return step();
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === undefined) throw error;
      return undefined;
    }
  };
  orNothing(() => useSwaps(files, listedSwaps(files)));
  for (const file of orNothing(() => settingFiles(files)) ?? [])
    for (const line of orNothing(() => linesIn(files, file)) ?? []) orNothing(() => applySetting(files, line));
}
