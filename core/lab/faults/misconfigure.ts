/** A slip of the finger in the settings of a part of the control plane: one that people make, and find with the part's own log. */
import { readFileSync } from "node:fs";
import type { LabHostMachine } from "../../hosts/lab-host.ts";
import { CommandError } from "../../contract/host.ts";
import { PART_WORDS, type PartName } from "../../contract/parts.ts";
import { existing, type Wound } from "./damage/damage.ts";

const manifestPath = (pod: string): string => `/etc/kubernetes/manifests/${pod}.yaml`;

const SLIPS: Readonly<Record<PartName, readonly [file: string, right: RegExp, wrong: string]>> = {
  "kube-apiserver": [manifestPath("kube-apiserver"), /(--etcd-cafile=\S+)\.crt/, "$1.cert"],
  "kube-controller-manager": [manifestPath("kube-controller-manager"), /(- --kubeconfig=\S+)\.conf/, "$1.config"],
  "kube-scheduler": [manifestPath("kube-scheduler"), /--leader-elect=/, "--leader-election="],
  kubelet: ["/var/lib/kubelet/config.yaml", /(clientCAFile: \S+)\.crt/, "$1.cert"],
  haproxy: ["/etc/haproxy/haproxy.cfg", /^(\s*server\s+\S+\s+\S+):6443\b/gm, "$1:6433"],
};

/** Says what is to change, and changes nothing. @throws CommandError "failed" */
export function misconfigure(host: LabHostMachine, part: PartName): Wound {
  const [file, right, wrong] = SLIPS[part];
  const real = existing(host, file);
  const before = readFileSync(real, "utf8");
  const after = before.replace(right, wrong);
  if (after === before)
    throw new CommandError("failed", `${file} on ${host.name} does not have the setting that would be made wrong`);
  return {
    text: `the ${PART_WORDS[part]} of ${host.name} has a wrong setting`,
    changes: [{ how: "moved", real, instead: Buffer.from(after) }],
  };
}
