/**
 * Serves the keys of etcd 3.4's v2 API (`--enable-v2`) on top of the v3 store. It writes only v3 entries to the Raft
 * log. The other v2 paths return 404, as in etcd 3.6.
 */
import type { EtcdServer } from "../../server/api.ts";
import type { Http1Server } from "../http/http1-server.ts";
import { addV2Keys } from "./keys-handler.ts";
import { addV2Members } from "./members-handler.ts";

export function addV2(http: Http1Server, server: EtcdServer, bodyBytesMax: number): void {
  addV2Keys(http, server, { bodyBytesMax, now: () => Date.now() });
  addV2Members(http, server);
}
