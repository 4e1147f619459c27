/**
 * From a kube-apiserver command line as a host's user writes it to one that works on this machine: paths of the host become real ones,
 * and "all addresses" is the host's own. URLs stay as they are for our own, which looks their names up in its host's book; another one,
 * such as Kubernetes' own, knows none, and is told what stands there.
 */
import type { AddressBook, HostAddressBook } from "../../base/platform/address-book.ts";
import type { HostFiles } from "../../userland/world.ts";

/** Flags of kube-apiserver whose value is a path. */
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
  // of Kubernetes' own scheduler and controller manager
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
/** Where a certificate is kept that kube-apiserver made for itself. */
const CERT_DIR = "/var/run/kubernetes";

/** One that the host has not is left to our own program, which is refused it as on any host; another one does not know whose guest it is. */
function bound(host: string, book: HostAddressBook, isOurs: boolean): string {
  try {
    const at = book.listenAt({ host, port: 0 });
    // ours asks the book again, and tells the address that its host knows
    return (isOurs ? book.resolve({ host, port: 0 }) : at).host;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EADDRNOTAVAIL") throw error;
    return isOurs ? host : book.listenAt({ host: "", port: 0 }).host;
  }
}

function dialled(urls: string, book: AddressBook): string {
  return urls.replace(
    /(https?:\/\/)([^:/,;]+):(\d+)\/?(?=[,;]|$)/g,
    (_, scheme: string, host: string, port: string) => {
      const real = book.resolve({ host, port: Number(port) });
      return `${scheme}${real.host}:${real.port}`;
    },
  );
}

/**
 * @param args without the program's name
 * @param cwd as the host sees it
 * @param book of the host
 * @param isOurs the program looks into that book itself
 */
export function realApiserverArgs(
  args: readonly string[],
  tree: HostFiles,
  cwd: string,
  book: HostAddressBook,
  isOurs: boolean,
): string[] {
  const real: string[] = [];
  const said = new Set<string>();
  for (let at = 0; at < args.length; at++) {
    const word = args[at]!;
    const match = /^--([a-z0-9-]+)(?:=(.*))?$/s.exec(word);
    const name = match?.[1] ?? "";
    said.add(name);
    const servers = (name === "etcd-servers" || name === "etcd-servers-overrides") && !isOurs;
    if (!PATH_FLAGS.has(name) && name !== "bind-address" && !servers) {
      real.push(word);
      continue;
    }
    const value = match?.[2] ?? args[++at];
    if (value === undefined) real.push(word);
    else if (servers) real.push(`--${name}=${dialled(value, book)}`);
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
  // a question for its version or its flags needs none of these
  if (real.length === 0 || said.has("help") || said.has("version") || real.includes("-h")) return real;
  if (!said.has("bind-address")) real.push(`--bind-address=${bound("", book, isOurs)}`);
  if (!said.has("cert-dir") && !said.has("tls-cert-file")) real.push(`--cert-dir=${tree.real(CERT_DIR)}`);
  return real;
}
