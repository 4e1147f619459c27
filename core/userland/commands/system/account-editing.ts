/** Shared by groupadd, useradd and usermod: edits a host's /etc/passwd and /etc/group. */
import { writeFileSync } from "../../../base/platform/permissions/fs.ts";
import { currentUser } from "../../../base/platform/permissions/user.ts";
import type { Database } from "../../accounts.ts";
import type { ShellCommand } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";

/** System IDs count down from the first value, and regular user IDs up from the second. */
const FIRST_ID = { system: 998, person: 1000 } as const;

export function freeId(call: Tool, database: Database): string {
  let id: number = call.has("r") ? FIRST_ID.system : FIRST_ID.person;
  while (call.accounts.row(database, id) !== undefined) id += call.has("r") ? -1 : 1;
  return String(id);
}

export function refused(call: Tool, why: string, code: number): number {
  call.fail(why);
  return code;
}

/** @param edit changes the rows of `call.accounts`, which are saved unless it returns an exit code */
export function accountCommand(
  program: string,
  spec: string,
  edit: (call: Tool, name: string) => number | undefined,
): ShellCommand {
  const run = (call: Tool): number => {
    const name = call.operand(0);
    if (currentUser().uid !== 0) return refused(call, "Permission denied.", 1);
    if (/[\s:,]/.test(name)) return refused(call, `invalid name '${name}'`, 3);
    const code = edit(call, name);
    if (code !== undefined) return code;
    for (const database of ["group", "passwd"] as const) {
      const lines = call.accounts.rows(database).map((row) => `${row.join(":")}\n`);
      writeFileSync(call.io.path(`/etc/${database}`), lines.join(""));
    }
    return 0;
  };
  return tool(program, spec, run, 2);
}

/** Creates the group if it is missing, because a host lacks most of a distribution's standard groups. */
export function groupNamed(call: Tool, name: string, id = freeId(call, "group")): string[] {
  if (call.accounts.row("group", name) === undefined) call.accounts.rows("group").push([name, "x", id, ""]);
  return call.accounts.row("group", name)!;
}

export const FIELDS = "u,uid: g,gid,ingroup: c,comment,gecos: d,home-dir,home: s,shell: G,groups:";

/** Applies the options that useradd and usermod share. */
export function fillUserRow(call: Tool, row: string[]): number | undefined {
  for (const [at, letter] of [..."ugcds"].entries()) row[at + 2] = call.value(letter) ?? row[at + 2]!;
  if (!/^\d+$/.test(row[2]!)) return refused(call, `invalid user ID '${row[2]!}'`, 3);
  row[3] = groupNamed(call, row[3]!)[2]!;
  if (!call.has("G")) return undefined;
  const names = call.value("G")!.split(",").filter(Boolean);
  const joined = names.map((name) => groupNamed(call, name));
  for (const group of call.has("a") ? joined : call.accounts.rows("group")) {
    const others = (group[3] ?? "").split(",").filter((one) => one !== "" && one !== row[0]);
    group[3] = [...others, ...(joined.includes(group) ? [row[0]] : [])].join(",");
  }
  return undefined;
}
