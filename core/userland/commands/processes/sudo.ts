/** sudo: runs a shell or a command as another user. Every user may use it, without a password. */
import { userVariables } from "../../accounts.ts";
import { quote } from "../../shell/quote.ts";
import type { Commands } from "../command.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";
import { startAs, enterShellAs } from "./switch-user.ts";

function sudo(call: Tool): Promise<number> | number {
  const { words, accounts } = call;
  const name = call.value("u")?.replace(/^#/, "") ?? "root";
  // as in chown: guides assume that this user exists
  const passedOver = name === "etcd" && accounts.login(name) === undefined;
  if (passedOver)
    call.shell.remark("ran the command as root: this host has no user etcd; create it with useradd -r etcd");
  const found = accounts.login(passedOver ? "root" : name);
  if (found === undefined) throw new ToolError(`unknown user ${name}`);
  const gid = call.has("g") && !passedOver ? accounts.id("group", call.value("g")!) : found.gid;
  if (gid === undefined) throw new ToolError(`unknown group ${call.value("g")!}`);
  const user = gid === found.gid ? found : { ...found, gid, groups: [gid, ...found.groups] };
  const env = userVariables(user);
  const { HOME } = call.io.env;
  // The kubeadm guides run `sudo -Es`, and then name files in the login user's $HOME.
  if (call.has("E") && !call.has("H") && !call.has("i") && HOME !== undefined) env["HOME"] = HOME;
  while (/^[A-Za-z_]\w*=/.test(words[0] ?? "")) {
    const [variable, value] = words.shift()!.split(/=(.*)/s);
    env[variable!] = value!;
  }
  if (words.length > 0) return startAs(call, user, ["bash", "-c", words.map(quote).join(" ")], env);
  const exported = Object.entries(call.has("E") ? call.io.env : {}).filter(([, value]) => value !== undefined);
  const environment = { ...(Object.fromEntries(exported) as Record<string, string>), ...env };
  const inherited = call.has("i") ? undefined : { cwd: call.io.cwd, environment };
  if (call.has("i") || call.has("s"))
    return enterShellAs(call, user, inherited) ? 0 : startAs(call, user, ["bash"], env);
  if (call.has("v") || call.has("k")) return 0;
  call.io.stderr.write("usage: sudo command\n");
  return 1;
}

const SUDO =
  "+u,user: g,group: i,login s,shell E preserve-env:: H,set-home n,non-interactive S,stdin A,askpass P,preserve-groups p,prompt: k v,validate";

export const commands: Commands = { sudo: tool("sudo", SUDO, sudo) };
