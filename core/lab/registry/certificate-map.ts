/**
 * The certificates currently on a host, each with its CA (found by verifying the signature) and its purpose (known from
 * its path).
 */
import { X509Certificate } from "node:crypto";
import { readFileSync, statSync } from "node:fs";
import { namesAt } from "../../base/platform/node/path-conflicts.ts";
import { certificatesIn } from "../../base/tls/chain-problem.ts";
import type { HostFiles } from "../../userland/world.ts";
import type { CertificateUse, HostCertificate } from "../../contract/kubernetes/state.ts";

const K = "/etc/kubernetes";
const ETCD = "/etc/etcd/pki";
const FILE_BYTES_MAX = 1024 * 1024;
const NOTHING = Buffer.alloc(0);

const PLACES: Readonly<Record<CertificateUse, readonly string[]>> = {
  authority: [`${K}/pki/ca.crt`, `${K}/pki/etcd/ca.crt`, `${ETCD}/ca.crt`, `${K}/pki/front-proxy-ca.crt`],
  apiserver: [`${K}/pki/apiserver.crt`],
  admin: [`${K}/admin.conf`, `${K}/super-admin.conf`, "/root/.kube/config"],
  "controller-manager": [`${K}/controller-manager.conf`],
  scheduler: [`${K}/scheduler.conf`],
  kubelet: [`${K}/kubelet.conf`],
  "to-kubelet": [`${K}/pki/apiserver-kubelet-client.crt`],
  "to-etcd": [`${K}/pki/apiserver-etcd-client.crt`],
  "etcd-server": [`${K}/pki/etcd/server.crt`, `${ETCD}/server.crt`],
  "etcd-peer": [`${K}/pki/etcd/peer.crt`, `${ETCD}/peer.crt`],
  "etcd-client": [`${K}/pki/etcd/healthcheck-client.crt`, `${ETCD}/client.crt`],
  "front-proxy": [`${K}/pki/front-proxy-client.crt`],
  "kubelet-server": ["/var/lib/kubelet/pki/kubelet.crt"],
};

/**
 * Excludes the kubelet's self-signed serving certificate: nothing verifies it, and in production it also expires
 * unnoticed.
 */
const CHECKED = Object.entries(PLACES).flatMap(([use, paths]) => (use === "kubelet-server" ? [] : paths));
/** Most hosts have none of these, so their files need not be looked up. */
const DIRECTORIES = [K, ETCD, "/root/.kube"];
/** Parents come before their subdirectories. */
const INNER_DIRECTORIES = [`${K}/pki`, `${K}/pki/etcd`];

export function certificateMap(files: HostFiles): HostCertificate[] {
  const found = Object.entries(PLACES).flatMap(([use, paths]) =>
    paths.flatMap((path) => {
      const held = heldAt(files, path);
      return held === undefined ? [] : [{ use: use as CertificateUse, path, held, certificate: parsed(held) }];
    }),
  );
  // while a CA is being replaced, its file holds both the old and the new certificate
  const authorities = found
    .filter(({ use }) => use === "authority")
    .flatMap(({ path, held }) => certificatesIn(held).map(({ publicKey }) => ({ path, publicKey })));
  return found.map(({ use, path, certificate }) => ({
    use,
    path,
    subject: certificate?.subject.replaceAll("\n", ", ") ?? "",
    names: certificate?.subjectAltName?.replace(/DNS:|IP Address:/g, "") ?? "",
    endsAt: certificate === null ? null : Date.parse(certificate.validTo),
    authority:
      use === "authority" ? path : (authorities.find(({ publicKey }) => certificate?.verify(publicKey))?.path ?? ""),
  }));
}

/** Polled often, so a certificate is parsed only when its file has changed. */
export class ExpiredCertificates {
  private readonly known = new Map<string, { readonly held: Buffer; readonly endsAt: number }>();

  constructor(private readonly files: HostFiles) {}

  /** @param now wall ms */
  count(now: number): number {
    const within = (directory: string): string[] =>
      namesAt(this.files, directory).map((name) => `${directory}/${name}`);
    const present = DIRECTORIES.flatMap(within);
    for (const directory of INNER_DIRECTORIES) if (present.includes(directory)) present.push(...within(directory));
    return CHECKED.filter((path) => present.includes(path) && this.endOf(path) < now).length;
  }

  private endOf(path: string): number {
    const held = heldAt(this.files, path);
    if (held === undefined) return Infinity;
    const known = this.known.get(path);
    if (known?.held.equals(held) === true) return known.endsAt;
    const certificate = parsed(held);
    const endsAt = certificate === null ? Infinity : Date.parse(certificate.validTo);
    this.known.set(path, { held, endsAt });
    return endsAt;
  }
}

/**
 * @returns the certificate's bytes: the file itself, or what a kubeconfig embeds or refers to; undefined if the file
 *   does not exist
 */
function heldAt(files: HostFiles, path: string): Buffer | undefined {
  const read = (name: string): Buffer | undefined => {
    try {
      const real = files.real(name);
      const stat = statSync(real, { throwIfNoEntry: false });
      // users can put anything there, and reading a pipe or a huge file would block the lab
      return stat?.isFile() === true ? (stat.size > FILE_BYTES_MAX ? NOTHING : readFileSync(real)) : undefined;
    } catch {
      return undefined;
    }
  };
  const file = read(path);
  if (file === undefined || path.endsWith(".crt")) return file;
  const [, inline, value = ""] = /client-certificate(-data)?"?:\s*"?([^\s",]+)/.exec(file.toString()) ?? [];
  return inline === undefined ? (read(value) ?? NOTHING) : Buffer.from(value, "base64");
}

function parsed(held: Buffer): X509Certificate | null {
  try {
    return new X509Certificate(held);
  } catch {
    return null;
  }
}
