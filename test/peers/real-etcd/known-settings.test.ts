/** The lab passes real programs only the flags that it knows. They must include those of the pinned releases. */
import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";
import { SERVER_FLAGS, TOOL_FLAGS } from "../../../core/hosts/real-etcd/known-settings.ts";
import { allReleases, isBuilt, needsRelease } from "./releases.ts";

function helpOf(program: string, command: readonly string[]): string {
  const { stdout, stderr } = spawnSync(program, [...command, "--help"], { encoding: "utf8" });
  return stdout + stderr;
}

const flagsIn = (help: string): string[] => [...help.matchAll(/^\s+(?:-\w, )?--([\w-]+)/gm)].map(([, flag]) => flag!);

for (const release of allReleases)
  it.skipIf(!isBuilt(release))(`the lab knows the flags in the help of real etcd (${needsRelease(release)})`, () => {
    const ofServer = flagsIn(helpOf(release.etcd, []));
    const ofTools = [
      ...["get", "put", "watch", "member add", "check perf"].map((line) => helpOf(release.etcdctl, line.split(" "))),
      ...["snapshot restore", "defrag"].map((line) => helpOf(release.etcdutl, line.split(" "))),
    ].flatMap(flagsIn);
    expect([ofServer, ofTools]).toEqual([expect.arrayContaining(["wal-dir"]), expect.arrayContaining(["wal-dir"])]);
    expect(ofServer.filter((flag) => !SERVER_FLAGS.has(flag))).toEqual([]);
    // The built-in etcdctl runs a command with --discovery-srv.
    expect(ofTools.filter((flag) => !TOOL_FLAGS.has(flag) && flag !== "discovery-srv")).toEqual([]);
  });
