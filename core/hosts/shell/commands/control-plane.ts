/** kubeadm, haproxy, and what the kubelet says of itself. Each is of the version that the host's package has. */
import { VERSION_VARIABLE } from "../../../ground/platform/etcd-versions.ts";
import { KUBERNETES_VARIABLE } from "../../../ground/platform/kubernetes-versions.ts";
import { Packages } from "../packages.ts";
import type { Commands, ShellCommand } from "./command.ts";
import { program } from "./program.ts";

const kubeadm: ShellCommand = async (io, shell) => {
  const { host } = shell;
  if (host.containers === undefined && io.argv[0] !== "version") {
    io.stderr.write("lab: this host's services are systemd's units: kubeadm has set up nothing here\n");
    return 1;
  }
  const versions = { [KUBERNETES_VARIABLE]: new Packages(host.files).installed("kubeadm").release, [VERSION_VARIABLE]: host.versionOf("etcd") };
  return program("kubeadm")({ ...io, env: { ...io.env, ...versions } }, shell);
};

const kubelet: ShellCommand = async (io, { host }) => {
  if (io.argv[0] === "--version") io.stdout.write(`Kubernetes ${new Packages(host.files).installed("kubelet").release}\n`);
  else io.stderr.write("lab: here the kubelet runs as its unit alone: systemctl cat kubelet, journalctl -u kubelet\n");
  return Number(io.argv[0] !== "--version");
};

const haproxy: ShellCommand = async (io, { host }) =>
  (await import("../../../programs/haproxy/index.ts")).haproxy(io, (ports) => host.notifyReady?.(io, ports));

export const commands: Commands = { kubeadm, kubelet, haproxy };
