/** What kubeadm and its packages put on a host for the kubelet: unit, configuration, kubeconfigs, and the static pods' manifests. */
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { posix } from "node:path";
import type { HostFiles } from "../shell/world.ts";
import type { KubeIdentity } from "../apiserver/kubernetes-pki.ts";
import { KUBERNETES_VERSION, kubernetesMinor } from "../../ground/platform/kubernetes-versions.ts";
import { statAt, unlessInTheWay } from "../../ground/platform/node/in-the-way.ts";
import { MANIFESTS } from "../../programs/kubeadm/configuration.ts";
import { KUBELET_CONFIG, KUBELET_FLAGS, KUBELET_KUBECONFIG, kubeletConfig, kubeletFlags } from "../../programs/kubeadm/files/kubelet.ts";
import { COMPONENTS, manifestOf, manifestPath, type StaticPodName } from "../../programs/kubeadm/files/manifests.ts";
import type { MemberPlan } from "../member/member-files.ts";
import { archiveOf, SOURCES } from "../shell/packages.ts";
import { preparedPlan } from "./prepared-plan.ts";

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

/** Whose kubeconfigs kubeadm writes beside admin.conf. */
const KUBECONFIGS: readonly (readonly [string, (node: string) => KubeIdentity])[] = [
  [KUBELET_KUBECONFIG, (node) => ({ name: `system:node:${node}`, organizations: ["system:nodes"] })],
  ["/etc/kubernetes/controller-manager.conf", () => ({ name: "system:kube-controller-manager", organizations: [] })],
  ["/etc/kubernetes/scheduler.conf", () => ({ name: "system:kube-scheduler", organizations: [] })],
  ["/etc/kubernetes/super-admin.conf", () => ({ name: "kubernetes-super-admin", organizations: ["system:masters"] })],
];

/** What Kubernetes' packages bring, where it is missing. */
export function furnishPackages(tree: HostFiles): void {
  // who gives the kubelet a unit of their own takes it away, and does not find it again at the next opening
  if (statAt(tree, UNIT) === undefined) put(tree, DROP_IN, DROP_IN_TEXT);
  put(tree, UNIT, UNIT_TEXT);
  put(tree, `${SOURCES}/kubernetes.list`, `deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] ${archiveOf(kubernetesMinor(KUBERNETES_VERSION))} /\n`);
  for (const folder of [MANIFESTS, "/etc/systemd/system/kubelet.service.d", "/etc/sysctl.d", "/etc/modules-load.d", "/etc/apt/keyrings", "/etc/containerd"])
    unlessInTheWay(() => mkdirSync(tree.real(folder), { recursive: true }));
}

/** What kubeadm gives the kubelet of a new host. */
export function furnishKubelet(tree: HostFiles, member: MemberPlan): void {
  const plan = preparedPlan(member);
  put(tree, KUBELET_CONFIG, kubeletConfig(plan.cluster));
  put(tree, KUBELET_FLAGS, kubeletFlags(plan, plan.node.name));
}

/** The static pods of a new control-plane host. A user who takes one away does not find it again at the next opening. */
export function furnishManifests(tree: HostFiles, member: MemberPlan, names: readonly StaticPodName[] = ["etcd", ...COMPONENTS]): void {
  if (names.includes("etcd")) mkdirSync(tree.real("/var/lib/etcd"), { recursive: true, mode: 0o700 });
  for (const name of names) put(tree, manifestPath(name), manifestOf(name, preparedPlan(member)), 0o600);
}

/** @param configFor a kubeconfig for the host's own API server with that identity's certificate */
export function furnishKubeconfigs(tree: HostFiles, node: string, configFor: (identity: KubeIdentity) => string): void {
  for (const [file, identity] of KUBECONFIGS) put(tree, file, configFor(identity(node)), 0o600);
}

function put(tree: HostFiles, name: string, text: string, mode = 0o644): void {
  unlessInTheWay(() => {
    const path = tree.real(name);
    if (existsSync(path)) return;
    mkdirSync(tree.real(posix.dirname(name)), { recursive: true });
    writeFileSync(path, text, { mode });
  });
}
