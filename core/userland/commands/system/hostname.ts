/**
 * hostname: prints or sets the current host name. A name set here lasts until the host restarts; hostnamectl makes it
 * permanent.
 */
import { currentUser } from "../../../base/platform/permissions/user.ts";
import { lineOf, readHostsFile } from "../../../programs/hosts-file.ts";
import { isHostname, shortName } from "../../kernel/hostname.ts";
import type { Commands } from "../command.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";

async function hostname(call: Tool): Promise<void> {
  const { host } = call.shell;
  const file = call.value("F");
  const given = file === undefined ? call.words[0] : (await call.text(file)).replace(/^#.*/gm, "").trim();
  if (given !== undefined) {
    if (!isHostname(given)) throw new ToolError("the specified hostname is invalid");
    if (currentUser().uid !== 0) throw new ToolError("you must be root to change the host name");
    host.hostname = given;
    return;
  }
  const [whole = host.hostname, ...aliases] = lineOf(readHostsFile(host.files), host.hostname)?.names ?? [];
  const secondary = call.has("I") ? (host.network?.addresses ?? []) : [];
  if (call.has("i") || call.has("I")) call.write(`${[host, ...secondary].map(({ address }) => address).join(" ")}\n`);
  else if (call.has("f") || call.has("A")) call.write(`${whole}\n`);
  else if (call.has("d")) call.write(whole.includes(".") ? `${whole.slice(whole.indexOf(".") + 1)}\n` : "");
  else if (call.has("a")) call.write(aliases.length > 0 ? `${aliases.join(" ")}\n` : "");
  else call.write(`${call.has("s") ? shortName(host.hostname) : host.hostname}\n`);
}

export const commands: Commands = {
  hostname: tool(
    "hostname",
    "s,short f,fqdn,long A,all-fqdns d,domain a,alias b,boot F,file: i,ip-address I,all-ip-addresses version,V",
    hostname,
  ),
};
