/** The runbook outside the lab: its Markdown, pasted into real bash, recovers real etcd for a real API server. */
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { gunzipSync } from "node:zlib";
import { describe, it, type TestContext, vi } from "vitest";
import { FIXTURES, fixtureBytes } from "../../core/backup/testing/backups.ts";
import { type RunbookInput, runbookText } from "../../core/rehearsal/runbook/index.ts";
import { realKubectl, realKubectls } from "../kube/real-kubectl.ts";
import { ourEtcd } from "../peers/harness/programs.ts";
import { run } from "../peers/harness/run.ts";
import { isBuilt, needsRelease, newestOf } from "../peers/real-etcd/releases.ts";
import { members, runbookInput } from "./runbook-harness/inputs.ts";
import { type Block, type PrintedStep, printedSteps, WORKSTATION } from "./runbook-harness/markdown-steps.ts";
import { bootCluster, installCluster, ipv4, ipv6, PKI } from "./runbook-harness/test-cluster.ts";
import { hasNamespaces, HOME, isRoot, needsNamespaces, type TestHosts } from "./runbook-harness/test-hosts.ts";

const apiserver = process.env["PEER_KUBE_APISERVER"];
const PATIENCE = { timeout: 120_000, interval: 300 };
const LIMIT_MS = 600_000;

interface KubeObject {
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string; readonly uid: string };
  readonly data?: unknown;
}

/** A cluster on test hosts, and an administrator with its runbook. */
class Recovery {
  readonly hosts: TestHosts;
  private readonly runbook: string;

  constructor(
    private readonly input: RunbookInput,
    private readonly context: TestContext,
  ) {
    this.runbook = runbookText(input);
    this.hosts = installCluster(input.profile);
    context.onTestFinished(() => this.hosts.close());
  }

  /** Starts a cluster that has only the key "before". */
  async start(): Promise<void> {
    const { profile } = this.input;
    const programs =
      profile.controlPlane === null
        ? {}
        : {
            "kube-apiserver": apiserver!,
            kubectl: (await run("bash", ["-c", 'command -v "$0"', realKubectl.program])).stdout.trim(),
            "quorum-lab": join(dirname(await ourEtcd()), "quorum-lab"),
          };
    await this.hosts.start(newestOf(profile.etcdVersion).folder, programs);
    await bootCluster(this.hosts, profile);
    await this.etcdctl(0, "put before 1");
  }

  /** Tries until the member answers. */
  etcdctl(index: number, args: string): Promise<string> {
    const { host, clientUrl, tls } = this.input.profile.members[index]!;
    const files = tls === null ? "" : `--cacert ${PKI}/ca.crt --cert ${PKI}/host.crt --key ${PKI}/host.key`;
    return vi.waitFor(() => this.hosts.run(host, `etcdctl --endpoints '${clientUrl}' ${files} ${args}`), PATIENCE);
  }

  steps(scenario: string): PrintedStep[] {
    const steps = printedSteps(this.runbook, scenario);
    this.context.expect(steps).not.toEqual([]);
    return steps;
  }

  async paste(blocks: readonly Block[]): Promise<void> {
    for (const { host, commands } of blocks) this.context.expect(await this.hosts.run(host, commands)).toMatch(/OK\n$/);
  }

  async verify({ verify }: PrintedStep): Promise<void> {
    for (const { host, commands } of verify) await vi.waitFor(() => this.hosts.run(host, commands), PATIENCE);
  }

  async follow(steps: readonly PrintedStep[]): Promise<void> {
    for (const step of steps) {
      await this.paste(step.actions);
      await this.verify(step);
    }
  }

  /** The second member keeps its data, and the third loses it. The kubelet restarts pods, so their data is damaged. */
  async loseQuorum(): Promise<void> {
    const { service, members: all } = this.input.profile;
    const isPod = service.form === "manifest";
    const pid = `pid=$(cat /var/run/${isPod ? "pod-etcd" : service.unit}.pid)`;
    for (const [index, { host, dataDir, walDir }] of [...all.entries()].slice(1)) {
      const lose = `rm -r '${dataDir}/member' ${walDir && `'${walDir}'`}`;
      const damage = isPod ? `seq 10000 > '${dataDir}/member/snap/db'` : "true";
      await this.hosts.run(host, `${pid} && kill -STOP $pid && ${index === 2 ? lose : damage} && kill -KILL $pid`);
    }
    await this.etcdctl(0, "endpoint status | grep 'no leader'");
  }

  /** The members are those of the profile, all vote, and none will force a new cluster at its next start. */
  async expectMembers(): Promise<void> {
    const { expect } = this.context;
    const { members: expected, service } = this.input.profile;
    const list = JSON.parse(await this.etcdctl(2, "member list -w json")) as {
      members: { name: string; peerURLs: string[]; isLearner?: boolean }[];
    };
    expect(list.members.map(({ name, peerURLs, isLearner }) => [name, peerURLs.sort(), isLearner]).sort()).toEqual(
      expected.map(({ name, peerUrls }) => [name, peerUrls.toSorted(), undefined]).sort(),
    );
    expect(readFileSync(this.hosts.path(expected[0]!.host, service.path), "utf8")).not.toMatch(/force.new/i);
  }

  /** The API server serves what the API server of the backup's cluster served. */
  async expectObjects(): Promise<void> {
    const itemsOf = (json: string): unknown[] =>
      (JSON.parse(json) as { items: KubeObject[] }).items
        .filter(({ kind, metadata }) => metadata.namespace === "shop" && /^(ConfigMap|Secret|Deployment)$/.test(kind))
        .map(({ kind, metadata, data }) => [`${kind}/${metadata.name}`, metadata.uid, data])
        .sort();
    const expected = itemsOf(gunzipSync(readFileSync(join(FIXTURES, "truth-plain.json.gz"))).toString());
    this.context.expect(expected.length).toBeGreaterThan(3);
    const served = await this.hosts.run(WORKSTATION, "kubectl get configmaps,secrets,deployments -n shop -o json");
    this.context.expect(itemsOf(served)).toEqual(expected);
  }

  async expectRestored(): Promise<void> {
    for (const index of [0, 1, 2]) {
      const { header, kvs } = JSON.parse(await this.etcdctl(index, "get before -w json")) as {
        header: { revision: number };
        kvs?: unknown;
      };
      this.context.expect([header.revision > 1e9, kvs]).toEqual([true, undefined]);
    }
    await this.expectMembers();
  }

  async recoverKubernetes(): Promise<void> {
    await this.follow(this.steps("Total loss"));
    await this.expectRestored();
    await this.expectObjects();
    await this.hosts.run(WORKSTATION, "kubectl create configmap newer --from-literal=than=backup");
    // A linearizable read, so the survivor has that write.
    await this.etcdctl(0, "get before");
    await this.loseQuorum();
    await this.follow(this.steps("Lost quorum"));
    await this.expectMembers();
    await this.expectObjects();
    this.context
      .expect(await this.hosts.run(WORKSTATION, "kubectl get configmap newer -o yaml"))
      .toContain("than: backup");
  }
}

const hasKubernetes = apiserver !== undefined && realKubectls.length > 0;
const needs = (minor: string, kubernetes: boolean): string =>
  `${needsNamespaces}; ${needsRelease(newestOf(minor))}${kubernetes ? "; PEER_KUBE_APISERVER and kubectl" : ""}`;
const canRun = (minor: string): boolean => hasNamespaces && isBuilt(newestOf(minor));

describe.concurrent("the runbook's commands", () => {
  it.runIf(canRun("3.6") && hasKubernetes)(
    `recover a kubeadm cluster in all three scenarios (${needs("3.6", true)})`,
    async (context) => {
      const name = "-last night: it's.db.gz";
      const recovery = new Recovery(runbookInput({}, { name, containers: ["gzip"] }), context);
      recovery.hosts.write(WORKSTATION, `${HOME}/${name}`, readFileSync(join(FIXTURES, "plain.db.gz")));
      await recovery.start();
      await recovery.recoverKubernetes();
      const steps = recovery.steps("Deleted namespace");
      await recovery.follow(steps.slice(0, 1));
      // The review: an API server older than the fixture's rejects this value.
      await recovery.hosts.run(WORKSTATION, "sed -i /trafficDistribution:/d etcd-recovery/namespace.yaml");
      await recovery.follow(steps.slice(1));
      context
        .expect(await recovery.hosts.run(WORKSTATION, "kubectl get secrets -n legacy -o name"))
        .toContain("db-password");
    },
    LIMIT_MS,
  );

  it.runIf(canRun("3.7") && hasKubernetes)(
    `recover systemd units with flags, IPv6, two peer URLs and a WAL directory from a data directory (${needs("3.7", true)})`,
    async (context) => {
      const input = runbookInput(
        {
          distribution: "systemd",
          etcdVersion: "3.7",
          members: members((index) => ({
            host: ipv6(index),
            peerUrls: [`https://[${ipv6(index)}]:2380`, `https://${ipv4(index)}:2380`],
            clientUrl: `https://[${ipv6(index)}]:2379`,
            dataDir: "/var/lib/etcd data",
            walDir: "/var/fast disk/wal",
          })),
          service: {
            form: "flags",
            path: "/etc/systemd/system/etcd.service",
            unit: "etcd",
            user: isRoot ? "etcd" : "",
          },
          controlPlane: { form: "units", hosts: [0, 1, 2].map(ipv6), prefix: "/registry" },
        },
        { name: "copy", kind: "data-directory", entry: "member/snap/db" },
        { hasDigest: false },
      );
      const recovery = new Recovery(input, context);
      recovery.hosts.write(WORKSTATION, `${HOME}/copy/member/snap/db`, fixtureBytes("plain").subarray(0, -32));
      await recovery.start();
      await recovery.recoverKubernetes();
    },
    LIMIT_MS,
  );

  it.runIf(canRun("3.5"))(
    `back out of a restore, clear NOSPACE, and edit an environment file (${needs("3.5", false)})`,
    async (context) => {
      const { expect } = context;
      const input = runbookInput(
        {
          distribution: "systemd",
          etcdVersion: "3.5",
          members: members((index) => ({
            peerUrls: [`http://${ipv4(index)}:2380`],
            clientUrl: `http://${ipv4(index)}:2379`,
            walDir: "/var/wal/etcd",
            tls: null,
          })),
          service: { form: "environment", path: "/etc/default/etcd", unit: "etcd", user: "" },
          flags: { "quota-backend-bytes": "1000000" },
          controlPlane: null,
        },
        { name: "backup.tgz", containers: ["gzip", "tar"], entry: "backups/etcd.db" },
        { alarms: ["NOSPACE"] },
      );
      const recovery = new Recovery(input, context);
      const { hosts } = recovery;
      await recovery.start();
      await recovery.etcdctl(0, "del before");
      await recovery.etcdctl(0, "put saved 1");
      const put = "etcdctl --endpoints 10.20.0.1:2379 put large < <(printf %0300000d 0) 2>&1 | grep 'space exceeded'";
      await vi.waitFor(() => hosts.run("cp1", put), PATIENCE);
      expect(await recovery.etcdctl(0, "alarm list")).toContain("NOSPACE");
      await recovery.etcdctl(0, "snapshot save etcd.db");
      hosts.write(WORKSTATION, `${HOME}/backups/etcd.db`, readFileSync(hosts.path("cp1", `${HOME}/etcd.db`)));
      await hosts.run(WORKSTATION, "tar -czf backup.tgz ./backups");
      const identity = async (index: number): Promise<string[]> =>
        (await recovery.etcdctl(index, "get saved -w fields")).match(/"(ClusterID|MemberID|Value)" : .*/g)!;
      const identities = (): Promise<string[][]> => Promise.all([0, 1, 2].map(identity));
      const before = await identities();

      const steps = recovery.steps("Total loss");
      const at = (title: string): number => steps.findIndex((step) => step.title === title);
      const done = steps.slice(0, at("Start every member") + 1);
      await recovery.follow(done);
      expect(await identities()).not.toEqual(before);
      // Pasted again by mistake, these leave a running member alone.
      for (const title of ["Move the old data aside", "Restore every member"])
        for (const { host, commands } of steps[at(title)]!.actions)
          expect((await hosts.paste(host, commands)).status).not.toBe(0);
      for (const { backOut } of done.toReversed()) await recovery.paste([...backOut, ...backOut]);
      expect(await identities()).toEqual(before);

      await recovery.follow(steps);
      await recovery.expectRestored();
      await recovery.etcdctl(0, "put newer 2");
      await recovery.loseQuorum();
      await recovery.follow(recovery.steps("Lost quorum"));
      await recovery.expectMembers();
      for (const index of [0, 1, 2]) expect(await recovery.etcdctl(index, "get newer t")).toBe("newer\n2\nsaved\n1\n");
    },
    LIMIT_MS,
  );
});
