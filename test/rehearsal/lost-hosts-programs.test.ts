/** The blocks for lost hosts that depend on a program's release, with the real kubeadm and the real etcdctl 3.5. */
import { createPrivateKey } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { TestBackups } from "../../core/recovery/backup/testing/backups.ts";
import { runbookText } from "../../core/recovery/runbook/markdown/index.ts";
import { run } from "../peers/harness/run.ts";
import { allReleases, isBuilt, needsRelease } from "../peers/real-etcd/releases.ts";
import { runbookInput } from "./runbook-harness/inputs.ts";
import { blockOf, homeWith, HOST, KUBEADM, paste, removeHomes, WORK } from "./runbook-harness/lost-hosts.ts";
import { printedBlocks } from "./runbook-harness/markdown-steps.ts";

const files = new TestBackups();
afterAll(() => {
  removeHomes();
  files.close();
});

describe.each([
  ["PEER_KUBE_APISERVER", dirname(process.env["PEER_KUBE_APISERVER"] ?? "/none/none")],
  ["PEER_KUBERNETES_1_32", process.env["PEER_KUBERNETES_1_32"] ?? "/none"],
])("with the kubeadm of %s", (_, directory) => {
  it.skipIf(!existsSync(join(directory, "kubeadm"))).each([
    ["ECDSA-P256", { namedCurve: "prime256v1" }],
    ["RSA-3072", { modulusLength: 3072 }],
  ])("a replaced key has the cluster's algorithm %s", { timeout: 120_000 }, async (algorithm, details) => {
    const version = (await run(join(directory, "kubeadm"), ["version", "-o", "short"])).stdout.trim();
    const home = homeWith({
      [`${WORK}/files/pki/sa.pub`]: "old",
      [`${WORK}/kubeadm.yaml`]: `apiVersion: kubeadm.k8s.io/v1beta4
certificatesDir: /absent/pki
encryptionAlgorithm: ${algorithm}
kind: ClusterConfiguration
kubernetesVersion: ${version}`,
    });
    const [block] = printedBlocks(runbookText(runbookInput({ kubeadm: KUBEADM })), "Lost hosts", "If a key is lost");
    const before = `PATH=${directory}:$PATH; ssh() { bash -c "$2"; }
      LOST='ca sa etcd-ca front-proxy-ca' NEW_HOSTS='cp4=192.0.2.14 cp5=192.0.2.15'`;
    expect(paste(home, before, block!.commands)).toMatch(/^OK\n/);
    const read = (name: string): string => readFileSync(join(home, WORK, "files/pki", name), "utf8");
    for (const name of ["ca", "sa", "etcd/ca", "front-proxy-ca"])
      expect(createPrivateKey(read(`${name}.key`)).asymmetricKeyDetails, name).toMatchObject(details);
    expect(read("sa.pub")).toMatch(/^-----BEGIN PUBLIC KEY[^]*\nold$/);
  });
});

for (const release of allReleases.filter(({ version }) => version.startsWith("3.5.")))
  it.skipIf(!isBuilt(release))(`a host with only etcdctl restores the backup (${needsRelease(release)})`, async () => {
    const home = homeWith({
      [`${HOST}/host`]: "NAME=cp4 ADDRESS=10.0.0.4 CLUSTER=cp4=https://10.0.0.4:2380 TOKEN=t BUMP=1000",
      [`${HOST}/kubeadm.yaml`]: "kubernetesVersion: v1.36.8\n",
      [`${HOST}/generated`]: "",
      "etc/kubernetes/manifests/etcd.yaml": "- --data-dir=../data\n",
    });
    mkdirSync(join(home, "bin"));
    symlinkSync(release.etcdctl, join(home, "bin/etcdctl"));
    symlinkSync(await files.snapshot([["a", "1"]]), join(home, HOST, "snapshot.db"));
    const runbook = runbookText(runbookInput({ kubeadm: KUBEADM, etcdVersion: release.version }));
    const before = `PATH=${home}/bin:$PATH; etcdutl() { return 127; }; ip() { echo ' 10.0.0.4/24'; }
      kubeadm() { echo v1.36.8; }; kubelet() { echo Kubernetes v1.36.8; }`;
    expect(paste(home, before, blockOf(runbook, "Check each"))).toMatch(/^OK$/m);
    expect(paste(home, before, blockOf(runbook, "Restore"))).toMatch(/^OK$/m);
    const database = join(home, HOST, "../data/member/snap/db");
    const { stdout } = await run(release.etcdutl, ["snapshot", "status", database, "-w", "json"]);
    expect(JSON.parse(stdout)).toMatchObject({ revision: 1002 });
  });
