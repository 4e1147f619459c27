/** ssh-agent and ssh-add, for guides that begin with them. The hosts of a lab let each other in without keys, so an agent has none to hold. */
import type { Commands } from "./command.ts";

export const commands: Commands = {
  "ssh-agent": async (io) => {
    io.stdout.write(io.argv.includes("-k") ? "unset SSH_AUTH_SOCK;\n" : "SSH_AUTH_SOCK=/tmp/ssh-lab/agent; export SSH_AUTH_SOCK;\n");
    return 0;
  },
  "ssh-add": async (io) => {
    io.stderr.write("lab: no key is added: the hosts of a lab let each other in without one\n");
    return 0;
  },
};
