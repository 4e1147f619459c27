/**
 * Proposes member attributes and the cluster version, in the format that 3.6 writes. A 3.4 member cannot read it and is
 * sent converted entries (`peers/entry-formats.ts`).
 */
import {
  Attributes,
  ClusterMemberAttrSetRequest,
  ClusterVersionSetRequest,
} from "../../../base/proto/gen/membershippb.ts";
import { idHex } from "../../../base/proto/id-hex.ts";
import type { MemberParts } from "../member-parts.ts";

const RETRY_MS = 100;

/** Publishes the member's name and client URLs, retrying until it succeeds or the member stops. */
export async function publishAttributes({
  options,
  memberId,
  clusterId,
  proposals,
  log,
  status,
}: MemberParts): Promise<void> {
  const { name } = options;
  const clientUrls = [...options.advertiseClientUrls];
  const fields = {
    "local-member-id": idHex(memberId),
    "local-member-attributes": `{Name:${name} ClientURLs:[${clientUrls.join(" ")}]}`,
    "cluster-id": idHex(clusterId),
  };
  while (!status.stopping.aborted) {
    try {
      const memberAttributes = Attributes.create({ name, clientUrls });
      await proposals.propose({
        clusterMemberAttrSet: ClusterMemberAttrSetRequest.create({ memberID: memberId, memberAttributes }),
      });
      log.info("published local member to cluster through raft", fields);
      return;
    } catch (error) {
      if (status.stopping.aborted) break;
      log.warn("failed to publish local member to cluster through raft", {
        ...fields,
        error: (error as Error).message,
      });
      await status.pause(RETRY_MS);
    }
  }
  log.warn("stopped publish because server is stopping", fields);
  // never resolve: the member must not be reported as ready
  await new Promise<never>(() => undefined);
}

/** @throws EtcdError */
export async function proposeClusterVersion(
  { proposals }: Pick<MemberParts, "proposals">,
  version: string,
): Promise<void> {
  await proposals.propose({ clusterVersionSet: ClusterVersionSetRequest.create({ ver: version }) });
}
