/** The downtime of a service, from the results of the requests that were sent to it. Pure: times are passed in. */
import { largest } from "../../base/platform/long-lists.ts";
import type { DrillService } from "../../contract/drills/state.ts";

export const SERVICE_NAMES: Readonly<Record<DrillService, string>> = { etcd: "etcd", kubernetes: "the Kubernetes API" };

export interface RequestResult {
  /** Wall-clock ms. */
  readonly startedAt: number;
  readonly endedAt: number;
  readonly acknowledged: boolean;
  /** why it failed; "" otherwise */
  readonly error: string;
}

/** From the last successful request before it (or the first failed one) to the next successful one. */
export interface Outage {
  readonly from: number;
  /** undefined while it lasts */
  readonly to: number | undefined;
  /** failed requests; the name is a field of the JSON report */
  readonly failedWrites: number;
  readonly error: string;
}

export interface Availability {
  readonly service: DrillService;
  /** The outages that last beyond `since`, clipped to start no earlier than that. */
  outages(since: number): Outage[];
}

export function outagesOf(requests: readonly RequestResult[], since: number): Outage[] {
  const found: Outage[] = [];
  let lastGood: number | undefined;
  let open: { from: number; failedWrites: number; error: string } | undefined;
  for (const request of requests) {
    if (request.acknowledged) {
      if (open !== undefined) found.push({ ...open, to: request.endedAt });
      open = undefined;
      lastGood = request.endedAt;
    } else if (open !== undefined) open.failedWrites++;
    else open = { from: lastGood ?? request.startedAt, failedWrites: 1, error: request.error };
  }
  if (open !== undefined) found.push({ ...open, to: undefined });
  return found
    .filter((one) => one.to === undefined || one.to > since)
    .map((one) => ({ ...one, from: Math.max(one.from, since) }));
}

/** The longest outage and the sum of all, in ms. */
export function downtime(
  availability: Availability,
  since: number,
  now: number,
): { longestMs: number; totalMs: number } {
  const lengths = availability.outages(since).map((one) => (one.to ?? now) - one.from);
  return { longestMs: largest(lengths), totalMs: lengths.reduce((sum, one) => sum + one, 0) };
}
