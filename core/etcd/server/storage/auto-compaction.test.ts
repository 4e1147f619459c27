/** Tests automatic compaction. */
import { describe, expect, it } from "vitest";
import { ManualClock } from "../../../base/platform/testing/manual-clock.ts";
import { EtcdError } from "../../../base/proto/errors.ts";
import { AutoCompactor } from "./auto-compaction.ts";
import { silentLog } from "../log.ts";

const MINUTE = 60_000;

describe("automatic compaction", () => {
  it("periodic mode waits a full period, then compacts revisions older than the period", async () => {
    const clock = new ManualClock();
    const compacted: number[] = [];
    // one revision a minute
    const host = {
      revision: () => clock.monotonic() / MINUTE + 1,
      compact: async (revision: number) => void compacted.push(revision),
    };
    const compactor = new AutoCompactor({ mode: "periodic", retentionMs: 10 * MINUTE }, host, clock, silentLog);
    compactor.start();
    compactor.setLeading(true);
    await clock.advance(9 * MINUTE);
    expect(compacted).toEqual([]);
    await clock.advance(MINUTE);
    expect(compacted).toEqual([1]);
    await clock.advance(10 * MINUTE);
    // as in etcd the oldest sample kept is one interval older than the period
    expect(compacted).toEqual([1, 10]);
    compactor.stop();
    expect(clock.pending).toBe(0);
  });
  it("revision mode keeps the latest revisions, and runs every five minutes if there are new ones", async () => {
    const clock = new ManualClock();
    const compacted: number[] = [];
    let revision = 50;
    const host = { revision: () => revision, compact: async (to: number) => void compacted.push(to) };
    const compactor = new AutoCompactor({ mode: "revision", retention: 100 }, host, clock, silentLog);
    compactor.start();
    compactor.setLeading(true);
    await clock.advance(5 * MINUTE);
    revision = 150;
    await clock.advance(10 * MINUTE);
    expect(compacted).toEqual([50]);
  });
  it("only the leader compacts; a failure is retried, and an already compacted revision is a success", async () => {
    const clock = new ManualClock();
    const tried: number[] = [];
    let failure: Error | undefined = new Error("no");
    const host = {
      revision: () => 200,
      compact: async (to: number) => {
        tried.push(to);
        if (failure !== undefined) throw failure;
      },
    };
    const compactor = new AutoCompactor({ mode: "revision", retention: 100 }, host, clock, silentLog);
    compactor.start();
    await clock.advance(5 * MINUTE);
    expect(tried).toEqual([]);
    compactor.setLeading(true);
    await clock.advance(10 * MINUTE);
    expect(tried).toEqual([100, 100]);
    failure = new EtcdError("Compacted");
    await clock.advance(15 * MINUTE);
    expect(tried).toEqual([100, 100, 100]);
  });
});
