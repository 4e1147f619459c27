/**
 * The CAs that are trusted if none is configured: the system bundle, as in Go. Node's bundled CAs are used only if that
 * file is missing.
 */
import { existsSync } from "node:fs";
import { devNull } from "node:os";
import { rootCertificates } from "node:tls";
import { readTlsFile } from "./tls-info.ts";
import { unconfined } from "../platform/confinement/roots.ts";

/** The paths where Go looks for the system CA bundle. */
const systemBundles = [
  "/etc/ssl/certs/ca-certificates.crt",
  "/etc/pki/tls/certs/ca-bundle.crt",
  "/etc/ssl/ca-bundle.pem",
  "/etc/pki/tls/cacert.pem",
  "/etc/ssl/cert.pem",
];

let systemPool: readonly string[] | undefined;

export function systemCas(): readonly string[] {
  const file = process.env.SSL_CERT_FILE ?? systemBundles.find((name) => existsSync(name));
  systemPool ??=
    file === undefined || !existsSync(file)
      ? rootCertificates
      : [unconfined(() => readTlsFile(file)).toString("latin1")];
  return systemPool;
}

/**
 * Creates a TLS context that specifies its own CAs. Before the first such context, Node loads its 140 bundled CAs (up
 * to 80 ms), although a context with `ca` never uses them. With --use-openssl-ca, which etcd and etcdctl are started
 * with (tools/launcher.mjs), Node reads OpenSSL's files instead, and this function points those at the null device.
 */
export function withoutBundledCas<T>(make: () => T): T {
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
