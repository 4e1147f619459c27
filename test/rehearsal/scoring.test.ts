/** Plausible but wrong recoveries fail the check that is about their mistake. */
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { readRehearsalSource } from "../../core/recovery/cluster-profile/rehearsal-source/index.ts";
import { TestBackups } from "../../core/recovery/backup/testing/backups.ts";
import { kubeadmNodes } from "../../core/recovery/backup/testing/clusters.ts";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import type { RealEtcdRelease } from "../../core/contract/labs/state.ts";
import type { ClusterProfile, EtcdService, Scenario } from "../../core/contract/rehearsal/state.ts";
import { openCatalog } from "../../core/cli/run-lab.ts";
import { spawnNodeMember } from "../../core/lab/index.ts";
import { Rehearsal } from "../../core/rehearsal/index.ts";
import { withInstalledPrograms } from "../../core/userland/programs.ts";
import { CapturingTerminal } from "../../core/userland/terminal.ts";
import { ownProgram } from "../kube/servers.ts";
import { isBuilt, needsRelease, newestOf } from "../peers/real-etcd/releases.ts";
import { cluster, member, SLOW } from "./lab-harness.ts";
import { applicationSnapshot, KUBEADM_CONFIGS, userSnapshot } from "./user-cluster.ts";

const PKI = "/etc/kubernetes/pki/etcd";
const LONG = { timeout: 600_000 };
const files = new TestBackups();
afterAll(() => files.close());

const kubeadmSnapshot = (): Promise<string> => userSnapshot(files, ["cp-a"], kubeadmNodes(["cp-a"]));
const plainCluster = (names: readonly string[], service: EtcdService): ClusterProfile =>
  cluster({ members: names.map((name) => member(name)), service, controlPlane: null });
const UNIT: EtcdService = { form: "environment", path: "/etc/etcd.env", unit: "etcd", user: "" };

/** @param profile replaces the one that is read from the backup */
async function begin(
  scenario: Scenario,
  snapshot = kubeadmSnapshot(),
  profile?: ClusterProfile,
  realEtcd?: RealEtcdRelease,
) {
  const source = await readRehearsalSource(await files.open(snapshot), profile ? {} : { namespace: "payments" });
  const rehearsal = new Rehearsal({ ...source, profile: profile ?? source.profile }, realEtcd);
  const { signal } = new AbortController();
  const { run } = await rehearsal.prepare(
    scenario,
    {
      catalog: openCatalog(join(files.directory, "labs"), "test"),
      version: "test",
      clock: nodeClock,
      spawnMember: spawnNodeMember,
      etcdProgram: ownProgram("etcd"),
      programs: withInstalledPrograms(),
    },
    signal,
  );
  onTestFinished(() => run.close());
  const etcdctl = `export ETCDCTL_ENDPOINTS=https://m1:2379 ETCDCTL_CACERT=${PKI}/ca.crt ETCDCTL_CERT=${PKI}/server.crt ETCDCTL_KEY=${PKI}/server.key`;
  return {
    run,
    peerUrls: run.lab.hosts.map((host) => host.view().peerUrl),
    async type(script: string): Promise<void> {
      const terminal = new CapturingTerminal();
      expect(await run.solve(`set -e\n${etcdctl}\n${script}`, terminal, signal), terminal.stderr.toString()).toBe(0);
    },
    /** Waits until exactly these checks fail, for these reasons. */
    fails: (expected: Record<string, string>) =>
      expect
        .poll(
          async () =>
            Object.fromEntries((await run.check()).flatMap(({ id, passed, reason }) => (passed ? [] : [[id, reason]]))),
          { timeout: 120_000, interval: 500 },
        )
        .toEqual(Object.fromEntries(Object.entries(expected).map(([id, text]) => [id, expect.stringContaining(text)]))),
  };
}

it("the runbook has the procedure for a namespace that the lab cannot rehearse, and the reason", async () => {
  const rehearsal = new Rehearsal(await readRehearsalSource(await files.open(files.fixture("encrypted"))));
  expect(rehearsal.whyNot("deleted-namespace")).toContain("without the encryption configuration");
  const runbook = rehearsal.runbook("test", 0);
  expect(runbook).toMatch(/## Deleted namespace.*backup extract/s);
  expect(runbook).toMatch(/cannot rehearse a deleted namespace, because .* without the encryption configuration/);
  // A result can be stored from a run with the keys.
  const passed = { mode: "auto", passed: true, points: 100, seconds: 1, finishedAt: "2026-03-15T12:00:00Z" } as const;
  const result = { ...passed, scenario: "deleted-namespace", steps: [], checks: [] } as const;
  expect(rehearsal.runbook("test", 0, [result])).not.toContain("cannot rehearse a deleted namespace");
});

it("a rebuild with new keys and without a bump, which keeps the old Node", LONG, async () => {
  const snapshot = userSnapshot(files, ["cp-a"], [...kubeadmNodes(["cp-a"]), ...KUBEADM_CONFIGS]);
  const { type, fails, peerUrls } = await begin("lost-hosts", snapshot);
  await type(`unset ETCDCTL_ENDPOINTS ETCDCTL_CACERT ETCDCTL_CERT ETCDCTL_KEY
    echo "$(getent hosts m1 | cut -d ' ' -f 1) control-plane.lab" >> /etc/hosts
    etcdutl snapshot restore snapshot.db --data-dir /var/lib/etcd --name m1 \\
      --initial-cluster m1=${peerUrls[0]!} --initial-advertise-peer-urls ${peerUrls[0]!}
    for phase in 'certs all' 'kubeconfig all' 'etcd local' 'control-plane all' kubelet-start; do
      kubeadm init phase $phase --config lab-kubeadm.yaml
    done`);
  await fails({
    revision: "must be above",
    "old-client": "x509",
    "account-key": "would refuse every old token",
    "old-nodes": '"cp-a" still exists',
  });
});

it("a restore under a running API server, without a bump and without restarts", LONG, async () => {
  const {
    type,
    fails,
    peerUrls: [peerUrl],
  } = await begin("total-loss");
  await fails({
    "same-data": "and the backup at",
    restored: "still runs on its original data",
    data: "etcd has 0 of the backup's",
    revision: "must be above",
    restarts: "no member runs on restored data",
  });
  await type(`
    etcdutl snapshot restore /root/snapshot.db --data-dir /var/lib/restored --name cp-a --initial-cluster cp-a=${peerUrl} --initial-advertise-peer-urls ${peerUrl}
    sed -i 's#path: "\\?/var/lib/etcd"\\?$#path: /var/lib/restored#' /etc/kubernetes/manifests/etcd.yaml`);
  await fails({
    restored: "API server on m1 was running",
    revision: "must be above",
    restarts: "since before the restore",
  });
});

it("a namespace that is incomplete or altered, and changes to other data", LONG, async () => {
  const { type, fails } = await begin("deleted-namespace");
  await fails({ objects: "the namespace payments does not exist" });
  await type("quorum-lab backup extract snapshot.db -n payments --no-secrets | kubectl apply -f -");
  await fails({ objects: 'such as the Secret "db-password"' });
  await type("quorum-lab backup extract snapshot.db -n payments | kubectl apply -f -; etcdctl put /test 1");
  await fails({});
  await type("kubectl -n payments scale deployment web --replicas=9; kubectl label namespace shop a=b");
  await fails({ objects: ".spec.replicas", data: '"/registry/namespaces/shop" was changed' });
  await type("etcdctl del /registry/namespaces/shop; etcdctl del --prefix /quorum-lab/");
  await fails({ objects: ".spec.replicas", data: "of the backup's", "newer-write": "written-after-the-backup" });
  // A path names a file of the host, never one of this computer.
  await type(
    `! quorum-lab backup extract ${files.fixture("plain")} -n shop 2> /tmp/said; grep -q 'no such file' /tmp/said`,
  );
});

it("members that were restored differently, in a static pod without Kubernetes", LONG, async () => {
  const profile = {
    ...plainCluster(["a", "b", "c"], { form: "manifest", path: "/etc/kubelet.d/store.manifest" }),
    // With it, the member with other data would not start.
    flags: { "feature-gates": "InitialCorruptCheck=false" },
  };
  const { run, type, fails, peerUrls } = await begin("total-loss", applicationSnapshot(files), profile);
  const initial = profile.members.map(({ name }, at) => `${name}=${peerUrls[at]}`).join();
  const manifest = "/etc/kubernetes/manifests/store.manifest";
  const restore = (...flags: string[]): Promise<void> =>
    type(`
      for h in m1 m2 m3; do ssh $h 'mv ${manifest} /root/'; done
      for h in m1 m2 m3; do ssh $h 'while pgrep -x etcd; do sleep 0.1; done; rm -r /var/lib/etcd'; done
      ${flags.map((more, at) => `ssh m${at + 1} etcdutl snapshot restore --data-dir /var/lib/etcd --name ${"abc"[at]} --initial-cluster ${initial} --initial-advertise-peer-urls ${peerUrls[at]} ${more}`).join("\n")}
      for h in m1 m2 m3; do ssh $h 'mv /root/store.manifest ${manifest}'; done`);
  await type("scp snapshot.db m2:/root/; scp snapshot.db m3:/root/");
  copyFileSync(await applicationSnapshot(files, "other"), run.lab.machine("m3").files.real("/root/other.db"));
  const bumped = "snapshot.db --bump-revision 1000000000 --mark-compacted";
  await restore(bumped, bumped, "snapshot.db");
  await fails({
    "same-data": "the revisions differ: 1000000004 on m1 and m2; 4 on m3",
    revision: "on m3 is at revision 4",
  });
  await restore(bumped, bumped, bumped.replace("snapshot.db", "other.db"));
  await fails({ "same-data": "the data differs" });
});

it("a replaced member that would not come back, a lost quorum and a second cluster", LONG, async () => {
  const snapshot = applicationSnapshot(files);
  const { run, type, fails, peerUrls } = await begin("replace-member", snapshot, plainCluster(["a", "b", "c"], UNIT));
  const down = { "one-cluster": "m3", "member-list": "m3", "same-data": "m3", healthy: "m3" };
  await fails({ ...down, "next-start": "not running on m3" });
  await type(`
    etcdctl member remove $(etcdctl member list | grep ', c,' | cut -d, -f1)
    until etcdctl member add c --peer-urls ${peerUrls[2]}; do sleep 0.5; done
    ssh m3 'systemctl disable --now etcd; mv /var/lib/etcd /var/lib/old; sed -i s/STATE=new/STATE=existing/ /etc/etcd.env; systemctl start etcd'`);
  await fails({ "next-start": "does not start at boot" });
  await type("ssh m3 'systemctl enable etcd; echo ETCD_DATA_DIR=/var/lib/old >> /etc/etcd.env'");
  await fails({ "next-start": "another --data-dir" });
  await type("ssh m3 'sed -i /old/d /etc/etcd.env; systemctl restart etcd'");
  await fails({});
  await type("ssh m2 systemctl stop etcd; ssh m3 systemctl stop etcd");
  await expect.poll(() => run.inspector.dangers(), SLOW).not.toEqual([]);
  await type(`
    ssh m2 systemctl start etcd
    ssh m3 'rm -r /var/lib/etcd; sed -i s/=existing/=new/ /etc/etcd.env; echo ETCD_INITIAL_CLUSTER=c=${peerUrls[2]} >> /etc/etcd.env; systemctl start etcd'`);
  await fails({
    quorum: "the quorum is lost",
    "one-cluster": "more than one",
    "member-list": "lists differ",
    "same-data": "revisions differ",
  });
});

const release = newestOf("3.7");
it.skipIf(!isBuilt(release))(
  `a NOSPACE alarm that is only disarmed, on real etcd with a leased key (${needsRelease(release)})`,
  LONG,
  async () => {
    const real = { directory: release.directory, version: release.version, hosts: [] };
    const { run, type, fails } = await begin("nospace", applicationSnapshot(files), plainCluster(["a"], UNIT), real);
    await fails({ alarm: "NOSPACE", room: "above 90% of its quota", write: "rejects writes" });
    await type(`
      etcdctl put a b 2>&1 | grep 'database space exceeded'
      etcdctl compact --physical $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
      etcdctl alarm disarm`);
    expect(await run.check()).toContainEqual(expect.objectContaining({ id: "room", passed: false }));
    await type("etcdctl defrag; etcdctl alarm disarm");
    await fails({});
    expect(await run.finish()).toMatchObject({ passed: true, points: 100 });
  },
);

it("certificates that are renewed only in part, or without restarts", LONG, async () => {
  const { run, type, fails } = await begin("expired-certificates");
  await type("etcdctl get a --command-timeout 1s 2>&1 | grep -i 'expired\\|deadline'");
  const reasons = async (): Promise<Record<string, string>> =>
    Object.fromEntries((await run.check()).map(({ id, reason }) => [id, reason]));
  await type("kubeadm certs renew apiserver");
  expect((await reasons()).certificates).toContain("admin.conf, apiserver-etcd-client, apiserver-kubelet-client");
  await type("kubeadm certs renew all");
  await type("crictl stop $(crictl ps -q --name kube-apiserver)");
  await fails({ restarts: "kube-controller-manager on m1 has been running since before" });
  await type(`
    mv /etc/kubernetes/manifests/kube-*.yaml /tmp/
    while pgrep '^kube-'; do sleep 0.1; done
    mv /tmp/*.yaml /etc/kubernetes/manifests/`);
  await fails({});
});
