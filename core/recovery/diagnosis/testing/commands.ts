/** Which programs a platform has, for the tests of every step that a report prints. */
import type { FixStep } from "../../../contract/diagnosis/report.ts";
import { type Platform, PLATFORMS } from "../../../contract/diagnosis/platforms.ts";

const except = (...lacking: Platform[]): Platform[] => PLATFORMS.filter((one) => !lacking.includes(one));

const OWNERS: readonly (readonly [RegExp, readonly Platform[]])[] = [
  [/etcdutl/, ["kubeadm", "systemd", "compose"]],
  [/kubernetes\/manifests\S*\/etcd|kube-system_etcd-/, ["kubeadm", "rke2"]],
  [/kubernetes\/manifests|\bkubeadm [a-z]/, ["kubeadm", "systemd"]],
  [/(?:systemctl (?:stop|start --no-block)|journalctl -u) etcd/, ["systemd"]],
  [/(?:journalctl -u|systemctl \w+) kubelet/, ["kubeadm", "systemd", "openshift", "kops"]],
  [/talosctl/, ["talos"]],
  [/(?<!(?:status|enable|restart) )docker /, ["compose", "rke1"]],
  [/(?:^|-u |systemctl \w+ )k3s\b/m, ["k3s"]],
  [/(?:^|-u |systemctl \w+ )rke2\b/m, ["rke2"]],
  [/systemctl|journalctl|crictl|\bss |dmesg/, except("talos", "bitnami")],
  [/etcdctl|\bssh |\bmv \S*member|\bchown |openssl/, except("talos")],
];

/** @returns the commands of these steps, also those in their texts, that the platform does not have */
export function lackedCommands(steps: readonly FixStep[], platform: Platform | undefined): string[] {
  if (platform === undefined) return [];
  // A name alone, such as that of a setting, is not a command.
  const commands = steps.flatMap(({ text, command }) => [command, ...(text.match(/`[^` ]+ [^`]+`/g) ?? [])]);
  return commands.filter((one) => OWNERS.some(([pattern, owners]) => pattern.test(one) && !owners.includes(platform)));
}
