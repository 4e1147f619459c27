/** `quorum-lab diagnose` as built: its inputs in any mix, its output and its exit codes. */
import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import type { DiagnosisReport } from "../../core/contract/diagnosis/report.ts";
import { diagnose } from "../../core/recovery/diagnosis/index.ts";
import type { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import { inBash } from "./follow-fix.ts";
import { REAL_VERSIONS, startCluster, tryStart } from "./real-members.ts";

const version = REAL_VERSIONS.at(-1)!;

describe.skipIf(!version.installed)("quorum-lab diagnose (needs real etcd)", () => {
  let cluster: ClusterProcesses;
  const path = (name: string): string => join(cluster.directory, name);

  beforeAll(async () => {
    cluster = await startCluster(version);
    const member = cluster.members[0]!;
    writeFileSync(path("good.log"), member.output.replace(/.*slow fdatasync.*/g, ""));
    await member.puts(Array.from({ length: 50 }, (_, at) => [`k${at}`, "v"]));
    await member.stop("SIGTERM");
    await inBash(
      cluster,
      "truncate -s 64K m1.etcd/member/wal/*.wal; cp -a m1.etcd intact; mv m1.etcd/member/snap/db .",
    );
    await tryStart(cluster, member);
    await vi.waitUntil(() => member.output.includes("goroutine"), 60_000);
    writeFileSync(path("bad.log"), member.output);
    writeFileSync(path("utf16.log"), `\ufeff${member.output}`, "utf16le");
    await inBash(
      cluster,
      "mkdir tmp empty logs; gzip <bad.log >logs/a.gz; ln -s a.gz logs/b; ln -s . logs/loop; echo hello >logs/c",
    );
  });
  afterAll(() => cluster.end());

  it.each([
    ["quorum-lab diagnose utf16.log", 0],
    ["quorum-lab diagnose logs db", 0],
    ["quorum-lab diagnose <(head -c -4 logs/a.gz)", 0],
    ["cat bad.log | quorum-lab diagnose - m1.etcd", 1],
    ["tar -cz logs m1.etcd | quorum-lab diagnose -", 1],
  ])("%s", async (command, directories) => {
    const { code, stdout, stderr } = await inBash(cluster, `export TMPDIR=$PWD/tmp; ${command} --json`);
    expect([code, stderr]).toEqual([1, ""]);
    const report = JSON.parse(stdout) as DiagnosisReport;
    expect(report).toMatchObject({ causes: [{ id: "database-behind-snapshot" }], logs: [{ member: "m1" }] });
    expect(report.directories).toHaveLength(directories);
    expect(new Set(report.causes[0]!.evidence.map(({ line }) => typeof line)).size).toBe(1 + directories);
    expect(readdirSync(path("tmp")).filter((name) => name.includes("backup"))).toEqual([]);
  });

  it.each([
    [
      "bad.log",
      1,
      /^The database is older(?=.*\nEvidence\n).*\nData at risk: yes\n.*\nWhat not to do\n.*\nFix\n.*drill run power-loss/s,
    ],
    ["good.log intact", 0, /^No cause found\. Nothing in the data directory.*etcd began a new cluster/s],
    ["bad.log --platform k3s --alternatives", 1, /\nPlatform: K3s\n.*k3s server --cluster-reset/s],
    ["bad.log --platform k4s", 2, /--platform must be one of kubeadm, /],
    ["bad.log intact", 1, /but intact does not/],
    ["''", 2, /a PATH is empty/],
    ["bad.log missing", 2, /missing: no such file/],
    ["db", 2, /db is an etcd snapshot or database. Check it with `quorum-lab backup check`/],
    ["intact/member/wal/*.wal", 2, /Name the whole directory/],
    ["empty", 2, /empty has no log of etcd/],
    ["- </dev/null", 2, /is empty/],
    ["/bin/sh", 2, /neither a log nor a data directory/],
    ["/dev/zero", 2, /not a file, a directory or a pipe/],
    ["<(gzip <logs/a.gz | gzip | gzip | gzip | gzip)", 2, /nested in too many archives/],
  ])("diagnose %s exits with %i", async (args, expected, text) => {
    const { code, stdout, stderr } = await inBash(cluster, `quorum-lab diagnose ${args}`);
    expect([code, expected === 2 ? stderr : stdout]).toEqual([expected, expect.stringMatching(text)]);
  });

  it("refuses too much input, and can be canceled", async () => {
    const input = [{ path: path("logs/a.gz"), name: "upload" }];
    await expect(diagnose(input, { limitBytes: 5000 })).rejects.toThrow(/^upload: it has more than/);
    await expect(diagnose(input, { signal: AbortSignal.abort("canceled") })).rejects.toBe("canceled");
    await inBash(cluster, "mkdir many; for n in {0..500}; do echo slow fdatasync >many/$n; done");
    await expect(diagnose([{ path: path("many") }])).rejects.toThrow("more than 500 logs");
  });
});
