/**
 * The certificates of a lab with TLS: an authority that belongs to the lab, and for each host, under /etc/etcd/pki, one that
 * serves clients, one that speaks with peers in both directions, and one for clients on that host.
 */
import { createPublicKey, X509Certificate } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, posix } from "node:path";
import { statAt } from "../../base/platform/node/in-the-way.ts";
import { replaceFile } from "../../base/platform/node/replace-file.ts";
import { Authority, newPrivateKey, validity } from "../../base/tls/authority.ts";
import { type HostAddress, namesOf } from "../addresses.ts";
import type { HostFiles } from "../../userland/world.ts";
import type { Flavour } from "../../contract/labs.ts";

const PKI_FOLDER = "/etc/etcd/pki";
/** paths on every host */
export const PKI = {
  ca: `${PKI_FOLDER}/ca.crt`,
  /** on every host, as kubeadm has it on every control plane node: certificates can be renewed by hand */
  caKey: `${PKI_FOLDER}/ca.key`,
  serverCert: `${PKI_FOLDER}/server.crt`,
  serverKey: `${PKI_FOLDER}/server.key`,
  peerCert: `${PKI_FOLDER}/peer.crt`,
  peerKey: `${PKI_FOLDER}/peer.key`,
  clientCert: `${PKI_FOLDER}/client.crt`,
  clientKey: `${PKI_FOLDER}/client.key`,
} as const;

/** Where a host has etcd's certificates, and who its clients' one says one is. */
export type EtcdPkiPaths = { readonly [K in keyof typeof PKI]: string } & { readonly clientName: string };

const SYSTEMD_PATHS: EtcdPkiPaths = { ...PKI, clientName: "etcd-client" };

const KUBEADM_FOLDER = "/etc/kubernetes/pki/etcd";
/** kubeadm's (cmd/kubeadm/app/phases/certs/certlist.go) */
const KUBEADM_ETCD_PKI: EtcdPkiPaths = {
  ca: `${KUBEADM_FOLDER}/ca.crt`,
  caKey: `${KUBEADM_FOLDER}/ca.key`,
  serverCert: `${KUBEADM_FOLDER}/server.crt`,
  serverKey: `${KUBEADM_FOLDER}/server.key`,
  peerCert: `${KUBEADM_FOLDER}/peer.crt`,
  peerKey: `${KUBEADM_FOLDER}/peer.key`,
  clientCert: `${KUBEADM_FOLDER}/healthcheck-client.crt`,
  clientKey: `${KUBEADM_FOLDER}/healthcheck-client.key`,
  clientName: "kube-etcd-healthcheck-client",
};

function etcdPkiOf(flavour: Flavour): EtcdPkiPaths {
  return flavour === "kubeadm" ? KUBEADM_ETCD_PKI : SYSTEMD_PATHS;
}

export const AUTHORITY_DAYS = 3650;
export const HOST_DAYS = 365;

export class LabPki {
  private constructor(
    private readonly authority: Authority,
    readonly paths: EtcdPkiPaths,
    private readonly now: () => number,
  ) {}

  /** The one in the lab's folder; made where there is none yet. */
  static open(labFolder: string, now: () => number, flavour: Flavour = "systemd"): LabPki {
    const folder = join(labFolder, "pki");
    const [cert, key] = [join(folder, "ca.crt"), join(folder, "ca.key")];
    if (existsSync(cert) && existsSync(key))
      return new LabPki(Authority.of(readFileSync(cert, "utf8"), readFileSync(key, "utf8")), etcdPkiOf(flavour), now);
    const authority = Authority.make("etcd-ca", new Date(now()), AUTHORITY_DAYS);
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    replaceFile(key, authority.keyPem, 0o600);
    replaceFile(cert, authority.certificate);
    return new LabPki(authority, etcdPkiOf(flavour), now);
  }

  /** Writes a new host's certificates. */
  furnish(tree: HostFiles, host: HostAddress): void {
    const { paths } = this;
    mkdirSync(tree.real(posix.dirname(paths.ca)), { recursive: true });
    writeFileSync(tree.real(paths.ca), this.authority.certificate);
    writeFileSync(tree.real(paths.caKey), this.authority.keyPem, { mode: 0o600 });
    const hosts = [...namesOf(host.host), "localhost", host.address, "127.0.0.1"];
    const both = ["server", "client"] as const;
    // the server's certificate asks, too: etcd's gateway dials its own port with it
    this.write(tree, paths.serverCert, paths.serverKey, { name: host.host, hosts, usages: both });
    this.write(tree, paths.peerCert, paths.peerKey, { name: host.host, hosts, usages: both });
    this.issueClient(tree, paths.clientCert, paths.clientKey, paths.clientName);
  }

  /** A certificate for somebody who asks this authority's etcd. */
  issueClient(tree: HostFiles, certPath: string, keyPath: string, name: string): void {
    this.write(tree, certPath, keyPath, { name, hosts: [], usages: ["client"] });
  }

  /**
   * Makes those certificates of a host that are still this authority's good for an address that it has got since: the
   * same key, the same days, one name more. What the user put in their place stays.
   */
  readdress(tree: HostFiles, address: string): void {
    const authorities = [this.authority, authorityOn(tree, KUBEADM_ETCD_PKI.ca)].filter((one) => one !== undefined);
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
      this.authority.issue({ ...what, publicKey: own.publicKey, ...validity(new Date(this.now()), HOST_DAYS) }),
    );
    writeFileSync(tree.real(keyPath), own.pem, { mode: 0o600 });
  }
}

/**
 * A certificate with one name more: the same key, the same days, the same uses. What is there and is not this authority's stays, and
 * so does what is good for that address already.
 * @param path real
 */
export function reissue(authority: Authority, path: string, address: string): void {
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

/** One that kubeadm has made on a host, with its key beside it; undefined where there is no such. */
export function authorityOn(tree: HostFiles, certPath: string): Authority | undefined {
  try {
    return Authority.of(
      readFileSync(tree.real(certPath), "utf8"),
      readFileSync(tree.real(certPath.replace(/crt$/, "key")), "utf8"),
    );
  } catch {
    return undefined;
  }
}

/** extendedKeyUsage clientAuth (RFC 5280, 4.2.1.12); node calls extended uses keyUsage */
const CLIENT_USAGE = "1.3.6.1.5.5.7.3.2";

/** undefined: there is none, or what is there is no certificate, which etcd itself will say */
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
