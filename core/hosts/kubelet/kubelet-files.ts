/**
 * The files that kubeadm and its packages install for the kubelet: unit, configuration, kubeconfigs and static pod
 * manifests.
 */
import { posix } from "node:path";
import type { HostFiles } from "../../userland/world.ts";
import { HAPROXY_CONFIG, haproxyConfig, keepalivedConfig } from "../apiserver/load-balancer.ts";
import { KEEPALIVED_CONFIG } from "../keepalived/options.ts";
import type { Address } from "../../base/platform/address-book.ts";
import type { KubeIdentity } from "../apiserver/kubernetes-pki.ts";
import { kubernetesMinor } from "../../base/platform/kubernetes-versions.ts";
import { statAt, unlessPathConflict } from "../../base/platform/node/path-conflicts.ts";
import { type Access, kubeconfigText } from "../../kubernetes/client/kubeconfig.ts";
import { clusterServer, kubeadmHas, MANIFESTS } from "../../programs/kubeadm/configuration.ts";
import { KUBECONFIGS, kubeconfigPath } from "../../programs/kubeadm/files/certificates.ts";
import {
  INSTANCE_CONFIG,
  instanceConfig,
  KUBELET_CLIENT,
  KUBELET_CONFIG,
  KUBELET_FLAGS,
  KUBELET_KUBECONFIG,
  kubeletConfig,
  kubeletFlags,
} from "../../programs/kubeadm/files/kubelet.ts";
import { COMPONENTS, manifestOf, manifestPath, type StaticPodName } from "../../programs/kubeadm/files/manifests.ts";
import type { MemberPlan } from "../member/member-files.ts";
import { configLines } from "../../userland/config-lines.ts";
import { CONTAINERD_CONFIG, defaultContainerdConfig } from "../../userland/containerd-config.ts";
import { archiveOf, SOURCES } from "../../userland/packages.ts";
import { storePair } from "./certificate-store.ts";
import { preparedPlan } from "./prepared-plan.ts";
import { existsSync, mkdirSync, readdirSync, writeFileSync } from "../../base/platform/confinement/fs.ts";

const UNIT = "/usr/lib/systemd/system/kubelet.service";
const DROP_IN = "/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf";

const UNIT_TEXT = `[Unit]
Description=kubelet: The Kubernetes Node Agent
Documentation=https://kubernetes.io/docs/
Wants=network-online.target
After=network-online.target

[Service]
ExecStart=/usr/bin/kubelet
Restart=always
StartLimitInterval=0
RestartSec=10

[Install]
WantedBy=multi-user.target
`;

const DROP_IN_TEXT = `# Note: This dropin only works with kubeadm and kubelet v1.11+
[Service]
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=${KUBELET_KUBECONFIG}"
Environment="KUBELET_CONFIG_ARGS=--config=${KUBELET_CONFIG}"
# This is a file that "kubeadm init" and "kubeadm join" generates at runtime, populating the KUBELET_KUBEADM_ARGS variable dynamically
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
# This is a file that the user can use for overrides of the kubelet args as a last resort. Preferably, the user should use
# the .NodeRegistration.KubeletExtraArgs object in the configuration files instead. KUBELET_EXTRA_ARGS should be sourced from this file.
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
`;

/** Writes the files of the Kubernetes packages, if they are missing. */
export function provisionPackages(tree: HostFiles, release: string): void {
  // A user who writes their own kubelet unit may delete the drop-in, so do not restore it when the lab is reopened.
  if (statAt(tree, UNIT) === undefined) put(tree, DROP_IN, DROP_IN_TEXT);
  put(tree, UNIT, UNIT_TEXT);
  put(
    tree,
    `${SOURCES}/kubernetes.list`,
    `deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] ${archiveOf(kubernetesMinor(release))} /\n`,
  );
  for (const directory of [
    MANIFESTS,
    "/etc/systemd/system/kubelet.service.d",
    "/etc/sysctl.d",
    "/etc/modules-load.d",
    "/etc/apt/keyrings",
    "/etc/containerd",
  ])
    unlessPathConflict(() => mkdirSync(tree.real(directory), { recursive: true }));
}

/**
 * Gives containerd the cgroup driver that kubeadm gives the kubelet. A stored host may lack the file, and gets it only
 * if its kubelet has that driver or has not been set up. Another driver would stop its pods.
 */
export function provisionContainerd(tree: HostFiles, release: string, isNew: boolean): void {
  const config = configLines(tree, KUBELET_CONFIG);
  const hasPods = statAt(tree, MANIFESTS)?.isDirectory() === true && readdirSync(tree.real(MANIFESTS)).length > 0;
  if (isNew || (config.length === 0 && !hasPods) || config.includes("cgroupDriver: systemd"))
    put(tree, CONTAINERD_CONFIG, defaultContainerdConfig(release, true));
}

/** Without a cloud provider, the kubelet's flags label its Node. `kubeadm reset` and `upgrade` leave this file alone. */
export function provisionZoneLabel(tree: HostFiles, zone: string): void {
  put(tree, "/etc/default/kubelet", `KUBELET_EXTRA_ARGS=--node-labels=topology.kubernetes.io/zone=${zone}\n`);
}

/** Writes the files that kubeadm creates for the kubelet of a new host. */
export function provisionKubelet(tree: HostFiles, member: MemberPlan): void {
  const plan = preparedPlan(member);
  const hasInstance = kubeadmHas(plan, "instanceConfig");
  if (hasInstance) put(tree, INSTANCE_CONFIG, instanceConfig(plan));
  put(
    tree,
    KUBELET_CONFIG,
    kubeletConfig(plan.cluster, hasInstance ? { containerRuntimeEndpoint: plan.node.criSocket } : {}),
  );
  put(tree, KUBELET_FLAGS, kubeletFlags(plan, plan.node.name));
}

/**
 * Writes the static pod manifests of a new control-plane host. A deleted manifest is not restored when the lab is
 * reopened.
 */
export function provisionManifests(
  tree: HostFiles,
  member: MemberPlan,
  names: readonly StaticPodName[] = ["etcd", ...COMPONENTS],
): void {
  if (names.includes("etcd")) mkdirSync(tree.real("/var/lib/etcd"), { recursive: true, mode: 0o700 });
  for (const name of names) put(tree, manifestPath(name), manifestOf(name, preparedPlan(member)), 0o600);
}

/**
 * Writes the kubeconfigs that kubeadm creates, except admin.conf.
 * @param role only the `kubeadm init` host has super-admin.conf, and a worker has only kubelet.conf
 */
export function provisionKubeconfigs(
  tree: HostFiles,
  member: MemberPlan,
  role: "init" | "control-plane" | "worker",
  accessFor: (identity: KubeIdentity) => Access,
  now: number,
): void {
  const plan = preparedPlan(member);
  for (const { name, subject, server } of KUBECONFIGS) {
    if (name === "admin" || (name === "super-admin" && role !== "init")) continue;
    if (role === "worker" && name !== "kubelet") continue;
    const identity = subject(plan);
    const access = { ...accessFor(identity), server: role === "worker" ? clusterServer(plan) : server(plan) };
    const certificateFile = name === "kubelet" ? KUBELET_CLIENT : undefined;
    if (certificateFile !== undefined)
      unlessPathConflict(() => {
        if (!existsSync(tree.real(certificateFile)))
          storePair(tree, certificateFile, { cert: access.cert!, key: access.key! }, now);
      });
    put(
      tree,
      kubeconfigPath(name),
      kubeconfigText(plan.cluster.clusterName, identity.name, access, certificateFile),
      0o600,
    );
  }
}

/** Writes HAProxy's configuration, which the installation of its package keeps. */
export function provisionLoadBalancer(tree: HostFiles, endpoint: Address, controlPlanes: readonly string[]): void {
  put(tree, HAPROXY_CONFIG, haproxyConfig(endpoint, controlPlanes));
}

/** @param rank the host's position among the control-plane nodes */
export function provisionKeepalived(tree: HostFiles, endpoint: Address, rank: number): void {
  put(tree, KEEPALIVED_CONFIG, keepalivedConfig(endpoint, rank));
}

function put(tree: HostFiles, name: string, text: string, mode = 0o644): void {
  unlessPathConflict(() => {
    const path = tree.real(name);
    if (existsSync(path)) return;
    mkdirSync(tree.real(posix.dirname(name)), { recursive: true });
    writeFileSync(path, text, { mode });
  });
}
