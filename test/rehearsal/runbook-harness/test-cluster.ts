/** Installs the cluster that a profile describes on test hosts, the way its administrator would have. */
import { stringify } from "yaml";
import { CertificateAuthority, newPrivateKey, validity } from "../../../core/base/tls/certificate-authority.ts";
import type { ClusterProfile, MemberProfile } from "../../../core/contract/rehearsal.ts";
import { HOME, TestHosts } from "./test-hosts.ts";
import { WORKSTATION } from "./markdown-steps.ts";

export const PKI = "/etc/pki";
const COMPONENTS = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"];

/** The nth member's host has both of these addresses. */
export const ipv4 = (index: number): string => `10.20.0.${index + 1}`;
export const ipv6 = (index: number): string => `fd00::${index + 1}`;

function etcdFlags({ members, flags }: ClusterProfile, member: MemberProfile): Record<string, string> {
  const tls = (prefix: string): Record<string, string> => ({
    [`${prefix}cert-file`]: `${PKI}/host.crt`,
    [`${prefix}key-file`]: `${PKI}/host.key`,
    [`${prefix}trusted-ca-file`]: `${PKI}/ca.crt`,
    [`${prefix}client-cert-auth`]: "true",
  });
  return {
    name: member.name,
    "data-dir": member.dataDir,
    ...(member.walDir === "" ? {} : { "wal-dir": member.walDir }),
    "advertise-client-urls": member.clientUrl,
    "listen-client-urls": member.clientUrl,
    "initial-advertise-peer-urls": member.peerUrls.join(","),
    "listen-peer-urls": member.peerUrls.join(","),
    "initial-cluster": members.flatMap(({ name, peerUrls }) => peerUrls.map((url) => `${name}=${url}`)).join(","),
    ...(member.tls === null ? {} : { ...tls(""), ...tls("peer-") }),
    ...flags,
  };
}

function apiServer(member: MemberProfile, index: number): string[] {
  return [
    "kube-apiserver",
    `--advertise-address=${ipv4(index)}`,
    `--etcd-servers=${member.clientUrl}`,
    `--etcd-cafile=${PKI}/ca.crt`,
    `--etcd-certfile=${PKI}/host.crt`,
    `--etcd-keyfile=${PKI}/host.key`,
    `--client-ca-file=${PKI}/ca.crt`,
    `--tls-cert-file=${PKI}/host.crt`,
    `--tls-private-key-file=${PKI}/host.key`,
    `--service-account-key-file=${PKI}/host.key`,
    `--service-account-signing-key-file=${PKI}/host.key`,
    "--service-account-issuer=https://kubernetes.default.svc",
    "--service-cluster-ip-range=10.96.0.0/12",
    "--etcd-compaction-interval=0",
  ];
}

const asArguments = (flags: Record<string, string>): string[] =>
  Object.entries(flags).map(([name, value]) => `--${name}=${value}`);

function manifest(name: string, words: readonly string[]): string {
  const command = words.map((word) => word.replaceAll("$", "$$$$"));
  const pod = { apiVersion: "v1", kind: "Pod", metadata: { name }, spec: { containers: [{ name, command }] } };
  return stringify(pod, { indentSeq: false, lineWidth: 0 });
}

function unit(command: readonly string[], ...settings: readonly string[]): string {
  const word = (text: string): string =>
    /^[\w=:,./-]+$/.test(text) ? text : JSON.stringify(text.replace(/[%$]/g, "$&$&"));
  return ["[Service]", ...settings, `ExecStart=${command.map(word).join(" \\\n  ")}`, ""].join("\n");
}

/** @returns the files of a member's host, by path */
function hostFiles(profile: ClusterProfile, member: MemberProfile, index: number): Record<string, string> {
  const { service, controlPlane, members } = profile;
  const flags = etcdFlags(profile, member);
  const files: Record<string, string> = {};
  if (service.form === "manifest") {
    files[service.path] = manifest("etcd", ["etcd", ...asArguments(flags)]);
    files["/etc/systemd/system/kubelet.service"] = unit(["kubelet"]);
  } else if (service.form === "flags") {
    files[service.path] = unit(["etcd", ...asArguments(flags)], `User=${service.user}`);
  } else {
    files[`/etc/systemd/system/${service.unit}.service`] = unit(["etcd"], `EnvironmentFile=${service.path}`);
    files[service.path] = Object.entries(flags)
      .map(([name, value]) => `ETCD_${name.toUpperCase().replaceAll("-", "_")}="${value.replace(/[\\"$`]/g, "\\$&")}"`)
      .join("\n");
  }
  for (const name of controlPlane === null ? [] : COMPONENTS) {
    // One real API server is enough. It uses the last member, which has to rejoin after a lost quorum.
    const isReal = name === "kube-apiserver" && index === members.length - 1;
    const command = isReal ? apiServer(member, index) : ["sleep", "infinity"];
    if (controlPlane?.form === "units") files[`/etc/systemd/system/${name}.service`] = unit(command);
    else files[`/etc/kubernetes/manifests/${name}.yaml`] = manifest(name, command);
  }
  return files;
}

/** Every data directory is a mount point. */
export function installCluster(profile: ClusterProfile): TestHosts {
  const { members } = profile;
  const hosts = new TestHosts([
    ...members.map(({ host, dataDir }, index) => ({
      name: host,
      addresses: [`${ipv4(index)}/24`, `${ipv6(index)}/64`],
      mounts: [`'${dataDir}'`],
    })),
    { name: WORKSTATION, addresses: ["10.20.0.100/24"], mounts: [] },
  ]);
  const now = new Date();
  const authority = CertificateAuthority.make("ca", now, 1);
  const writeCertificates = (host: string, addresses: string[]): void => {
    const { publicKey, pem } = newPrivateKey();
    const subject = { name: host, organizations: ["system:masters"], publicKey, hosts: addresses };
    hosts.write(host, `${PKI}/ca.crt`, authority.certificate);
    hosts.write(host, `${PKI}/host.key`, pem);
    hosts.write(
      host,
      `${PKI}/host.crt`,
      authority.issue({ ...subject, usages: ["server", "client"], ...validity(now, 1) }),
    );
  };
  for (const [index, member] of members.entries()) {
    writeCertificates(member.host, [ipv4(index), ipv6(index)]);
    for (const [path, text] of Object.entries(hostFiles(profile, member, index))) hosts.write(member.host, path, text);
  }
  writeCertificates(WORKSTATION, []);
  const cluster = { server: `https://${ipv4(members.length - 1)}:6443`, "certificate-authority": `${PKI}/ca.crt` };
  const kubeconfig = {
    apiVersion: "v1",
    kind: "Config",
    "current-context": "test",
    contexts: [{ name: "test", context: { cluster: "test", user: "admin" } }],
    clusters: [{ name: "test", cluster }],
    users: [{ name: "admin", user: { "client-certificate": `${PKI}/host.crt`, "client-key": `${PKI}/host.key` } }],
  };
  hosts.write(WORKSTATION, `${HOME}/.kube/config`, stringify(kubeconfig));
  return hosts;
}

/** Starts an empty etcd cluster and its control plane. */
export async function bootCluster(hosts: TestHosts, { members, service, controlPlane }: ClusterProfile): Promise<void> {
  const units =
    service.form === "manifest" ? ["kubelet"] : [service.unit, ...(controlPlane === null ? [] : COMPONENTS)];
  for (const { host, dataDir, walDir } of members) {
    const directories = `'${dataDir}' ${walDir === "" ? "" : `"$(dirname '${walDir}')"`}`;
    const owner = service.form === "manifest" || service.user === "" ? "root" : service.user;
    await hosts.run(
      host,
      `install -d -m 700 -o ${owner} ${directories} && systemctl daemon-reload && systemctl start ${units.join(" ")}`,
    );
  }
}
