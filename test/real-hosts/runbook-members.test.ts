/** The runbook's first sections, and the procedures that keep the cluster's data, with their back-outs, on real kubeadm. */
import { expect, it } from "vitest";
import { expiredCopy } from "../../core/base/tls/expired-copy.ts";
import { DEFAULT_CLUSTER } from "../../core/programs/kubeadm/configuration.ts";
import { CERT_DATA, renewalTargets } from "../../core/programs/kubeadm/files/renewal.ts";
import { describeOnRealHosts, HOSTS, type RealHosts } from "./real-hosts.ts";
import { LIMIT_MS, RealOperator, REMOVE_TOOLS } from "./runbook-operator.ts";

const MANIFEST = "/etc/kubernetes/manifests/etcd.yaml";
const QUOTA_MIB = 30;

/** Replaces each certificate that kubeadm renews with a copy that expired yesterday. */
async function expireCertificates(hosts: RealHosts, host: string): Promise<void> {
  const targets = renewalTargets(DEFAULT_CLUSTER);
  const read = (path: string): Promise<string> => hosts.run(host, `[ ! -e ${path} ] || cat ${path}`);
  for (const { path, authority } of targets.filter((target) => target.authority !== "")) {
    const ca = targets.find(({ name }) => name === authority)!.path;
    const [text, caText, caKey] = await Promise.all([read(path), read(ca), read(ca.replace(/crt$/, "key"))]);
    // Only the first host has super-admin.conf.
    if (text === "") continue;
    const embedded = CERT_DATA.exec(text)?.[0];
    const old = embedded === undefined ? Buffer.from(text) : Buffer.from(embedded, "base64");
    const expired = expiredCopy(old, Buffer.from(caText), Buffer.from(caKey), new Date());
    const content = embedded === undefined ? expired : Buffer.from(text.replace(CERT_DATA, expired.toString("base64")));
    await hosts.run(host, `base64 -d <<< ${content.toString("base64")} > ${path}`);
  }
}

describeOnRealHosts("the runbook's repairs on real kubeadm hosts", (hosts) => {
  const test = (title: string, work: (operator: RealOperator) => Promise<void>): void =>
    it(title, () => RealOperator.work(hosts, work), LIMIT_MS);

  test("Today: the tools, the triage and the preflight work on new hosts", async (operator) => {
    await operator.onAll(REMOVE_TOOLS);
    await operator.triageShows(0, /^etcdctl is not installed/);
    await operator.getTools(1);
    const triage = await operator.triageShows(0, /the backup +\d+ [^]*(:2379 +\d+ .* none\n[^]*){3}/);
    expect(Math.max(...triage.split("\n").map(({ length }) => length))).toBeLessThanOrEqual(120);
    expect(await operator.preflightAll()).not.toMatch(/not checked|DIFFERS|bash:|awk:/i);
  });

  test("Replace a member: backs out twice, and replaces the first member after it has lost its data", async (operator) => {
    const steps = operator.steps("Replace a member");
    const ids = await operator.memberIds();
    const stop = operator.steps("Replace a member", "Stop the broken member");
    await operator.preflightAll(["cp1"]);
    await operator.follow(stop);
    await operator.backOut(stop);
    expect(await operator.expectWorking("before", "after")).toEqual(ids);

    await operator.crash(["cp1"], "rm -r /var/lib/etcd/member");
    await operator.mark("during", "cp2");
    await operator.triageShows(1, /(DATA LOST|no answer).*\n.* none\n.* none\n/);
    await operator.preflightAll(["cp1"]);
    const promote = operator.steps("Replace a member", "Promote it");
    await operator.follow(promote);
    await operator.backOut(promote.slice(-2));
    expect((await operator.etcdctl("cp2", "member list")).trim().split("\n")).toHaveLength(2);
    await operator.follow(steps.slice(stop.length));
    const after = await operator.expectWorking("before", "after", "during");
    expect(after.filter((id) => ids.includes(id))).toHaveLength(2);
  });

  test("NOSPACE: raises the quota, after a back-out on one host", async (operator) => {
    const quotas = async (): Promise<number[]> =>
      (await operator.onAll(`sed -n 's/.*--quota-backend-bytes=//p' ${MANIFEST}`)).map(
        (text) => Number(text) / 2 ** 20,
      );
    // Current keys fill the quota, so that a compaction is not enough.
    await operator.preflightAll(["cp1"]);
    await operator.terminals.run(
      "cp1",
      `(for n in $(seq ${QUOTA_MIB}); do printf %01048576d 0 | etcdctl --command-timeout=2m put "/large/$n" > /dev/null || exit; done)`,
    );
    await operator.restartAfter(
      HOSTS,
      `sed -i 's/.*--name=.*/&\\n    - --quota-backend-bytes=${QUOTA_MIB * 2 ** 20}/' ${MANIFEST}`,
    );
    await operator.triageShows(0, /(:2379 .* alarm:NOSPACE\n[^]*){3}/);
    await operator.preflightAll();
    await operator.follow(operator.steps("NOSPACE", "Defragment"));
    const raise = operator.step("NOSPACE", "Raise the quota");
    await operator.paste(raise.actions.slice(0, 1));
    expect(await quotas()).toEqual([2 * QUOTA_MIB, QUOTA_MIB, QUOTA_MIB]);
    await operator.backOut([raise]);
    expect(await quotas()).toEqual([QUOTA_MIB, QUOTA_MIB, QUOTA_MIB]);
    await operator.follow([raise, operator.step("NOSPACE", "Disarm")]);
    expect(await quotas()).toEqual(HOSTS.map(() => 2 * QUOTA_MIB));
    await operator.expectWorking("before", "after");

    await operator.etcdctl("cp1", "del --prefix /large/");
    await operator.terminals.run("cp1", "compact && etcdctl defrag --cluster --command-timeout=10m");
    await operator.restartAfter(HOSTS, `sed -i /--quota-backend-bytes/d ${MANIFEST}`);
    await hosts.waitUntilHealthy();
  });

  test("Expired certificates: backs out of the renewal and of a restart, and renews them", async (operator) => {
    const expired = (): Promise<string[]> =>
      operator.onAll(
        "for file in /etc/kubernetes/pki/{,etcd/}*.crt; do openssl x509 -noout -checkend 0 -in $file; done | grep -c 'will expire'; true",
      );
    await Promise.all(HOSTS.map((host) => expireCertificates(hosts, host)));
    // An open connection outlives its certificates.
    await operator.restartAfter(HOSTS, "true");
    await operator.triageShows(0, /(.*no answer.*\n){3}On this host, a certificate has expired/);
    expect(await operator.preflightAll()).toContain("EXPIRED");
    const renew = operator.step("Expired certificates", "Renew");
    await operator.paste(renew.actions);
    await operator.backOut([renew]);
    expect(await expired()).toEqual(HOSTS.map(() => "7\n"));
    await operator.follow(operator.steps("Expired certificates"));
    expect(await expired()).toEqual(HOSTS.map(() => "0\n"));
    // A restart stops halfway.
    await operator.terminals.run("cp3", "stop_control_plane && stop_etcd");
    await operator.backOut([operator.step("Expired certificates", "Restart")]);
    await operator.expectWorking("before", "after");
  });
});
