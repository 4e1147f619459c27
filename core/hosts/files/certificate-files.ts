/**
 * Finds the certificates that a host's etcd is configured with, and the CA key that signs them. Paths are as the host
 * sees them.
 */
import { posix } from "node:path";
import type { HostTree } from "./host-tree.ts";
import { existsSync } from "../../base/platform/confinement/fs.ts";

export interface CertificateFiles {
  readonly certificates: readonly string[];
  readonly authority: string;
  readonly authorityKey: string;
}

/** Sections of etcd's config file. The equivalent flags have the same names with a prefix. */
const SECTIONS = [
  ["client-transport-security", ""],
  ["peer-transport-security", "peer-"],
] as const;

/**
 * @param settings the member's startup settings, by flag (`settingsOf`)
 * @returns the files, or a message that explains why no certificate can be expired
 */
export function certificateFiles(settings: ReadonlyMap<string, string>, tree: HostTree): CertificateFiles | string {
  if (settings.size === 0) return "start the member once: its certificates are not known yet";
  const certificates = new Set<string>();
  let authority = "";
  for (const [section, prefix] of SECTIONS) {
    const nested = JSON.parse(settings.get(section) ?? "{}") as Readonly<Record<string, unknown>>;
    const valueOf = (name: string): string => String(nested[name] ?? settings.get(prefix + name) ?? "");
    if (valueOf("cert-file") !== "") certificates.add(valueOf("cert-file"));
    if (authority === "") authority = valueOf("trusted-ca-file");
  }
  if (certificates.size === 0) return "this member has no certificate: the lab runs without TLS";
  if (authority === "") return "this member's certificate is self-signed: there is no CA to reissue it";
  const authorityKey = keysOf(authority).find((path) => existsSync(tree.real(path)));
  if (authorityKey === undefined) return `cannot sign a certificate: the key of ${authority} is not on this host`;
  return { certificates: [...certificates], authority, authorityKey };
}

/** The conventional paths of a CA's key for kubeadm, openssl and cfssl. */
function keysOf(authority: string): string[] {
  const directory = posix.dirname(authority);
  return [
    authority.replace(/\.[a-z]+$/, ".key"),
    authority.replace(/\.[a-z]+$/, "-key.pem"),
    `${directory}/ca.key`,
    `${directory}/ca-key.pem`,
  ];
}
