import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { measureMemory } from "./memory.ts";

/** So small that the computer that runs the test has more free memory. */
const LIMIT = 1000;

function freeBytesWith(files: Readonly<Record<string, string>>): number {
  const root = mkdtempSync(join(tmpdir(), "quorum-lab-cgroup-"));
  const limit = vi.spyOn(process, "constrainedMemory").mockReturnValue(LIMIT);
  onTestFinished(() => {
    limit.mockRestore();
    rmSync(root, { recursive: true });
  });
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  return measureMemory(root).freeMemoryBytes;
}

// Of the 900 bytes in use, 300 are file cache. "file" and "cache" also count 100 bytes of a tmpfs, which cannot be freed.
const v2 = (directory: string, usage = 900): Record<string, string> => ({
  [`${directory}/memory.current`]: `${usage}\n`,
  [`${directory}/memory.stat`]: "anon 500\nfile 400\nshmem 100\ninactive_file 200\nactive_file 100\n",
});
const v1 = (directory: string): Record<string, string> => ({
  [`${directory}/memory.usage_in_bytes`]: "900\n",
  [`${directory}/memory.stat`]:
    "cache 4\ninactive_file 2\nactive_file 1\ntotal_cache 400\ntotal_inactive_file 200\ntotal_active_file 100\n",
});
const V1_GROUPS = "5:cpu,cpuacct:/other\n4:memory:/docker/a\n0::/\n";

it.each([
  ["a container on cgroup v2", "0::/\n", v2("sys/fs/cgroup")],
  ["a systemd unit on cgroup v2", "0::/system.slice/lab.service\n", v2("sys/fs/cgroup/system.slice/lab.service")],
  ["a container on cgroup v1", V1_GROUPS, v1("sys/fs/cgroup/memory")],
  [
    "a container that sees all groups of cgroup v1",
    V1_GROUPS,
    { ...v1("sys/fs/cgroup/memory/docker/a"), "sys/fs/cgroup/memory/memory.usage_in_bytes": "999999\n" },
  ],
])("subtracts the usage without the file cache from the limit of %s", (_title, groups, files) => {
  expect(freeBytesWith({ "proc/self/cgroup": groups, ...files })).toBe(400);
});

it("reports no free memory if the usage exceeds the limit", () => {
  expect(freeBytesWith({ "proc/self/cgroup": "0::/\n", ...v2("sys/fs/cgroup", 2000) })).toBe(0);
});

it("reports the limit as free if there is no cgroup", () => {
  expect(freeBytesWith({})).toBe(LIMIT);
});
