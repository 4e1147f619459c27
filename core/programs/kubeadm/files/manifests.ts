/**
 * The static Pod manifests of the control plane. Tests compare them with those of upstream kubeadm.
 */
import { parse } from "yaml";
import type { JsonMap } from "../../../kubernetes/server/objects/kube-object.ts";
import { yamlText } from "../../../kubernetes/schema/yaml-text.ts";
import { type Component, flagsOf, kubeadmHas, KUBERNETES_DIRECTORY, MANIFESTS, type Plan } from "../configuration.ts";
import type { KubeadmHost } from "../host.ts";
import { imagesOf } from "../images.ts";

export const COMPONENTS = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"] as const;
export type StaticPodName = (typeof COMPONENTS)[number] | "etcd";

export const manifestPath = (name: StaticPodName): string => `${MANIFESTS}/${name}.yaml`;

/** The manifest of a static pod on this host; undefined if it is missing or unreadable. */
export function ownManifest(machine: KubeadmHost, name: StaticPodName): unknown {
  try {
    return parse(machine.read(manifestPath(name)));
  } catch {
    // missing or malformed; the kubelet reports which
    return undefined;
  }
}

type Volume = NonNullable<Component["extraVolumes"]>[number];

interface Parts {
  readonly flags: readonly string[];
  readonly annotations?: JsonMap;
  readonly requests: JsonMap;
  /** the probes' URL, and the liveness, readiness and startup paths; "" for no probe */
  readonly probed: readonly [url: string, live: string, ready: string, startup: string];
  readonly volumes: readonly Volume[];
  readonly extra: Component;
}

const directory = (name: string, path: string, readOnly = true): Volume => ({
  name,
  hostPath: path,
  mountPath: path,
  readOnly,
  pathType: "DirectoryOrCreate",
});
const kubeconfig = (path: string): Volume => ({ ...directory("kubeconfig", path), pathType: "FileOrCreate" });
export const valueOf = (flags: readonly string[], name: string): string | undefined =>
  flags.findLast((one) => one.startsWith(`--${name}=`))?.slice(name.length + 3);
/** Directories of trusted CAs that every host has. */
const TRUSTED = [
  directory("ca-certs", "/etc/ssl/certs"),
  ...["/etc/ca-certificates", "/usr/local/share/ca-certificates", "/usr/share/ca-certificates"].map((path) =>
    directory(path.slice(1).replaceAll("/", "-"), path),
  ),
];

/** @param members name=URL of all members, when joining an existing cluster */
function etcd(plan: Plan, members: readonly string[]): Parts {
  const { cluster, node } = plan;
  const local = cluster.etcd.local!;
  const pki = `${cluster.certificatesDir}/etcd`;
  const [client, peer] = [`https://${node.address}:2379`, `https://${node.address}:2380`];
  // Only a host with real etcd has 3.5, in which two flags still had experimental names.
  const isOld = plan.etcd?.startsWith("3.5.") === true;
  const own = {
    "advertise-client-urls": client,
    "cert-file": `${pki}/server.crt`,
    "client-cert-auth": "true",
    "data-dir": local.dataDir,
    ...(isOld ? { "experimental-initial-corrupt-check": "true" } : { "feature-gates": "InitialCorruptCheck=true" }),
    "initial-advertise-peer-urls": peer,
    "initial-cluster": members.length === 0 ? `${node.name}=${peer}` : members.join(","),
    ...(members.length > 0 && { "initial-cluster-state": "existing" }),
    "key-file": `${pki}/server.key`,
    "listen-client-urls": `https://127.0.0.1:2379,${client}`,
    "listen-metrics-urls": "http://127.0.0.1:2381",
    "listen-peer-urls": peer,
    name: node.name,
    "peer-cert-file": `${pki}/peer.crt`,
    "peer-client-cert-auth": "true",
    "peer-key-file": `${pki}/peer.key`,
    "peer-trusted-ca-file": `${pki}/ca.crt`,
    "snapshot-count": "10000",
    "trusted-ca-file": `${pki}/ca.crt`,
    [`${isOld ? "experimental-" : ""}watch-progress-notify-interval`]: "5s",
  };
  const flags = flagsOf(plan, own, local.extraArgs);
  return {
    flags,
    annotations: { "kubeadm.kubernetes.io/etcd.advertise-client-urls": valueOf(flags, "advertise-client-urls") },
    requests: { cpu: "100m", memory: "100Mi" },
    probed: [valueOf(flags, "listen-metrics-urls")!.split(",")[0]!, "/livez", "/readyz", "/readyz"],
    volumes: [directory("etcd-data", local.dataDir, false), directory("etcd-certs", pki, false)],
    extra: local,
  };
}

export function apiserverFlags(plan: Plan): string[] {
  const { cluster, node } = plan;
  const pki = cluster.certificatesDir;
  const { endpoints, caFile, certFile, keyFile } = cluster.etcd.external ?? {
    endpoints: [
      valueOf(flagsOf(plan, {}, cluster.etcd.local?.extraArgs), "advertise-client-urls") ?? "https://127.0.0.1:2379",
    ],
    caFile: `${pki}/etcd/ca.crt`,
    certFile: `${pki}/apiserver-etcd-client.crt`,
    keyFile: `${pki}/apiserver-etcd-client.key`,
  };
  const own = {
    "advertise-address": node.address,
    "allow-privileged": "true",
    "authorization-mode": "Node,RBAC",
    "client-ca-file": `${pki}/ca.crt`,
    "enable-admission-plugins": "NodeRestriction",
    "enable-bootstrap-token-auth": "true",
    ...(caFile !== undefined && { "etcd-cafile": caFile }),
    ...(certFile !== undefined && keyFile !== undefined && { "etcd-certfile": certFile, "etcd-keyfile": keyFile }),
    "etcd-servers": endpoints.join(","),
    "kubelet-client-certificate": `${pki}/apiserver-kubelet-client.crt`,
    "kubelet-client-key": `${pki}/apiserver-kubelet-client.key`,
    "kubelet-preferred-address-types": "InternalIP,ExternalIP,Hostname",
    "proxy-client-cert-file": `${pki}/front-proxy-client.crt`,
    "proxy-client-key-file": `${pki}/front-proxy-client.key`,
    "requestheader-allowed-names": "front-proxy-client",
    "requestheader-client-ca-file": `${pki}/front-proxy-ca.crt`,
    "requestheader-extra-headers-prefix": "X-Remote-Extra-",
    "requestheader-group-headers": "X-Remote-Group",
    "requestheader-username-headers": "X-Remote-User",
    "secure-port": String(node.port),
    "service-account-issuer": `https://kubernetes.default.svc.${cluster.networking.dnsDomain}`,
    "service-account-key-file": `${pki}/sa.pub`,
    "service-account-signing-key-file": `${pki}/sa.key`,
    "service-cluster-ip-range": cluster.networking.serviceSubnet,
    "tls-cert-file": `${pki}/apiserver.crt`,
    "tls-private-key-file": `${pki}/apiserver.key`,
  };
  return flagsOf(plan, own, cluster.apiServer.extraArgs);
}

function apiserver(plan: Plan): Parts {
  const { cluster, node } = plan;
  const { caFile, certFile, keyFile } = cluster.etcd.external ?? {};
  const directories = new Set([caFile, certFile, keyFile].flatMap((file) => file?.replace(/\/[^/]*$/, "") ?? []));
  const outside = [...directories].filter((path) => !`${path}/`.startsWith(`${cluster.certificatesDir}/`)).sort();
  return {
    flags: apiserverFlags(plan),
    annotations: { "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint": `${node.address}:${node.port}` },
    requests: { cpu: "250m" },
    probed: [`https://${node.address}:${node.port}`, "/livez", "/readyz", "/livez"],
    volumes: [
      ...TRUSTED,
      directory("k8s-certs", cluster.certificatesDir),
      ...outside.map((path, at) => directory(`etcd-certs-${at}`, path)),
    ],
    extra: cluster.apiServer,
  };
}

/** The flags and URL that the controller manager and scheduler have in common. */
function elected(
  plan: Plan,
  config: string,
  own: Readonly<Record<string, string>>,
  extra: Component,
  port: number,
): { readonly flags: string[]; readonly url: string } {
  const common = {
    "authentication-kubeconfig": config,
    "authorization-kubeconfig": config,
    "bind-address": "127.0.0.1",
    kubeconfig: config,
    "leader-elect": "true",
  };
  const flags = flagsOf(plan, { ...common, ...own }, extra.extraArgs);
  const address = valueOf(flags, "bind-address")!;
  return {
    flags,
    url: `https://${address === "0.0.0.0" ? "127.0.0.1" : address}:${valueOf(flags, "secure-port") ?? port}`,
  };
}

function controllerManager(plan: Plan): Parts {
  const { cluster } = plan;
  const { certificatesDir: pki, networking, controllerManager: extra } = cluster;
  const config = `${KUBERNETES_DIRECTORY}/controller-manager.conf`;
  const own = {
    ...(networking.podSubnet !== undefined && {
      "allocate-node-cidrs": "true",
      "cluster-cidr": networking.podSubnet,
      "service-cluster-ip-range": networking.serviceSubnet,
    }),
    "client-ca-file": `${pki}/ca.crt`,
    "cluster-name": cluster.clusterName,
    "cluster-signing-cert-file": `${pki}/ca.crt`,
    "cluster-signing-key-file": `${pki}/ca.key`,
    controllers: "*,bootstrapsigner,tokencleaner",
    "requestheader-client-ca-file": `${pki}/front-proxy-ca.crt`,
    "root-ca-file": `${pki}/ca.crt`,
    "service-account-private-key-file": `${pki}/sa.key`,
    "use-service-account-credentials": "true",
  };
  const { flags, url } = elected(plan, config, own, extra, 10_257);
  const volumes = [
    ...TRUSTED,
    ...(kubeadmHas(plan, "noFlexVolumeMount")
      ? []
      : [directory("flexvolume-dir", "/usr/libexec/kubernetes/kubelet-plugins/volume/exec", false)]),
    directory("k8s-certs", pki),
    kubeconfig(config),
  ];
  return { flags, requests: { cpu: "200m" }, probed: [url, "/healthz", "", "/healthz"], volumes, extra };
}

function scheduler(plan: Plan): Parts {
  const extra = plan.cluster.scheduler;
  const config = `${KUBERNETES_DIRECTORY}/scheduler.conf`;
  const { flags, url } = elected(plan, config, {}, extra, 10_259);
  return {
    flags,
    requests: { cpu: "100m" },
    probed: [url, "/livez", "/readyz", "/livez"],
    volumes: [kubeconfig(config)],
    extra,
  };
}

/** @param members the etcd members as name=URL, when joining an existing cluster */
export function manifestOf(name: StaticPodName, plan: Plan, members: readonly string[] = []): string {
  const make = {
    etcd,
    "kube-apiserver": apiserver,
    "kube-controller-manager": controllerManager,
    "kube-scheduler": scheduler,
  }[name];
  const { flags, annotations, requests, probed, volumes: own, extra } = make(plan, members);
  const [url, live, ready, startup] = probed;
  const { hostname, port, protocol } = new URL(url);
  const containerPort = Number(port || 443);
  const portName = kubeadmHas(plan, "probePort") ? "probe-port" : undefined;
  const probe = (path: string, failureThreshold: number, periodSeconds: number): JsonMap => ({
    failureThreshold,
    httpGet: { host: hostname, path, port: portName ?? containerPort, scheme: protocol.slice(0, -1).toUpperCase() },
    ...(periodSeconds > 1 && { initialDelaySeconds: 10 }),
    periodSeconds,
    timeoutSeconds: 15,
  });
  const volumes = [...new Map([...own, ...(extra.extraVolumes ?? [])].map((one) => [one.name, one])).values()];
  const sorted = volumes.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  const container = {
    command: [name, ...flags],
    ...(extra.extraEnvs !== undefined && { env: extra.extraEnvs }),
    image: imagesOf(plan)[name],
    imagePullPolicy: "IfNotPresent",
    livenessProbe: probe(live, 8, 10),
    name,
    ...(portName !== undefined && { ports: [{ containerPort, name: portName, protocol: "TCP" }] }),
    ...(ready !== "" && { readinessProbe: probe(ready, 3, 1) }),
    resources: { requests },
    startupProbe: probe(startup, 24, 10),
    volumeMounts: (name === "etcd" ? volumes : sorted).map((one) => ({
      mountPath: one.mountPath,
      name: one.name,
      ...(one.readOnly === true && { readOnly: true }),
    })),
  };
  return yamlText({
    apiVersion: "v1",
    kind: "Pod",
    metadata: {
      ...(annotations !== undefined && { annotations }),
      ...(!kubeadmHas(plan, "manifestsWithoutTimestamp") && { creationTimestamp: null }),
      labels: { component: name, tier: "control-plane" },
      name,
      namespace: "kube-system",
    },
    spec: {
      containers: [container],
      hostNetwork: true,
      priority: 2_000_001_000,
      priorityClassName: "system-node-critical",
      securityContext: { seccompProfile: { type: "RuntimeDefault" } },
      volumes: sorted.map((one) => ({ hostPath: { path: one.hostPath, type: one.pathType ?? "" }, name: one.name })),
    },
    status: {},
  });
}
