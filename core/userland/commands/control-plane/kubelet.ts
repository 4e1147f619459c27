/**
 * `kubelet --version`, which prints the version of the host's package. The kubelet itself runs only as a systemd unit.
 */
import { Packages } from "../../packages.ts";
import type { Commands, ShellCommand } from "../command.ts";

const kubelet: ShellCommand = async (io, { host }) => {
  if (io.argv[0] === "--version") io.stdout.write(`Kubernetes ${new Packages(host).installed("kubelet").release}\n`);
  else
    io.stderr.write(
      "lab: the kubelet can only run as a systemd unit: see systemctl cat kubelet and journalctl -u kubelet\n",
    );
  return Number(io.argv[0] !== "--version");
};

export const commands: Commands = { kubelet };
