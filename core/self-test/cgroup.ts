/** Reads the memory usage of this process's control group, which a container's limit applies to. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** cgroup v1 comes first, because a system with both versions has the memory controller in v1. */
const VERSIONS = [
  {
    group: /^\d+:memory:(.*)$/m,
    mount: "sys/fs/cgroup/memory",
    usageFile: "memory.usage_in_bytes",
    fileCache: /^total_(?:in)?active_file (\d+)$/gm,
  },
  {
    group: /^0::(.*)$/m,
    mount: "sys/fs/cgroup",
    usageFile: "memory.current",
    fileCache: /^(?:in)?active_file (\d+)$/gm,
  },
];

/**
 * Returns the usage without the file cache, which the kernel frees on demand; undefined if there is no control group.
 * @param root the directory that contains `proc` and `sys`
 */
export function cgroupUsedBytes(root: string): number | undefined {
  const read = (...path: string[]): string => readFileSync(join(root, ...path), "utf8");
  const exists = (...path: string[]): boolean => existsSync(join(root, ...path));
  if (!exists("proc/self/cgroup")) return undefined;
  const groups = read("proc/self/cgroup");
  for (const { group, mount, usageFile, fileCache } of VERSIONS) {
    const path = group.exec(groups)?.[1];
    if (path === undefined) continue;
    // A container may have only its own group mounted, and still see the host's path for that group.
    const directory = [join(mount, path), mount].find((one) => exists(one, usageFile) && exists(one, "memory.stat"));
    if (directory === undefined) continue;
    const cached = [...read(directory, "memory.stat").matchAll(fileCache)];
    return cached.reduce((used, [, bytes]) => used - Number(bytes), Number(read(directory, usageFile)));
  }
  return undefined;
}
