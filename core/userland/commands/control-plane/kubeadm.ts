/** kubeadm as a command. Its version is that of the host's kubeadm package. */
import { VERSION_VARIABLE } from "../../../base/platform/etcd-versions.ts";
import { KUBERNETES_VARIABLE } from "../../../base/platform/kubernetes-versions.ts";
import { Packages } from "../../packages.ts";
import type { Commands, ShellCommand } from "../command.ts";
import { program } from "../shared/program.ts";

const kubeadm: ShellCommand = async (io, shell) => {
  const { host } = shell;
  if (host.containers === undefined && io.argv[0] !== "version") {
    io.stderr.write("lab: this host was not set up with kubeadm: its services are systemd units\n");
    return 1;
  }
  const versions = {
    [KUBERNETES_VARIABLE]: new Packages(host).installed("kubeadm").release,
    [VERSION_VARIABLE]: host.versionOf("etcd"),
  };
  return program("kubeadm")({ ...io, env: { ...io.env, ...versions } }, shell);
};

export const commands: Commands = { kubeadm };
