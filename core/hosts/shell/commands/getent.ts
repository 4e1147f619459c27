/** getent: users, groups, and the lab's hosts by name or address. */
import type { Commands } from "./command.ts";
import { Refusal, type Tool, tool } from "./tool.ts";

const NOT_FOUND = 2;

function hosts({ shell: { world } }: Tool, key: string | undefined): (readonly [address: string, name: string])[] {
  if (key === "localhost" || key === "127.0.0.1") return [["127.0.0.1", "localhost"]];
  const found = (key === undefined ? world.hostNames() : [key]).flatMap((one) => world.host(one) ?? []);
  return found.map(({ address, name }) => [address, key === undefined || key === address ? name : key]);
}

function linesOf(call: Tool, database: string, key: string | undefined): string[] {
  if (database === "passwd" || database === "group")
    return call.accounts.rows(database).flatMap((row) => (key === undefined || row[0] === key || row[2] === key ? row.join(":") : []));
  if (database === "hosts") return hosts(call, key).map(([address, name]) => `${address.padEnd(15)} ${name}`);
  if (database !== "ahosts" && database !== "ahostsv4") throw new Refusal(`of databases the lab has passwd, group, hosts and ahosts, not ${database}`);
  return hosts(call, key).flatMap(([address, name]) => [`STREAM ${name}`, "DGRAM  ", "RAW    "].map((kind) => `${address.padEnd(15)} ${kind}`));
}

function getent(call: Tool): number {
  const keys = call.words.slice(1);
  const found = (keys.length === 0 ? [undefined] : keys).map((key) => linesOf(call, call.operand(0), key));
  for (const line of found.flat()) call.io.stdout.write(`${line}\n`);
  return found.every((lines) => lines.length > 0) ? 0 : NOT_FOUND;
}

export const commands: Commands = { getent: tool("getent", "", getent) };
