/**
 * The etcd certificates of a lab with TLS: the lab's CA and, in /etc/etcd/pki on each host, a serving certificate, a
 * peer certificate (server and client), and a certificate for local clients.
 */
import { createPublicKey, X509Certificate } from "node:crypto";
import { join, posix } from "node:path";
import { statAt } from "../../base/platform/node/path-conflicts.ts";
import { CertificateAuthority, newPrivateKey, validity } from "../../base/tls/certificate-authority.ts";
import { type HostAddress, namesOf } from "../addresses.ts";
import type { HostFiles } from "../../userland/world.ts";
import type { Flavour } from "../../contract/labs/state.ts";
import { existsSync, mkdirSync, readFileSync, replaceFile, writeFileSync } from "../../base/platform/confinement/fs.ts";
import { unconfined } from "../../base/platform/confinement/roots.ts";

const PKI_DIRECTORY = "/etc/etcd/pki";
/** paths on every host */
export const PKI = {
  ca: `${PKI_DIRECTORY}/ca.crt`,
  /** On every host, as kubeadm does on control-plane nodes, so that certificates can be renewed manually. */
  caKey: `${PKI_DIRECTORY}/ca.key`,
  serverCert: `${PKI_DIRECTORY}/server.crt`,
  serverKey: `${PKI_DIRECTORY}/server.key`,
  peerCert: `${PKI_DIRECTORY}/peer.crt`,
  peerKey: `${PKI_DIRECTORY}/peer.key`,
  clientCert: `${PKI_DIRECTORY}/client.crt`,
  clientKey: `${PKI_DIRECTORY}/client.key`,
} as const;

/** The paths of etcd's certificates on a host, and the common name of its client certificate. */
export type EtcdPkiPaths = { readonly [K in keyof typeof PKI]: string } & { readonly clientName: string };

const SYSTEMD_PATHS: EtcdPkiPaths = { ...PKI, clientName: "etcd-client" };

const KUBEADM_DIRECTORY = "/etc/kubernetes/pki/etcd";
/** kubeadm's (cmd/kubeadm/app/phases/certs/certlist.go) */
const KUBEADM_ETCD_PKI: EtcdPkiPaths = {
  ca: `${KUBEADM_DIRECTORY}/ca.crt`,
  caKey: `${KUBEADM_DIRECTORY}/ca.key`,
  serverCert: `${KUBEADM_DIRECTORY}/server.crt`,
  serverKey: `${KUBEADM_DIRECTORY}/server.key`,
  peerCert: `${KUBEADM_DIRECTORY}/peer.crt`,
  peerKey: `${KUBEADM_DIRECTORY}/peer.key`,
  clientCert: `${KUBEADM_DIRECTORY}/healthcheck-client.crt`,
  clientKey: `${KUBEADM_DIRECTORY}/healthcheck-client.key`,
  clientName: "kube-etcd-healthcheck-client",
};

export function etcdPkiOf(flavour: Flavour): EtcdPkiPaths {
  return flavour === "kubeadm" ? KUBEADM_ETCD_PKI : SYSTEMD_PATHS;
}

export const CA_DAYS = 3650;
export const HOST_DAYS = 365;

export class LabPki {
  private constructor(
    private readonly authority: CertificateAuthority,
    readonly paths: EtcdPkiPaths,
    private readonly now: () => number,
    private readonly commonName: string | undefined,
  ) {}

  /**
   * Opens the CA in the lab directory, creating it if necessary.
   * @param commonName of every certificate that it issues; absent: each has its own
   */
  static open(labDirectory: string, now: () => number, flavour: Flavour = "systemd", commonName?: string): LabPki {
    const authority = unconfined(() => openAuthority(join(labDirectory, "pki"), now()));
    return new LabPki(authority, etcdPkiOf(flavour), now, commonName);
  }

  /** Writes a new host's certificates. */
  furnish(tree: HostFiles, host: HostAddress): void {
    const { paths } = this;
    mkdirSync(tree.real(posix.dirname(paths.ca)), { recursive: true });
    writeFileSync(tree.real(paths.ca), this.authority.certificate);
    writeFileSync(tree.real(paths.caKey), this.authority.keyPem, { mode: 0o600 });
    const hosts = [...namesOf(host.host), "localhost", host.address, "127.0.0.1"];
    const both = ["server", "client"] as const;
    // The serving certificate also needs client auth: etcd's gRPC gateway uses it to dial its own port.
    this.write(tree, paths.serverCert, paths.serverKey, { name: host.host, hosts, usages: both });
    this.write(tree, paths.peerCert, paths.peerKey, { name: host.host, hosts, usages: both });
    this.issueClient(tree, paths.clientCert, paths.clientKey, paths.clientName);
  }

  /** Issues a client certificate for an etcd that trusts this CA. */
  issueClient(tree: HostFiles, certPath: string, keyPath: string, name: string): void {
    this.write(tree, certPath, keyPath, { name, hosts: [], usages: ["client"] });
  }

  /**
   * Adds a host's new address to its certificates that this CA signed, keeping their keys and validity. Certificates
   * that the user replaced are not changed.
   */
  readdress(tree: HostFiles, address: string): void {
    const authorities = [this.authority, readHostCa(tree, KUBEADM_ETCD_PKI.ca)].filter((one) => one !== undefined);
    const paths = [this.paths.serverCert, this.paths.peerCert].filter((path) => statAt(tree, path) !== undefined);
    for (const path of paths) for (const authority of authorities) reissue(authority, tree.real(path), address);
  }

  private write(
    tree: HostFiles,
    certPath: string,
    keyPath: string,
    what: {
      readonly name: string;
      readonly hosts: readonly string[];
      readonly usages: readonly ("server" | "client")[];
    },
  ): void {
    const own = newPrivateKey();
    writeFileSync(
      tree.real(certPath),
      this.authority.issue({
        ...what,
        name: this.commonName ?? what.name,
        publicKey: own.publicKey,
        ...validity(new Date(this.now()), HOST_DAYS),
      }),
    );
    writeFileSync(tree.real(keyPath), own.pem, { mode: 0o600 });
  }
}

/**
 * Reissues a certificate with one more address, and the same key, validity and usages. Does nothing if another CA
 * signed it or it already covers the address.
 * @param path a real path
 */
export function reissue(authority: CertificateAuthority, path: string, address: string): void {
  const known = readCertificate(path);
  if (known === undefined || !authority.issued(known) || known.checkIP(address) !== undefined) return;
  const certificate = authority.issue({
    name: /^CN=(.*)$/m.exec(known.subject)?.[1] ?? "",
    publicKey: createPublicKey(known.publicKey.export({ type: "spki", format: "pem" })),
    hosts: [...alternativeNames(known), address],
    usages: known.keyUsage?.includes(CLIENT_USAGE) === true ? ["server", "client"] : ["server"],
    notBefore: new Date(known.validFrom),
    notAfter: new Date(known.validTo),
  });
  replaceFile(path, certificate);
}

/** A CA that kubeadm created on a host, with its key next to it; undefined if there is none. */
export function readHostCa(tree: HostFiles, certPath: string): CertificateAuthority | undefined {
  try {
    return CertificateAuthority.of(
      readFileSync(tree.real(certPath), "utf8"),
      readFileSync(tree.real(certPath.replace(/crt$/, "key")), "utf8"),
    );
  } catch {
    return undefined;
  }
}

/** extendedKeyUsage clientAuth (RFC 5280, 4.2.1.12). Node.js calls extended usages `keyUsage`. */
const CLIENT_USAGE = "1.3.6.1.5.5.7.3.2";

/** undefined if the file is missing or is not a certificate, which etcd itself will report. */
function readCertificate(path: string): X509Certificate | undefined {
  if (!existsSync(path)) return undefined;
  try {
    return new X509Certificate(readFileSync(path));
  } catch {
    return undefined;
  }
}

function alternativeNames(certificate: X509Certificate): string[] {
  return (certificate.subjectAltName ?? "")
    .split(", ")
    .flatMap((one) => /^(?:DNS|IP Address):(.+)$/.exec(one)?.[1] ?? []);
}

function openAuthority(directory: string, now: number): CertificateAuthority {
  const [cert, key] = [join(directory, "ca.crt"), join(directory, "ca.key")];
  if (existsSync(cert) && existsSync(key))
    return CertificateAuthority.of(readFileSync(cert, "utf8"), readFileSync(key, "utf8"));
  const authority = CertificateAuthority.make("etcd-ca", new Date(now), CA_DAYS);
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  replaceFile(key, authority.keyPem, 0o600);
  replaceFile(cert, authority.certificate);
  return authority;
}
