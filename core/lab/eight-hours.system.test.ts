/** Simulates eight hours of a busy lab in seconds: the backend retains no more at the end than after two hours. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, it } from "vitest";
import { ManualClock } from "../base/platform/testing/manual-clock.ts";
import type { MessageRecord, ProbeRecord, StateRecord } from "../base/probe/records.ts";
import { createLab, type Lab } from "./lab.ts";
import { type FakeMember, fakeMembers } from "./testing/fake-members.ts";

const HOUR = 3600_000;
const STEP = 4000;
/** 10,000 puts per second; members report a sample of each step. */
const PUTS = 10_000 * (STEP / 1000);
const REPORTED = 8;

setFlagsFromString("--expose-gc");
const collect = runInNewContext("gc") as () => void;

const ids = ["a1", "a2", "a3"] as const;
const message = (at: number, index: number, direction: MessageRecord["direction"], to: string): MessageRecord => ({
  kind: "message",
  at,
  direction,
  type: "MsgApp",
  from: "a1",
  to,
  term: 2,
  logTerm: 2,
  index,
  entries: 1,
  commit: index,
  bytes: 300,
  reject: false,
});

/** One member's telemetry for a step; m1 is the leader. */
function reported(at: number, member: number, last: number, step: number): ProbeRecord[] {
  const own = ids[member]!;
  const raft: StateRecord = {
    kind: "state",
    at,
    role: member === 0 ? "leader" : "follower",
    term: 2,
    vote: "a1",
    lead: "a1",
    firstIndex: Math.max(1, last - 5000),
    lastIndex: last,
    durableIndex: last,
    commit: last,
    applied: last,
    revision: last,
    compactRevision: 0,
    electionElapsed: 0,
    electionTimeout: 10,
    tickMs: 100,
    stepping: false,
    votes: {},
    progress: [],
    dbSize: 1e6,
    dbSizeInUse: 1e6,
    fsyncMs: 1,
    watchers: 1,
    leases: 1,
    keys: 1e5,
    alarms: [],
    residentBytes: 1e8,
  };
  const each = Array.from({ length: REPORTED }, (_, n): ProbeRecord[] => {
    const index = last - REPORTED + n + 1;
    const request = index.toString(16);
    const key = `/load/${index}`;
    return [
      ...(member === 0
        ? ([
            { kind: "request", at, request, step: "received", operation: "put", key },
            message(at, index, "sent", "a2"),
            message(at, index, "sent", "a3"),
          ] as const)
        : [message(at, index, "received", own)]),
      { kind: "entry", at, index, term: 2, operation: "put", key, bytes: 300, request },
    ];
  }).flat();
  return [
    ...each,
    { kind: "fsync", at, durationMs: 1, index: last },
    { kind: "commit", at, index: last },
    { kind: "applied", at, index: last, revision: last },
    {
      kind: "meters",
      at,
      fsync: [step, step],
      backendCommit: [step, step],
      roundTrip: { a2: [step, step] },
      committed: last,
      pending: 3,
      dbSize: 1e6,
      dbSizeInUse: 1e6,
      residentBytes: 1e8,
    },
    { kind: "happening", at, what: step % 2 === 0 ? "slow-fsync" : "compacted", term: 2, text: `step ${step}` },
    // messages that are never received
    ...Array.from({ length: REPORTED }, (_, n) => message(at, last - n, "sent", "a9")),
    raft,
  ];
}

/**
 * Waits for compression on zlib's threads: hours of data are queued here, and must not count as retained. A compressed
 * segment returns the same bytes on every read.
 */
async function allPacked({ seen: { recorder } }: Lab): Promise<void> {
  for (const { id } of recorder.span().segments.slice(0, -1)) {
    while ((await recorder.read(id)) !== (await recorder.read(id)))
      await new Promise((resolve) => setTimeout(resolve, 20));
  }
}

/** MB in use once garbage collection frees nothing more. */
async function settled(): Promise<number> {
  for (let least = Infinity; ;) {
    await new Promise((resolve) => setTimeout(resolve, 400));
    collect();
    const { heapUsed, arrayBuffers } = process.memoryUsage();
    const now = (heapUsed + arrayBuffers) / 1e6;
    if (now > least - 0.2) return Math.min(now, least);
    least = now;
  }
}

// takes 45 s on one core; four times that was measured while the other CI lane was running
it(
  "a lab with 10,000 events per second uses no more memory after eight hours than after two",
  { timeout: 600_000 },
  async () => {
    const directory = mkdtempSync(join(tmpdir(), "quorum-lab-test-"));
    const clock = new ManualClock(1_000_000);
    const { spawn, started } = fakeMembers();
    const lab = await createLab({
      directory,
      name: "long",
      members: 3,
      version: "0",
      clock,
      spawnMember: spawn,
      etcdProgram: "/nowhere/etcd",
      programs: {},
    });
    try {
      lab.start();
      lab.subscribe(() => undefined);
      await expect.poll(() => started.length).toBe(3);
      const members = ["m1", "m2", "m3"].map(
        (host) => started.find((one) => one.spawned.args.join(" ").includes(host)) as FakeMember,
      );
      const begin = clock.now();
      let step = 0;
      const heapAfter = async (hours: number): Promise<number> => {
        for (; clock.now() - begin < hours * HOUR; clock.advanceSync(STEP)) {
          step += 1;
          for (const [at, member] of members.entries()) member.report(...reported(clock.now(), at, step * PUTS, step));
          if (step % 20 === 0) members[0]!.print(`{"level":"info","msg":"line ${step}"}\n`);
          // lets background compression run
          if (step % 50 === 0) await new Promise((resolve) => setImmediate(resolve));
        }
        await allPacked(lab);
        return settled();
      };
      const two = await heapAfter(2);
      const eight = await heapAfter(8);
      // MB; retaining even one of the eight sampled records per step would exceed this
      expect(eight - two).toBeLessThan(5);
      expect(lab.snapshot().state.timeline.at(-1)?.text).toBe(`step ${step}`);
    } finally {
      await lab.close("discard");
      rmSync(directory, { recursive: true, force: true });
    }
  },
);
