/** chown and chgrp: change a file's owner and group, for example to give a restored data directory to the etcd user. */
import { chownSync, lstatSync, readdirSync } from "../../../base/platform/permissions/fs.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Database } from "../../accounts.ts";
import type { Commands } from "../command.ts";
import { statOf } from "../shared/file-lookup.ts";
import { entryPath } from "../../../programs/entry-path.ts";
import { quoted } from "../shared/quoted.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";
import { missingFileReason } from "../../../programs/missing-file-reason.ts";

/** -1 leaves the ID unchanged. */
export interface Ids {
  readonly uid: number;
  readonly gid: number;
}

/** @param shown the argument as it appears in error messages @throws Refusal */
export function idsOf({ accounts, shell, io, words }: Tool, user = "", group = "", shown?: string): Ids {
  let passedOver = "";
  const id = (database: Database, name: string): number => {
    const found = name === "" ? -1 : accounts.id(database, name);
    if (found !== undefined) return found;
    // guides assume the user that the etcd package creates, and their commands must work unchanged
    if (name !== "etcd" && !accounts.allRoot)
      throw new ToolError(
        `invalid ${database === "group" ? "group" : "user"}${shown === undefined ? "" : ":"} ‘${shown ?? name}’`,
      );
    passedOver = name;
    return -1;
  };
  const ids = { uid: id("passwd", user), gid: id("group", group) };
  if (passedOver !== "" && (shown === undefined || words.some((name) => statOf(io, name) !== undefined)))
    shell.remark(
      `the files remain owned by root: this host has no user ${passedOver}; create it with useradd -r ${passedOver}`,
    );
  return ids;
}

function wanted(call: Tool): Ids {
  const model = call.value("reference");
  call.operand(0);
  if (model !== undefined) {
    const stats = statOf(call.io, model);
    if (stats === undefined)
      throw new ToolError(`failed to get attributes of ${quoted(model)}: ${missingFileReason(call.io, model)}`);
    return { uid: call.name === "chgrp" ? -1 : stats.uid, gid: stats.gid };
  }
  call.operand(1);
  const text = call.words.shift()!;
  if (call.name === "chgrp") return idsOf(call, "", text, text);
  const [user = "", group] = text.split(
    text.includes(":") || call.accounts.row("passwd", text) !== undefined ? ":" : ".",
  );
  // "etcd:" means the user's own group
  return idsOf(call, user, group === "" ? call.accounts.row("passwd", user)?.[3] : group, text);
}

function change(call: Tool, name: string, ids: Ids, follows: boolean): void {
  const { io, accounts } = call;
  const what = call.name === "chgrp" ? "group" : "ownership";
  const text = ({ uid, gid }: Ids): string =>
    [
      ...(ids.uid < 0 ? [] : [accounts.name("passwd", uid)]),
      ...(ids.gid < 0 ? [] : [accounts.name("group", gid)]),
    ].join(":");
  let step = "cannot access";
  try {
    const path = follows ? io.path(name) : entryPath(io, name);
    const before = lstatSync(path);
    step = "cannot read directory";
    if (call.has("R") && before.isDirectory())
      for (const one of readdirSync(path).sort()) change(call, `${name.replace(/\/+$/, "")}/${one}`, ids, false);
    step = `changing ${what} of`;
    chownSync(path, ids.uid, ids.gid);
    const [from, to] = [text(before), text(ids)];
    if (from !== to && (call.has("v") || call.has("c")))
      io.stdout.write(`changed ${what} of ${quoted(name)} from ${from} to ${to}\n`);
    else if (call.has("v")) io.stdout.write(`${what} of ${quoted(name)} retained as ${to}\n`);
  } catch (error) {
    if (!call.has("f")) call.fail(`${step} ${quoted(name)}: ${fileError(error)}`);
    call.code = 1;
  }
}

function chown(call: Tool): void {
  const ids = wanted(call);
  for (const name of call.words)
    change(call, name, ids, name.endsWith("/") || (call.has("R") ? call.has("H") || call.has("L") : !call.has("h")));
}

const SPEC =
  "c,changes f,silent,quiet v,verbose R,recursive h,no-dereference dereference H L P reference: preserve-root no-preserve-root";

export const commands: Commands = { chown: tool("chown", SPEC, chown), chgrp: tool("chgrp", SPEC, chown) };
