/**
 * Reads the expiration of existing certificates, and renews them with the same names
 * (cmd/kubeadm/app/phases/certs/renewal).
 */
import { X509Certificate } from "node:crypto";
import { partsOf } from "../../../base/tls/certificate-parts.ts";
import { PURPOSE } from "../../../base/tls/extensions.ts";
import { subjectOf } from "../../../base/tls/requests.ts";
import type { ClusterConfiguration } from "../configuration.ts";
import type { KubeadmHost } from "../host.ts";
import { loadCa, CERTIFICATES, isEtcdCertificate, issue, KUBECONFIGS, kubeconfigPath } from "./certificates.ts";

export interface RenewableCertificate {
  /** apiserver, etcd-server, admin.conf */
  readonly name: string;
  readonly title: string;
  /** "" for a CA */
  readonly authority: string;
  /** the certificate file, or the kubeconfig that embeds it */
  readonly path: string;
}

export const CERT_DATA = /(?<=^\s*client-certificate-data:\s*)\S+/m;
const KEY_DATA = /(?<=^\s*client-key-data:\s*)\S+/m;

/** Sorted by name. The kubelet renews its own certificate. */
export function renewalTargets({ certificatesDir, etcd }: ClusterConfiguration): RenewableCertificate[] {
  const files = CERTIFICATES.filter((one) => etcd.external === undefined || !isEtcdCertificate(one));
  return [
    ...files.map(({ name, title, by = "", file }) => ({
      name,
      title,
      authority: by,
      path: `${certificatesDir}/${file}.crt`,
    })),
    ...KUBECONFIGS.filter(({ name }) => name !== "kubelet").map(({ name, title }) => ({
      name: `${name}.conf`,
      title,
      authority: "ca",
      path: kubeconfigPath(name),
    })),
  ].sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** @returns undefined if the certificate is missing or invalid */
export function certificateOf(machine: KubeadmHost, { path }: RenewableCertificate): X509Certificate | undefined {
  if (!machine.has(path)) return undefined;
  const text = machine.read(path);
  try {
    return new X509Certificate(path.endsWith(".conf") ? Buffer.from(CERT_DATA.exec(text)?.[0] ?? "", "base64") : text);
  } catch {
    // kubeadm counts it as missing
    return undefined;
  }
}

/** @throws KubeadmError */
export async function renew(
  machine: KubeadmHost,
  cluster: ClusterConfiguration,
  { path, authority }: RenewableCertificate,
  old: X509Certificate,
): Promise<void> {
  const { cert, key } = await issue(machine, loadCa(machine, cluster, authority), cluster, {
    ...subjectOf(partsOf(old).subject),
    hosts: (old.subjectAltName ?? "").split(", ").flatMap((one) => /^(?:DNS|IP Address):(.+)$/.exec(one)?.[1] ?? []),
    // Node calls the extended key usages keyUsage
    usages: (["server", "client"] as const).filter((usage) => old.keyUsage?.includes(PURPOSE[`${usage}Auth`])),
  });
  if (path.endsWith(".conf")) {
    machine.write(
      path,
      machine
        .read(path)
        .replace(CERT_DATA, Buffer.from(cert).toString("base64"))
        .replace(KEY_DATA, Buffer.from(key).toString("base64")),
      0o600,
    );
    return;
  }
  machine.write(path, cert);
  machine.write(path.replace(/crt$/, "key"), key, 0o600);
}
