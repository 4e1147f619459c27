/** The static pods of a control-plane host as kubeadm writes them (cmd/kubeadm/app/phases/{etcd/local,controlplane/manifests}.go), byte for byte but for addresses and versions. */
import { type HostAddress, metricsPort } from "../addresses.ts";
import { apiserverFlags } from "../apiserver/apiserver-flags.ts";
import { KUBEADM_ETCD_PKI as PKI } from "../member/lab-pki.ts";
import { APISERVER_IMAGE, etcdImage } from "./images.ts";
import { ETCD_RELEASES, type EtcdMinor } from "../../ground/platform/etcd-versions.ts";

export const MANIFESTS = "/etc/kubernetes/manifests";
export const ETCD_MANIFEST = `${MANIFESTS}/etcd.yaml`;
export const APISERVER_MANIFEST = `${MANIFESTS}/kube-apiserver.yaml`;

export interface EtcdPlan {
  readonly own: HostAddress;
  /** what --initial-cluster names */
  readonly cluster: readonly HostAddress[];
  readonly state: "new" | "existing";
  readonly etcd: EtcdMinor;
}

const url = (host: HostAddress, port: number): string => `https://${host.address}:${port}`;

function etcdFlags({ own, cluster, state }: EtcdPlan): string[] {
  const client = url(own, own.clientPort);
  const local = `https://127.0.0.1:${own.clientPort}`;
  const peer = url(own, own.peerPort);
  return [
    `advertise-client-urls=${client}`,
    `cert-file=${PKI.serverCert}`,
    "client-cert-auth=true",
    "data-dir=/var/lib/etcd",
    "feature-gates=InitialCorruptCheck=true",
    `initial-advertise-peer-urls=${peer}`,
    `initial-cluster=${cluster.map((one) => `${one.host}=${url(one, one.peerPort)}`).join(",")}`,
    ...(state === "existing" ? ["initial-cluster-state=existing"] : []),
    `key-file=${PKI.serverKey}`,
    `listen-client-urls=${[...new Set([local, client])].join(",")}`,
    `listen-metrics-urls=http://127.0.0.1:${metricsPort(own)}`,
    `listen-peer-urls=${peer}`,
    `name=${own.host}`,
    `peer-cert-file=${PKI.peerCert}`,
    "peer-client-cert-auth=true",
    `peer-key-file=${PKI.peerKey}`,
    `peer-trusted-ca-file=${PKI.ca}`,
    "snapshot-count=10000",
    `trusted-ca-file=${PKI.ca}`,
    "watch-progress-notify-interval=5s",
  ].map((one) => `--${one}`);
}

interface ProbePlan {
  readonly name: "livenessProbe" | "readinessProbe" | "startupProbe";
  readonly path: string;
  readonly failures: number;
  readonly delay: number;
  readonly period: number;
}

const PROBES = (live: string, ready: string, startup: string): { readonly live: ProbePlan; readonly ready: ProbePlan; readonly startup: ProbePlan } => ({
  live: { name: "livenessProbe", path: live, failures: 8, delay: 10, period: 10 },
  ready: { name: "readinessProbe", path: ready, failures: 3, delay: 0, period: 1 },
  startup: { name: "startupProbe", path: startup, failures: 24, delay: 10, period: 10 },
});

function probe({ name, path, failures, delay, period }: ProbePlan, host: string, scheme: string): string {
  return `    ${name}:
      failureThreshold: ${failures}
      httpGet:
        host: ${host}
        path: ${path}
        port: probe-port
        scheme: ${scheme}
${delay === 0 ? "" : `      initialDelaySeconds: ${delay}\n`}      periodSeconds: ${period}
      timeoutSeconds: 15
`;
}

export function etcdManifest(plan: EtcdPlan): string {
  const { own } = plan;
  const { live, ready, startup } = PROBES("/livez", "/readyz", "/readyz");
  const at = (one: ProbePlan): string => probe(one, "127.0.0.1", "HTTP");
  return `apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubeadm.kubernetes.io/etcd.advertise-client-urls: ${url(own, own.clientPort)}
  labels:
    component: etcd
    tier: control-plane
  name: etcd
  namespace: kube-system
spec:
  containers:
  - command:
    - etcd
${etcdFlags(plan)
  .map((flag) => `    - ${flag}\n`)
  .join("")}    image: ${etcdImage(ETCD_RELEASES[plan.etcd])}
    imagePullPolicy: IfNotPresent
${at(live)}    name: etcd
    ports:
    - containerPort: ${metricsPort(own)}
      name: probe-port
      protocol: TCP
${at(ready)}    resources:
      requests:
        cpu: 100m
        memory: 100Mi
${at(startup)}    volumeMounts:
    - mountPath: /var/lib/etcd
      name: etcd-data
    - mountPath: /etc/kubernetes/pki/etcd
      name: etcd-certs
  hostNetwork: true
  priority: 2000001000
  priorityClassName: system-node-critical
  securityContext:
    seccompProfile:
      type: RuntimeDefault
  volumes:
  - hostPath:
      path: /etc/kubernetes/pki/etcd
      type: DirectoryOrCreate
    name: etcd-certs
  - hostPath:
      path: /var/lib/etcd
      type: DirectoryOrCreate
    name: etcd-data
status: {}
`;
}

/** Folders of trusted authorities that kubeadm mounts where the host has them. */
const CA_VOLUMES = [
  ["ca-certs", "/etc/ssl/certs"],
  ["etc-ca-certificates", "/etc/ca-certificates"],
  ["k8s-certs", "/etc/kubernetes/pki"],
  ["usr-local-share-ca-certificates", "/usr/local/share/ca-certificates"],
  ["usr-share-ca-certificates", "/usr/share/ca-certificates"],
] as const;

export function apiserverManifest(own: HostAddress): string {
  const { live, ready, startup } = PROBES("/livez", "/readyz", "/livez");
  const at = (one: ProbePlan): string => probe(one, own.address, "HTTPS");
  const flags = apiserverFlags(own, { url: `https://127.0.0.1:${own.clientPort}`, ca: PKI.ca });
  return `apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint: ${own.address}:${own.apiserverPort}
  labels:
    component: kube-apiserver
    tier: control-plane
  name: kube-apiserver
  namespace: kube-system
spec:
  containers:
  - command:
    - kube-apiserver
${flags.map((flag) => `    - ${flag}\n`).join("")}    image: ${APISERVER_IMAGE}
    imagePullPolicy: IfNotPresent
${at(live)}    name: kube-apiserver
    ports:
    - containerPort: ${own.apiserverPort}
      name: probe-port
      protocol: TCP
${at(ready)}    resources:
      requests:
        cpu: 250m
${at(startup)}    volumeMounts:
${CA_VOLUMES.map(([name, path]) => `    - mountPath: ${path}\n      name: ${name}\n      readOnly: true\n`).join("")}  hostNetwork: true
  priority: 2000001000
  priorityClassName: system-node-critical
  securityContext:
    seccompProfile:
      type: RuntimeDefault
  volumes:
${CA_VOLUMES.map(([name, path]) => `  - hostPath:\n      path: ${path}\n      type: DirectoryOrCreate\n    name: ${name}\n`).join("")}status: {}
`;
}
