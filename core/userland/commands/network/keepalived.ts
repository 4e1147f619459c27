/** keepalived as a command. The host runs it, because it outlasts its shell. */
import { currentUser } from "../../../base/platform/permissions/user.ts";
import type { Commands, ShellCommand } from "../command.ts";
import { refuseWithRemark } from "../shared/component-command.ts";

const ONLY_READS = /^(-[tvh]|--(config-test|version|help))$/;

const keepalived: ShellCommand = async (io, { host }) => {
  if (currentUser().uid !== 0 && !io.argv.some((word) => ONLY_READS.test(word)))
    return refuseWithRemark(io, "keepalived needs root to change the host's addresses");
  return host.runKeepalived?.(io) ?? refuseWithRemark(io, "a second keepalived cannot be started in a container");
};

export const commands: Commands = { keepalived };
