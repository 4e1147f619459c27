/** su, runuser and sudo: a shell or a command as another user. Nobody has a password, and everybody may. */
import { asUser, type User } from "../../base/platform/permissions/user.ts";
import { userVariables } from "../accounts.ts";
import { quote } from "../shell/quote.ts";
import type { Commands } from "./command.ts";
import { Refusal, type Tool, tool } from "./tool.ts";

/** A login begins at home. */
const LOGIN =
  'cd "$HOME" 2> /dev/null || echo "$0: warning: cannot change directory to $HOME: No such file or directory" >&2; exec "$@"';

async function start(
  { io }: Tool,
  user: User,
  command: readonly string[],
  environment: Readonly<Record<string, string>>,
  bare = false,
): Promise<number> {
  return (await asUser(user, () => io.spawn?.(command, environment, { bare }))) ?? 127;
}

/** At a terminal, the next lines are that user's. @returns whether there is one */
function entered({ io, shell }: Tool, user: User): boolean {
  if (!shell.interactive || !io.stdinIsTerminal) return false;
  shell.enter(shell.host, user);
  return true;
}

function su(call: Tool): Promise<number> | number {
  const { io } = call;
  const words = call.words[0] === "-" ? call.words.slice(1) : call.words;
  const name = call.value("u") ?? words[0] ?? "root";
  const user = call.accounts.user(name) && call.accounts.login(name);
  if (user === undefined)
    throw new Refusal(`user ${name} does not exist or the user entry does not contain all the required fields`);
  if (call.has("u")) {
    if (words.length === 0) throw new Refusal("no command was specified");
    return start(call, user, words, userVariables(user));
  }
  const SHELL = call.value("s") ?? user.shell;
  if (/\/(nologin|false)$/.test(SHELL)) {
    if (SHELL.endsWith("/nologin")) io.stdout.write("This account is currently not available.\n");
    return 1;
  }
  const line = call.value("c");
  if (line === undefined && words.length < 2 && entered(call, user)) return 0;
  const inner = ["bash", ...(line === undefined ? [] : ["-c", line]), ...words.slice(1)];
  const own = { ...userVariables(user), SHELL };
  if (!call.has("l") && call.words[0] !== "-") return start(call, user, inner, call.has("p") ? {} : own);
  const { TERM = "dumb", PATH = "/usr/bin:/bin" } = io.env;
  return start(call, user, ["bash", "-c", LOGIN, call.name, ...inner], { TERM, PATH, ...own }, true);
}

function sudo(call: Tool): Promise<number> | number {
  const { words, accounts } = call;
  const name = call.value("u")?.replace(/^#/, "") ?? "root";
  // as for chown: guides take this user for granted
  const passedOver = name === "etcd" && accounts.login(name) === undefined;
  if (passedOver) call.shell.remark("ran the command as root: this host has no user etcd; create it with useradd -r etcd");
  const found = accounts.login(passedOver ? "root" : name);
  if (found === undefined) throw new Refusal(`unknown user ${name}`);
  const gid = call.has("g") && !passedOver ? accounts.id("group", call.value("g")!) : found.gid;
  if (gid === undefined) throw new Refusal(`unknown group ${call.value("g")!}`);
  const user = gid === found.gid ? found : { ...found, gid, groups: [gid, ...found.groups] };
  const env = userVariables(user);
  while (/^[A-Za-z_]\w*=/.test(words[0] ?? "")) {
    const [variable, value] = words.shift()!.split(/=(.*)/s);
    env[variable!] = value!;
  }
  if (words.length > 0) return start(call, user, ["bash", "-c", words.map(quote).join(" ")], env);
  if (call.has("i") || call.has("s")) return entered(call, user) ? 0 : start(call, user, ["bash"], env);
  if (call.has("v") || call.has("k")) return 0;
  call.io.stderr.write("usage: sudo command\n");
  return 1;
}

const SU = "c,command,session-command: s,shell: l,login p,m,preserve-environment P,pty";
const SUDO =
  "+u,user: g,group: i,login s,shell E preserve-env:: H,set-home n,non-interactive S,stdin A,askpass P,preserve-groups p,prompt: k v,validate";

export const commands: Commands = {
  su: tool("su", SU, su),
  // with a user in front it starts a program, whose options are its own
  runuser: (io, shell) =>
    tool("runuser", `${/^(-u|--user)/.test(io.argv[0] ?? "") ? "+" : ""}${SU} u,user:`, su)(io, shell),
  sudo: tool("sudo", SUDO, sudo),
};
