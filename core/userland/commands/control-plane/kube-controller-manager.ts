/** kube-controller-manager as a command: the host starts it. */
import type { Commands } from "../command.ts";
import { componentCommand } from "../shared/component-command.ts";

export const commands: Commands = {
  "kube-controller-manager": componentCommand(
    "kube-controller-manager",
    "The lab's controller manager. It accepts the flags of the real kube-controller-manager and requires --kubeconfig.",
  ),
};
