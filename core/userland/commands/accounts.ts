/** Users and groups of a host: guides that install etcd begin with `groupadd --system etcd` and `useradd ... etcd`. */
import { chownSync, existsSync, mkdirSync, writeFileSync } from "../../base/platform/permissions/fs.ts";
import { currentUser } from "../../base/platform/permissions/user.ts";
import { Accounts, type Database } from "../accounts.ts";
import type { Commands, ShellCommand } from "./command.ts";
import { Refusal, type Tool, tool } from "./tool.ts";

/** System accounts count down from the one, people up from the other. */
const FIRST_ID = { system: 998, person: 1000 } as const;

function freeId(call: Tool, database: Database): string {
  let id: number = call.has("r") ? FIRST_ID.system : FIRST_ID.person;
  while (call.accounts.row(database, id) !== undefined) id += call.has("r") ? -1 : 1;
  return String(id);
}

function refused(call: Tool, why: string, code: number): number {
  call.fail(why);
  return code;
}

/** @param edit changes the rows of `call.accounts`, which are written unless it gives an exit code */
function editor(program: string, spec: string, edit: (call: Tool, name: string) => number | undefined): ShellCommand {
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

/** One that is named and missing is made: a host lacks most of those that distributions bring along. */
function groupNamed(call: Tool, name: string, id = freeId(call, "group")): string[] {
  if (call.accounts.row("group", name) === undefined) call.accounts.rows("group").push([name, "x", id, ""]);
  return call.accounts.row("group", name)!;
}

const groupadd = editor("groupadd", "g,gid: r,system f,force", (call, name) => {
  if (call.accounts.row("group", name) !== undefined)
    return call.has("f") ? 0 : refused(call, `group '${name}' already exists`, 9);
  if (!/^\d+$/.test(call.value("g") ?? "0")) return refused(call, `invalid group ID '${call.value("g")!}'`, 3);
  return void groupNamed(call, name, call.value("g"));
});

const FIELDS = "u,uid: g,gid,ingroup: c,comment,gecos: d,home-dir,home: s,shell: G,groups:";

/** What useradd and usermod have in common. */
function fill(call: Tool, row: string[]): number | undefined {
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

const useradd = editor(
  "useradd",
  `${FIELDS} r,system M,no-create-home m,create-home U,user-group disabled-login disabled-password group`,
  (call, name) => {
    if (call.accounts.row("passwd", name) !== undefined) return refused(call, `user '${name}' already exists`, 9);
    const row = [name, "x", freeId(call, "passwd"), name, "", `/home/${name}`, "/bin/sh"];
    call.accounts.rows("passwd").push(row);
    const code = fill(call, row);
    const home = call.io.path(row[5]!);
    if (code !== undefined || !call.has("m") || existsSync(home)) return code;
    mkdirSync(home, { recursive: true });
    return void chownSync(home, Number(row[2]), Number(row[3]));
  },
);

const usermod = editor("usermod", `${FIELDS} a,append`, (call, name) => {
  const row = call.accounts.row("passwd", name);
  return row === undefined ? refused(call, `user '${name}' does not exist`, 6) : fill(call, row);
});

const id = tool("id", "u,user g,group G,groups n,name r,real a", (call) => {
  const { accounts, words } = call;
  const user = words[0] === undefined ? currentUser() : accounts.user(words[0]);
  if (user === undefined) throw new Refusal(`‘${words[0]!}’: no such user`);
  const only = call.last("u", "g", "G");
  const text = (database: Database, number: number): string =>
    only === undefined
      ? `${number}(${accounts.name(database, number)})`
      : call.has("n")
        ? accounts.name(database, number)
        : String(number);
  const [u, g, all] = [text("passwd", user.uid), text("group", user.gid), user.groups.map((one) => text("group", one))];
  call.io.stdout.write(`${{ u, g, G: all.join(" ") }[only ?? ""] ?? `uid=${u} gid=${g} groups=${all.join(",")}`}\n`);
});

export const commands: Commands = {
  groupadd,
  addgroup: groupadd,
  useradd,
  adduser: useradd,
  usermod,
  id,
  groups: async (io, shell) => {
    if (io.argv[0] !== undefined && new Accounts(shell.host.files).user(io.argv[0]) !== undefined)
      io.stdout.write(`${io.argv[0]} : `);
    return id({ ...io, argv: ["-Gn", ...io.argv] }, shell);
  },
  whoami: tool("whoami", "", (call) => {
    call.noMoreThan(0);
    call.io.stdout.write(`${call.accounts.name("passwd", currentUser().uid)}\n`);
  }),
};
