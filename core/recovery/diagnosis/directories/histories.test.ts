/** States that real etcd reaches only by chance, such as equal terms in two clusters. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import type { Entry } from "../../../base/proto/gen/raftpb.ts";
import type { DiagnosisReport } from "../../../contract/diagnosis/report.ts";
import { extended, logOf, overwrite, put } from "../../salvage/testing/directories.ts";
import { Workspace } from "../../salvage/testing/workspace.ts";
import { diagnose } from "../diagnose.ts";

const workspace = new Workspace();
afterAll(() => workspace.close());

/** @param started when the process that proposed the writes started */
function written(prefix: string, count: number, started: number): Entry[] {
  const header = (at: number) => ({ ID: BigInt(started * 256 + at), username: "", authRevision: 0 });
  const puts = Array.from({ length: count }, (_, at) => put(`${prefix}${at}`));
  const requests = [{ clusterVersionSet: { ver: "3.6.0" } }, ...puts].map((one, at) => ({
    ...one,
    header: header(at),
  }));
  return extended(logOf([], 3).slice(0, 3), 2, requests);
}

async function diagnoseLogs(...logs: Entry[][]): Promise<DiagnosisReport> {
  const paths = logs.map((log, at) => workspace.directory({ commits: [log], segments: [log], member: at + 1 }));
  return diagnose((await Promise.all(paths)).map((path) => ({ path })));
}

test("a member that has continued its old log with that of an empty cluster is not outvoted", async () => {
  const [old, fresh] = [written("old", 5, 1000), written("new", 9, 2000)];
  const { causes } = await diagnoseLogs(fresh, fresh, [...old, ...fresh.slice(old.length)]);
  expect(causes).toMatchObject([{ id: "member-data-lost", members: ["1", "2"], dataAtRisk: "yes" }]);
});

test("a member that only lags has the same history", async () => {
  const log = written("k", 9, 1000);
  expect(await diagnoseLogs(log, log, log.slice(0, -3))).toMatchObject({ causes: [], comparison: { agree: "yes" } });
});

test.each([
  [false, "no"],
  [true, "unknown"],
])(
  "with an altered value (%s) that no other database has yet, the risk of a replacement is %s",
  async (isAltered, risk) => {
    const log = written("k", 9, 1000);
    const paths = await Promise.all(
      [log, log, log.slice(0, -3)].map((applied, at) =>
        workspace.directory({ commits: [applied], segments: [log], member: at + 1 }),
      ),
    );
    const [damaged, newest] = paths.map((path) => join(path, "member/snap/db"));
    writeFileSync(damaged!, "not a database".repeat(1000));
    if (isAltered) overwrite(newest!, "value of k8", (bytes, at) => bytes.write("V", at));
    const { causes } = await diagnose(paths.map((path) => ({ path })));
    expect(causes).toMatchObject([{ id: "database-corrupt", dataAtRisk: risk }]);
  },
);
