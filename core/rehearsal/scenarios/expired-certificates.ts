/** The certificates that kubeadm issued have expired on every host. The CAs and the kubelets' certificates have not. */
import { X509Certificate } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { expiredCopy } from "../../base/tls/expired-copy.ts";
import { changedSince, processOf } from "../../drills/checks/processes.ts";
import { bad, good, list, type Verdict } from "../../drills/checks/verdict.ts";
import type { LabInspector } from "../../drills/run/lab-inspector.ts";
import { ADMIN_CONFIG, KUBE_PKI, ROOT_CONFIG } from "../../hosts/apiserver/kubernetes-pki.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import { DEFAULT_CLUSTER } from "../../programs/kubeadm/configuration.ts";
import { kubeconfigPath } from "../../programs/kubeadm/files/certificates.ts";
import { CERT_DATA, renewalTargets } from "../../programs/kubeadm/files/renewal.ts";
import { clusterChecks } from "./cluster-checks.ts";
import { backupKeysCheck, newerKeyCheck, writeNewerKey } from "./data-checks.ts";
import { ownCheck, type ScenarioContext, type ScenarioDefinition } from "./scenario.ts";
import { waitUntil } from "./wait.ts";

const TARGETS = renewalTargets(DEFAULT_CLUSTER);
const LEAVES = TARGETS.filter(({ authority }) => authority !== "");
/** What each component reads when it starts. etcd is left out, because it reads its files for each connection. */
const READERS: Readonly<Record<string, readonly string[]>> = {
  "kube-apiserver": [KUBE_PKI.apiserverCert, KUBE_PKI.etcdClientCert, KUBE_PKI.kubeletClientCert],
  "kube-controller-manager": [kubeconfigPath("controller-manager")],
  "kube-scheduler": [kubeconfigPath("scheduler")],
};

export function expiredCertificates(context: ScenarioContext): ScenarioDefinition {
  return {
    minutes: 15,
    why: "kubeadm's certificates are valid for a year. Once they expire, the members reject each other and their clients, although the data is intact.",
    task: "The certificates of etcd and the control plane expired yesterday, on every host. The CAs are still valid. Renew the certificates, and make every component use the new ones.",
    cause: "The certificates that kubeadm had issued for etcd, the control plane and the administrator had expired.",
    debrief:
      "`kubeadm certs renew all` needs only the CAs' keys, and no running cluster. It renews the files of one host, and restarts nothing. etcd reads its new certificates by itself. For the other components, move each manifest away until its pod has stopped, and back. A copy of `admin.conf`, such as `~/.kube/config`, is not renewed.",
    links: ["https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/#manual-certificate-renewal"],
    // The members cannot reach each other anyway.
    allow: ["quorum-lost"],
    startsRestored: true,
    async strike(inspector, options) {
      await writeNewerKey(inspector);
      for (const host of options.lab.hosts) expireCertificates(host, new Date(options.clock.now()));
      // An open connection outlives its certificates, so every component is restarted.
      const programs = ["etcd", ...Object.keys(READERS)];
      const restart = async (host: string): Promise<void> => {
        const pids = (): (number | undefined)[] => programs.map((name) => processOf(inspector, host, name)?.pid);
        const before = pids();
        await inspector.run(host, `crictl stop --timeout 0 $(crictl ps -q --name '^(${programs.join("|")})$')`);
        const hasRestarted = (): boolean => pids().every((pid) => pid === undefined || !before.includes(pid));
        await waitUntil(`the static pods on ${host} have stopped`, hasRestarted, options);
      };
      await Promise.all(inspector.hosts.map(restart));
    },
    checks: [
      ownCheck("certificates", "No certificate on any host has expired", (one) => Promise.resolve(checkDates(one))),
      ownCheck("restarts", "The control plane was restarted after the renewal", (one) =>
        Promise.resolve(checkRestarts(one)),
      ),
      ownCheck("kubectl", "kubectl works with admin.conf", async (inspector) => {
        const { status, err } = await inspector.run(
          inspector.hosts[0]!,
          `kubectl --kubeconfig=${ADMIN_CONFIG} --request-timeout=5s get namespaces`,
        );
        return status === 0
          ? good("kubectl lists the namespaces")
          : bad(err.trim().split("\n").at(-1) || "it timed out");
      }),
      ...clusterChecks(context),
      backupKeysCheck(context.source),
      newerKeyCheck(),
    ],
  };
}

/** @param text of a certificate file, or of a kubeconfig that embeds one */
function certificateIn(text: string): Buffer {
  const embedded = CERT_DATA.exec(text)?.[0];
  return embedded === undefined ? Buffer.from(text) : Buffer.from(embedded, "base64");
}

function expireCertificates({ files }: SimulatedHost, now: Date): void {
  for (const { path, authority } of [...LEAVES, { path: ROOT_CONFIG, authority: "ca" }]) {
    // Only the first host has super-admin.conf.
    if (!existsSync(files.real(path))) continue;
    const ca = files.real(TARGETS.find(({ name }) => name === authority)!.path);
    const text = readFileSync(files.real(path), "utf8");
    const expired = expiredCopy(certificateIn(text), readFileSync(ca), readFileSync(ca.replace(/crt$/, "key")), now);
    writeFileSync(
      files.real(path),
      CERT_DATA.test(text) ? text.replace(CERT_DATA, expired.toString("base64")) : expired,
    );
  }
}

function checkDates(inspector: LabInspector): Verdict {
  for (const host of inspector.hosts) {
    const expired = LEAVES.filter(({ path }) => {
      const text = inspector.file(host, path)?.toString();
      return text !== undefined && Date.parse(new X509Certificate(certificateIn(text)).validTo) < inspector.now();
    });
    if (expired.length > 0) return bad(`expired on ${host}: ${list(expired.map(({ name }) => name))}`);
  }
  return good(`the certificates on ${list(inspector.hosts)} are valid`);
}

function checkRestarts(inspector: LabInspector): Verdict {
  for (const host of inspector.hosts)
    for (const [program, paths] of Object.entries(READERS)) {
      const running = processOf(inspector, host, program);
      if (running === undefined) return bad(`${program} is not running on ${host}`);
      const stale = paths.find((path) => changedSince(inspector, host, path, running));
      if (stale !== undefined) return bad(`${program} on ${host} has been running since before ${stale} was renewed`);
    }
  return checkDates(inspector).passed
    ? good("all of them started after their certificates were written")
    : bad("not every certificate has been renewed yet");
}
