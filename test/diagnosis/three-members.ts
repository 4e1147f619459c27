/** A cluster of three real members, of which one lags. */
import { expect, vi } from "vitest";
import type { Cause, DiagnosisReport } from "../../core/contract/diagnosis/report.ts";
import { diagnose } from "../../core/recovery/diagnosis/index.ts";
import type { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import type { MemberProcess } from "../peers/harness/member-process.ts";
import { pairs } from "./directory-states.ts";
import { keyCount } from "./follow-fix.ts";
import { type RealVersion, startCluster } from "./real-members.ts";

/** With the default election timeout, which a busy computer rarely exceeds. */
export const FLAGS = ["--snapshot-count=20"];

type Three = [MemberProcess, MemberProcess, MemberProcess];

export const diagnoseMembers = (...members: MemberProcess[]): Promise<DiagnosisReport> =>
  diagnose(
    members.map(({ dataDir }) => ({ path: dataDir })),
    {},
  );
export const commandsOf = ({ fix }: Cause): string => fix.map(({ command }) => command).join("\n");

/** The global `expect.poll` does not work in concurrent tests. */
export const eventually = (assertion: () => unknown): Promise<unknown> => vi.waitFor(assertion, 30_000);

/** Each has applied everything before it stops. */
export async function stop(...members: MemberProcess[]): Promise<void> {
  await Promise.all(members.map((member) => eventually(async () => expect(await keyCount(member)).toBeGreaterThan(0))));
  for (const member of members) await member.stop("SIGTERM");
}

/** The test gets 40 keys, of which the stopped m3 has 30, and must leave all three members with all keys. */
export function withCluster(
  version: RealVersion,
  test: (cluster: ClusterProcesses, members: Three) => Promise<void>,
): () => Promise<void> {
  return async () => {
    const cluster = await startCluster(version, 3, FLAGS);
    const members = cluster.members as Three;
    try {
      await members[0].puts(pairs(0, 30));
      await stop(members[2]);
      await members[0].healthy();
      await members[0].puts(pairs(30, 40));
      await test(cluster, members);
      for (const member of members) await eventually(async () => expect(await keyCount(member)).toBe(40));
    } finally {
      await cluster.end();
    }
  };
}
