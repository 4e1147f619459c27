/**
 * Reproduces figure 8 of the Raft paper in step mode on five real members. An entry from an earlier term is not
 * committed just because a majority stores it. It can be overwritten until a leader commits an entry from its own term.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { Args, CommandName, Reply } from "../../core/contract/commands.ts";
import { reduce } from "../../core/contract/reduce.ts";
import type { LabState } from "../../core/contract/state.ts";
import type { LogEntryView, LogView, HeldMessageView } from "../../core/contract/raft/state.ts";
import type { RaftView } from "../../core/contract/members/state.ts";
import { createLab, type Lab, spawnNodeMember } from "../../core/lab/index.ts";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import { labPrograms } from "../../core/userland/programs.ts";
import { missing, needs } from "./quorum-lab.ts";

describe.skipIf(missing.length > 0)(`a lab in step mode${needs}`, { timeout: 120_000 }, () => {
  const directory = mkdtempSync(join(tmpdir(), "quorum-lab-step-"));
  let lab: Lab;
  let state: LabState;

  beforeAll(async () => {
    lab = await createLab({
      directory,
      name: "step",
      members: 5,
      version: "0",
      clock: nodeClock,
      spawnMember: spawnNodeMember,
      etcdProgram: join(import.meta.dirname, "../../dist/bin/etcd"),
      programs: labPrograms,
    });
    state = lab.snapshot().state;
    lab.subscribe((frame) => {
      for (const change of frame.changes) state = reduce(state, change);
    });
    lab.start();
    expect(await lab.waitForLeader(60_000)).toBe(true);
  }, 90_000);
  afterAll(async () => {
    await lab?.close("discard");
    rmSync(directory, { recursive: true, force: true });
  });

  const run = <K extends CommandName>(name: K, args: Args<K>): Promise<Reply<K>> =>
    lab.execute(name, args) as Promise<Reply<K>>;
  const raft = (host: string): RaftView | null => state.members.find((member) => member.host === host)?.raft ?? null;
  const logOf = (host: string): LogView =>
    state.logs.find((log) => log.host === host) ?? { host, entries: [], overwritten: [], durableIndex: 0 };
  const entryOf = (host: string, index: number): LogEntryView | undefined =>
    logOf(host).entries.find((entry) => entry.index === index);
  const hostOf = (id: string): string => state.members.find((member) => member.id === id)?.host ?? id;
  const settled = async (): Promise<void> => new Promise((done) => setTimeout(done, 60));

  /**
   * Delivers the messages that `goes` accepts and drops the others, until `reached` is true. When the queue is empty,
   * triggers a heartbeat on `leader`, whose response makes the leader resend dropped appends.
   */
  async function play(
    what: string,
    goes: (message: HeldMessageView, to: string) => boolean,
    reached: () => boolean,
    leader = "",
  ): Promise<void> {
    for (const deadline = Date.now() + 20_000; !reached(); await settled()) {
      if (Date.now() > deadline)
        throw new Error(`timed out waiting until ${what}\n${JSON.stringify(state.mail.letters.slice(0, 8))}`);
      if (leader !== "" && state.mail.letters.length === 0) await run("step.ticks", { host: leader, count: 0 });
      for (const message of state.mail.letters)
        await run("step.settle", {
          letters: [message.id],
          fate: goes(message, hostOf(message.to)) ? "delivered" : "dropped",
        }).catch(() => undefined);
    }
  }

  /** Makes `host` start an election whose messages reach only `voters`. */
  async function elect(host: string, voters: readonly string[]): Promise<void> {
    // Enough ticks for each voter's leader lease to expire.
    for (const one of voters) await run("step.ticks", { host: one, count: 10 });
    const election = (message: HeldMessageView, to: string): boolean =>
      message.type.includes("Vote") &&
      ((message.from === host && voters.includes(to)) || (voters.includes(message.from) && to === host));
    // The first attempt may only update the candidate's term.
    for (let tries = 0; tries < 3 && raft(host)?.role !== "leader"; tries++) {
      await settled();
      await run("step.ticks", { host, count: 0 });
      let quiet = 0;
      await play(`the election of ${host} is over`, election, () => {
        quiet = state.mail.letters.length === 0 ? quiet + 1 : 0;
        return raft(host)?.role === "leader" || quiet > 6;
      });
    }
    expect(raft(host)?.role).toBe("leader");
  }

  const crash = async (host: string): Promise<void> => {
    await run("member.kill", { host });
    await expect
      .poll(() => state.members.find((member) => member.host === host)?.process, { timeout: 10_000 })
      .toBe("killed");
  };
  const restart = async (host: string): Promise<void> => {
    const since = Date.now();
    await run("member.start", { host });
    // Without a leader the member never becomes ready, so wait for its first status report instead.
    await expect
      .poll(() => (raft(host)?.observedAt ?? 0) > since && raft(host)?.stepping, { timeout: 20_000 })
      .toBe(true);
  };

  it("shows that a majority alone does not commit an entry of an earlier term (figure 8)", async () => {
    const leader = (): string => state.members.find((member) => member.raft?.role === "leader")?.host ?? "";
    await expect
      .poll(
        () =>
          leader() !== "" &&
          new Set(state.members.map((member) => member.raft?.commit)).size === 1 &&
          state.members.every((member) => member.raft?.commit === member.raft?.lastIndex),
        { timeout: 20_000 },
      )
      .toBe(true);
    await run("step.set", { on: true });
    await expect
      .poll(() => state.members.every((member) => member.raft?.stepping === true), { timeout: 10_000 })
      .toBe(true);
    const s1 = leader();
    const [s2, s3, s4, s5] = state.members.map((member) => member.host).filter((host) => host !== s1) as [
      string,
      string,
      string,
      string,
    ];
    await play(
      "the queue is empty",
      () => true,
      () => state.mail.letters.length === 0,
    );

    // (a) S1 is the leader and replicates an entry to S2 only.
    const index = raft(s1)!.lastIndex + 1;
    const old = raft(s1)!.term;
    const commit = raft(s1)!.commit;
    const put = run("keys.put", {
      key: Buffer.from("figure").toString("base64"),
      value: Buffer.from("8").toString("base64"),
    }).then(
      () => "acknowledged",
      () => "not acknowledged",
    );
    await play(
      "the entry is on S1 and S2",
      (message, to) => message.type === "MsgProp" || (message.from === s1 && to === s2),
      () => entryOf(s2, index)?.term === old && logOf(s2).durableIndex >= index,
    );
    expect([s3, s4, s5].map((host) => entryOf(host, index))).toEqual([undefined, undefined, undefined]);

    // (b) S1 crashes. S5 is elected by S3 and S4, and appends a different entry at that index.
    await crash(s1);
    await elect(s5, [s3, s4]);
    const other = raft(s5)!.term;
    await expect.poll(() => entryOf(s5, index)?.term, { timeout: 10_000 }).toBe(other);

    // (c) S5 crashes. S1 restarts, is elected, and continues to replicate. The old entry is now on a majority, but not
    // committed.
    await crash(s5);
    await restart(s1);
    await elect(s1, [s2, s3, s4]);
    const toThird = (message: HeldMessageView, to: string): boolean =>
      (message.from === s1 && to === s3 && (message.type === "MsgApp" || message.type === "MsgHeartbeat")) ||
      (message.from === s3 && to === s1);
    await play(
      "the old entry is on S3 too",
      toThird,
      () => entryOf(s3, index)?.term === old && logOf(s3).durableIndex >= index,
      s1,
    );
    await play(
      "S1 knows",
      toThird,
      () => (raft(s1)?.progress.find((one) => hostOf(one.id) === s3)?.match ?? 0) >= index,
      s1,
    );
    expect([s1, s2, s3].map((host) => entryOf(host, index)?.term)).toEqual([old, old, old]);
    expect(raft(s1)!.term).toBeGreaterThan(old);
    for (const host of [s1, s2, s3]) expect(raft(host)!.commit).toBe(commit);

    // (d) S1 crashes. S5 restarts, is elected by S2 and S4, and its entry overwrites the old one everywhere.
    await crash(s1);
    await restart(s5);
    await elect(s5, [s2, s4]);
    await play(
      "the old entry is overwritten",
      (message, to) => message.from === s5 || to === s5,
      () => [s2, s3].every((host) => entryOf(host, index)?.term === other),
      s5,
    );
    for (const host of [s2, s3])
      expect(logOf(host).overwritten.some((entry) => entry.index === index && entry.term === old)).toBe(true);
    expect(await put).toBe("not acknowledged");

    // After step mode the cluster converges, without the unacknowledged write.
    await run("step.set", { on: false });
    await run("member.start", { host: s1 });
    await expect
      .poll(
        () => state.members.every((member) => member.raft?.lead !== "" && entryOf(member.host, index)?.term === other),
        { timeout: 30_000 },
      )
      .toBe(true);
    await expect
      .poll(
        () =>
          run("keys.get", { key: Buffer.from("figure").toString("base64"), revision: 0 }).then(
            (reply) => reply.found,
            () => "unavailable",
          ),
        { timeout: 20_000 },
      )
      .toBeNull();
  });
});
