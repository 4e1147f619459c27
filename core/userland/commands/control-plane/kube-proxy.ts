/** kube-proxy as a command. It does nothing, because the lab's pods are simulated. */
import type { Commands } from "../command.ts";
import { componentCommand } from "../shared/component-command.ts";

export const commands: Commands = {
  "kube-proxy": componentCommand(
    "kube-proxy",
    "The lab's kube-proxy. It ignores its flags and does nothing, because the lab's pods are simulated.",
  ),
};
