/**
 * Forwards requests that only the leader can answer over HTTP: lease renewals, lease TTL queries and learner promotions
 * (server/etcdserver/v3_server.go, waitLeader).
 */
import { EtcdError } from "../../../base/proto/errors.ts";
import type { MemberParts } from "../member-parts.ts";
import { electionTicks, requestTimeoutMs } from "../options.ts";

/** delay before retrying a leader that did not answer */
const RETRY_MS = 50;

/**
 * Retries until the leader answers, returns a final error, or the request times out or is canceled.
 * @param signal aborted when the client gives up
 * @param isFinal which errors are not retried; default: every EtcdError
 * @throws EtcdError the final error; on timeout, NoLeader if no leader is known and Timeout otherwise; Stopped;
 *   RequestCanceled
 */
export async function forwardToLeader<T>(
  { options, clock, log, state, status, transport }: MemberParts,
  signal: AbortSignal,
  ask: (url: string, timeoutMs: number) => Promise<T>,
  isFinal: (error: EtcdError) => boolean = () => true,
): Promise<T> {
  const deadline = clock.monotonic() + requestTimeoutMs(options);
  const leftMs = (): number => Math.max(1, deadline - clock.monotonic());
  for (;;) {
    if (signal.aborted) throw new EtcdError("RequestCanceled");
    const leader = state.cluster.member(status.lead);
    if (clock.monotonic() >= deadline) throw new EtcdError(leader === undefined ? "NoLeader" : "Timeout");
    for (const url of leader === undefined || transport.isCut(leader.id) ? [] : leader.peerUrls) {
      try {
        return await ask(url, leftMs());
      } catch (error) {
        if (error instanceof EtcdError && isFinal(error)) throw error;
        log.debug("the leader did not answer", { url, error: (error as Error).message });
      }
    }
    await status.pause(
      Math.min(leftMs(), leader === undefined ? electionTicks(options) * options.heartbeatMs : RETRY_MS),
    );
    if (status.stopping.aborted) throw new EtcdError("Stopped");
  }
}
