/** Tests how pending proposals are answered, rejected and timed out. */
import { describe, expect, it } from "vitest";
import { ServerMeters } from "../../../base/platform/meters.ts";
import { ManualClock } from "../../../base/platform/testing/manual-clock.ts";
import { EtcdError } from "../../../base/proto/errors.ts";
import { PutRequest } from "../../../base/proto/gen/etcdserverpb.ts";
import { ConfChange } from "../../../base/proto/gen/raftpb.ts";
import { Proposals } from "./proposals.ts";
import type { Proposal, RaftLoop } from "./raft-loop.ts";
import { RequestIds } from "./request-ids.ts";
import { Telemetry } from "../instrumentation/telemetry.ts";

const put = { put: PutRequest.create() };
const revoke = { leaseRevoke: { ID: 1n } };

function member({ gap = 0, revocationsFirst = false } = {}) {
  const clock = new ManualClock();
  const waiting = new Set<Proposal>();
  const failures: string[] = [];
  const proposals = new Proposals({
    ids: new RequestIds(1n, clock),
    clock,
    telemetry: new Telemetry(undefined, clock),
    meters: new ServerMeters(),
    timeoutMs: 7000,
    revocationsFirst,
    maxRequestBytes: 1000,
    gap: () => gap,
    timeoutError: () => new EtcdError("Timeout"),
  });
  const loop: Pick<RaftLoop, "propose" | "withdraw"> = {
    propose: (one) => void waiting.add(one),
    withdraw: (one) => waiting.delete(one),
  };
  proposals.start(loop as RaftLoop);
  return { clock, waiting, failures, proposals, note: (error: Error) => void failures.push(error.message) };
}

describe("proposals", () => {
  it("distinguish those that Raft accepted, which may still commit, from those never proposed", async () => {
    const { clock, waiting, failures, proposals, note } = member();
    proposals.propose(put).catch(note);
    waiting.clear();
    proposals.propose(put).catch(note);
    await clock.advance(7000);
    expect(failures).toEqual(["etcdserver: request timed out", "context deadline exceeded"]);
    expect(waiting.size).toBe(0);
  });

  it("a membership change waits as long as its caller, and does not delay later timeouts", async () => {
    const { clock, waiting, failures, proposals, note } = member();
    const caller = new AbortController();
    proposals.proposeConfChange(ConfChange.create(), caller).catch(note);
    proposals.propose(put).catch(note);
    await clock.advance(60_000);
    expect([failures.length, waiting.size]).toEqual([1, 1]);
    caller.abort();
    await clock.advance(250);
    expect([failures.length, waiting.size, clock.pending]).toEqual([2, 0, 0]);
  });

  it.each([
    [5000, false, []],
    [5001, false, ["put", "revoke"]],
    [10_000, true, ["put"]],
    [10_001, true, ["put", "revoke"]],
  ])("with %i entries to apply and PriorityRequest=%s, %j are too many", async (gap, revocationsFirst, wanted) => {
    const { clock, proposals } = member({ gap, revocationsFirst });
    const refused: string[] = [];
    for (const [name, request] of Object.entries({ put, revoke }))
      proposals.propose(request).catch(({ reason }: EtcdError) => refused.push(`${name} ${reason}`));
    await clock.advance(0);
    expect(refused).toEqual(wanted.map((name) => `${name} TooManyRequests`));
  });
});
