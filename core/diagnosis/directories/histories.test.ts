/** Logs that real etcd writes only if the terms of two clusters happen to be equal. */
import { afterAll, expect, test } from "vitest";
import type { Entry } from "../../base/proto/gen/raftpb.ts";
import type { DiagnosisReport } from "../../contract/diagnosis.ts";
import { extended, logOf, put } from "../../salvage/testing/directories.ts";
import { Workspace } from "../../salvage/testing/workspace.ts";
import { diagnose } from "../index.ts";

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
