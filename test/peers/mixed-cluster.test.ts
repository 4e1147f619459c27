/** Our members and real ones in one cluster: the end-to-end test of the peer protocol and the Raft log entries. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { Client, connect } from "../../core/etcd/client/index.ts";
import { WatchCreateRequest, WatchRequest } from "../../core/base/proto/gen/etcdserverpb.ts";
import { ClusterProcesses } from "./harness/cluster-processes.ts";
import { memberHashes } from "./harness/member-hashes.ts";
import type { MemberProcess } from "./harness/member-process.ts";
import { type Outcome, etcdctl } from "./harness/programs.ts";
import { describeWithEach } from "./harness/real-etcds.ts";
import { Writer, missingFrom } from "./harness/writer.ts";

vi.setConfig({ testTimeout: 180_000 });

/** Records the events under a prefix from one member, in order. */
class Watcher {
  readonly reported: string[] = [];
  private readonly client: Client;
  private closed = false;

  constructor(member: MemberProcess, prefix: string) {
    this.client = new Client(connect(member.clientUrl));
    this.follow(Buffer.from(prefix)).catch((error: Error) => {
      if (!this.closed) this.reported.push(error.message);
    });
  }

  private async follow(key: Buffer): Promise<void> {
    const stream = this.client.watch();
    const rangeEnd = Buffer.concat([key, Buffer.from([0xff])]);
    await stream.write(
      WatchRequest.create({ createRequest: WatchCreateRequest.create({ key, rangeEnd, startRevision: 1 }) }),
    );
    for await (const { events } of stream.responses)
      for (const { type, kv } of events)
        this.reported.push(`${kv!.modRevision} ${type} ${kv!.key.toString()} ${kv!.value.toString()}`);
  }

  close(): void {
    this.closed = true;
    this.client.close();
  }
}

describeWithEach("mixed clusters with etcd", ["3.7.1"], ({ minor, etcd: theirs }) => {
  let cluster: ClusterProcesses;
  beforeEach(async () => {
    cluster = await ClusterProcesses.create();
    if (minor === "3.6") cluster.compatibleWith = minor;
  });
  afterEach(() => cluster.end());

  /** As in etcd, membership changes are rejected until peers have been connected for five seconds. */
  const untilDone = async (change: () => Promise<Outcome>): Promise<void> => {
    let outcome = await change();
    for (let tries = 0; outcome.code !== 0 && tries < 30; tries++) {
      expect(outcome.stderr).toContain("unhealthy cluster");
      await new Promise((resolve) => setTimeout(resolve, 500));
      outcome = await change();
    }
    expect(outcome.code).toBe(0);
  };

  it("two of our members and a real one bootstrap a cluster; each in turn leads and accepts writes", async () => {
    await cluster.startNew([false, theirs, false]);
    const watchers = cluster.members.map((member) => new Watcher(member, "w0/"));
    const writer = new Writer(cluster.endpoints);
    await writer.more(50);
    for (const next of cluster.members) {
      await cluster.lead(next);
      await writer.more(50);
    }
    await writer.stop();
    for (const member of cluster.members) expect(await missingFrom(member.clientUrl, writer.acknowledged)).toEqual([]);
    expect(new Set(await memberHashes(cluster.members)).size).toBe(1);
    const { stdout } = await etcdctl(cluster.endpoints, "member", "list");
    for (const member of cluster.members)
      expect(stdout).toContain(`started, ${member.plan.name}, ${member.peerUrl}, ${member.clientUrl}`);
    const written = writer.acknowledged.filter((key) => key.startsWith("w0/")).length;
    await expect
      .poll(() => Math.min(...watchers.map(({ reported }) => reported.length)))
      .toBeGreaterThanOrEqual(written);
    for (const { reported } of watchers) expect(reported).toEqual(watchers[0]!.reported);
    for (const watcher of watchers) watcher.close();
  });

  // 3.4 cannot join a cluster of a later version
  const beginners = minor === "3.4" ? [theirs] : [theirs, false];
  it.each(beginners.map((first) => [first === false ? "ours" : "a real one", first] as const))(
    "%s bootstraps, the other kind joins and leads, the first kind joins again, and the first member is removed",
    async (_first, kind) => {
      await cluster.startNew([kind]);
      await cluster.decided();
      const first = cluster.members[0]!;
      await etcdctl([first.clientUrl], "put", "from", "first");
      const second = await cluster.add("m2", { real: kind === false ? theirs : false });
      await untilDone(() => etcdctl([first.clientUrl], "member", "add", "m2", `--peer-urls=${second.peerUrl}`));
      await cluster.knows(second);
      await second.start(cluster.initialCluster, "existing");
      await second.ready();
      expect((await etcdctl([second.clientUrl], "get", "from")).stdout).toBe("from\nfirst\n");
      await cluster.lead(second);

      const third = await cluster.add("m3", { real: kind });
      await untilDone(() => etcdctl([second.clientUrl], "member", "add", "m3", `--peer-urls=${third.peerUrl}`));
      await cluster.knows(third);
      await third.start(cluster.initialCluster, "existing");
      await third.ready();
      expect((await etcdctl([second.clientUrl], "put", "from", "second")).stdout).toBe("OK\n");
      expect((await etcdctl([third.clientUrl], "get", "from")).stdout).toBe("from\nsecond\n");
      expect(new Set(await memberHashes(cluster.members)).size).toBe(1);

      const id = await first.id();
      await untilDone(() => etcdctl([second.clientUrl], "member", "remove", id));
      await first.ended();
      cluster.members.shift();
      expect((await etcdctl([third.clientUrl], "put", "from", "both")).stdout).toBe("OK\n");
      expect((await etcdctl([second.clientUrl], "get", "from")).stdout).toBe("from\nboth\n");
      expect(new Set(await memberHashes(cluster.members)).size).toBe(1);
    },
  );

  it.each([
    ["ours", true],
    ["a real one", false],
  ])("a far-behind follower gets the database when the sender is %s", async (_who, followerIsReal) => {
    // both keep 5000 entries for slow followers, and 3.4 has no flag for it
    const [kept, flags] = minor === "3.4" ? [5000, []] : [200, ["--snapshot-catchup-entries=200"]];
    const extra = ["--snapshot-count=100", ...flags];
    // the other implementation than that of the two members that keep running
    const [staying, behind] = followerIsReal ? [false, theirs] : [theirs, false];
    await cluster.startNew([staying, staying, behind], extra);
    const [first, second, follower] = cluster.members;
    if ((await cluster.leader()) === follower) await cluster.lead(first!);
    await follower!.stop("SIGKILL");
    const writer = new Writer([first!.clientUrl, second!.clientUrl], 32);
    await writer.more(kept + 600);
    await follower!.start(cluster.initialCluster, "new", extra);
    await follower!.ready();
    await writer.more(50);
    await writer.stop();
    expect(await missingFrom(follower!.clientUrl, writer.acknowledged)).toEqual([]);
    expect(new Set(await memberHashes(cluster.members)).size).toBe(1);
    await follower!.said(/applied snapshot/);
    // it also restarts from the received snapshot
    await follower!.stop("SIGKILL");
    await follower!.start(cluster.initialCluster, "new", extra);
    await follower!.ready();
    expect(await missingFrom(follower!.clientUrl, writer.acknowledged)).toEqual([]);
  });
});
