/** kube-scheduler as a command: the host starts it. */
import type { Commands } from "../command.ts";
import { componentCommand } from "../shared/component-command.ts";

export const commands: Commands = {
  "kube-scheduler": componentCommand(
    "kube-scheduler",
    "The lab's scheduler. It accepts the flags of the real kube-scheduler and requires --kubeconfig or --config.",
  ),
};
