/**
 * Waits for etcd at startup. It logs the addresses that it dials and eventually gives up, so a wrong --etcd-servers
 * does not look like a slow start.
 */
import type { Client } from "../../etcd/client/index.ts";
import { StatusError } from "../../base/proto/errors.ts";
import { MaintenanceService } from "../../base/proto/gen/etcdserverpb.ts";
import type { Log } from "./log.ts";

const TRIES = 4;
const TRY_MS = 5000;
/** gRPC's DeadlineExceeded and Unavailable */
const UNANSWERED: readonly number[] = [4, 14];

export async function reachEtcd(
  client: Client,
  servers: readonly string[],
  log: Log,
  signal: AbortSignal,
): Promise<boolean> {
  for (let tries = 0; tries < TRIES && !signal.aborted; tries++) {
    try {
      await client.call(MaintenanceService.Status, {}, { timeoutMs: TRY_MS, signal });
      return true;
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      if (signal.aborted || !UNANSWERED.includes(error.code)) return true;
      const addresses = servers.map((url) => `{Addr: ${JSON.stringify(url.replace(/^\w+:\/\//, ""))}}`).join(", ");
      log(`[core] grpc: addrConn.createTransport failed to connect to ${addresses}. Err: ${error.message}`, "W");
    }
  }
  return false;
}
