/** Fills in response headers (etcd server/etcdserver/api/v3rpc/header.go). */
import type { ResponseHeader } from "../../../base/proto/gen/etcdserverpb.ts";
import type { EtcdServer } from "../../server/api.ts";

/** Always sets the IDs and the term; sets the revision only if the response has none. */
export function fillHeader<T extends { header: ResponseHeader | undefined }>(server: EtcdServer, response: T): T {
  const header = response.header;
  if (header === undefined) response.header = headerAt(server, server.revision());
  else {
    header.clusterId = server.clusterId;
    header.memberId = server.memberId;
    header.raftTerm = server.term();
    if (header.revision === 0) header.revision = server.revision();
  }
  return response;
}

/** @param revision 0 for Cluster API responses, which have none */
export function headerAt(server: EtcdServer, revision: number): ResponseHeader {
  return { clusterId: server.clusterId, memberId: server.memberId, revision, raftTerm: server.term() };
}
