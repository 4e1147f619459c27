/** v2's `cluster-health` (etcd 3.4 etcdctl/ctlv2/command). */
import { setTimeout as pause } from "node:timers/promises";
import type { V2Command, V2Context } from "./command.ts";
import { isOn } from "./flags.ts";
import { type V2Client, V2ConnectionError, type V2Member } from "./http.ts";

const HEALTH_INTERVAL_MS = 10_000;

async function isHealthy(client: V2Client, { io }: V2Context, member: V2Member): Promise<boolean> {
  if (member.clientURLs.length === 0) {
    io.stdout.write(`member ${member.id} is unreachable: no available published client urls\n`);
    return false;
  }
  for (const url of member.clientURLs) {
    try {
      const { body } = await client.once(url, "GET", "/health");
      const good = String((JSON.parse(body) as { health: unknown }).health) === "true";
      io.stdout.write(
        `member ${member.id} is ${good ? "healthy" : "unhealthy"}: got ${good ? "healthy" : "unhealthy"} result from ${url}\n`,
      );
      return good;
    } catch (error) {
      io.stdout.write(`failed to check the health of member ${member.id} on ${url}: ${(error as Error).message}\n`);
    }
  }
  io.stdout.write(`member ${member.id} is unreachable: [${member.clientURLs.join(" ")}] are all unreachable\n`);
  return false;
}

async function clusterHealth(context: V2Context): Promise<number> {
  const { io, flags } = context;
  const client = await context.client({ sync: false });
  let members;
  try {
    members = await client.members();
  } catch (error) {
    if (!(error instanceof V2ConnectionError)) throw error;
    io.stdout.write("cluster may be unhealthy: failed to list members\n");
    io.stderr.write(`Error:  ${error.message}\n${error.detail}\n`);
    return 4;
  }
  for (;;) {
    let healthy = 0;
    for (const member of members) if (await isHealthy(client, context, member)) healthy++;
    io.stdout.write(
      `cluster is ${healthy === members.length ? "healthy" : healthy === 0 ? "unavailable" : "degraded"}\n`,
    );
    if (!isOn(flags, "forever")) return healthy === members.length ? 0 : 5;
    io.stdout.write("\nnext check after 10 second...\n\n");
    await pause(HEALTH_INTERVAL_MS, undefined, { signal: io.signal });
  }
}

export const clusterHealthCommand: V2Command = {
  name: "cluster-health",
  usage: "check the health of the etcd cluster",
  argsUsage: " ",
  flags: [{ names: ["forever", "f"], kind: "bool", usage: "forever check the health every 10 second until CTRL+C" }],
  run: clusterHealth,
};
