/** Writes a node's static Pod manifests and kubelet files, and restarts the kubelet. */
import { kubeadmHas, type Plan } from "./configuration.ts";
import { INSTANCE_CONFIG, instanceConfig, KUBELET_CONFIG, KUBELET_FLAGS, kubeletFlags } from "./files/kubelet.ts";
import { manifestOf, manifestPath, type StaticPodName } from "./files/manifests.ts";
import { patched, withPatchFile } from "./files/patches.ts";
import type { KubeadmHost } from "./host.ts";

/** A dry run also prints the file. */
function writeShown(machine: KubeadmHost, path: string, text: string, mode?: number): void {
  machine.write(path, text, mode);
  if (machine.isDry) machine.say(`[dryrun] Would write file "${path}" with content:\n${text.trimEnd()}`);
}

export function writeManifest(machine: KubeadmHost, plan: Plan, name: StaticPodName): void {
  writeShown(machine, manifestPath(name), patched(machine, plan.node.patches, name, manifestOf(name, plan)), 0o600);
}

/** @param isUpgrade an upgrade keeps the node's instance configuration */
export function writeKubeletConfig(machine: KubeadmHost, plan: Plan, config: string, isUpgrade = false): void {
  const write = (path: string, text: string): void => {
    machine.say(`[kubelet-start] Writing kubelet configuration to file "${machine.placed(path)}"`);
    writeShown(machine, path, text);
  };
  const hasInstance = kubeadmHas(plan, "instanceConfig");
  if (hasInstance && !(isUpgrade && machine.has(INSTANCE_CONFIG))) write(INSTANCE_CONFIG, instanceConfig(plan));
  const target = "kubeletconfiguration";
  const text = patched(machine, plan.node.patches, target, config);
  write(KUBELET_CONFIG, hasInstance ? withPatchFile(machine, INSTANCE_CONFIG, "strategic", target, text) : text);
}

export function writeKubeletFlags(machine: KubeadmHost, plan: Plan): void {
  machine.say(`[kubelet-start] Writing kubelet environment file with flags to file "${machine.placed(KUBELET_FLAGS)}"`);
  writeShown(machine, KUBELET_FLAGS, kubeletFlags(plan, machine.hostname));
}

export async function restartKubelet(machine: KubeadmHost): Promise<void> {
  if (!machine.isDry)
    for (const words of [["daemon-reload"], ["restart", "kubelet"]]) await machine.run("systemctl", ...words);
}
