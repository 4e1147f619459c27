/**
 * --discovery-srv: endpoints from DNS, `_etcd-client-ssl._tcp` and `_etcd-client._tcp` of a domain (client/pkg/srv).
 */
import { Exit, ExitError } from "../cobra/command.ts";
import type { ProgramIo } from "../program.ts";
import { getServers, resolveSrv } from "../../base/platform/confinement/dns.ts";

interface DiscoveryFlags {
  string(name: string): string;
  bool(name: string): boolean;
}

/** @returns undefined if no domain is given or it has no usable endpoint @throws ExitError with Go's message */
export async function discoveredEndpoints(
  flags: DiscoveryFlags,
  io: Pick<ProgramIo, "stderr" | "addressBook">,
  lookup?: typeof resolveSrv,
): Promise<readonly string[] | undefined> {
  const domain = flags.string("discovery-srv");
  if (domain === "") return undefined;
  const ask = lookup ?? resolveSrv;
  const suffix = flags.string("discovery-srv-name") === "" ? "" : `-${flags.string("discovery-srv-name")}`;
  const endpoints: string[] = [];
  const failures: string[] = [];
  for (const [scheme, service] of [
    ["https", `etcd-client-ssl${suffix}`],
    ["http", `etcd-client${suffix}`],
  ] as const) {
    const name = `_${service}._tcp.${domain}`;
    try {
      const records = await ask(name, io.addressBook);
      // Go's order, but deterministic: no random choice among equal priorities
      records.sort((a, b) => a.priority - b.priority || b.weight - a.weight);
      endpoints.push(...records.map((record) => `${scheme}://${record.name.replace(/\.$/, "")}:${record.port}`));
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      const server = getServers()[0] ?? "127.0.0.1";
      failures.push(
        `lookup ${name} on ${server.includes(":") ? server : `${server}:53`}: ${code === "ENOTFOUND" || code === "ENODATA" ? "no such host" : (error as Error).message}`,
      );
    }
  }
  if (failures.length === 2) throw new ExitError(Exit.Error, `dns lookup errors: ${failures.join(" and ")}`);
  if (flags.bool("insecure-discovery")) return endpoints.length === 0 ? undefined : endpoints;
  const secure: string[] = [];
  for (const endpoint of endpoints) {
    if (endpoint.startsWith("https://")) secure.push(endpoint);
    else io.stderr.write(`ignoring discovered insecure endpoint ${JSON.stringify(endpoint)}\n`);
  }
  return secure.length === 0 ? undefined : secure;
}
