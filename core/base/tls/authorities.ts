/** Whom TLS trusts where nobody named an authority: those of the system's file, as with Go; never those that node brings along. */
import { existsSync } from "node:fs";
import { devNull } from "node:os";
import { rootCertificates } from "node:tls";
import { readTlsFile } from "./tls-info.ts";

/** Where Go looks for the system's authorities. */
const systemBundles = [
  "/etc/ssl/certs/ca-certificates.crt",
  "/etc/pki/tls/certs/ca-bundle.crt",
  "/etc/ssl/ca-bundle.pem",
  "/etc/pki/tls/cacert.pem",
  "/etc/ssl/cert.pem",
];

let systemPool: readonly string[] | undefined;

export function systemAuthorities(): readonly string[] {
  const file = process.env.SSL_CERT_FILE ?? systemBundles.find((name) => existsSync(name));
  systemPool ??= file === undefined || !existsSync(file) ? rootCertificates : [readTlsFile(file).toString("latin1")];
  return systemPool;
}

/**
 * Makes a TLS context that names its authorities itself. Before the first such one node fills a store with its own, 140 in up to 80 ms,
 * at which no context with `ca` looks. Started with --use-openssl-ca, as etcd and etcdctl are (tools/launcher.mjs), it reads them from
 * OpenSSL's files: from none, here.
 */
export function withOwnAuthorities<T>(make: () => T): T {
  const names = ["SSL_CERT_FILE", "SSL_CERT_DIR"] as const;
  const before = names.map((name) => process.env[name]);
  for (const name of names) process.env[name] = devNull;
  try {
    return make();
  } finally {
    for (const [at, name] of names.entries()) {
      if (before[at] === undefined) delete process.env[name];
      else process.env[name] = before[at];
    }
  }
}
