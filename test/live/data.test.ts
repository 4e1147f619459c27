/** Whether `quorum-lab check` tells real members with different data from busy ones, and whether its fix repairs them. */
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { AlarmRequest_AlarmAction, AlarmType } from "../../core/base/proto/gen/etcdserverpb.ts";
import { observe, reportOf } from "../../core/recovery/live/index.ts";
import type { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import { describeWithEach } from "../peers/harness/real-etcds.ts";
import { run } from "../peers/harness/run.ts";
import { Writer } from "../peers/harness/writer.ts";
import { isBuilt, needsRelease, newestOf, type Release } from "../peers/real-etcd/releases.ts";
import {
  check,
  clientOf,
  commandsOf,
  containing,
  enableAuth,
  eventually,
  newCluster,
  PASSWORD,
  paste,
} from "./harness.ts";

/** Three members of one cluster, of which m3 is restored from another snapshot. Each value is one write to `key`. */
async function diverged(release: Release, right: string[], wrong: string[]): Promise<ClusterProcesses> {
  const snapshotOf = async (values: string[]): Promise<string> => {
    const source = await newCluster();
    await source.startNew([release.etcd]);
    await source.members[0]!.puts(values.map((value) => ["key", value]));
    const file = join(source.directory, "snapshot.db");
    await run(release.etcdctl, ["snapshot", "save", file, "--endpoints", source.endpoints[0]!]);
    await source.members[0]!.stop();
    return file;
  };
  const files = await Promise.all([snapshotOf(right), snapshotOf(wrong)]);
  const cluster = await newCluster();
  for (const name of ["m1", "m2", "m3"]) await cluster.add(name, { real: release.etcd });
  for (const member of cluster.members) {
    const { plan, dataDir, peerUrl } = member;
    const flags = [`--name=${plan.name}`, `--data-dir=${dataDir}`, `--initial-advertise-peer-urls=${peerUrl}`];
    const file = files[plan.name === "m3" ? 1 : 0];
    await run(release.etcdutl, ["snapshot", "restore", file, ...flags, `--initial-cluster=${cluster.initialCluster}`]);
    await member.start(cluster.initialCluster, "new");
  }
  await Promise.all(cluster.members.map((member) => member.ready()));
  return cluster;
}

/** Follows the fix that replaces m3. */
async function replace(release: Release, cluster: ClusterProcesses, fix: string): Promise<void> {
  const m3 = cluster.members[2]!;
  expect(fix).toContain("If the data of m1, m2 is right, replace m3");
  const commands = commandsOf(fix).map((command) => command.replaceAll("DATA_DIR", m3.dataDir));
  expect(await paste(release, commands[0]!)).toMatch(/"Revision" : \d+.*, m3, /s);
  let settings = "";
  for (const command of commands.slice(1, -1)) {
    if (command.includes("member remove")) await m3.stop();
    settings = await paste(release, command);
  }
  await cluster.knows(m3);
  await m3.start(/ETCD_INITIAL_CLUSTER="(.*)"/.exec(settings)![1]!, "existing");
  await paste(release, commands.at(-1)!);
}

const [v35, v36] = [newestOf("3.5"), newestOf("3.6")];

describe.skipIf(!isBuilt(v36))(`etcd 3.6 (${needsRelease(v36)})`, () => {
  it("finds a leader that lacks one write, and the fix replaces it", async () => {
    const cluster = await diverged(v36, ["a", "b"], ["a"]);
    const all = cluster.endpoints;
    await cluster.lead(cluster.members[2]!);
    const found = { code: 1, data: "error", verdict: containing("Unhealthy. The members' data differs") };
    await eventually(() => check(all)).toMatchObject(found);
    await replace(v36, cluster, (await check(all)).fixOf("data"));
    await eventually(() => check(all, ["--hash-kv"])).toMatchObject({ code: 0, data: "passed" });
    expect(await cluster.members[2]!.ctl("get", "key")).toBe("key\nb\n");
  });

  it("finds no difference and no missing link while clients write and compact", async () => {
    const cluster = await newCluster();
    await cluster.startNew([v36.etcd, v36.etcd, v36.etcd]);
    const { endpoints } = cluster;
    await eventually(() => check(endpoints)).toMatchObject({ "peer-links": "passed", data: "passed" });
    const client = clientOf(endpoints[0]!);
    const writer = new Writer(endpoints);
    onTestFinished(() => writer.stop());
    const options = {
      endpoints,
      cluster: false,
      user: undefined,
      tls: undefined,
      metricsUrls: [],
      etcdctl: { program: "etcdctl", flags: [] },
      dialTimeoutMs: 60_000,
      commandTimeoutMs: 60_000,
      signal: new AbortController().signal,
    };
    const statuses = new Set<string>();
    for (let round = 0; round < 20; round++) {
      await writer.more(5);
      const { revision } = (await client.status()).header!;
      const [seen] = await Promise.all([
        observe({ ...options, hashKv: round % 2 === 0 }),
        writer.more(100),
        // It fails if the member has not applied a write since the last round, or during an election.
        client.compact({ revision }).catch(() => undefined),
      ]);
      for (const { rule, status } of reportOf(seen).findings) statuses.add(`${rule} ${status}`);
    }
    expect(statuses).toContain("data passed");
    for (const alarm of ["data error", "peer-links warning"]) expect(statuses).not.toContain(alarm);
  });
});

it.skipIf(!isBuilt(v35))(
  `finds a different value only by its hash, and the fixes clear a CORRUPT alarm (${needsRelease(v35)})`,
  async () => {
    const cluster = await diverged(v35, ["a"], ["b"]);
    const all = cluster.endpoints;
    const client = clientOf(all[0]!);
    await eventually(() => check(all)).toMatchObject({ data: "passed", text: containing("only --hash-kv compares") });
    await client.alarm({ action: AlarmRequest_AlarmAction.ACTIVATE, alarm: AlarmType.CORRUPT, memberID: 0n });
    await eventually(() => check(all, ["--hash-kv"])).toMatchObject({
      data: "error",
      alarms: "error",
      text: containing("CORRUPT on a member that etcd could not identify"),
    });
    const { fixOf } = await check(all, ["--hash-kv"]);
    await replace(v35, cluster, fixOf("data"));
    await eventually(() => check(all, ["--hash-kv"])).toMatchObject({ data: "passed", endpoints: "passed" });
    await paste(v35, commandsOf(fixOf("alarms"))[0]!);
    await eventually(() => check(all)).toMatchObject({ code: 0, alarms: "passed" });
  },
);

describeWithEach("two members of etcd", ["installed"], (real) => {
  it("give hashes of a compacted revision, and only to root", async () => {
    const cluster = await newCluster();
    await cluster.startNew([real.etcd, real.etcd], ["--bcrypt-cost=4"]);
    const all = cluster.endpoints;
    const client = clientOf(all[0]!);
    await cluster.members[0]!.puts([["key", "a"]]);
    await client.compact({ revision: 2, physical: true });
    await enableAuth(client);
    // 3.4 reports its status to anyone, so there only the hash needs the login.
    await eventually(() => check(all, ["--hash-kv"])).toMatchObject({
      text: expect.stringMatching(/not checked: needs a hash .*root role|Authentication is enabled/),
    });
    await eventually(() => check(all, ["--hash-kv", `--user=root:${PASSWORD}`])).toMatchObject({
      text: containing("2 members have the same hash at revision 2"),
    });
  });
});
