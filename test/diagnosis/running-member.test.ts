/** A healthy member must not seem damaged because its files changed while they were read or copied. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { DiagnosisReport } from "../../core/contract/diagnosis/report.ts";
import { diagnose } from "../../core/recovery/diagnosis/index.ts";
import type { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import { run } from "../peers/harness/run.ts";
import { pairs } from "./directory-states.ts";
import { REAL_VERSIONS, startCluster } from "./real-members.ts";

const version = REAL_VERSIONS.at(-2)!;

describe.skipIf(!version.installed)("a running member (needs real etcd)", () => {
  let cluster: ClusterProcesses;
  const bash = (command: string): Promise<unknown> => run("bash", ["-ec", `cd ${cluster.directory}; ${command}`]);
  const reportOn = (...names: string[]): Promise<DiagnosisReport> =>
    diagnose(names.map((name) => ({ path: join(cluster.directory, name), name })));

  beforeAll(async () => {
    cluster = await startCluster(version);
    const member = cluster.members[0]!;
    await member.puts(pairs(0, 5));
    await bash("mkdir -p copy/data/member; cp -a --sparse=always m1.etcd/member/wal copy/data/member/");
    await member.puts(pairs(5, 50));
    writeFileSync(join(cluster.directory, "copy/etcd.log"), member.output.replace(/.*slow fdatasync.*/g, ""));
    await member.stop("SIGTERM");
    writeFileSync(join(cluster.directory, "stopped.log"), member.output.replace(/.*slow fdatasync.*/g, ""));
    // The database is newer than the WAL, as if it had been copied a moment later.
    await bash("cp -a m1.etcd/member/snap copy/data/member/; truncate -s 64K copy/data/member/wal/*");
  });
  afterAll(() => cluster.end());

  it("is not reported as damaged in a copy that was made together with its log", async () => {
    await bash("tar -czf m1.tar.gz -C copy .");
    const { causes, directories, verdict } = await reportOn("m1.tar.gz");
    expect(causes).toEqual([]);
    expect(directories).toMatchObject([{ starts: "not-checked", running: true, member: "m1" }]);
    expect(verdict).toContain("m1.tar.gz/data was not checked, because etcd was writing to it.");
  });

  it("is not reported as damaged in an archive that is cut off", async () => {
    await bash("tar -cf whole.tar m1.etcd/member/snap/db; head -c 8K whole.tar > cut.tar");
    const { causes, verdict } = await reportOn("cut.tar");
    expect([causes, verdict]).toEqual([[], expect.stringMatching(/archive is cut off or corrupt.* Copy it again/)]);
  });

  it("is reported as damaged if the log comes from elsewhere, or shows that etcd had stopped", async () => {
    expect((await reportOn("copy/etcd.log", "copy/data")).causes).toMatchObject([{ id: "wal-corrupt" }]);
    await bash("tar -czf stopped.tar.gz stopped.log -C copy data");
    expect((await reportOn("stopped.tar.gz")).causes).toMatchObject([{ id: "wal-corrupt" }]);
  });

  it("is reported as damaged if its database and its WAL are missing, which no copy explains", async () => {
    await bash("tar -czf no-db.tar.gz -C copy --exclude=db --exclude=wal .");
    expect((await reportOn("no-db.tar.gz")).causes).toMatchObject([{ id: "wal-missing" }]);
  });
});
