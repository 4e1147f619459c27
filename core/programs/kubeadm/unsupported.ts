/**
 * The upstream kubeadm commands and flags that the lab does not implement. They are rejected by name, so the error does
 * not suggest a typo.
 */
import { KubeadmError } from "./host.ts";

const COMMANDS = ["certs generate-csr", "completion", "config print reset-defaults", "config print upgrade-defaults"];
const TEMPLATES = "allow-missing-template-keys show-managed-fields";
/** By command prefix. */
const FLAGS: Readonly<Record<string, string>> = {
  "": "add-dir-header rootfs skip-headers vmodule",
  "certs check-expiration": TEMPLATES,
  config: "allow-experimental-api component-configs feature-gates kubeconfig",
  "config images list": `output ${TEMPLATES}`,
  init: "feature-gates",
  "init phase addon": "print-manifest",
  "init phase kubeconfig": "kubeconfig-dir",
  "kubeconfig user": "token",
  reset: "config",
  token: "config dry-run kubeconfig",
  "token list": `output ${TEMPLATES}`,
  upgrade: "allow-experimental-upgrades allow-release-candidate-upgrades config print-config",
  "upgrade plan": `output ${TEMPLATES}`,
};

export const unsupported = (what: string): KubeadmError =>
  new KubeadmError(`lab: ${what} is not supported by the lab's kubeadm`);

/** @param words the command, without "kubeadm" */
export function unsupportedCommand(words: string): KubeadmError | undefined {
  return COMMANDS.includes(words) ? unsupported(`"kubeadm ${words}"`) : undefined;
}

/** @param complaint the flag parser's error */
export function unsupportedFlag(words: string, complaint: string): KubeadmError | undefined {
  const name = complaint.startsWith("unknown shorthand flag: 'o'")
    ? "output"
    : /^unknown flag: --(.+)/.exec(complaint)?.[1];
  const isReal = Object.entries(FLAGS).some(
    ([start, names]) => words.startsWith(start) && names.split(" ").includes(name ?? ""),
  );
  return isReal ? unsupported(`--${name!}`) : undefined;
}
