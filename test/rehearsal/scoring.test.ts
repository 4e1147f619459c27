/** Plausible but wrong recoveries fail the check that is about their mistake. */
import { join } from "node:path";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { readRehearsalSource } from "../../core/backup/rehearsal/index.ts";
import { TestBackups } from "../../core/backup/testing/backups.ts";
import { kubeadmNodes } from "../../core/backup/testing/clusters.ts";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import type { Scenario } from "../../core/contract/rehearsal.ts";
import { openCatalogue } from "../../core/cli/run-lab.ts";
import { spawnNodeMember } from "../../core/lab/index.ts";
import { Rehearsal } from "../../core/rehearsal/index.ts";
import { withInstalledPrograms } from "../../core/userland/programs.ts";
import { CapturingTerminal } from "../../core/userland/terminal.ts";
import { ownProgram } from "../kube/servers.ts";
import { userSnapshot } from "./user-cluster.ts";

const LONG = { timeout: 600_000 };
const files = new TestBackups();
afterAll(() => files.close());

async function begin(scenario: Scenario) {
  const backup = await files.open(userSnapshot(files, ["cp-a"], kubeadmNodes(["cp-a"])));
  const rehearsal = new Rehearsal(await readRehearsalSource(backup, { namespace: "payments" }));
  const { signal } = new AbortController();
  const { run } = await rehearsal.prepare(
    scenario,
    {
      catalogue: openCatalogue(join(files.directory, "labs"), "test"),
      version: "test",
      clock: nodeClock,
      spawnMember: spawnNodeMember,
      etcdProgram: ownProgram("etcd"),
      programs: withInstalledPrograms(),
    },
    signal,
  );
  onTestFinished(() => run.close());
  const pki = "/etc/kubernetes/pki/etcd";
  const etcdctl = `export ETCDCTL_CACERT=${pki}/ca.crt ETCDCTL_CERT=${pki}/server.crt ETCDCTL_KEY=${pki}/server.key`;
  return {
    peerUrl: run.lab.hosts[0]!.view().peerUrl,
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
  expect(rehearsal.runbook("test", 0)).toMatch(
    /without the encryption configuration.*## Deleted namespace.*backup extract/s,
  );
});

it("a restore under a running API server, without a bump and without restarts", LONG, async () => {
  const { type, fails, peerUrl } = await begin("total-loss");
  await fails({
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
