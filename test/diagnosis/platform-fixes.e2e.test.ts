/**
 * Follows the steps for kubeadm and systemd on test hosts, with real etcd, in shells that export ETCDCTL_ENDPOINTS.
 * The kubelet, crictl and systemctl are stand-ins. `FIXES=all` adds the other procedures.
 */
import { existsSync, readFileSync } from "node:fs";
import { describe, expect, it, vi } from "vitest";
import { diagnose } from "../../core/recovery/diagnosis/index.ts";
import { proceduresFor, restoreSteps, type Situation } from "../../core/recovery/procedures/index.ts";
import { leaveToNightly } from "../nightly.ts";
import { MANIFESTS } from "../rehearsal/runbook-harness/host-files.ts";
import { kubeadmPods, type Layout, plainUnits, type TestMember } from "../rehearsal/runbook-harness/layouts.ts";
import { PATIENCE, TestCluster } from "../rehearsal/runbook-harness/test-cluster.ts";
import { hasNamespaces, HOME, needsNamespaces } from "../rehearsal/runbook-harness/test-hosts.ts";
import { ALL_FIXES, HostOperator } from "./follow-fix.ts";

type Tested = "kubeadm" | "systemd";

const LAYOUTS: Readonly<Record<Tested, Layout>> = { kubeadm: kubeadmPods, systemd: plainUnits };
/** The stand-in kubelet creates it if etcd is stopped beside a running API server, which blocks a real kubelet. */
const BLOCKED = "/var/run/kubelet-blocked";

class Operator {
  private readonly pasting: HostOperator;

  constructor(
    readonly platform: Tested,
    readonly cluster: TestCluster,
    readonly members = cluster.layout.members,
  ) {
    this.pasting = new HostOperator(members, {
      until: (host, command) => cluster.until(host, command),
      run: async (host, command, { text }) => {
        // The stand-in for the API server answers no request. test/real-hosts runs this step.
        if (command.includes("/readyz")) return "";
        if (command === "systemctl cat etcd") this.editUnit(host, text);
        // It needs a quorum, which an election on a busy computer interrupts.
        return command.includes(" member list") ? cluster.until(host, command) : cluster.hosts.run(host, command);
      },
    });
  }

  follow(...args: Parameters<HostOperator["follow"]>): Promise<void> {
    return this.pasting.follow(...args);
  }

  /** The incident itself stops etcd beside its API server, which does not count against the fix. */
  async corrupt(index: number): Promise<void> {
    await this.cluster.corrupt(index);
    await this.cluster.hosts.run(this.members[index]!.host, `rm -f ${BLOCKED}`);
  }

  /** With systemd, the steps leave the settings to the operator. */
  private editUnit(host: string, text: string): void {
    const { hosts, layout } = this.cluster;
    const unit = hosts.read(host, layout.settingsFile).replace(" --force-new-cluster", "");
    const edited = text.includes("=existing")
      ? unit.replace("state=new", "state=existing").replace(/(?<=--initial-cluster=)\S+/, this.pasting.initialCluster)
      : unit.replace("ExecStart=etcd", text.startsWith("Give") ? "$& --force-new-cluster" : "$&");
    hosts.write(host, layout.settingsFile, edited);
  }

  async expectWhole(): Promise<void> {
    for (const [index, { host }] of this.members.entries()) {
      expect(await this.cluster.value(index, "before")).toBe("backup");
      expect(this.cluster.hosts.read(host, this.cluster.layout.settingsFile)).not.toContain("force-new");
      if (this.platform === "kubeadm") await this.cluster.until(host, "pgrep -x kube-apiserver");
      expect(existsSync(this.cluster.hosts.path(host, BLOCKED))).toBe(false);
    }
    expect(await this.cluster.memberList(0)).toHaveLength(3);
  }
}

async function replaceDamagedMember(operator: Operator): Promise<void> {
  const { cluster, platform, members } = operator;
  const [first, , broken] = members as [TestMember, TestMember, TestMember];
  const id = (await cluster.etcdctl(0, `member list | grep ', ${broken.name},'`)).split(",")[0]!;
  await operator.corrupt(2);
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
  const survivor = operator.members[0]!;
  for (const index of [1, 2]) await operator.corrupt(index);
  const situation = situationOf(operator);
  await operator.follow(proceduresFor(situation).lostQuorum(situation), survivor, survivor);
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
