/** su and runuser: run a shell or a command as another user. No password is required. */
import { userVariables } from "../../accounts.ts";
import type { Commands } from "../command.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";
import { startAs, enterShellAs } from "./switch-user.ts";

/** A login shell starts in the home directory. */
const LOGIN =
  'cd "$HOME" 2> /dev/null || echo "$0: warning: cannot change directory to $HOME: No such file or directory" >&2; exec "$@"';

function su(call: Tool): Promise<number> | number {
  const { io } = call;
  const words = call.words[0] === "-" ? call.words.slice(1) : call.words;
  const name = call.value("u") ?? words[0] ?? "root";
  const user = call.accounts.user(name) && call.accounts.login(name);
  if (user === undefined)
    throw new ToolError(`user ${name} does not exist or the user entry does not contain all the required fields`);
  if (call.has("u")) {
    if (words.length === 0) throw new ToolError("no command was specified");
    return startAs(call, user, words, userVariables(user));
  }
  const SHELL = call.value("s") ?? user.shell;
  if (/\/(nologin|false)$/.test(SHELL)) {
    if (SHELL.endsWith("/nologin")) io.stdout.write("This account is currently not available.\n");
    return 1;
  }
  const line = call.value("c");
  if (line === undefined && words.length < 2 && enterShellAs(call, user)) return 0;
  const inner = ["bash", ...(line === undefined ? [] : ["-c", line]), ...words.slice(1)];
  const own = { ...userVariables(user), SHELL };
  if (!call.has("l") && call.words[0] !== "-") return startAs(call, user, inner, call.has("p") ? {} : own);
  const { TERM = "dumb", PATH = "/usr/bin:/bin" } = io.env;
  return startAs(call, user, ["bash", "-c", LOGIN, call.name, ...inner], { TERM, PATH, ...own }, true);
}

const SU = "c,command,session-command: s,shell: l,login p,m,preserve-environment P,pty";

export const commands: Commands = {
  su: tool("su", SU, su),
  // with a leading user option, runuser starts a program, and the remaining options belong to it
  runuser: (io, shell) =>
    tool("runuser", `${/^(-u|--user)/.test(io.argv[0] ?? "") ? "+" : ""}${SU} u,user:`, su)(io, shell),
};
