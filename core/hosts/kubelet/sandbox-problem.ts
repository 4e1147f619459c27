/** Why the settings of a kubelet and of its container runtime let no new pod start. Running pods are not affected. */
import { hasChange } from "../../base/platform/kubernetes-changes/index.ts";
import { statAt } from "../../base/platform/node/path-conflicts.ts";
import { noticeText } from "../../kubernetes/settings/notices.ts";
import type { ContainerdConfig } from "../../userland/containerd-config.ts";
import type { FileTree } from "../files/host-tree.ts";
import { ImageError, imageNamed } from "./images.ts";
import type { Klog } from "./klog.ts";
import type { KubeletSettings } from "./settings.ts";

export const SANDBOX_RETRY_MS = 10_000;

export interface SandboxProblem {
  /** the kubelet's log message */
  readonly step: "Failed to generate sandbox config for pod" | "Failed to create sandbox for pod";
  readonly error: string;
}

export interface SandboxSettings extends Pick<KubeletSettings, "resolvConf" | "cgroupDriver"> {
  readonly runtime: ContainerdConfig;
  /** the Kubernetes release that decides the version of containerd */
  readonly release: string;
}

/** containerd 2 tells the kubelet its cgroup driver, so only with containerd 1.7 can the two differ. */
export const isDriverRefused = ({ cgroupDriver, runtime, release }: SandboxSettings): boolean =>
  !hasChange(release, "containerd2") && cgroupDriver === "cgroupfs" && runtime.cgroupDriver === "systemd";

/** @returns undefined if the drivers are the same, or if the lab fails as a real host does */
export function driverNotice(settings: SandboxSettings): string | undefined {
  const { cgroupDriver, runtime, release } = settings;
  if (hasChange(release, "containerd2") || cgroupDriver === runtime.cgroupDriver || isDriverRefused(settings))
    return undefined;
  return noticeText(
    "kubelet",
    "a cgroup driver that differs from containerd's",
    "containers have no cgroups. On a real host, pods would be restarted again and again. Set SystemdCgroup = true in containerd's configuration",
  );
}

export function sandboxProblem(settings: SandboxSettings, tree: FileTree, podUid: string): SandboxProblem | undefined {
  const { resolvConf, runtime } = settings;
  const refusal = (why: string): SandboxProblem => ({
    step: "Failed to create sandbox for pod",
    error: `rpc error: code = Unknown desc = ${why}`,
  });
  // The lab's hosts do not need the default file.
  if (!["", "/etc/resolv.conf"].includes(resolvConf) && statAt(tree, resolvConf) === undefined)
    return {
      step: "Failed to generate sandbox config for pod",
      error: `open ${resolvConf}: no such file or directory`,
    };
  try {
    if (runtime.sandboxImage !== "") imageNamed(runtime.sandboxImage);
  } catch (error) {
    if (!(error instanceof ImageError)) throw error;
    return refusal(
      `failed to get sandbox image "${runtime.sandboxImage}": ${error.message.replace(/^rpc .*?desc = /, "")}`,
    );
  }
  if (!isDriverRefused(settings)) return undefined;
  return refusal(
    `failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: expected cgroupsPath to be of format "slice:prefix:name" for systemd cgroups, got "/kubepods/burstable/pod${podUid}" instead: unknown`,
  );
}

export function logSandboxProblem(
  log: Klog,
  { name, namespace, uid }: Readonly<Record<"name" | "namespace" | "uid", string>>,
  { step, error }: SandboxProblem,
): void {
  const [pod, quoted] = [`${namespace}/${name}`, JSON.stringify(`${name}_${namespace}(${uid})`)];
  log.error("kuberuntime_sandbox.go:45", step, error, { pod });
  log.error(
    "pod_workers.go:1301",
    "Error syncing pod, skipping",
    `failed to "CreatePodSandbox" for ${quoted} with CreatePodSandboxError: ${JSON.stringify(`${step} ${quoted}: ${error}`)}`,
    { pod, podUID: uid },
  );
}
