/** The files that an administrator puts on a test host. */
import { stringify } from "yaml";
import { CertificateAuthority, newPrivateKey, validity } from "../../../core/base/tls/certificate-authority.ts";
import type { TlsFiles } from "../../../core/contract/rehearsal/state.ts";
import type { TestHosts } from "./test-hosts.ts";

export const MANIFESTS = "/etc/kubernetes/manifests";
export const UNITS = "/etc/systemd/system";
export const COMPONENTS = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"];

/** The nth host has both of these addresses. */
export const ipv4 = (index: number): string => `10.20.0.${index + 1}`;
export const ipv6 = (index: number): string => `fd00::${index + 1}`;

export type Flags = Record<string, string>;

export const asArguments = (flags: Flags): string[] =>
  Object.entries(flags).map(([name, value]) => `--${name}=${value}`);

export function tlsFlags({ ca, cert, key }: TlsFiles): Flags {
  const one = { "cert-file": cert, "key-file": key, "trusted-ca-file": ca, "client-cert-auth": "true" };
  return { ...one, ...Object.fromEntries(Object.entries(one).map(([name, value]) => [`peer-${name}`, value])) };
}

export function manifest(name: string, words: readonly string[]): string {
  const command = words.map((word) => word.replaceAll("$", "$$$$"));
  const pod = { apiVersion: "v1", kind: "Pod", metadata: { name }, spec: { containers: [{ name, command }] } };
  return stringify(pod, { indentSeq: false, lineWidth: 0 });
}

export function unit(command: readonly string[], ...settings: readonly string[]): string {
  const word = (text: string): string =>
    /^[\w=:,./-]+$/.test(text) ? text : JSON.stringify(text.replace(/[%$]/g, "$&$&"));
  return ["[Service]", ...settings, `ExecStart=${command.map(word).join(" \\\n  ")}`, ""].join("\n");
}

export function environmentFile(flags: Flags): string {
  return Object.entries(flags)
    .map(([name, value]) => `ETCD_${name.toUpperCase().replaceAll("-", "_")}=${value}\n`)
    .join("");
}

export function configFile(flags: Flags, { ca, cert, key }: TlsFiles): string {
  const security = { "cert-file": cert, "key-file": key, "trusted-ca-file": ca };
  const plain = Object.entries(flags).map(([name, value]) => [name, /^\d+$/.test(value) ? Number(value) : value]);
  return stringify({
    ...Object.fromEntries(plain),
    "client-transport-security": security,
    "peer-transport-security": { ...security, "client-cert-auth": true },
  });
}

/** A process with the name of a control-plane component, which does nothing. */
export const idle = (name: string): string[] => [`/var/idle/${name}`, "infinity"];

export class Certificates {
  private readonly authority = CertificateAuthority.make("ca", new Date(), 1);

  write(hosts: TestHosts, host: string, index: number, files: TlsFiles): void {
    const { publicKey, pem } = newPrivateKey();
    const subject = { name: host, publicKey, hosts: [ipv4(index), ipv6(index), "127.0.0.1"] };
    const certificate = this.authority.issue({ ...subject, usages: ["server", "client"], ...validity(new Date(), 1) });
    hosts.write(host, files.ca, this.authority.certificate);
    hosts.write(host, files.key, pem);
    hosts.write(host, files.cert, certificate);
  }
}
