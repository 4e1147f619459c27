/** ssh-agent, for guides that use it. It holds no keys, because ssh between lab hosts needs none. */
import type { Commands } from "../command.ts";

export const commands: Commands = {
  "ssh-agent": async (io) => {
    io.stdout.write(
      io.argv.includes("-k") ? "unset SSH_AUTH_SOCK;\n" : "SSH_AUTH_SOCK=/tmp/ssh-lab/agent; export SSH_AUTH_SOCK;\n",
    );
    return 0;
  },
};
