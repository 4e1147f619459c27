/**
 * What a member tells the cluster about itself, and the leader about the cluster version, in the form in which 3.6 writes them. A 3.4
 * member, which cannot read that, is sent another one (entry-forms.ts).
 */
import {
  Attributes,
  ClusterMemberAttrSetRequest,
  ClusterVersionSetRequest,
} from "../../base/proto/gen/membershippb.ts";
import { hex } from "./log.ts";
import type { MemberParts } from "./member-parts.ts";

const RETRY_MS = 100;

/** Publishes name and client URLs; tries until it works or the member stops. */
export async function publishAttributes({
  options,
  memberId,
  clusterId,
  proposals,
  log,
  standing,
}: MemberParts): Promise<void> {
  const { name } = options;
  const clientUrls = [...options.advertiseClientUrls];
  const fields = {
    "local-member-id": hex(memberId),
    "local-member-attributes": `{Name:${name} ClientURLs:[${clientUrls.join(" ")}]}`,
    "cluster-id": hex(clusterId),
  };
  while (!standing.stopping.aborted) {
    try {
      const memberAttributes = Attributes.create({ name, clientUrls });
      await proposals.propose({
        clusterMemberAttrSet: ClusterMemberAttrSetRequest.create({ memberID: memberId, memberAttributes }),
      });
      log.info("published local member to cluster through raft", fields);
      return;
    } catch (error) {
      if (standing.stopping.aborted) break;
      log.warn("failed to publish local member to cluster through raft", {
        ...fields,
        error: (error as Error).message,
      });
      await standing.pause(RETRY_MS);
    }
  }
  log.warn("stopped publish because server is stopping", fields);
  // nobody is told that the member is ready
  await new Promise<never>(() => undefined);
}

/** @throws EtcdError */
export async function proposeClusterVersion(
  { proposals }: Pick<MemberParts, "proposals">,
  version: string,
): Promise<void> {
  await proposals.propose({ clusterVersionSet: ClusterVersionSetRequest.create({ ver: version }) });
}
