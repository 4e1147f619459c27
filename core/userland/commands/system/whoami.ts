/** whoami: prints the current user's name. */
import { currentUser } from "../../../base/platform/permissions/user.ts";
import type { Commands } from "../command.ts";
import { tool } from "../shared/tool.ts";

export const commands: Commands = {
  whoami: tool("whoami", "", (call) => {
    call.noMoreThan(0);
    call.io.stdout.write(`${call.accounts.name("passwd", currentUser().uid)}\n`);
  }),
};
