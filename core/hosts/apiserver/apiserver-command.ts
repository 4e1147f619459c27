/**
 * Translates a kube-apiserver command line typed on a simulated host into one that works on the real computer: host
 * paths become real paths, and the wildcard address becomes the host's address. URLs are left unchanged for the lab's
 * own API server, which resolves them in the host's address book. An external binary, such as the upstream
 * kube-apiserver, has no address book and gets resolved URLs.
 */
import type { HostAddressBook } from "../../base/platform/address-book.ts";
import type { NativeAddresses } from "../native-addresses.ts";
import type { HostFiles } from "../../userland/world.ts";

/** kube-apiserver flags whose value is a path. */
const PATH_FLAGS: ReadonlySet<string> = new Set([
  ...[
    "admission-control-config-file",
    "audit-webhook-config-file",
    "authentication-config",
    "authentication-token-webhook-config-file",
  ],
  ...[
    "authorization-config",
    "authorization-policy-file",
    "authorization-webhook-config-file",
    "egress-selector-config-file",
  ],
  ...["oidc-ca-file", "peer-ca-file", "tls-sni-cert-key", "tracing-config-file"],
  "audit-log-path",
  "audit-policy-file",
  "cert-dir",
  "client-ca-file",
  "encryption-provider-config",
  // flags of the upstream scheduler and controller manager
  "authentication-kubeconfig",
  "authorization-kubeconfig",
  "cluster-signing-cert-file",
  "cluster-signing-key-file",
  "kubeconfig",
  "root-ca-file",
  "service-account-private-key-file",
  "etcd-cafile",
  "etcd-certfile",
  "etcd-keyfile",
  "kubelet-certificate-authority",
  "kubelet-client-certificate",
  "kubelet-client-key",
  "proxy-client-cert-file",
  "proxy-client-key-file",
  "requestheader-client-ca-file",
  "service-account-key-file",
  "service-account-signing-key-file",
  "tls-cert-file",
  "tls-private-key-file",
  "token-auth-file",
]);
/** Where kube-apiserver stores its self-signed certificate. */
const CERT_DIR = "/var/run/kubernetes";

/**
 * An address that the host does not have is passed through to the lab's own API server, which fails to bind it as on a
 * real host. An external binary does not know which host it runs on.
 */
function bound(host: string, book: HostAddressBook, isOurs: boolean): string {
  try {
    const at = book.listenAt({ host, port: 0 });
    // The lab's own API server resolves the address again, and logs it as the host sees it.
    return (isOurs ? book.resolve({ host, port: 0 }) : at).host;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EADDRNOTAVAIL") throw error;
    return isOurs ? host : book.listenAt({ host: "", port: 0 }).host;
  }
}

/** @param urls a list, in which an override begins with GROUP/RESOURCE# */
function dialled(urls: string, addresses: NativeAddresses): string {
  return urls.replace(/([^,;#]*#)?([^,;]+)/g, (_, resource: string | undefined, url: string) => {
    const real = addresses.toDial(url);
    if (real === undefined)
      throw new ApiserverAddressError(
        `cannot connect to ${url}: in a lab, an upstream kube-apiserver uses only HOST:PORT and HTTP or HTTPS URLs`,
      );
    return `${resource ?? ""}${real}`;
  });
}

export class ApiserverAddressError extends Error {
  override readonly name = "ApiserverAddressError";
}

/**
 * @param args the arguments, without the program name
 * @param cwd as the host sees it
 * @param addresses receives the addresses that an external binary will connect to
 * @param isOurs the program uses the address book itself
 * @throws ApiserverAddressError
 */
export function realApiserverArgs(
  args: readonly string[],
  tree: HostFiles,
  cwd: string,
  addresses: NativeAddresses,
  isOurs: boolean,
): string[] {
  const { book } = addresses;
  const real: string[] = [];
  const output = new Set<string>();
  for (let at = 0; at < args.length; at++) {
    const word = args[at]!;
    const match = /^--([a-z0-9_-]+)(?:=(.*))?$/s.exec(word);
    // Kubernetes' programs accept underscores in place of dashes.
    const name = (isOurs ? match?.[1] : match?.[1]!.replaceAll("_", "-")) ?? "";
    output.add(name);
    const servers = (name === "etcd-servers" || name === "etcd-servers-overrides") && !isOurs;
    if (!PATH_FLAGS.has(name) && name !== "bind-address" && !servers) {
      real.push(word);
      continue;
    }
    const value = match?.[2] ?? args[++at];
    if (value === undefined) real.push(word);
    else if (servers) real.push(`--${name}=${dialled(value, addresses)}`);
    else if (name === "bind-address") real.push(`--${name}=${bound(value, book, isOurs)}`);
    // certificate,key:names
    else if (name === "tls-sni-cert-key")
      real.push(
        `--${name}=${value.replace(/^[^:]+/, (files) => files.replace(/[^,]+/g, (file) => tree.real(file, cwd)))}`,
      );
    else
      real.push(
        `--${name}=${value === "" || (name === "audit-log-path" && value === "-") ? value : tree.real(value, cwd)}`,
      );
  }
  // --version and --help need none of the following flags.
  if (real.length === 0 || output.has("help") || output.has("version") || real.includes("-h")) return real;
  if (!output.has("bind-address")) real.push(`--bind-address=${bound("", book, isOurs)}`);
  if (!output.has("cert-dir") && !output.has("tls-cert-file")) real.push(`--cert-dir=${tree.real(CERT_DIR)}`);
  return real;
}
