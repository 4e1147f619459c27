import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { HostTree } from "../hosts/files/host-tree.ts";
import { HostFileSystem } from "./host-file-system.ts";

const root = mkdtempSync(join(tmpdir(), "quorum-lab-files-"));
mkdirSync(join(root, "bin"));
for (const name of ["bin/own", "bin/ls", "motd"]) writeFileSync(join(root, name), "hello");
const system = new HostFileSystem(new HostTree(root), ["ls", "cat"]);
afterAll(() => rmSync(root, { recursive: true }));

it("lists overlaid files and their parent directories", async () => {
  expect(await system.readdir("/")).toEqual(["bin", "dev", "motd", "usr"]);
  expect([await system.readdir("/usr/"), await system.readdir("/usr/../bin")]).toEqual([["bin"], ["cat", "ls", "own"]]);
  expect(Buffer.from(await system.readFileBuffer("/bin/ls")).toString()).toBe("#!lab ls\n");
  expect(await system.lstat("/usr")).toMatchObject({ isDirectory: true, mode: 0o755 });
  expect(await system.stat("/usr/bin/ls")).toMatchObject({ isFile: true, mode: 0o755 });
  expect(
    await Promise.all(["/usr", "/bin/ls", "/motd", "/bin/own", "/dev/null/x"].map((path) => system.exists(path))),
  ).toEqual([true, true, true, true, false]);
});

it.each([
  ["readdir", "/bin/ls", "ENOTDIR"],
  ["readdir", "/nothing", "ENOENT"],
  ["readFileBuffer", "/dev", "EISDIR"],
  ["readlink", "/dev/null", "EINVAL"],
  ["rm", "/usr", "EBUSY"],
  ["rm", "/bin/ls", "EROFS"],
] as const)("refuses %s of %s with %s", (call, path, code) =>
  expect(system[call](path)).rejects.toMatchObject({ code }),
);
