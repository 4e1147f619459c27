/**
 * Follows the steps for kubeadm and systemd on test hosts, with real etcd, in shells that export ETCDCTL_ENDPOINTS.
 * The kubelet, crictl and systemctl are stand-ins. `FIXES=all` adds the other procedures.
 */
import { existsSync, readFileSync } from "node:fs";
import { describe, expect, it, vi } from "vitest";
import type { FixStep } from "../../core/contract/diagnosis.ts";
import { diagnose } from "../../core/diagnosis/index.ts";
import { proceduresFor, restoreSteps, type Situation } from "../../core/procedures/index.ts";
import { leaveToNightly } from "../nightly.ts";
import { MANIFESTS } from "../rehearsal/runbook-harness/host-files.ts";
import { kubeadmPods, type Layout, plainUnits, type TestMember } from "../rehearsal/runbook-harness/layouts.ts";
import { PATIENCE, TestCluster } from "../rehearsal/runbook-harness/test-cluster.ts";
import { hasNamespaces, HOME, needsNamespaces } from "../rehearsal/runbook-harness/test-hosts.ts";
import { ALL_FIXES } from "./follow-fix.ts";

type Tested = "kubeadm" | "systemd";

const LAYOUTS: Readonly<Record<Tested, Layout>> = { kubeadm: kubeadmPods, systemd: plainUnits };
const EVERYWHERE = /^On (the host of )?every|^Start the restored members|^Copy the files of every/;

class Operator {
  private initialCluster = "";

  constructor(
    readonly platform: Tested,
    readonly cluster: TestCluster,
    readonly members = cluster.layout.members,
  ) {}

  /** @param member the one that the steps are about @param other one that works */
  async follow(steps: readonly FixStep[], member: TestMember, other: TestMember, id = ""): Promise<void> {
    for (const { text, command } of steps.filter((step) => step.command !== "")) {
      const values: Record<string, string> = {
        NAME: member.name,
        PEER_URL: member.peerUrls[0]!,
        CLIENT_URL: member.clientUrl,
        OTHER_CLIENT_URLS: other.clientUrl,
        MEMBER_ID: id,
        INITIAL_CLUSTER: this.initialCluster,
      };
      const filled = command.replace(/\b[A-Z_]{4,}\b/g, (word) => values[word] ?? word);
      const named = this.members.find(({ name }) => text.startsWith(`On the host of ${name},`)) ?? member;
      const one = text.includes("Run it on another") ? other : named;
      for (const { host } of EVERYWHERE.test(text) ? this.members : [one]) {
        // The step says to repeat this.
        const output = await (filled.includes(" member ")
          ? this.cluster.until(host, filled)
          : this.cluster.hosts.run(host, filled));
        this.initialCluster = /ETCD_INITIAL_CLUSTER="(.*)"/.exec(output)?.[1] ?? this.initialCluster;
      }
      if (command === "systemctl cat etcd") this.editUnit(member, text);
    }
  }

  /** With systemd, the steps leave the settings to the operator. */
  private editUnit({ host }: TestMember, text: string): void {
    const { hosts, layout } = this.cluster;
    const unit = hosts.read(host, layout.settingsFile).replace(" --force-new-cluster", "");
    const edited = text.includes("=existing")
      ? unit.replace("state=new", "state=existing").replace(/(?<=--initial-cluster=)\S+/, this.initialCluster)
      : unit.replace("ExecStart=etcd", text.startsWith("Give") ? "$& --force-new-cluster" : "$&");
    hosts.write(host, layout.settingsFile, edited);
  }

  async expectWhole(): Promise<void> {
    for (const [index, { host }] of this.members.entries()) {
      expect(await this.cluster.value(index, "before")).toBe("backup");
      expect(this.cluster.hosts.read(host, this.cluster.layout.settingsFile)).not.toContain("force-new");
      if (this.platform === "kubeadm") await this.cluster.until(host, "pgrep -x kube-apiserver");
    }
    expect(await this.cluster.memberList(0)).toHaveLength(3);
  }
}

async function replaceDamagedMember(operator: Operator): Promise<void> {
  const { cluster, platform, members } = operator;
  const [first, , broken] = members as [TestMember, TestMember, TestMember];
  const id = (await cluster.etcdctl(0, `member list | grep ', ${broken.name},'`)).split(",")[0]!;
  await cluster.corrupt(2);
  const log = cluster.hosts.path(broken.host, `/var/log/${platform === "kubeadm" ? "pod-" : ""}etcd.log`);
  const fix = await vi.waitFor(async () => {
    const [cause] = (await diagnose([{ name: "log", text: readFileSync(log, "utf8") }], { platform })).causes;
    expect(cause?.id).toBe("database-corrupt");
    return cause!.fix.filter(({ when = "" }) => !when.startsWith("Without"));
  }, PATIENCE);
  if (platform === "kubeadm") {
    const stopped = fix.findIndex(({ command }) => command.includes("pgrep -x etcd")) + 1;
    await operator.follow(fix.slice(0, stopped), broken, first, id);
    expect(await cluster.hosts.run(broken.host, `ls ${MANIFESTS}; ! pgrep '^(etcd|kube-apiserver)$'`)).toBe("");
    fix.splice(0, stopped);
  }
  await operator.follow(fix, broken, first, id);
  expect(cluster.hosts.read(broken.host, cluster.layout.settingsFile).match(/--initial-cluster-state=\w+/g)).toEqual([
    "--initial-cluster-state=existing",
  ]);
}

function situationOf({ platform, members }: Operator): Situation {
  const [first, ...others] = members.map(({ name, peerUrls, clientUrl, dataDir }) => ({
    name,
    peerUrls,
    clientUrls: [clientUrl],
    dataDirectory: dataDir,
  }));
  return { ...first, others, platform };
}

async function restoreBackup(operator: Operator): Promise<void> {
  const { cluster, members } = operator;
  const backup = readFileSync(await cluster.backUp("backup.db"));
  await cluster.etcdctl(0, "put before overwritten");
  for (const { host } of members) cluster.hosts.write(host, `${HOME}/backup.db`, backup);
  // The hosts have no quorum-lab.
  await operator.follow(restoreSteps(situationOf(operator)).slice(1), members[0]!, members[1]!);
}

async function recoverQuorum(operator: Operator): Promise<void> {
  const [survivor, ...others] = operator.members as [TestMember, ...TestMember[]];
  for (const index of [1, 2]) await operator.cluster.corrupt(index);
  const situation = situationOf(operator);
  const steps = proceduresFor(situation).lostQuorum(situation);
  const join = steps.findIndex(({ text }) => text.includes("the next five steps")) + 1;
  await operator.follow(steps.slice(0, join), survivor, survivor);
  for (const other of others) await operator.follow(steps.slice(join, join + 5), other, survivor);
  await operator.follow(steps.slice(join + 5), survivor, survivor);
}

const RUNS = [
  { platform: "kubeadm", procedure: replaceDamagedMember, isRare: false },
  { platform: "kubeadm", procedure: restoreBackup, isRare: true },
  { platform: "kubeadm", procedure: recoverQuorum, isRare: true },
  { platform: "systemd", procedure: replaceDamagedMember, isRare: true },
  { platform: "systemd", procedure: restoreBackup, isRare: false },
  { platform: "systemd", procedure: recoverQuorum, isRare: true },
] as const;

if (!ALL_FIXES) leaveToNightly("fixes", "the other procedures of kubeadm and systemd");

describe.runIf(hasNamespaces && existsSync(kubeadmPods.etcd))(
  `the steps work (${needsNamespaces}, and etcd 3.6)`,
  () => {
    for (const { platform, procedure } of RUNS.filter(({ isRare }) => ALL_FIXES || !isRare))
      it(`${platform}: ${procedure.name}`, { timeout: 600_000 }, async () => {
        const cluster = new TestCluster(LAYOUTS[platform]);
        try {
          await cluster.start();
          const operator = new Operator(platform, cluster);
          for (const { host } of operator.members)
            await cluster.hosts.run(host, "export ETCDCTL_ENDPOINTS=127.0.0.1:1");
          await procedure(operator);
          await operator.expectWhole();
        } finally {
          await cluster.hosts.close();
        }
      });
  },
);
