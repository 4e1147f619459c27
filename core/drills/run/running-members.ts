/** Finds every etcd that runs in a lab, whatever its cluster, and marks its data for the `reboot` check. */
import type { Client } from "../../etcd/client/index.ts";
import { accessOf } from "../../hosts/host-access.ts";
import type { RunningMember } from "../checks/grader.ts";
import { clientOf } from "./host-client.ts";
import type { Host } from "./kubernetes-clients.ts";
import { hexId } from "./lab-inspector.ts";
import { dataOf } from "./member-history.ts";

/** The marker is a lease. Unlike a key, it changes no revision and no key count that another check could compare. */
const MARKER = { ID: 0x7265626f6f74n, TTL: 3600 };
const WITHIN = { timeoutMs: 5000 };

export function runningMembers(hosts: readonly Host[]): RunningMember[] {
  return hosts
    .filter(({ off }) => !off)
    .flatMap((host) => host.member.processes().map(({ pid, ports = [] }) => memberOf(host, pid, ports[0])));
}

function memberOf(host: Host, pid: number, port = host.memberPlan.own.clientPort): RunningMember {
  const { addressBook, files, clock, member, memberPlan } = host;
  const settings = member.settingsOf(pid);
  const ask = async <T>(call: (client: Client) => Promise<T>): Promise<T> => {
    const { url, tls } = accessOf({ ...memberPlan.own, clientPort: port }, settings, files);
    // The server's certificate is not verified, because it may name only a loopback address.
    const client = clientOf({ access: { url, tls: tls && { ...tls, ca: "" } }, addressBook, files, clock, member });
    try {
      return await call(client);
    } finally {
      client.close();
    }
  };
  return {
    host: host.name,
    port,
    hasJoined: pid === member.pid ? member.serves : member.neighbour(pid)?.isReady === true,
    data: dataOf(host, settings),
    status: async () => {
      const { header, leader, isLearner } = await ask((client) => client.status(WITHIN));
      return { cluster: hexId(header?.clusterId), hasLeader: leader !== 0n, isLearner };
    },
    mark: () => ask((client) => client.leaseGrant(MARKER, WITHIN)),
    hasMarker: () =>
      ask(async (client) => {
        // A member lists its leases without asking the leader, so it must first catch up.
        await client.range({ key: Buffer.from("health") }, WITHIN);
        return (await client.leaseLeases(WITHIN)).leases.some(({ ID }) => ID === MARKER.ID);
      }),
  };
}
