/** Connects the peer HTTP handlers (`peer-http.ts`) to the member's components. */
import type { MemberServer } from "../requests/member-server.ts";
import type { MemberParts } from "../member-parts.ts";
import { encodeMembers } from "./members-json.ts";
import { PeerHttp } from "./peer-http.ts";

export function memberPeerHttp(
  { leases, cluster, maintenance, serverVersion }: MemberServer,
  { state, log, clusterId, reads, status, applying }: MemberParts,
): PeerHttp {
  return new PeerHttp(
    {
      clusterId,
      membersJson: () => encodeMembers(state.cluster.members()),
      promote: async (id, token, signal) => {
        await cluster.promote({ ID: id }, { signal, token });
      },
      versions: () => ({
        etcdserver: serverVersion,
        etcdcluster: state.cluster.version() ?? "not_decided",
        storage: maintenance.storageVersion() ?? "unknown",
      }),
      hashKv: async (revision) => {
        const {
          hash,
          revision: hashRevision,
          compactRevision,
        } = await state.withDatabase(() => state.store.hashKv(revision));
        return { hash, hashRevision, compactRevision, revision: state.store.revision() };
      },
      caughtUp: (timeoutMs) => applying.reaches(status.committed, timeoutMs),
      renewLease: (id) => leases.renewHere(id),
      leaseTimeToLive: (id, keys) => leases.timeToLiveHere(id, keys),
      downgradeEnabled: async () => {
        await reads.wait();
        return state.cluster.downgradeInfo().enabled;
      },
    },
    log,
  );
}
