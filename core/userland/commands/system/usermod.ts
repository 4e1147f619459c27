/** usermod: modifies a user. */
import type { Commands } from "../command.ts";
import { refused, accountCommand, FIELDS, fillUserRow } from "./account-editing.ts";

const usermod = accountCommand("usermod", `${FIELDS} a,append`, (call, name) => {
  const row = call.accounts.row("passwd", name);
  return row === undefined ? refused(call, `user '${name}' does not exist`, 6) : fillUserRow(call, row);
});

export const commands: Commands = { usermod };
