/** What only the leader can answer is sent on to it over HTTP: renewals, times to live, promotions (server/etcdserver/v3_server.go, waitLeader). */
import { EtcdError } from "../../base/proto/errors.ts";
import type { MemberParts } from "./member-parts.ts";
import { electionTicks, requestTimeoutMs } from "./options.ts";

/** pause before a leader that did not answer is asked again */
const RETRY_MS = 50;

/**
 * Asks until there is an answer, a refusal that counts, or the time is over.
 * @param counts which refusals are final; default: all that etcd has a name for
 * @throws EtcdError that refusal; NoLeader where there is none in the end, Timeout where it does not answer; Stopped
 */
export async function askLeader<T>(
  { options, clock, log, state, standing, transport }: MemberParts,
  ask: (url: string, timeoutMs: number) => Promise<T>,
  counts: (refusal: EtcdError) => boolean = () => true,
): Promise<T> {
  const deadline = clock.monotonic() + requestTimeoutMs(options);
  const leftMs = (): number => Math.max(1, deadline - clock.monotonic());
  for (;;) {
    const leader = state.cluster.member(standing.lead);
    if (clock.monotonic() >= deadline) throw new EtcdError(leader === undefined ? "NoLeader" : "Timeout");
    for (const url of leader === undefined || transport.isCut(leader.id) ? [] : leader.peerUrls) {
      try {
        return await ask(url, leftMs());
      } catch (error) {
        if (error instanceof EtcdError && counts(error)) throw error;
        log.debug("the leader did not answer", { url, error: (error as Error).message });
      }
    }
    await standing.pause(
      Math.min(leftMs(), leader === undefined ? electionTicks(options) * options.heartbeatMs : RETRY_MS),
    );
    if (standing.stopping.aborted) throw new EtcdError("Stopped");
  }
}
