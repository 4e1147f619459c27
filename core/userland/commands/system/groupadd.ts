/** groupadd and addgroup: create a group. Guides that install etcd start with `groupadd --system etcd`. */
import type { Commands } from "../command.ts";
import { refused, accountCommand, groupNamed } from "./account-editing.ts";

const groupadd = accountCommand("groupadd", "g,gid: r,system f,force", (call, name) => {
  if (call.accounts.row("group", name) !== undefined)
    return call.has("f") ? 0 : refused(call, `group '${name}' already exists`, 9);
  if (!/^\d+$/.test(call.value("g") ?? "0")) return refused(call, `invalid group ID '${call.value("g")!}'`, 3);
  return void groupNamed(call, name, call.value("g"));
});

export const commands: Commands = { groupadd, addgroup: groupadd };
