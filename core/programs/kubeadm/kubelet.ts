/** Starts a node's kubelet, and waits for it and its static Pods to become healthy. */
import { once } from "node:events";
import { get, type IncomingMessage } from "node:http";
import { dialErrorText } from "../../base/tls/dial-errors.ts";
import { formatDuration } from "../go/duration.ts";
import { durationMs, type NodeConfiguration, type Plan } from "./configuration.ts";
import { KUBELET_CONFIG, KUBELET_FLAGS, kubeletFlags } from "./files/kubelet.ts";
import { manifestOf, manifestPath, type StaticPodName } from "./files/manifests.ts";
import { isFailure, KubeadmError, type KubeadmHost } from "./host.ts";
import { patched } from "./files/patches.ts";

const HEALTH = "http://127.0.0.1:10248/healthz";

/** A dry run also prints the file. */
function writeShown(machine: KubeadmHost, path: string, text: string, mode?: number): void {
  machine.write(path, text, mode);
  if (machine.isDry) machine.say(`[dryrun] Would write file "${path}" with content:\n${text.trimEnd()}`);
}

export function writeManifest(machine: KubeadmHost, plan: Plan, name: StaticPodName): void {
  writeShown(machine, manifestPath(name), patched(machine, plan.node.patches, name, manifestOf(name, plan)), 0o600);
}

export function writeKubeletConfig(machine: KubeadmHost, { patches }: NodeConfiguration, config: string): void {
  const text = patched(machine, patches, "kubeletconfiguration", config);
  machine.say(`[kubelet-start] Writing kubelet configuration to file "${machine.placed(KUBELET_CONFIG)}"`);
  writeShown(machine, KUBELET_CONFIG, text);
}

export function writeKubeletFlags(machine: KubeadmHost, plan: Plan): void {
  machine.say(`[kubelet-start] Writing kubelet environment file with flags to file "${machine.placed(KUBELET_FLAGS)}"`);
  writeShown(machine, KUBELET_FLAGS, kubeletFlags(plan, machine.hostname));
}

export async function restartKubelet(machine: KubeadmHost): Promise<void> {
  if (!machine.isDry)
    for (const words of [["daemon-reload"], ["restart", "kubelet"]]) await machine.run("systemctl", ...words);
}

/**
 * Waits for a health check, and prints how long it took. @param who such as "kubelet-check" @param advice printed on
 * timeout
 */
export async function awaitHealth(
  machine: KubeadmHost,
  who: string,
  what: string,
  limit: string,
  probe: () => Promise<unknown>,
  advice: (why: string) => string,
): Promise<void> {
  const began = performance.now();
  const took = (): string => formatDuration(Math.round((performance.now() - began) * 1e6));
  try {
    await machine.until(durationMs(limit), probe);
    machine.say(`[${who}] The ${what} is healthy after ${took()}`);
  } catch (error) {
    if (!isFailure(error)) throw error;
    machine.say(`[${who}] The ${what} is not healthy after ${took()}\n\n${advice(error.message)}`);
    throw error;
  }
}

export const troubleshooting = (why: string): string => `Unfortunately, an error has occurred:
\t${why}

This error is likely caused by:
\t- The kubelet is not running
\t- The kubelet is unhealthy due to a misconfiguration of the node in some way (required cgroups disabled)

If you are on a systemd-powered system, you can try to troubleshoot the error with the following commands:
\t- 'systemctl status kubelet'
\t- 'journalctl -xeu kubelet'

Additionally, a control plane component may have crashed or exited when started by the container runtime.
To troubleshoot, list all containers using your preferred container runtimes CLI:
\t- 'crictl ps -a | grep kube | grep -v pause'
\t- 'crictl logs CONTAINERID'`;

export function awaitKubelet(machine: KubeadmHost, { timeouts }: NodeConfiguration): Promise<void> {
  machine.say(
    `[kubelet-check] Waiting for a healthy kubelet at ${HEALTH}. This can take up to ${timeouts.kubeletHealthCheck}`,
  );
  const probe = async (): Promise<void> => {
    try {
      const place = machine.io.addressBook.resolve({ host: "127.0.0.1", port: 10_248 });
      (
        (await once(get({ ...place, path: "/healthz", agent: false, signal: machine.io.signal }), "response")) as [
          IncomingMessage,
        ]
      )[0].resume();
    } catch (error) {
      throw new KubeadmError(
        `The HTTP call equal to 'curl -sSL ${HEALTH}' returned error: Get "${HEALTH}": ${dialErrorText(error as Error, "127.0.0.1:10248")}`,
        {
          cause: error,
        },
      );
    }
  };
  return awaitHealth(machine, "kubelet-check", "kubelet", timeouts.kubeletHealthCheck, probe, troubleshooting);
}
