/** A cluster of real etcd whose logs are diagnosed, and on which the printed commands are run. */
import { expect, vi } from "vitest";
import type { Cause, FixStep } from "../../core/contract/diagnosis/report.ts";
import { diagnose } from "../../core/recovery/diagnosis/index.ts";
import type { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import type { MemberProcess } from "../peers/harness/member-process.ts";
import { inBash } from "./follow-fix.ts";
import { type RealVersion, startCluster } from "./real-members.ts";

type Values = Readonly<Record<string, string>>;

/** A busy computer really has these. */
const LOAD = ["slow-disk", "leader-overloaded", "clock-drift"];

export class LogScenario {
  /** the last member, which the tests break */
  readonly member: MemberProcess;
  readonly first: MemberProcess;

  private constructor(
    readonly cluster: ClusterProcesses,
    readonly flags: string[],
  ) {
    this.member = cluster.members.at(-1)!;
    this.first = cluster.members[0]!;
  }

  /** The cluster has one key, and each release logs in its default format. */
  static async run(version: RealVersion, size: number, test: (scenario: LogScenario) => Promise<void>): Promise<void> {
    const flags = version.minor === "3.4" ? ["--logger=capnslog"] : [];
    const scenario = new LogScenario(await startCluster(version, size, flags), flags);
    try {
      await scenario.member.puts([["k", "v"]]);
      await test(scenario);
    } finally {
      await scenario.cluster.end();
    }
  }

  async restart(...flags: string[]): Promise<void> {
    await this.member.stop();
    await this.member.start(this.cluster.initialCluster, "new", [...this.flags, ...flags]);
  }

  /** Waits until the log of all the member's runs has this cause and no other. */
  async cause(id: string, member = this.member): Promise<Cause> {
    return (await this.causes([id], member))[0]!;
  }

  /** The member serves its key again, and its log shows that the problem is over. */
  async recovered(member = this.member): Promise<void> {
    await member.healthy();
    expect(await member.ctl("get", "k")).toBe("k\nv\n");
    await this.causes([], member);
  }

  causes(ids: readonly string[], member = this.member): Promise<Cause[]> {
    const check = async (): Promise<Cause[]> => {
      const report = await diagnose([{ name: "log", text: member.output }]);
      const causes = report.causes.filter(({ id }) => !LOAD.includes(id));
      expect(
        causes.map(({ id }) => id),
        member.output.slice(-2500),
      ).toEqual(ids);
      return causes;
    };
    return vi.waitFor(check, { timeout: 60_000, interval: 250 });
  }

  /** Replaces the placeholders. */
  filled(steps: readonly FixStep[], values: Values = {}): FixStep[] {
    const { member, first, cluster } = this;
    const all: Values = {
      CLIENT_URL: member.clientUrl,
      OTHER_CLIENT_URLS: first.clientUrl,
      ALL_CLIENT_URLS: cluster.endpoints.join(),
      NAME: member.plan.name,
      PEER_URL: member.peerUrl,
      DATA_DIR: member.dataDir,
      ...values,
    };
    return steps.map(({ command, ...step }) => ({
      ...step,
      command: command.replace(/\b[A-Z_]{4,}\b/g, (word) => all[word] ?? word),
    }));
  }

  /** Runs the commands of the steps that have no condition, which must succeed. @returns their output */
  async follow(steps: readonly FixStep[], values?: Values): Promise<string> {
    let output = "";
    for (const { command } of this.filled(steps, values).filter(
      (step) => step.command !== "" && step.when === undefined,
    )) {
      const { code, stdout, stderr } = await inBash(this.cluster, command);
      expect(code, `${command}\n${stdout}${stderr}`).toBe(0);
      output += stdout;
    }
    return output;
  }
}
