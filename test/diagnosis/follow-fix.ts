/** Follows a printed fix as an operator would: commands go to bash as they are, with the programs of real etcd. */
import { dirname } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "vitest";
import type { FixStep } from "../../core/contract/diagnosis.ts";
import type { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import type { MemberProcess } from "../peers/harness/member-process.ts";
import { ourEtcd } from "../peers/harness/programs.ts";
import { type RunResult, runUntilExit } from "../peers/harness/run.ts";
import { FLAGS } from "./real-members.ts";

export async function inBash(cluster: ClusterProcesses, command: string): Promise<RunResult> {
  const PATH = [dirname(String(cluster.members[0]!.plan.real)), process.env["PATH"], dirname(await ourEtcd())].join(
    ":",
  );
  const options = { cwd: cluster.directory, env: { ...process.env, PATH } };
  for (let tries = 0; ; tries++) {
    const result = await runUntilExit("bash", ["-c", command], options);
    // The fix says to repeat the first. The others come from an election on a busy computer.
    if (tries === 120 || !/etcdserver: (unhealthy cluster|leader changed|no leader)/.test(result.stderr)) return result;
    await sleep(500);
  }
}

/** @param member the one that the fix is about */
export async function followFix(
  cluster: ClusterProcesses,
  member: MemberProcess,
  steps: readonly FixStep[],
  flags = FLAGS,
): Promise<void> {
  const skipped = ["If etcd runs with --wal-dir", "Only if"];
  let printedCluster = "";
  for (const { text, command, when } of steps) {
    if (skipped.some((start) => start === when || text.startsWith(start))) continue;
    const affected = /every member|restored members/.test(text) ? cluster.members : [member];
    if (command !== "") {
      const { code, stdout, stderr } = await inBash(cluster, command);
      if (text.startsWith("Find out whether")) skipped.push(code === 0 ? "Without a quorum" : "With a quorum");
      else expect(code, `${command}\n${stdout}${stderr}`).toBe(0);
      printedCluster = /ETCD_INITIAL_CLUSTER="(.*)"/.exec(stdout)?.[1] ?? printedCluster;
    } else if (/Keep .* from/.test(text)) await Promise.all(affected.map((one) => one.stop()));
    else if (text.includes("--initial-cluster-state=existing")) {
      await cluster.knows(member);
      await member.start(printedCluster, "existing", flags);
      await member.healthy();
    } else if (text.includes("with the same flags as before")) {
      await Promise.all(affected.map((one) => one.start(cluster.initialCluster, "new", flags)));
      await Promise.all(affected.map((one) => one.healthy()));
    }
  }
}

/** Of the keys that begin with "k". */
export async function keyCount(member: MemberProcess): Promise<number> {
  const request = { key: btoa("k"), range_end: btoa("l"), count_only: true };
  return Number((await member.call<{ count?: string }>("kv/range", request)).count ?? 0);
}

/** Adds the rarer fixes, and the other versions of real etcd. */
export const ALL_FIXES = process.env["FIXES"] === "all";
