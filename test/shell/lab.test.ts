/**
 * Tests a lab with three real members: its state reflects what the members report, and its commands and faults affect
 * them.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import type { Change } from "../../core/contract/changes.ts";
import type { Args, CommandName, Reply } from "../../core/contract/commands.ts";
import { causesOf } from "../../core/contract/timeline/causes.ts";
import { reduce } from "../../core/contract/reduce.ts";
import type { LabState } from "../../core/contract/state.ts";
import type { MemberView } from "../../core/contract/members/state.ts";
import type { TimelineEvent } from "../../core/contract/timeline/state.ts";
import { createLab, type Lab, spawnNodeMember } from "../../core/lab/index.ts";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import { labPrograms } from "../../core/userland/programs.ts";
import { runScript } from "../../core/userland/script-runner.ts";
import { CapturingTerminal } from "../../core/userland/terminal.ts";
import { missing, needs } from "./quorum-lab.ts";

const WAIT = { timeout: 40_000, interval: 50 };

describe.skipIf(missing.length > 0)(`a lab on real members${needs}`, { timeout: 90_000 }, () => {
  const directory = mkdtempSync(join(tmpdir(), "quorum-lab-real-"));
  const changes: Change[] = [];
  let lab: Lab;
  let state: LabState;

  beforeAll(async () => {
    lab = await createLab({
      directory,
      name: "real",
      members: 3,
      version: "0",
      clock: nodeClock,
      spawnMember: spawnNodeMember,
      etcdProgram: join(import.meta.dirname, "../../dist/bin/etcd"),
      programs: labPrograms,
    });
    state = lab.snapshot().state;
    lab.subscribe((frame) => {
      for (const change of frame.changes) {
        state = reduce(state, change);
        changes.push(change);
      }
    });
    lab.start();
    expect(await lab.waitForLeader(40_000)).toBe(true);
  }, 60_000);
  afterAll(async () => {
    await lab?.close("discard");
    rmSync(directory, { recursive: true, force: true });
  });

  const leader = (): MemberView | undefined =>
    state.members
      .filter((member) => member.process === "running" && member.raft?.role === "leader")
      .sort((a, b) => b.raft!.term - a.raft!.term)[0];
  const run = <K extends CommandName>(name: K, args: Args<K>): Promise<Reply<K>> =>
    lab.execute(name, args) as Promise<Reply<K>>;
  const base64 = (text: string): string => Buffer.from(text).toString("base64");

  // Many tests pick the leader or a follower, which the lab shows only once their reports have arrived.
  beforeEach(async () => {
    const follows = ({ process, raft }: MemberView): boolean =>
      process === "running" && raft !== null && raft.lead === leader()?.id;
    await expect.poll(() => state.members.map(follows), WAIT).toEqual([true, true, true]);
  });

  it("shows three members, one leader, its progress, and messages that arrived", async () => {
    await expect.poll(() => leader()?.raft?.progress.length, WAIT).toBeGreaterThanOrEqual(2);
    // A leader may be elected before the other members are ready to serve.
    await expect
      .poll(() => state.members.map((member) => member.process), WAIT)
      .toEqual(["running", "running", "running"]);
    expect(new Set(state.members.map((member) => member.id)).size).toBe(3);
    await expect
      .poll(
        () =>
          changes.some(
            (change) => change.type === "messages" && change.marks.some((mark) => mark.outcome === "delivered"),
          ),
        WAIT,
      )
      .toBe(true);
    await expect.poll(() => state.timeline.some((event) => event.kind === "leader"), WAIT).toBe(true);
  });

  it("puts, lists and gets keys, keeps their history, and reports changes", async () => {
    const key = base64("history");
    // An empty change signals that the watch on all keys is established. Earlier changes are not reported.
    await expect
      .poll(() => changes.some((change) => change.type === "keys" && change.keys.length === 0), WAIT)
      .toBe(true);
    for (const value of ["one", "two"]) await run("keys.put", { key, value: base64(value) });
    await run("keys.delete", { key });
    const { revision } = await run("keys.put", { key, value: base64("three") });
    const history = await run("keys.history", { key, limit: 10 });
    expect(
      history.revisions.map((one) => (one.deleted ? "deleted" : Buffer.from(one.value, "base64").toString())),
    ).toEqual(["three", "deleted", "two", "one"]);
    expect((await run("keys.history", { key, limit: 2 })).revisions).toHaveLength(2);
    expect((await run("keys.get", { key, revision: 0 })).found).toMatchObject({
      modRevision: revision,
      version: 1,
      value: base64("three"),
    });
    expect((await run("keys.get", { key, revision: revision - 1 })).found).toBeNull();
    for (let at = 0; at < 5; at++) await run("keys.put", { key: base64(`list/${at}`), value: "" });
    const page = await run("keys.list", { prefix: base64("list/"), after: base64("list/1"), limit: 2, revision: 0 });
    expect(page.keys.map((one) => Buffer.from(one.key, "base64").toString())).toEqual(["list/2", "list/3"]);
    // The count covers all keys with the prefix, not only those after the previous page.
    expect(page).toMatchObject({ more: true, count: 5 });
    await expect
      .poll(() => changes.some((change) => change.type === "keys" && change.keys.includes(key)), WAIT)
      .toBe(true);
    await expect
      .poll(
        () =>
          state.logs.every((log) => log.entries.some((entry) => entry.operation === "put" && entry.key === "list/4")),
        WAIT,
      )
      .toBe(true);
  });

  it("lists keys with very long values and their sizes, without reading all values", async () => {
    const value = Buffer.alloc(1_000_000, "a").toString("base64");
    for (let at = 10; at < 22; at++) await run("keys.put", { key: base64(`long/${at}`), value });
    // The lab's watch may not have received the last key yet.
    const sizes = async (): Promise<number[]> =>
      (await run("keys.list", { prefix: base64("long/"), after: "", limit: 1000, revision: 0 })).keys.map(
        (one) => one.valueBytes,
      );
    await expect.poll(sizes, WAIT).toEqual(Array.from({ length: 12 }, () => 1_000_000));
    // A history of long values lists every revision, but includes only the newest values.
    const key = base64("long/10");
    for (let times = 0; times < 4; times++) await run("keys.put", { key, value });
    const { revisions } = await run("keys.history", { key, limit: 10 });
    expect(revisions.map((step) => step.unkept === true)).toEqual([false, false, false, true, true]);
    expect((await run("keys.get", { key, revision: revisions[4]!.revision })).found?.value).toBe(value);
  });

  it("records past key values, even after compaction", async () => {
    const key = base64("past");
    const at = async (value: string): Promise<number> => {
      await run("keys.put", { key, value: base64(value) });
      await expect
        .poll(async () => (await run("recording.keys.get", { key, revision: 0, at: Date.now() })).found?.value, WAIT)
        .toBe(base64(value));
      return Date.now();
    };
    const [first, second] = [await at("one"), await at("two")];
    const { revision } = await run("keys.delete", { key });
    await lab.keys.connection.compact({ revision });
    expect((await run("recording.keys.get", { key, revision: 0, at: first })).found).toMatchObject({
      value: base64("one"),
      version: 1,
    });
    expect((await run("recording.keys.get", { key, revision: 0, at: second })).found).toMatchObject({
      value: base64("two"),
      version: 2,
    });
    const { keys } = await run("recording.keys.list", { prefix: key, after: "", limit: 10, revision: 0, at: second });
    expect(keys).toHaveLength(1);
  });

  it("elects a new leader when the old one is isolated, and reunites after healing", async () => {
    await expect.poll(leader, WAIT).toBeDefined();
    const old = leader()!;
    await run("fault.isolate", { host: old.host });
    await expect.poll(() => leader()?.host !== old.host && leader()!.raft!.term > old.raft!.term, WAIT).toBe(true);
    expect(state.faults).toHaveLength(4);
    await expect
      .poll(
        () =>
          changes.some(
            (change) =>
              change.type === "messages" &&
              change.marks.some((mark) => mark.outcome === "dropped" && mark.reason === "cut"),
          ),
        WAIT,
      )
      .toBe(true);
    // Requests rotate over the members, and none may get stuck on the isolated one.
    await expect.poll(() => state.members.find(({ host }) => host === old.host)?.raft?.role, WAIT).not.toBe("leader");
    const key = base64("meanwhile");
    for (const value of ["1", "2", "3"].map(base64)) await run("keys.put", { key, value });
    for (let times = 0; times < 3; times++)
      expect((await run("keys.history", { key, limit: 10 })).revisions).toHaveLength(3);
    await expect
      .poll(async () => (await run("recording.keys.get", { key, revision: 0, at: Date.now() })).found?.version, WAIT)
      .toBe(3);
    await run("fault.heal", {});
    await expect
      .poll(() => new Set(state.members.map((member) => member.raft?.lead)).size === 1 && leader() !== undefined, WAIT)
      .toBe(true);
  });

  it("stays available when the leader is killed, and lets it rejoin", async () => {
    const old = leader()!;
    await run("member.kill", { host: old.host });
    await expect.poll(() => state.members.find((member) => member.host === old.host)?.process, WAIT).toBe("killed");
    await expect.poll(() => leader() !== undefined && leader()!.host !== old.host, WAIT).toBe(true);
    await run("keys.put", { key: base64("after"), value: base64("kill") });
    await run("member.start", { host: old.host });
    await expect.poll(() => state.members.find((member) => member.host === old.host)?.process, WAIT).toBe("running");
    await expect
      .poll(() => {
        const back = state.members.find((member) => member.host === old.host)?.raft;
        return (
          back !== undefined && back !== null && back.applied >= leader()!.raft!.commit - 2 && back.role === "follower"
        );
      }, WAIT)
      .toBe(true);
  });

  it("shows a member as paused until it is resumed", async () => {
    const follower = state.members.find((member) => member.raft?.role === "follower")!;
    await run("member.pause", { host: follower.host });
    await expect
      .poll(() => state.members.find((member) => member.host === follower.host)?.process, WAIT)
      .toBe("paused");
    await run("member.resume", { host: follower.host });
    await expect
      .poll(() => state.members.find((member) => member.host === follower.host)?.process, WAIT)
      .toBe("running");
    expect(state.faults).toEqual([]);
  });

  it("shows a slow disk in the fsync latency", async () => {
    const { host } = leader()!;
    await run("fault.disk", { host, kind: "slow-fsync", amount: 60 });
    for (let at = 0; at < 3; at++) await run("keys.put", { key: base64("slow"), value: base64(String(at)) });
    await expect
      .poll(() => state.members.find((member) => member.host === host)!.raft!.fsyncMs, WAIT)
      .toBeGreaterThanOrEqual(50);
    await run("fault.heal", {});
  });

  it("attributes an election to a leadership transfer, not to a timeout or an earlier fault", async () => {
    const old = leader()!;
    await run("fault.disk", { host: old.host, kind: "slow-fsync", amount: 1 });
    await run("member.stop", { host: old.host });
    onTestFinished(async () => {
      await run("fault.heal", {});
      await lab.machine(old.host).startMember();
    });
    const elected = (): TimelineEvent | undefined =>
      state.timeline.findLast(({ what, term }) => what === "leader-elected" && term > old.raft!.term);
    const why = (): string[] =>
      elected() === undefined ? [] : causesOf(state, elected()!).map(({ what, text }) => `${what}: ${text}`);
    await expect
      .poll(why, WAIT)
      .toEqual([
        `campaign: started an election (leadership transfer from ${old.host})`,
        expect.stringMatching(/^hands-over: started a leadership transfer to /),
        "stopping: is shutting down",
      ]);
  });

  it("shows an etcd on other ports only until the host's own member starts", async () => {
    const host = lab.machine("m1");
    const typed = async (script: string): Promise<string> => {
      const terminal = new CapturingTerminal();
      await runScript(script, { world: lab.world, host, terminal }, new AbortController().signal);
      return terminal.stdout.toString();
    };
    const { id, clusterId } = host.view();
    await host.stopMember();
    await typed(`systemd-run --unit side etcd --name side --data-dir /tmp/side --listen-client-urls http://127.0.0.1:2479 --advertise-client-urls http://127.0.0.1:2479 \\
      --listen-peer-urls http://127.0.0.1:2480 --initial-advertise-peer-urls http://127.0.0.1:2480 --initial-cluster side=http://127.0.0.1:2480`);
    await expect.poll(() => typed("etcdctl --endpoints 127.0.0.1:2479 put a b"), WAIT).toBe("OK\n");
    await expect.poll(() => host.view().clusterId, WAIT).not.toBe(clusterId);
    await host.startMember();
    await expect.poll(() => host.view(), WAIT).toMatchObject({ id, clusterId, process: "running" });
    expect(await typed("ss -ltn | grep -o ':2[34][0-9]* ' | sort | xargs")).toBe(":2379 :2380 :2479 :2480\n");
    expect(
      await typed(
        "systemctl restart side; pkill -f 'name side'; while pgrep -f 'name [s]ide' > /dev/null; do sleep 0.1; done; pgrep -xc etcd",
      ),
    ).toBe("1\n");
    expect(host.view()).toMatchObject({ id, clusterId, process: "running" });
    expect(await lab.waitForLeader(40_000)).toBe(true);
  });
});
