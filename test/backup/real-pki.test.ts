/** `backup check --pki` on files that real kubeadm made, and on snapshots of a real control plane that ran on them. */
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import type { CheckReport } from "../../core/contract/backups/report.ts";
import { quorumLab } from "../shell/quorum-lab.ts";
import { KubeadmCluster } from "./kubeadm-cluster.ts";
import { componentProgram, hasRealCluster, needsRealCluster, PATIENCE } from "./real-cluster.ts";

const SHARED = ["ca", "front-proxy-ca", "etcd/ca"].flatMap((name) => [`${name}.crt`, `${name}.key`]);
const FILES = [...SHARED, "sa.key", "sa.pub", "../encryption.yaml", "../audit.yaml"];
/** The commands of the manual that give a snapshot evidence of the service account key. */
const CREATE_TOKEN = /```sh\n(kubectl .*create serviceaccount[^`]*)```/.exec(
  readFileSync("docs/reference/checking-backups.md", "utf8"),
)![1]!;

async function check(snapshot: string, pki: string) {
  const { code, stdout } = await quorumLab(["backup", "check", snapshot, "--pki", pki, "--json"]);
  const report = JSON.parse(stdout) as CheckReport;
  const named = report.pki!.files.map(({ name, result }) => [name.replace(/^\/.*\//, "../"), result] as const);
  const gaps = Object.fromEntries(named.filter(([, result]) => !/belongs|not-checked|external/.test(result)));
  return { code, report, results: Object.fromEntries(named), gaps };
}

describe.skipIf(!hasRealCluster || !existsSync(componentProgram("kubeadm")))(
  `kubeadm's files (${needsRealCluster}; kubeadm beside the API server)`,
  () => {
    const [cluster, other] = [new KubeadmCluster("RSA-2048"), new KubeadmCluster("ECDSA-P256")];
    const snapshots = { withoutToken: "", first: "", rotated: "" };
    const copies = { first: "", rotated: "" };

    async function createToken(name: string, on = cluster): Promise<void> {
      await on.shell(CREATE_TOKEN.replaceAll("backup-evidence", name));
      const read = `kubectl -n kube-system get secret ${name} -o jsonpath={.data.token} | grep -q .`;
      await vi.waitFor(() => on.shell(read), PATIENCE);
    }

    function changed(change: (pki: string) => void): string {
      const copy = cluster.copy();
      rmSync(copy, { recursive: true });
      cpSync(copies.first, copy, { recursive: true });
      change(join(copy, "pki"));
      return copy;
    }

    beforeAll(async () => {
      await Promise.all([cluster.init(), other.init()]);
      await cluster.start();
      await cluster.upload();
      snapshots.withoutToken = await cluster.snapshot("without-token.db");
      await createToken("first");
      await cluster.shell(`
        openssl req -new -key ${other.pki}/sa.key -subj /CN=user -out user.csr
        kubectl create -f - <<< '{"apiVersion": "certificates.k8s.io/v1", "kind": "CertificateSigningRequest", "metadata": {"name": "user"},
          "spec": {"request": "'$(base64 -w0 user.csr)'", "signerName": "kubernetes.io/kube-apiserver-client", "usages": ["client auth"]}}'
        kubectl certificate approve user
        kubectl wait csr/user --for jsonpath={.status.certificate} --timeout 2m`);
      [snapshots.first, copies.first] = [await cluster.snapshot("first.db"), cluster.copy()];

      for (const path of [cluster.pki, join(cluster.home, "super-admin.conf")]) rmSync(path, { recursive: true });
      await cluster.phase(["certs", "all"]);
      await cluster.phase(["kubeconfig", "super-admin", "--kubeconfig-dir", cluster.home]);
      await cluster.start();
      await createToken("second");
      [snapshots.rotated, copies.rotated] = [await cluster.snapshot("rotated.db"), cluster.copy()];
    }, 600_000);
    afterAll(() => Promise.all([cluster.close(), other.close()]));

    it("are complete, in a directory and in the archives of tar and zip", async () => {
      await cluster.shell(
        `cd ${copies.first}; tar -czf ../a.tgz .; tar --zstd -cf ../a.tar.zst -C .. "$(basename "$PWD")"; zip -qr ../a.zip .`,
      );
      for (const path of [
        copies.first,
        ...["a.tgz", "a.tar.zst", "a.zip"].map((name) => join(cluster.directory, name)),
      ]) {
        const { code, results, report } = await check(snapshots.first, path);
        expect([code, results]).toEqual([
          0,
          Object.fromEntries(FILES.map((name) => [name, /etcd|audit/.test(name) ? "not-checked" : "belongs"])),
        ]);
        expect(report.pki!.files[0]!.detail).toBe(
          "is in kube-root-ca.crt, cluster-info, extension-apiserver-authentication, and signed the newest CertificateSigningRequest",
        );
      }
    });

    it("do not pass the service account key without a token", async () => {
      const { code, results } = await check(snapshots.withoutToken, copies.first);
      expect([code, results["sa.key"]]).toEqual([0, "not-checked"]);
    });

    it.each(FILES)("lack %s", async (name) => {
      const { code, gaps } = await check(
        snapshots.first,
        changed((pki) => rmSync(join(pki, name))),
      );
      expect([code, gaps]).toEqual([1, { [name]: "missing" }]);
    });

    it("are not enough as a copy of only pki", async () => {
      const { gaps } = await check(snapshots.first, join(copies.first, "pki"));
      expect(gaps).toEqual({ "../encryption.yaml": "missing", "../audit.yaml": "missing" });
    });

    it("are from another cluster", async () => {
      const foreign = { "ca.crt": "foreign", "front-proxy-ca.crt": "foreign" };
      const whole = await check(snapshots.first, other.home);
      expect([whole.code, whole.gaps]).toEqual([1, { ...foreign, "../encryption.yaml": "foreign" }]);
      const { gaps } = await check(
        snapshots.first,
        changed((pki) => cpSync(other.pki, pki, { recursive: true })),
      );
      expect(gaps).toEqual({ ...foreign, "sa.key": "foreign" });
    });

    it("are from before a rotation, or from after it", async () => {
      const before = await check(snapshots.rotated, copies.first);
      expect([before.code, before.gaps]).toEqual([1, { "ca.crt": "rotated", "sa.key": "rotated" }]);
      expect(before.report.findings.find(({ rule }) => rule === "pki-front-proxy-ca")?.status).toBe("warning");
      expect(await check(snapshots.rotated, copies.rotated)).toMatchObject({
        code: 0,
        results: { "sa.key": "belongs" },
      });
      expect((await check(snapshots.first, copies.rotated)).code).toBe(1);
    });

    it("can have ECDSA keys, and are found without the ConfigMap kubeadm-config", async () => {
      await other.start();
      await createToken("first", other);
      expect(await check(await other.snapshot("a.db"), other.home)).toMatchObject({
        code: 0,
        results: { "ca.crt": "belongs", "ca.key": "belongs", "sa.key": "belongs" },
      });
    }, 300_000);

    it("get sa.pub back from the printed command, and not from kubeadm", async () => {
      const copy = changed((pki) => rmSync(join(pki, "sa.pub")));
      await cluster.phase(["certs", "all"], join(copy, "pki"));
      const { findings } = (await check(snapshots.first, copy)).report;
      await cluster.shell(`cd ${copy}/pki; ${/openssl .*/.exec(findings[0]!.fix)![0]}`);
      expect((await check(snapshots.first, copy)).code).toBe(0);
    });

    /** As on a new host, which has no other certificates. */
    const rebuild = (change: (pki: string) => void) => {
      const pki = join(changed(change), "pki");
      return cluster
        .shell(`cd ${pki}; rm apiserver* front-proxy-client.* etcd/{server,peer,healthcheck-client}.*`)
        .then(() => cluster.phase(["certs", "all"], pki));
    };

    it("are enough for kubeadm without the certificates that it issues", async () => {
      expect((await rebuild(() => {})).stdout).toContain("Using existing ca certificate authority");
    });

    it.each(SHARED.filter((name) => name.endsWith(".key")))(
      "make kubeadm fail without %s, as reported",
      async (name) => {
        await expect(rebuild((pki) => rmSync(join(pki, name)))).rejects.toThrow(/external|couldn't load/);
      },
    );

    it("make kubeadm fail with a wrong key or a byte order mark, as reported", async () => {
      await expect(rebuild((pki) => cpSync(join(pki, "sa.key"), join(pki, "ca.key")))).rejects.toThrow("doesn't match");
      const mark = (path: string): void => writeFileSync(path, `\ufeff${readFileSync(path, "utf8")}`);
      await expect(rebuild((pki) => mark(join(pki, "ca.crt")))).rejects.toThrow("does not contain any valid");
    });
  },
);
