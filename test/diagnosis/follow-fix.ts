/** Follows a printed fix as an operator would: commands go to bash as they are, with the programs of real etcd. */
import { dirname } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "vitest";
import { quote } from "../../core/base/text/shell-quote.ts";
import type { FixStep } from "../../core/contract/diagnosis/report.ts";
import type { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import type { MemberProcess } from "../peers/harness/member-process.ts";
import { ourEtcd } from "../peers/harness/programs.ts";
import { type RunResult, runUntilExit } from "../peers/harness/run.ts";
import { FLAGS } from "./real-members.ts";

async function nextSecond(): Promise<void> {
  const next = (Math.floor(Date.now() / 1000) + 1) * 1000;
  while (Date.now() < next) await sleep(next - Date.now());
}

export async function inBash(cluster: ClusterProcesses, command: string): Promise<RunResult> {
  const PATH = [dirname(String(cluster.members[0]!.plan.real)), process.env["PATH"], dirname(await ourEtcd())].join(
    ":",
  );
  const options = { cwd: cluster.directory, env: { ...process.env, PATH } };
  // etcd derives a new member's ID from its peer URLs and the current second, and refuses an ID that was removed.
  if (command.includes(" member add ")) await nextSecond();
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
      const { dataDir } = cluster.members.find(({ plan }) => text.includes(`the host of ${plan.name},`)) ?? member;
      const walDir = flags.find((flag) => flag.startsWith("--wal-dir="))?.slice("--wal-dir=".length) ?? "WAL_DIR";
      const filled = command.replaceAll("DATA_DIR", dataDir).replaceAll("WAL_DIR", quote(walDir));
      const { code, stdout, stderr } = await inBash(cluster, filled);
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

export interface HostMember {
  readonly name: string;
  readonly host: string;
  readonly peerUrls: readonly string[];
  readonly clientUrl: string;
}

/** Each throws unless the command succeeds. */
interface Shells {
  run(host: string, command: string, step: FixStep): Promise<string>;
  /** Repeats the command until it succeeds. */
  until(host: string, command: string): Promise<string>;
}

const EVERYWHERE = /^On (the host of )?(every|each)|^Start the restored members|^Copy the files of every/;
const IN_TURN = /^On one host at a time/;
const REPEATED = { text: "the next four steps", steps: 4 };

/** Pastes each command on the hosts that its step names, with the placeholders filled in. */
export class HostOperator {
  /** as `member add` last printed it */
  initialCluster = "";

  constructor(
    private readonly members: readonly HostMember[],
    private readonly shells: Shells,
  ) {}

  /** @param member the one that the steps are about @param other one that works */
  async follow(steps: readonly FixStep[], member: HostMember, other: HostMember, id = ""): Promise<void> {
    for (let at = 0; at < steps.length; at++) {
      const step = steps[at]!;
      if (step.command !== "") await this.paste(step, member, other, id);
      if (!step.text.includes(REPEATED.text)) continue;
      const repeated = steps.slice(at + 1, (at += REPEATED.steps) + 1);
      for (const joining of this.members.filter((one) => one !== member)) await this.follow(repeated, joining, member);
    }
  }

  private async paste(step: FixStep, member: HostMember, other: HostMember, id: string): Promise<void> {
    const { members, shells } = this;
    const values: Record<string, string> = {
      NAME: member.name,
      PEER_URL: member.peerUrls[0]!,
      CLIENT_URL: member.clientUrl,
      OTHER_CLIENT_URLS: other.clientUrl,
      MEMBER_ID: id,
      INITIAL_CLUSTER: this.initialCluster,
    };
    const command = step.command.replace(/\b[A-Z_]{4,}\b/g, (word) => values[word] ?? word);
    const on = async ({ host }: HostMember): Promise<void> => {
      // The step says to repeat this.
      const output = await (/ member (add|remove) /.test(command)
        ? shells.until(host, command)
        : shells.run(host, command, step));
      this.initialCluster = /ETCD_INITIAL_CLUSTER="(.*)"/.exec(output)?.[1] ?? this.initialCluster;
    };
    const named = members.find(({ name }) => step.text.startsWith(`On the host of ${name},`)) ?? member;
    if (EVERYWHERE.test(step.text)) await Promise.all(members.map(on));
    else if (IN_TURN.test(step.text)) for (const one of members) await on(one);
    else await on(step.text.includes("Run it on another") ? other : named);
  }
}

/** Of the keys that begin with "k". */
export async function keyCount(member: MemberProcess): Promise<number> {
  const request = { key: btoa("k"), range_end: btoa("l"), count_only: true };
  return Number((await member.call<{ count?: string }>("kv/range", request)).count ?? 0);
}

/** Adds the rarer fixes, and the other versions of real etcd. */
export const ALL_FIXES = process.env["FIXES"] === "all";
