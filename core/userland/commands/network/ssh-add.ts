/** ssh-add, for guides that use it. It adds no key, because ssh between lab hosts needs none. */
import type { Commands } from "../command.ts";

export const commands: Commands = {
  "ssh-add": async (io) => {
    io.stderr.write("lab: no key was added: ssh between lab hosts needs no key\n");
    return 0;
  },
};
