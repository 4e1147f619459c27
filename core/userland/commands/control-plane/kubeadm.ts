/** kubeadm as a command. Its version is that of the host's kubeadm package. */
import { minorOf, VERSION_VARIABLE } from "../../../base/platform/etcd-versions.ts";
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
  const etcd = host.versionOf("etcd");
  const versions = {
    [KUBERNETES_VARIABLE]: new Packages(host).installed("kubeadm").release,
    // In a lab of the emulated etcd 3.6, kubeadm installs the release that it comes with.
    [VERSION_VARIABLE]: host.runRealTool === undefined && minorOf(etcd) === "3.6" ? "" : etcd,
  };
  return program("kubeadm")({ ...io, env: { ...io.env, ...versions } }, shell);
};

export const commands: Commands = { kubeadm };
