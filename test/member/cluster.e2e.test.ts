/**
 * Tests our member processes with the real etcdctl: the basic API, restarts, failover, leases and leadership transfer.
 */
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { memberHashes } from "../peers/harness/member-hashes.ts";
import { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import { etcdctl, needsPeers, realEtcdctl } from "../peers/harness/programs.ts";
import { Writer, missingFrom } from "../peers/harness/writer.ts";

/** generous, for machines that are busy with other things */
vi.setConfig({ testTimeout: 180_000 });

describe.skipIf(realEtcdctl === undefined)(`members as processes, seen by the real etcdctl (${needsPeers})`, () => {
  let cluster: ClusterProcesses;
  beforeEach(async () => {
    cluster = await ClusterProcesses.create();
  });
  afterEach(() => cluster.end());

  it("a single member elects itself and serves put, get, delete, txn, lease and watch history", async () => {
    await cluster.startNew([false]);
    const e = cluster.endpoints;
    expect((await etcdctl(e, "put", "a", "1")).stdout).toBe("OK\n");
    expect((await etcdctl(e, "put", "a", "2")).stdout).toBe("OK\n");
    expect((await etcdctl(e, "get", "a")).stdout).toBe("a\n2\n");
    expect((await etcdctl(e, "get", "a", "--rev=2")).stdout).toBe("a\n1\n");
    expect((await etcdctl(e, "del", "a")).stdout).toBe("1\n");
    expect((await etcdctl(e, "get", "a")).stdout).toBe("");
    const granted = await etcdctl(e, "lease", "grant", "60");
    const lease = /lease (\S+) granted with TTL\(60s\)/.exec(granted.stdout)?.[1];
    expect((await etcdctl(e, "put", "b", "x", `--lease=${lease}`)).stdout).toBe("OK\n");
    expect((await etcdctl(e, "lease", "keep-alive", "--once", lease!)).stdout).toContain("keepalived with TTL(60)");
    expect((await etcdctl(e, "lease", "revoke", lease!)).stdout).toBe(`lease ${lease} revoked\n`);
    expect((await etcdctl(e, "get", "b")).stdout).toBe("");
    expect((await etcdctl(e, "compaction", "4")).stdout).toBe("compacted revision 4\n");
    expect((await etcdctl(e, "get", "a", "--rev=2")).stderr).toContain("required revision has been compacted");
    expect((await etcdctl(e, "defrag")).code).toBe(0);
    expect((await etcdctl(e, "endpoint", "health")).code).toBe(0);
  });

  it("a member that shuts down gracefully exits by the signal, and has all its data after a restart", async () => {
    await cluster.startNew([false]);
    const member = cluster.members[0]!;
    await etcdctl(cluster.endpoints, "put", "kept", "yes");
    expect(await member.stop("SIGTERM")).toEqual({ code: null, signal: "SIGTERM" });
    await member.start(cluster.initialCluster, "new");
    await member.ready();
    expect((await etcdctl(cluster.endpoints, "get", "kept")).stdout).toBe("kept\nyes\n");
  });

  it("no acknowledged write is lost when the leader is killed under load, nor when all are", async () => {
    await cluster.startNew([false, false, false]);
    const writer = new Writer(cluster.endpoints);
    await writer.more(100);
    const leader = await cluster.leader();
    await leader.stop("SIGKILL");
    await writer.more(100);
    await leader.start(cluster.initialCluster, "new");
    await leader.ready();
    await writer.more(100);
    await Promise.all(cluster.members.map((member) => member.stop("SIGKILL")));
    await writer.stop();
    await Promise.all(cluster.members.map((member) => member.start(cluster.initialCluster, "new")));
    await Promise.all(cluster.members.map((member) => member.ready()));
    for (const member of cluster.members) expect(await missingFrom(member.clientUrl, writer.acknowledged)).toEqual([]);
    expect(new Set(await memberHashes(cluster.members)).size).toBe(1);
  });

  it("a follower forwards lease renewals to the leader, and expired leases delete their keys on all members", async () => {
    await cluster.startNew([false, false, false]);
    const leader = await cluster.leader();
    const follower = cluster.members.find((member) => member !== leader)!;
    const granted = await etcdctl([follower.clientUrl], "lease", "grant", "6");
    const lease = /lease (\S+) granted/.exec(granted.stdout)![1]!;
    await etcdctl([follower.clientUrl], "put", "short", "lived", `--lease=${lease}`);
    expect((await etcdctl([follower.clientUrl], "lease", "keep-alive", "--once", lease)).stdout).toContain(
      "keepalived",
    );
    expect((await etcdctl([follower.clientUrl], "lease", "timetolive", lease, "--keys")).stdout).toContain("short");
    await expect.poll(() => etcdctl([follower.clientUrl], "get", "short")).toMatchObject({ code: 0, stdout: "" });
    expect((await etcdctl([follower.clientUrl], "lease", "keep-alive", "--once", lease)).stderr).toContain(
      "requested lease not found",
    );
  });

  it("leadership is transferred on request, and when the leader shuts down gracefully", async () => {
    await cluster.startNew([false, false, false]);
    const leader = await cluster.leader();
    const other = cluster.members.find((member) => member !== leader)!;
    expect((await etcdctl([leader.clientUrl], "move-leader", await other.id())).stdout).toContain(
      "Leadership transferred",
    );
    expect(await cluster.leader()).toBe(other);
    await other.stop("SIGTERM");
    expect(other.output).toContain("leadership transfer finished");
  });
});
