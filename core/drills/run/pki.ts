/** Certificates for drills: a CA with a server and client certificate for each host, and expired certificates. */
import { X509Certificate } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, posix } from "node:path";
import type { ShellHost } from "../../userland/world.ts";
import { CertificateAuthority, newPrivateKey, validity } from "../../base/tls/certificate-authority.ts";
import { expiredCopy } from "../../base/tls/expired-copy.ts";

const PKI_DIRECTORY = "/etc/etcd/pki";
const CA_DAYS = 3650;
const HOST_DAYS = 365;

/**
 * Writes ca.crt, server.crt and server.key to /etc/etcd/pki on each host. Each certificate is valid for the host's name
 * and address, localhost and 127.0.0.1.
 */
export function writeCertificates(hosts: readonly ShellHost[], now: Date): void {
  const issuer = CertificateAuthority.make("etcd-ca", now, CA_DAYS);
  for (const host of hosts) {
    const own = newPrivateKey();
    const names = [host.name, "localhost", host.address, "127.0.0.1"];
    const leaf = issuer.issue({
      name: host.name,
      publicKey: own.publicKey,
      hosts: names,
      usages: ["server", "client"],
      ...validity(now, HOST_DAYS),
    });
    const directory = host.files.real(PKI_DIRECTORY);
    mkdirSync(directory, { recursive: true });
    writeFileSync(join(directory, "ca.crt"), issuer.certificate);
    writeFileSync(join(directory, "server.crt"), leaf);
    writeFileSync(join(directory, "server.key"), own.pem, { mode: 0o600 });
  }
}

/**
 * Replaces a certificate with a copy that expired yesterday. Its CA must be in the same directory or in the
 * subdirectory etcd/, as in kubeadm's layout.
 * @throws RangeError if the CA is in neither
 */
export function expire(host: ShellHost, file: string, now: Date): void {
  const path = host.files.real(file);
  const certificate = readFileSync(path);
  const directory = posix.dirname(file);
  for (const place of [directory, `${directory}/etcd`]) {
    const [ca, key] = [host.files.real(`${place}/ca.crt`), host.files.real(`${place}/ca.key`)];
    if (!existsSync(ca) || !existsSync(key)) continue;
    const issuer = readFileSync(ca);
    if (!new X509Certificate(certificate).checkIssued(new X509Certificate(issuer))) continue;
    writeFileSync(path, expiredCopy(certificate, issuer, readFileSync(key), now));
    return;
  }
  throw new RangeError(`the CA of ${file} is not on ${host.name}`);
}
