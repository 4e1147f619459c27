/** getent: looks up users, groups, and the lab's hosts by name or address. */
import { isIP } from "node:net";
import { type HostsLine, lineOf, readHostsFile } from "../../../programs/hosts-file.ts";
import { resolveHost } from "../../resolve-host.ts";
import type { Commands } from "../command.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";

const NOT_FOUND = 2;

/** Reports the address that connections really use, even if /etc/hosts lists another. */
function hosts({ shell }: Tool, key: string | undefined): HostsLine[] {
  const lines = readHostsFile(shell.host.files);
  if (key === undefined) return lines;
  if (key === "localhost" || key === "127.0.0.1") return [{ address: "127.0.0.1", names: ["localhost"] }];
  const line = lineOf(lines, key) ?? lines.find(({ address }) => address === key);
  const host = resolveHost(shell, key);
  if (host === undefined || line?.address === "127.0.0.1") return line === undefined ? [] : [line];
  return [{ address: host.address, names: line?.names ?? [isIP(key) === 0 ? key : host.name] }];
}

function linesOf(call: Tool, database: string, key: string | undefined): string[] {
  if (database === "passwd" || database === "group")
    return call.accounts
      .rows(database)
      .flatMap((row) => (key === undefined || row[0] === key || row[2] === key ? row.join(":") : []));
  if (database === "hosts")
    return hosts(call, key).map(({ address, names }) => `${address.padEnd(15)} ${names.join(" ")}`);
  if (database !== "ahosts" && database !== "ahostsv4")
    throw new ToolError(`the lab supports only the databases passwd, group, hosts and ahosts, not ${database}`);
  return hosts(call, key).flatMap(({ address, names }) =>
    [`STREAM ${names[0]!}`, "DGRAM  ", "RAW    "].map((kind) => `${address.padEnd(15)} ${kind}`),
  );
}

function getent(call: Tool): number {
  const keys = call.words.slice(1);
  const found = (keys.length === 0 ? [undefined] : keys).map((key) => linesOf(call, call.operand(0), key));
  for (const line of found.flat()) call.io.stdout.write(`${line}\n`);
  return found.every((lines) => lines.length > 0) ? 0 : NOT_FOUND;
}

export const commands: Commands = { getent: tool("getent", "", getent) };
