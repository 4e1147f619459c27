/** What a control plane is made of, beside etcd and the API server. kubeadm and the kubelet are of the version that the host's package has. */
import { VERSION_VARIABLE } from "../../base/platform/etcd-versions.ts";
import { KUBERNETES_VARIABLE, KUBERNETES_VERSION } from "../../base/platform/kubernetes-versions.ts";
import type { ProgramIo } from "../../programs/program.ts";
import { Packages } from "../packages.ts";
import type { Commands, ShellCommand } from "./command.ts";
import { program } from "./program.ts";

const kubeadm: ShellCommand = async (io, shell) => {
  const { host } = shell;
  if (host.containers === undefined && io.argv[0] !== "version") {
    io.stderr.write("lab: this host was not set up with kubeadm: its services are systemd units\n");
    return 1;
  }
  const versions = {
    [KUBERNETES_VARIABLE]: new Packages(host.files).installed("kubeadm").release,
    [VERSION_VARIABLE]: host.versionOf("etcd"),
  };
  return program("kubeadm")({ ...io, env: { ...io.env, ...versions } }, shell);
};

const kubelet: ShellCommand = async (io, { host }) => {
  if (io.argv[0] === "--version")
    io.stdout.write(`Kubernetes ${new Packages(host.files).installed("kubelet").release}\n`);
  else io.stderr.write("lab: the kubelet can only run as a systemd unit: see systemctl cat kubelet and journalctl -u kubelet\n");
  return Number(io.argv[0] !== "--version");
};

const haproxy: ShellCommand = async (io, { host }) =>
  (await import("../tools/haproxy/index.ts")).haproxy(io, (ports) => host.notifyReady?.(io, ports));

function refused(io: ProgramIo, why: string): number {
  io.stderr.write(`lab: ${why}\n`);
  return 1;
}

function part(name: string, help: string): ShellCommand {
  return async (io, { host }) => {
    if (io.argv.includes("--help") || io.argv.includes("-h")) io.stdout.write(`${help}\n\nUsage:\n  ${name} [flags]\n`);
    else if (io.argv[0] === "--version") io.stdout.write(`Kubernetes ${KUBERNETES_VERSION}\n`);
    else return host.runPart?.(name, io) ?? refused(io, `${name} cannot be started in a container`);
    return 0;
  };
}

/** Nobody reads it, and every guide edits it. */
const CONTAINERD_CONFIG = `version = 2

[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "registry.k8s.io/pause:3.10"

[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
  SystemdCgroup = false
`;

const containerd: ShellCommand = async (io) => {
  if (io.argv.join(" ") !== "config default")
    return refused(io, "containerd can only run as a systemd unit: see systemctl status containerd and crictl ps");
  io.stdout.write(CONTAINERD_CONFIG);
  return 0;
};

export const commands: Commands = {
  kubeadm,
  kubelet,
  haproxy,
  containerd,
  "kube-scheduler": part(
    "kube-scheduler",
    "The lab's scheduler. It accepts the flags of the real kube-scheduler and requires --kubeconfig or --config.",
  ),
  "kube-controller-manager": part(
    "kube-controller-manager",
    "The lab's controller manager. It accepts the flags of the real kube-controller-manager and requires --kubeconfig.",
  ),
  "kube-proxy": part("kube-proxy", "The lab's kube-proxy. It ignores its flags and does nothing, because the lab's pods are simulated."),
};
