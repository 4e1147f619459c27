/** `containerd config default`. The runtime itself runs only as a systemd unit. */
import { hasChange } from "../../../base/platform/kubernetes-changes/index.ts";
import type { Commands, ShellCommand } from "../command.ts";
import { refuseWithRemark } from "../shared/component-command.ts";

/** Nothing reads this configuration, but every guide edits it. */
const CONFIG = `version = 3

[plugins.'io.containerd.cri.v1.images'.pinned_images]
  sandbox = 'registry.k8s.io/pause:3.10.1'

[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
  SystemdCgroup = false
`;
const CONFIG_OF_1_7 = `version = 2

[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "registry.k8s.io/pause:3.10"

[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
  SystemdCgroup = false
`;

const containerd: ShellCommand = async (io, { host }) => {
  if (io.argv.join(" ") !== "config default")
    return refuseWithRemark(
      io,
      "containerd can only run as a systemd unit: see systemctl status containerd and crictl ps",
    );
  io.stdout.write(hasChange(host.kubernetesRelease, "containerd2") ? CONFIG : CONFIG_OF_1_7);
  return 0;
};

export const commands: Commands = { containerd };
