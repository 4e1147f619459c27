/** groups: prints a user's groups. */
import { Accounts } from "../../accounts.ts";
import type { Commands } from "../command.ts";
import { id } from "./id.ts";

export const commands: Commands = {
  groups: async (io, shell) => {
    if (io.argv[0] !== undefined && new Accounts(shell.host.files).user(io.argv[0]) !== undefined)
      io.stdout.write(`${io.argv[0]} : `);
    return id({ ...io, argv: ["-Gn", ...io.argv] }, shell);
  },
};
