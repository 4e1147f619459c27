/**
 * A member before its first quorum, without a leader, and during shutdown. Our members and the real ones wait for their
 * timeouts concurrently.
 */
import { setTimeout as pause } from "node:timers/promises";
import { expect, it } from "vitest";
import { Client, connect } from "../../../core/etcd/client/index.ts";
import { Code, type StatusError } from "../../../core/base/proto/errors.ts";
import * as pb from "../../../core/base/proto/gen/etcdserverpb.ts";
import { ClusterProcesses } from "../harness/cluster-processes.ts";
import { freePort } from "../harness/ports.ts";
import { isBuilt, needsRelease, newestOf } from "./releases.ts";

const key = Buffer.from("a");
/** a request may take 5.6 s */
const FLAGS = ["--heartbeat-interval=50", "--election-timeout=300", "--strict-reconfig-check=false"];

const outcome = (call: Promise<unknown>): Promise<string> =>
  call.then(
    () => "answered",
    ({ code, message }: StatusError) => `${code} ${message}`,
  );

async function page(url: string): Promise<string> {
  const response = await fetch(url);
  return `${response.status} ${await response.text()}`;
}

async function withoutQuorum(cluster: ClusterProcesses, real: string | false): Promise<void> {
  const [one, other] = [await cluster.add("m1", { real }), await cluster.add("m2", { real })];
  const metrics = `http://127.0.0.1:${await freePort()}`;
  await one.start(cluster.initialCluster, "new", [...FLAGS, `--listen-metrics-urls=${metrics}`]);
  await one.said(/serving metrics/);
  let served = false;
  const early = outcome(page(`${one.clientUrl}/version`)).finally(() => (served = true));
  expect(await page(`${metrics}/livez`)).toBe("200 ok\n");
  expect(await page(`${metrics}/health`)).toBe('503 {"health":"false","reason":"RAFT NO LEADER"}\n');
  expect(await page(`${metrics}/health?serializable=true`)).toBe('200 {"health":"true","reason":""}');
  expect(await page(`${metrics}/metrics`)).toContain("\netcd_server_has_leader 0\n");
  expect(served).toBe(false);
  await other.start(cluster.initialCluster, "new", FLAGS);
  expect(await early).toBe("answered");

  const client = new Client(connect(one.clientUrl));
  const ID = (await client.memberList()).members.find(({ name }) => name !== "m1")!.ID;
  await other.stop();
  while ((await client.status()).leader !== 0n) await pause(50);
  const caller = new AbortController();
  const { MemberAdd, MemberRemove, MemberUpdate, MemberPromote } = pb.ClusterService;
  const peerURLs = [metrics];
  const changes = [
    client.call(MemberAdd, { peerURLs }, caller),
    client.call(MemberRemove, { ID }, caller),
    client.call(MemberUpdate, { ID, peerURLs }, caller),
  ].map(outcome);
  const writes = [
    client.put({ key }),
    client.leaseGrant({ TTL: 60 }),
    client.alarm({}),
    client.compact({ revision: 1 }),
    client.call(pb.AuthService.RoleAdd, { name: "r" }),
  ].map(outcome);
  const forwarded = [client.call(MemberPromote, { ID }), client.leaseTimeToLive({ ID: 1n })].map(outcome);
  expect(await outcome(client.range({ key }))).toBe("14 etcdserver: request timed out");
  for (const write of writes) expect(await write).toBe("4 context deadline exceeded");
  for (const call of forwarded) expect(await call).toBe("14 etcdserver: no leader");
  caller.abort();
  for (const change of changes) expect(await change).toBe("1 context canceled");

  // none of these requests takes effect once a leader is elected again
  await other.start(cluster.initialCluster, "new", FLAGS);
  await other.ready();
  await one.healthy();
  expect((await client.range({ key, serializable: true })).count).toBe(0);
  expect((await client.memberList()).members.flatMap((member) => member.peerURLs).sort()).toEqual(
    [one.peerUrl, other.peerUrl].sort(),
  );
}

async function stopping(cluster: ClusterProcesses, real: string | false): Promise<void> {
  // use the default timeouts: an election on a busy machine would lose a put
  await cluster.startNew([real, real]);
  const [one, other] = cluster.members;
  const watch = async (leavesOnGoaway: boolean): Promise<() => Promise<pb.WatchResponse>> => {
    const stream = new Client(connect(one!.clientUrl, { leavesOnGoaway })).watch();
    await stream.write(pb.WatchRequest.create({ createRequest: pb.WatchCreateRequest.create({ key }) }));
    const responses = stream.responses[Symbol.asyncIterator]();
    await responses.next();
    return async () => (await responses.next()).value as pb.WatchResponse;
  };
  const [staying, leaving] = [await watch(false), await watch(true)];
  const overHttp = await fetch(`${one!.clientUrl}/v3/watch`, {
    method: "POST",
    body: JSON.stringify({ create_request: { key: key.toString("base64") } }),
  });
  const stopped = one!.stop("SIGTERM");
  await expect.poll(() => outcome(page(`${one!.clientUrl}/version`))).toContain("fetch failed");
  await other!.puts([["a", "late"]]);
  expect((await staying()).events[0]!.kv!.value.toString()).toBe("late");
  let heard = "";
  for await (const text of overHttp.body!.pipeThrough(new TextDecoderStream()))
    if ((heard += text).includes(btoa("late"))) break;
  expect(heard).toContain(btoa("late"));
  // etcd sends GOAWAY only after its HTTP server has shut down
  await expect(leaving().then(leaving)).rejects.toMatchObject({ code: Code.Unavailable });
  await other!.puts([["a", "later"]]);
  expect((await staying()).events[0]!.kv!.value.toString()).toBe("later");
  await expect(staying()).rejects.toMatchObject({ code: Code.Unavailable });
  expect(await stopped).toEqual({ code: null, signal: "SIGTERM" });
}

async function hardTimes(real: string | false): Promise<void> {
  const ends = await Promise.allSettled(
    [withoutQuorum, stopping].map(async (story) => {
      const cluster = await ClusterProcesses.create();
      await story(cluster, real).finally(() => cluster.end());
    }),
  );
  for (const end of ends) if (end.status === "rejected") throw end.reason;
}

it.concurrent("a member answers probes before it has a quorum, times out requests without a leader, and notifies watchers during shutdown", () =>
  hardTimes(false));
for (const release of ["3.6", "3.7"].map(newestOf))
  it.skipIf(!isBuilt(release)).concurrent(
    `a real member behaves the same without a quorum, without a leader and during shutdown (${needsRelease(release)})`,
    () => hardTimes(release.etcd),
  );
