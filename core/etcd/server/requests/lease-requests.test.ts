/** Tests the handlers of the Lease API. */
import { describe, expect, it } from "vitest";
import { LeaseRequests } from "./lease-requests.ts";
import type { MemberParts } from "../member-parts.ts";

describe("a renewal at a leader whose applied index lags", () => {
  const KNOWN = 1n;
  const renew = (id: bigint, FastLeaseKeepAlive: boolean): Promise<number> =>
    new LeaseRequests({
      options: { gates: { FastLeaseKeepAlive } },
      gate: { enabled: false },
      status: { isLeader: true },
      leadership: { ensure: async () => true },
      applying: { reaches: async () => false },
      state: { lessor: { lookup: (one: bigint) => (one === KNOWN ? {} : undefined), renew: async () => 60 } },
    } as unknown as MemberParts).renew(id, { signal: new AbortController().signal, token: undefined });

  it("waits for it to catch up, as in 3.6", () =>
    expect(renew(KNOWN, false)).rejects.toThrow("waiting for the applied index"));
  it("does not wait with FastLeaseKeepAlive", () => expect(renew(KNOWN, true)).resolves.toBe(60));
  it("still waits for a lease that the leader does not know yet", () =>
    expect(renew(2n, true)).rejects.toThrow("waiting for the applied index"));
});
