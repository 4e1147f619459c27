/** Certificates for drills: one authority, and for each host a certificate that serves and asks; and certificates that have ended. */
import { X509Certificate } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, posix } from "node:path";
import type { ShellHost } from "../../userland/world.ts";
import { Authority, newPrivateKey, validity } from "../../base/tls/authority.ts";
import { expiredCopy } from "../../base/tls/expired-copy.ts";

const FOLDER = "/etc/etcd/pki";
const AUTHORITY_DAYS = 3650;
const HOST_DAYS = 365;

/** ca.crt, server.crt and server.key in /etc/etcd/pki of each host; good for its name, its address, localhost and 127.0.0.1. */
export function writeAuthority(hosts: readonly ShellHost[], now: Date): void {
  const authority = Authority.make("etcd-ca", now, AUTHORITY_DAYS);
  for (const host of hosts) {
    const own = newPrivateKey();
    const names = [host.name, "localhost", host.address, "127.0.0.1"];
    const leaf = authority.issue({
      name: host.name,
      publicKey: own.publicKey,
      hosts: names,
      usages: ["server", "client"],
      ...validity(now, HOST_DAYS),
    });
    const folder = host.files.real(FOLDER);
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, "ca.crt"), authority.certificate);
    writeFileSync(join(folder, "server.crt"), leaf);
    writeFileSync(join(folder, "server.key"), own.pem, { mode: 0o600 });
  }
}

/**
 * Puts a copy in a certificate's place that ended yesterday. Its authority lies beside it, or beside it in etcd/, as kubeadm has them.
 * @throws RangeError where it does not
 */
export function expire(host: ShellHost, file: string, now: Date): void {
  const path = host.files.real(file);
  const certificate = readFileSync(path);
  const folder = posix.dirname(file);
  for (const place of [folder, `${folder}/etcd`]) {
    const [ca, key] = [host.files.real(`${place}/ca.crt`), host.files.real(`${place}/ca.key`)];
    if (!existsSync(ca) || !existsSync(key)) continue;
    const authority = readFileSync(ca);
    if (!new X509Certificate(certificate).checkIssued(new X509Certificate(authority))) continue;
    writeFileSync(path, expiredCopy(certificate, authority, readFileSync(key), now));
    return;
  }
  throw new RangeError(`the authority of ${file} is not on ${host.name}`);
}
