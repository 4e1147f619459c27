/**
 * File locks work across implementations: while one program has a data directory open, the others wait for it, as
 * etcd's programs do.
 */
import { execFile } from "node:child_process";
import { readdirSync, readlinkSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { etcdutl } from "../../../core/programs/etcdutl/index.ts";
import { ClusterProcesses } from "../harness/cluster-processes.ts";
import type { MemberProcess } from "../harness/member-process.ts";
import { missingFrom } from "../harness/writer.ts";
import { runProgram } from "../program-run.ts";
import { isBuilt, needsRelease, pinnedReleases } from "./releases.ts";

vi.setConfig({ testTimeout: 60_000 });

/** Its tools wait indefinitely for a lock, and log that they are waiting. */
const release = pinnedReleases.find(({ version }) => version.startsWith("3.6."))!;
/** A program that ignored the lock would have written by then. */
const A_WHILE_MS = 700;

const aWhile = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, A_WHILE_MS));

/** Runs our `etcdutl` or the real one. Resolves with its output after it has acquired the lock and finished. */
function runUtl(
  real: boolean,
  argv: readonly string[],
): Promise<{ readonly code: number | null; readonly stdout: string; readonly stderr: string }> {
  if (!real) return runProgram(etcdutl, argv);
  return new Promise((resolve) => {
    const child = execFile(release.etcdutl, argv, (_error, stdout, stderr) =>
      resolve({ code: child.exitCode, stdout, stderr }),
    );
  });
}

/** The paths of a process's open files in the data directory. A file that was replaced is marked "(deleted)". */
function openFiles(member: MemberProcess): string[] {
  const directory = `/proc/${member.pid}/fd`;
  const names = readdirSync(directory).map((fd) => {
    try {
      return readlinkSync(join(directory, fd));
    } catch {
      return ""; // closed meanwhile
    }
  });
  return names.filter((name) => name.startsWith(member.dataDir));
}

describe.skipIf(!isBuilt(release))(isBuilt(release) ? `etcd ${release.version}` : needsRelease(release), () => {
  let cluster: ClusterProcesses;
  beforeEach(async () => {
    cluster = await ClusterProcesses.create();
    cluster.compatibleWith = "3.6";
  });
  afterEach(() => cluster.end());

  const started = async (real: boolean): Promise<MemberProcess> => {
    const member = await cluster.add("shared", { real: real && release.etcd });
    await member.start(`shared=${member.peerUrl}`, "new");
    return member;
  };

  it.each([
    ["ours", "a real one", false, true],
    ["a real one", "ours", true, false],
    ["ours", "ours", false, false],
  ])(
    "%s waits for the data directory lock of %s, and then has all acknowledged writes",
    async (_waiter, _holder, waiterIsReal, holderIsReal) => {
      const holder = await started(holderIsReal);
      await holder.ready();
      await holder.puts([["before", "1"]]);
      const waiter = await started(waiterIsReal);
      await waiter.said(/starting an etcd server/);
      await aWhile();
      expect(waiter.output).not.toMatch(/opened backend db/);
      const keys = Array.from({ length: 20 }, (_, at) => `k${at}`);
      await holder.puts(keys.map((key) => [key, key]));
      await holder.stop("SIGKILL");
      await waiter.ready();
      expect(waiter.output).toContain("opened backend db");
      expect(await missingFrom(waiter.clientUrl, ["before", ...keys])).toEqual([]);
    },
  );

  it.each([
    ["our", "a real member", true],
    ["real", "a member of ours", false],
  ])(
    "%s etcdutl defrag waits for %s, and does not touch its database when that is replaced meanwhile",
    async (_tool, _holder, holderIsReal) => {
      const holder = await started(holderIsReal);
      await holder.ready();
      await holder.puts([["a", "1"]]);
      const tool = runUtl(!holderIsReal, ["defrag", `--data-dir=${holder.dataDir}`]);
      // the holder now uses a new file, so a process that waits for the old file's lock acquires it
      await aWhile();
      await aWhile();
      await holder.call("maintenance/defragment", {});
      await aWhile();
      await holder.puts([["b", "2"]]);
      expect(openFiles(holder).filter((name) => name.includes("/snap/db"))).not.toEqual([]);
      expect(openFiles(holder).filter((name) => name.endsWith("(deleted)"))).toEqual([]);
      await holder.stop("SIGKILL");
      const { code, stderr } = await tool;
      expect(stderr).toContain("waiting for etcd to close and release its lock on");
      // the real tool does not notice that its file was replaced, so it must fail
      expect(code === 0).toBe(holderIsReal);
    },
  );

  it.each([
    ["our", "a real member", true],
    ["real", "a member of ours", false],
  ])(
    "%s etcdutl snapshot status reads the database of %s after that has exited",
    async (_tool, _holder, holderIsReal) => {
      const holder = await started(holderIsReal);
      await holder.ready();
      const tool = runUtl(!holderIsReal, [
        "snapshot",
        "status",
        join(holder.dataDir, "member", "snap", "db"),
        "--write-out=json",
      ]);
      await aWhile();
      await holder.puts([["late", "1"]]);
      await holder.stop("SIGTERM");
      const { code, stdout, stderr } = await tool;
      expect(code, stderr).toBe(0);
      expect(JSON.parse(stdout)).toMatchObject({ revision: 2 });
    },
  );
});
