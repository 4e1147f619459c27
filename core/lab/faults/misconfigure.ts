/**
 * Puts a realistic typo in a control-plane component's configuration, one that can be found from the component's log.
 */
import { readFileSync } from "node:fs";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import { CommandError } from "../../contract/backend.ts";
import { COMPONENT_LABELS, type ComponentName } from "../../contract/control-plane/components.ts";
import { existing, type DamagePlan } from "./damage/damage.ts";

const manifestPath = (pod: string): string => `/etc/kubernetes/manifests/${pod}.yaml`;

const SLIPS: Readonly<Record<ComponentName, readonly [file: string, right: RegExp, wrong: string]>> = {
  "kube-apiserver": [manifestPath("kube-apiserver"), /(--etcd-cafile=\S+)\.crt/, "$1.cert"],
  "kube-controller-manager": [manifestPath("kube-controller-manager"), /(- --kubeconfig=\S+)\.conf/, "$1.config"],
  "kube-scheduler": [manifestPath("kube-scheduler"), /--leader-elect=/, "--leader-election="],
  kubelet: ["/var/lib/kubelet/config.yaml", /(clientCAFile: \S+)\.crt/, "$1.cert"],
  haproxy: ["/etc/haproxy/haproxy.cfg", /^(\s*server\s+\S+\s+\S+):6443\b/gm, "$1:6433"],
  keepalived: ["/etc/keepalived/keepalived.conf", /virtual_router_id\s+(?!15\b)\d+/, "virtual_router_id 15"],
};

/** Plans the change without making it. @throws CommandError "failed" */
export function misconfigure(host: SimulatedHost, part: ComponentName): DamagePlan {
  const [file, right, wrong] = SLIPS[part];
  const real = existing(host, file);
  const before = readFileSync(real, "utf8");
  const after = before.replace(right, wrong);
  if (after === before)
    throw new CommandError("failed", `${file} on ${host.name} does not have the setting that this fault changes`);
  return {
    text: `the ${COMPONENT_LABELS[part]} on ${host.name} is misconfigured`,
    changes: [{ how: "moved", real, instead: Buffer.from(after) }],
  };
}
