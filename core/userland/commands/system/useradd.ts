/** useradd and adduser: create a user. Guides that install etcd start with `useradd ... etcd`. */
import { chownSync, existsSync, mkdirSync } from "../../../base/platform/permissions/fs.ts";
import type { Commands } from "../command.ts";
import { freeId, refused, accountCommand, FIELDS, fillUserRow } from "./account-editing.ts";

const useradd = accountCommand(
  "useradd",
  `${FIELDS} r,system M,no-create-home m,create-home U,user-group disabled-login disabled-password group`,
  (call, name) => {
    if (call.accounts.row("passwd", name) !== undefined) return refused(call, `user '${name}' already exists`, 9);
    const row = [name, "x", freeId(call, "passwd"), name, "", `/home/${name}`, "/bin/sh"];
    call.accounts.rows("passwd").push(row);
    const code = fillUserRow(call, row);
    const home = call.io.path(row[5]!);
    if (code !== undefined || !call.has("m") || existsSync(home)) return code;
    mkdirSync(home, { recursive: true });
    return void chownSync(home, Number(row[2]), Number(row[3]));
  },
);

export const commands: Commands = { useradd, adduser: useradd };
