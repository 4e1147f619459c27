/** How clients connect to a host's member: its URL, and the TLS files named in its configuration. */
import { dirname } from "node:path/posix";
import { statAt } from "../base/platform/node/path-conflicts.ts";
import { TlsDialer } from "../base/tls/tls-dial.ts";
import { noTls, readTlsFile } from "../base/tls/tls-info.ts";
import type { HostAddress } from "./addresses.ts";
import type { HostTree } from "./files/host-tree.ts";
import { clientUrlOf } from "./member/member-files.ts";
import { MemberTrust } from "./member/member-trust.ts";

/** Paths as the host sees them; "" if not set. */
export interface AccessFiles {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

export interface ClientAccess {
  /** as typed on any host of the lab */
  readonly url: string;
  /** undefined for plaintext */
  readonly tls: AccessFiles | undefined;
  /** The CAs that the member read at startup, in PEM. While a CA is being replaced, the file may have others. */
  readonly startupCas?: string;
}

/**
 * What a member with these settings requires of its clients. Like an operator on that host, the lab uses the client
 * certificate next to the member's certificate, or else the member's own. It skips a certificate whose CA the member
 * does not trust, so `tls` changes while certificates are being replaced.
 * @param settings flags by name; config file sections as JSON
 */
export function accessOf(own: HostAddress, settings: ReadonlyMap<string, string>, tree: HostTree): ClientAccess {
  const urls = (settings.get("listen-client-urls") ?? "").split(",").map((url) => url.trim());
  // A plaintext listener on another port does not make the usual port plaintext.
  const isPlain = urls.some(
    (url) => url.startsWith("http://") && URL.parse(url)?.port === URL.parse(clientUrlOf(own))?.port,
  );
  if (!urls.some((url) => url.startsWith("https://")) || isPlain) return { url: clientUrlOf(own), tls: undefined };
  const section = sectionOf(settings.get("client-transport-security"));
  const file = (name: string): string => section[name] ?? settings.get(name) ?? "";
  const [cert, key] = [file("cert-file"), file("key-file")];
  const beside = dirname(cert);
  const ca = file("trusted-ca-file");
  const clients = ["client", "healthcheck-client"]
    .map((name) => ({ ca, cert: `${beside}/${name}.crt`, key: `${beside}/${name}.key` }))
    .filter((one) => cert !== "" && [one.cert, one.key].every((name) => statAt(tree, name) !== undefined));
  const candidates = [...clients, { ca, cert, key }];
  const trust = new MemberTrust(tree, ca);
  return {
    url: clientUrlOf(own, true),
    get tls() {
      return candidates.find((one) => trust.accepts(one.cert)) ?? candidates[0]!;
    },
    startupCas: trust.pem,
  };
}

/** The string values of a section of etcd's config file, such as `client-transport-security`. */
export function sectionOf(json: string | undefined): Partial<Record<string, string>> {
  if (json === undefined) return {};
  try {
    const value: unknown = JSON.parse(json);
    const entries = typeof value === "object" && value !== null ? Object.entries(value) : [];
    return Object.fromEntries(entries.filter((entry): entry is [string, string] => typeof entry[1] === "string"));
  } catch (error) {
    // A malformed section: etcd rejects the file.
    if (error instanceof SyntaxError) return {};
    throw error;
  }
}

/**
 * A TLS dialer for `access`, or undefined for plaintext.
 * @param now the host's wall clock
 * @throws TlsError if the files are missing or invalid
 */
export function dialerOf(
  access: ClientAccess,
  tree: HostTree,
  protocols: readonly string[],
  now?: () => number,
): TlsDialer | undefined {
  const { tls, startupCas = "" } = access;
  if (tls === undefined) return undefined;
  const { ca, cert, key } = tls;
  const real = (path: string): string => (path === "" ? "" : tree.real(path));
  const trustedCaFile = real(ca);
  const read = (name: string): Buffer =>
    name === trustedCaFile ? Buffer.concat([readTlsFile(name), Buffer.from(`\n${startupCas}`)]) : readTlsFile(name);
  // Without a CA, as with --auto-tls, the lab does not verify its own host.
  return new TlsDialer(
    { ...noTls, certFile: real(cert), keyFile: real(key), trustedCaFile, insecureSkipVerify: ca === "" },
    protocols,
    read,
    now,
  );
}

/** The etcdctl flags for this access, except the endpoint. */
export function accessFlags({ tls }: ClientAccess): string[] {
  if (tls === undefined) return [];
  const verify = tls.ca === "" ? ["--insecure-skip-tls-verify"] : ["--cacert", tls.ca];
  return tls.cert === "" ? verify : [...verify, "--cert", tls.cert, "--key", tls.key];
}
