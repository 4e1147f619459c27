/** The certificates and kubeconfigs of a control-plane node. Each is generated, or reused if it exists and is valid. */
import { X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import {
  CertificateAuthority,
  type CertificateRequest,
  newPrivateKey,
  newRsaKey,
  type PrivateKey,
} from "../../../base/tls/certificate-authority.ts";
import type { Subject } from "../../../base/tls/requests.ts";
import { kubeconfigText, readAccess } from "../../../kubernetes/client/kubeconfig.ts";
import {
  CLUSTER_ADMINS,
  type ClusterConfiguration,
  clusterServer,
  durationMs,
  kubeadmHas,
  KUBELET_CLIENT_USER,
  KUBERNETES_DIRECTORY,
  localServer,
  type Plan,
  serviceAddress,
} from "../configuration.ts";
import { KubeadmError, type KubeadmHost } from "../host.ts";

export interface Certificate {
  /** the name in phases and `certs renew` */
  readonly name: string;
  /** relative to the certificates directory, without .crt or .key */
  readonly file: string;
  /** the description in kubeadm's output */
  readonly title: string;
  /** the name of its CA; absent for a CA */
  readonly by?: string;
  readonly subject: (plan: Plan) => Subject;
  readonly usages?: CertificateRequest["usages"];
  readonly hosts?: (plan: Plan) => readonly string[];
}

export interface Kubeconfig {
  readonly name: string;
  readonly title: string;
  readonly subject: (plan: Plan) => Subject;
  readonly server: (plan: Plan) => string;
}

const BACKDATE_MS = 300_000;
const DAY_MS = 86_400_000;

const is =
  (name: string, ...organizations: string[]) =>
  (): Subject => ({ name, organizations });
const client = (name: string, by: string, title: string, subject: Certificate["subject"]): Certificate => ({
  name,
  file: name.replace(/^etcd-/, "etcd/"),
  by,
  title,
  subject,
  usages: ["client"],
});
const ofEtcd = (which: "server" | "peer", title: string): Certificate => ({
  ...client(`etcd-${which}`, "etcd-ca", title, ({ node }) => ({ name: node.name, organizations: [] })),
  usages: ["server", "client"],
  hosts: ({ cluster, node }) => [
    node.name,
    "localhost",
    node.address,
    "127.0.0.1",
    "::1",
    ...(cluster.etcd.local?.[`${which}CertSANs`] ?? []),
  ],
});

/** In creation order. */
export const CERTIFICATES: readonly Certificate[] = [
  { name: "ca", file: "ca", title: "self-signed Kubernetes CA", subject: is("kubernetes") },
  {
    ...client("apiserver", "ca", "certificate for serving the Kubernetes API", is("kube-apiserver")),
    usages: ["server"],
    hosts: ({ cluster, node }) => [
      ...[
        node.name,
        "kubernetes",
        "kubernetes.default",
        "kubernetes.default.svc",
        `kubernetes.default.svc.${cluster.networking.dnsDomain}`,
      ],
      ...[
        serviceAddress(cluster, 1),
        node.address,
        ...(cluster.controlPlaneEndpoint?.split(":", 1) ?? []),
        ...(cluster.apiServer.certSANs ?? []),
      ],
    ],
  },
  client("apiserver-kubelet-client", "ca", "certificate for the API server to connect to kubelet", (plan) => ({
    name: KUBELET_CLIENT_USER,
    organizations: kubeadmHas(plan, "kubeletApiAdminBinding") ? [] : [CLUSTER_ADMINS],
  })),
  {
    name: "front-proxy-ca",
    file: "front-proxy-ca",
    title: "self-signed CA for the front proxy",
    subject: is("front-proxy-ca"),
  },
  client("front-proxy-client", "front-proxy-ca", "certificate for the front proxy client", is("front-proxy-client")),
  { name: "etcd-ca", file: "etcd/ca", title: "self-signed CA for etcd", subject: is("etcd-ca") },
  ofEtcd("server", "certificate for serving etcd"),
  ofEtcd("peer", "certificate for etcd nodes to communicate with each other"),
  client(
    "etcd-healthcheck-client",
    "etcd-ca",
    "certificate for liveness probes to healthcheck etcd",
    is("kube-etcd-healthcheck-client"),
  ),
  client(
    "apiserver-etcd-client",
    "etcd-ca",
    "certificate the apiserver uses to access etcd",
    is("kube-apiserver-etcd-client"),
  ),
];

const embedded = (whom: string): string => `certificate embedded in the kubeconfig file for the ${whom}`;
const local = ({ node }: Plan): string => localServer(node);

/**
 * The components use the local API server, because they must not be newer than their API server, and the others may be
 * older.
 */
export const KUBECONFIGS: readonly Kubeconfig[] = [
  {
    name: "admin",
    title: embedded("admin to use and for kubeadm itself"),
    subject: is("kubernetes-admin", CLUSTER_ADMINS),
    server: clusterServer,
  },
  {
    name: "super-admin",
    title: embedded("super-admin"),
    subject: is("kubernetes-super-admin", "system:masters"),
    server: clusterServer,
  },
  {
    name: "kubelet",
    title: embedded("kubelet"),
    subject: ({ node }) => is(`system:node:${node.name}`, "system:nodes")(),
    server: (plan) => (kubeadmHas(plan, "kubeletLocalMode") ? local(plan) : clusterServer(plan)),
  },
  {
    name: "controller-manager",
    title: embedded("controller manager to use"),
    subject: is("system:kube-controller-manager"),
    server: local,
  },
  {
    name: "scheduler",
    title: embedded("scheduler manager to use"),
    subject: is("system:kube-scheduler"),
    server: local,
  },
];

export const kubeconfigPath = (name: string): string => `${KUBERNETES_DIRECTORY}/${name}.conf`;
export const ADMIN_CONFIG = kubeconfigPath("admin");
export const isEtcdCertificate = ({ name, by }: Certificate): boolean => (by ?? name) === "etcd-ca";

function newKey({ encryptionAlgorithm }: ClusterConfiguration): Promise<PrivateKey> {
  return encryptionAlgorithm.startsWith("RSA")
    ? newRsaKey(Number(encryptionAlgorithm.slice(4)))
    : Promise.resolve(newPrivateKey());
}

/** @throws KubeadmError */
export function loadCa(
  machine: KubeadmHost,
  { certificatesDir }: ClusterConfiguration,
  name: string,
): CertificateAuthority {
  const path = `${certificatesDir}/${CERTIFICATES.find((one) => one.name === name)!.file}`;
  const refuse = (why: string): KubeadmError =>
    new KubeadmError(`couldn't load ${name} certificate authority from ${certificatesDir}: ${why}`);
  const missing = [`${path}.crt`, `${path}.key`].find((file) => !machine.has(file));
  if (missing !== undefined) throw refuse(`open ${missing}: no such file or directory`);
  const authority = CertificateAuthority.of(machine.read(`${path}.crt`), machine.read(`${path}.key`));
  // of several certificates in the file, the first one signs
  if (!authority.isWhole)
    throw new KubeadmError("unable to sign certificate: x509: provided PrivateKey doesn't match parent's PublicKey");
  return authority;
}

/** A new key, and a certificate for it. */
export async function issue(
  machine: KubeadmHost,
  authority: CertificateAuthority,
  cluster: ClusterConfiguration,
  what: Subject & Pick<CertificateRequest, "hosts" | "usages">,
  validMs = durationMs(cluster.certificateValidityPeriod),
): Promise<{ readonly cert: string; readonly key: string }> {
  const own = await newKey(cluster);
  const span = { notBefore: new Date(machine.now() - BACKDATE_MS), notAfter: new Date(machine.now() + validMs) };
  return { cert: authority.issue({ ...what, ...span, publicKey: own.publicKey }), key: own.pem };
}

/** DNS names in alphabetical order, then IP addresses in their given order. */
function hostsOf(certificate: Certificate, plan: Plan): readonly [names: string[], addresses: string[]] {
  const all = [...new Set(certificate.hosts?.(plan))];
  return [all.filter((one) => isIP(one) === 0).sort(), all.filter((one) => isIP(one) !== 0)];
}

/** @param quietly print nothing for an existing CA @throws KubeadmError */
export async function ensureCertificate(
  machine: KubeadmHost,
  plan: Plan,
  certificate: Certificate,
  quietly = false,
): Promise<void> {
  const { cluster } = plan;
  const { file, by, subject, usages = [] } = certificate;
  const path = `${cluster.certificatesDir}/${file}`;
  const [names, addresses] = hostsOf(certificate, plan);
  if (cluster.etcd.external !== undefined && isEtcdCertificate(certificate)) {
    if (!quietly)
      machine.say(
        `[certs] External etcd mode: Skipping ${file} certificate ${by === undefined ? "authority " : ""}generation`,
      );
  } else if (machine.has(`${path}.crt`) && by === undefined) {
    if (!quietly)
      machine.say(
        `[certs] Using existing ${file} ${machine.has(`${path}.key`) ? "" : "keyless "}certificate authority`,
      );
  } else if (machine.has(`${path}.crt`)) {
    const found = new X509Certificate(machine.read(`${path}.crt`));
    const authority = CERTIFICATES.find((one) => one.name === by)!.file;
    if (!found.verify(new X509Certificate(machine.read(`${cluster.certificatesDir}/${authority}.crt`)).publicKey))
      throw new KubeadmError(
        `[certs] certificate ${file} not signed by CA certificate ${authority}: x509: certificate signed by unknown authority`,
      );
    const unnamed =
      names.find((one) => found.checkHost(one) === undefined) ??
      addresses.find((one) => found.checkIP(one) === undefined);
    if (unnamed !== undefined)
      throw new KubeadmError(
        `certificate ${file} is invalid: x509: certificate is valid for ${(found.subjectAltName ?? "").replace(/DNS:|IP Address:/g, "")}, not ${unnamed}`,
      );
    machine.say(`[certs] Using existing ${file} certificate and key on disk`);
  } else {
    const { name } = subject(plan);
    let made: { readonly cert: string; readonly key: string };
    if (by === undefined) {
      const own = await newKey(cluster);
      made = {
        cert: CertificateAuthority.make(
          name,
          new Date(machine.now()),
          durationMs(cluster.caCertificateValidityPeriod) / DAY_MS,
          own,
          [name],
        ).certificate,
        key: own.pem,
      };
    } else
      made = await issue(machine, loadCa(machine, cluster, by), cluster, {
        ...subject(plan),
        usages,
        hosts: [...names, ...addresses],
      });
    machine.say(`[certs] Generating "${file}" certificate and key`);
    machine.write(`${path}.crt`, made.cert);
    machine.write(`${path}.key`, made.key, 0o600);
    if (names.length > 0)
      machine.say(
        `[certs] ${file} serving cert is signed for DNS names [${names.join(" ")}] and IPs [${addresses.join(" ")}]`,
      );
  }
}

export async function ensureAccountKey(machine: KubeadmHost, { cluster }: Plan): Promise<void> {
  const path = `${cluster.certificatesDir}/sa`;
  if (machine.has(`${path}.key`)) return machine.say('[certs] Using the existing "sa" key');
  const { pem, publicKey } = await newKey(cluster);
  machine.say('[certs] Generating "sa" key and public key');
  machine.write(`${path}.key`, pem, 0o600);
  machine.write(`${path}.pub`, publicKey.export({ type: "spki", format: "pem" }).toString(), 0o600);
}

export async function kubeconfigFor(
  machine: KubeadmHost,
  { cluster }: Plan,
  server: string,
  subject: Subject,
  validMs?: number,
): Promise<string> {
  const authority = loadCa(machine, cluster, "ca");
  const own = await issue(machine, authority, cluster, { ...subject, hosts: [], usages: ["client"] }, validMs);
  return kubeconfigText(cluster.clusterName, subject.name, { server, ca: authority.certificate, ...own });
}

/** @throws KubeadmError */
export async function ensureKubeconfig(
  machine: KubeadmHost,
  plan: Plan,
  { name, subject, server }: Kubeconfig,
): Promise<void> {
  const path = kubeconfigPath(name);
  if (machine.has(path) && !machine.isDry) {
    if (
      readAccess(path, (file) => machine.read(file)).ca?.trim() !==
      machine.read(`${plan.cluster.certificatesDir}/ca.crt`).trim()
    )
      throw new KubeadmError(
        `a kubeconfig file "${path}" exists but does not contain a trusted CA in its current context's cluster`,
      );
    machine.say(`[kubeconfig] Using existing kubeconfig file: "${path}"`);
    return;
  }
  const text = await kubeconfigFor(machine, plan, server(plan), subject(plan));
  machine.say(`[kubeconfig] Writing "${name}.conf" kubeconfig file`);
  machine.write(path, text, 0o600);
}
