/** Tests membership changes with member processes: learners, removal, snapshot catch-up and --force-new-cluster. */
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import { etcdctl, needsPeers, realEtcdctl } from "../peers/harness/programs.ts";
import { Writer, missingFrom } from "../peers/harness/writer.ts";

/** generous, for machines that are busy with other things */
vi.setConfig({ testTimeout: 180_000 });

describe.skipIf(realEtcdctl === undefined)(`membership changes (${needsPeers})`, () => {
  let cluster: ClusterProcesses;
  beforeEach(async () => {
    cluster = await ClusterProcesses.create();
  });
  afterEach(() => cluster.end());

  it("a learner joins, catches up, is promoted and votes", async () => {
    await cluster.startNew([false]);
    const [first] = cluster.members;
    await etcdctl([first!.clientUrl], "put", "before", "learner");
    await cluster.decided();
    const learner = await cluster.add("m2");
    const added = await etcdctl(
      [first!.clientUrl],
      "member",
      "add",
      "m2",
      "--learner",
      `--peer-urls=${learner.peerUrl}`,
    );
    expect(added.stdout).toMatch(/Member\s+([0-9a-f]+) added/);
    const id = /Member\s+([0-9a-f]+) added/.exec(added.stdout)![1]!;
    await learner.start(cluster.initialCluster, "existing");
    await learner.ready();
    expect(await missingFrom(learner.clientUrl, ["before"])).toEqual([]);
    expect((await etcdctl([learner.clientUrl], "get", "before")).stderr).toContain("rpc not supported for learner");
    let promoted = await etcdctl([first!.clientUrl], "member", "promote", id);
    for (let tries = 0; promoted.code !== 0 && tries < 20; tries++) {
      await new Promise((resolve) => setTimeout(resolve, 200));
      promoted = await etcdctl([first!.clientUrl], "member", "promote", id);
    }
    expect(promoted.stdout).toContain("promoted in cluster");
    // The learner applies its promotion after the member that answered.
    await expect
      .poll(() => etcdctl([learner.clientUrl], "get", "before"))
      .toMatchObject({ stdout: "before\nlearner\n" });
    // the quorum is now two, so the first member cannot write alone
    await learner.stop("SIGKILL");
    expect((await etcdctl([first!.clientUrl], "--command-timeout=2s", "put", "alone", "1")).code).not.toBe(0);
  });

  it("a removed member exits with code 0, and cannot restart with its data", async () => {
    await cluster.startNew([false, false, false]);
    const leader = await cluster.leader();
    const gone = cluster.members.find((member) => member !== leader)!;
    const { stdout } = await etcdctl([gone.clientUrl], "endpoint", "status", "-w", "fields");
    const id = BigInt(/"MemberID" : (\d+)/.exec(stdout)![1]!).toString(16);
    // connections count as healthy only after five seconds, as in etcd
    let removed = await etcdctl([leader.clientUrl], "member", "remove", id);
    for (let tries = 0; removed.code !== 0 && tries < 20; tries++) {
      expect(removed.stderr).toContain("unhealthy cluster");
      await new Promise((resolve) => setTimeout(resolve, 500));
      removed = await etcdctl([leader.clientUrl], "member", "remove", id);
    }
    expect(removed.stdout).toContain("removed from cluster");
    expect(await gone.ended()).toBe(0);
    expect(gone.output).toContain("the member has been permanently removed from the cluster");
    expect((await etcdctl([leader.clientUrl], "put", "two", "left")).stdout).toBe("OK\n");
    await gone.start(cluster.initialCluster, "existing");
    expect(await gone.ended()).toBe(0);
  });

  it("a member whose own WAL records its removal exits without waiting for its peers", async () => {
    await cluster.startNew([false, false, false], ["--strict-reconfig-check=false"]);
    // only the leader is certain to learn that its own removal is committed
    const leader = await cluster.leader();
    const { header } = await leader.call<{ header: { member_id: string } }>("maintenance/status", {});
    expect(await etcdctl([leader.clientUrl], "member", "remove", BigInt(header.member_id).toString(16))).toMatchObject({
      code: 0,
    });
    await leader.ended();
    await Promise.all(cluster.members.map((member) => member.stop()));
    await leader.start(cluster.initialCluster, "existing");
    expect(await leader.ended()).toBe(0);
    expect(leader.lastOutput).toContain("the member has been permanently removed from the cluster");
  });

  // the old process at the URL responds to messages for the new member
  it.each([
    ["ours", false],
    ["a real etcd", true],
  ])(
    "the cluster keeps running when a member is replaced at the same URL while the old process, %s, still runs",
    async (_, real) => {
      await cluster.startNew([false, false, real], ["--strict-reconfig-check=false"]);
      const [first, second, third] = cluster.members;
      const gone = (await third!.call<{ header: { member_id: string } }>("maintenance/status", {})).header.member_id;
      process.kill(third!.pid, "SIGSTOP");
      await Promise.all([first!.healthy(), second!.healthy()]);
      const others = [first!.clientUrl, second!.clientUrl];
      expect(await etcdctl(others, "member", "remove", BigInt(gone).toString(16))).toMatchObject({ code: 0 });
      expect(await etcdctl(others, "member", "add", "m3", `--peer-urls=${third!.peerUrl}`)).toMatchObject({ code: 0 });
      process.kill(third!.pid, "SIGCONT");
      await third!.ended();
      // a member that believes it was removed exits a second later
      await new Promise((resolve) => setTimeout(resolve, 1500));
      expect([first!.running, second!.running]).toEqual([true, true]);
      expect((await etcdctl(others, "put", "two", "left")).stdout).toBe("OK\n");
    },
  );

  it("a follower that is far behind receives a snapshot and continues from it", async () => {
    // fewer entries than the usual log compaction interval: a snapshot on disk also compacts the log
    const extra = ["--snapshot-count=20", "--snapshot-catchup-entries=10"];
    await cluster.startNew([false, false, false], extra);
    const leader = await cluster.leader();
    const behind = cluster.members.find((member) => member !== leader)!;
    await behind.stop("SIGKILL");
    const writer = new Writer([leader.clientUrl]);
    await writer.more(60, 40_000);
    await behind.start(cluster.initialCluster, "new", extra);
    await behind.ready();
    await behind.said(/applied snapshot/);
    await writer.more(100);
    await writer.stop();
    expect(leader.output).toContain("sending merged snapshot");
    expect(await missingFrom(behind.clientUrl, writer.acknowledged)).toEqual([]);
    // the received snapshot is persisted, and the member restarts from it
    await behind.stop("SIGKILL");
    await behind.start(cluster.initialCluster, "new", extra);
    await behind.ready();
    expect(await missingFrom(behind.clientUrl, writer.acknowledged)).toEqual([]);
  });

  it("--force-new-cluster recovers one member after the others are lost", async () => {
    await cluster.startNew([false, false, false]);
    await etcdctl(cluster.endpoints, "put", "kept", "yes");
    // a member drops entries that it does not know to be committed, so they must be in its database; defragmentation
    // ensures that
    await etcdctl([cluster.members[0]!.clientUrl], "get", "kept");
    await etcdctl([cluster.members[0]!.clientUrl], "defrag");
    await Promise.all(cluster.members.map((member) => member.stop("SIGKILL")));
    const [survivor] = cluster.members;
    await survivor!.start(cluster.initialCluster, "new", ["--force-new-cluster"]);
    await survivor!.said(/ready to serve client requests[^]*ready to serve client requests/);
    expect((await etcdctl([survivor!.clientUrl], "get", "kept")).stdout).toBe("kept\nyes\n");
    expect((await etcdctl([survivor!.clientUrl], "put", "alone", "1")).stdout).toBe("OK\n");
    expect((await etcdctl([survivor!.clientUrl], "member", "list")).stdout.trim().split("\n")).toHaveLength(1);
    await survivor!.stop("SIGTERM");
    await survivor!.start(cluster.initialCluster, "new");
    await survivor!.said(/(ready to serve client requests[^]*){3}/);
    expect((await etcdctl([survivor!.clientUrl], "get", "alone")).stdout).toBe("alone\n1\n");
  });

  it("--force-new-cluster fails on a learner, and leaves its data intact", async () => {
    await cluster.startNew([false]);
    const [first] = cluster.members;
    await cluster.decided();
    const learner = await cluster.add("m2");
    await etcdctl([first!.clientUrl], "member", "add", "m2", "--learner", `--peer-urls=${learner.peerUrl}`);
    await learner.start(cluster.initialCluster, "existing");
    await learner.ready();
    await learner.stop("SIGTERM");
    await learner.start(cluster.initialCluster, "existing", ["--force-new-cluster"]);
    // as etcd 3.6 and 3.7
    expect(await learner.ended()).toBe(2);
    expect(learner.output).toMatch(/^panic: removed all voters$/m);
    await etcdctl([first!.clientUrl], "put", "after", "1");
    await learner.start(cluster.initialCluster, "existing");
    await expect
      .poll(async () => (await etcdctl([learner.clientUrl], "get", "after", "--consistency=s")).stdout, {
        timeout: 60_000,
      })
      .toBe("after\n1\n");
  });

  it("updates peer URLs, and rejects a new member whose URL is in use", async () => {
    await cluster.startNew([false]);
    const [first] = cluster.members;
    const refused = await etcdctl([first!.clientUrl], "member", "add", "m2", `--peer-urls=${first!.peerUrl}`);
    expect(refused.stderr).toContain("Peer URLs already exists");
    const { stdout } = await etcdctl([first!.clientUrl], "endpoint", "status", "-w", "fields");
    const id = BigInt(/"MemberID" : (\d+)/.exec(stdout)![1]!).toString(16);
    expect(
      (await etcdctl([first!.clientUrl], "member", "update", id, "--peer-urls=http://127.0.0.1:1234")).stdout,
    ).toContain("updated in cluster");
    expect((await etcdctl([first!.clientUrl], "member", "list")).stdout).toContain("http://127.0.0.1:1234");
    expect((await etcdctl([first!.clientUrl], "member", "remove", "1234")).stderr).toContain("member not found");
  });
});
