/** GET /v2/members (etcd 3.4 api/v2http). A v2 client reads this list before its first request for a key. */
import { StatusError } from "../../../base/proto/errors.ts";
import * as pb from "../../../base/proto/gen/etcdserverpb.ts";
import { idHex } from "../../../base/proto/id-hex.ts";
import type { EtcdServer } from "../../server/api.ts";
import type { Http1Server } from "../http/http1-server.ts";
import { allowMethod, answer } from "../http/reply.ts";

export function addV2Members(http: Http1Server, server: EtcdServer): void {
  http.route("/v2/members", async (exchange) => {
    exchange.response.setHeader("X-Etcd-Cluster-Id", idHex(server.clusterId));
    if (!allowMethod(exchange, "GET")) return;
    const context = { signal: exchange.signal, token: undefined };
    try {
      const list = await server.cluster.list(pb.MemberListRequest.create(), context);
      const members = list.members.map(({ ID, name, peerURLs, clientURLs }) => ({
        id: idHex(ID),
        name,
        peerURLs,
        clientURLs,
      }));
      answer(exchange.response, "application/json", `${JSON.stringify({ members })}\n`);
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      answer(exchange.response, "application/json", JSON.stringify({ message: error.message }), 500);
    }
  });
}
