/** `containerd config default`. The runtime itself runs only as a systemd unit. */
import type { Commands, ShellCommand } from "../command.ts";
import { refuseWithRemark } from "../shared/component-command.ts";

/** Nothing reads this configuration, but every guide edits it. */
const CONTAINERD_CONFIG = `version = 2

[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "registry.k8s.io/pause:3.10"

[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
  SystemdCgroup = false
`;

const containerd: ShellCommand = async (io) => {
  if (io.argv.join(" ") !== "config default")
    return refuseWithRemark(
      io,
      "containerd can only run as a systemd unit: see systemctl status containerd and crictl ps",
    );
  io.stdout.write(CONTAINERD_CONFIG);
  return 0;
};

export const commands: Commands = { containerd };
