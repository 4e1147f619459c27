/**
 * Passes one data directory between our member and each pinned release of the same version. Ours fills it and is
 * killed, the real tools read and defragment it, a real member runs on it, our tools do the same, and ours runs on it
 * again. Both members and both `etcdutl` programs must report the same contents.
 */
import { readdir, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { etcdutl } from "../../../core/programs/etcdutl/index.ts";
import { Client, connect } from "../../../core/etcd/client/index.ts";
import { AuthService, Compare, RequestOp } from "../../../core/base/proto/gen/etcdserverpb.ts";
import type { KeyValue } from "../../../core/base/proto/gen/mvccpb.ts";
import { ClusterProcesses } from "../harness/cluster-processes.ts";
import { MemberProcess } from "../harness/member-process.ts";
import { runProgram } from "../program-run.ts";
import { type Release, isBuilt, needsRelease, pinnedReleases } from "./releases.ts";
import { isSince37, minorOf } from "../../../core/base/platform/etcd-versions.ts";
import { run } from "../harness/run.ts";

vi.setConfig({ testTimeout: 180_000 });

const b = (text: string): Buffer => Buffer.from(text);
const everything = { key: b("\0"), rangeEnd: b("\0") };
const flags = ["--snapshot-count=20", "--bcrypt-cost=4"];

async function withClient<T>(member: MemberProcess, work: (client: Client) => Promise<T>): Promise<T> {
  const client = new Client(connect(member.clientUrl));
  try {
    return await work(client);
  } finally {
    client.close();
  }
}

/**
 * Writes overwrites, deletions, transactions, a lease with keys and a user with a role, and compacts midway.
 * @param by the name of the writer
 */
function fill(member: MemberProcess, by: string): Promise<void> {
  return withClient(member, async (client) => {
    const lease = BigInt(by.length) * 1000n;
    await client.leaseGrant({ ID: lease, TTL: 3600 });
    for (let at = 0; at < 60; at++)
      await client.put({
        key: b(`k/${at % 17}`),
        value: b(`${by} ${at}`.repeat(1 + (at % 5) * 100)),
        lease: at % 6 === 0 ? lease : 0n,
      });
    await client.deleteRange({ key: b("k/1"), rangeEnd: b("k/13") });
    const success = ["t/1", "t/2"].map((key) =>
      RequestOp.create({
        requestPut: { key: b(key), value: b(by), lease: 0n, prevKv: false, ignoreValue: false, ignoreLease: false },
      }),
    );
    const { header } = await client.txn({ compare: [Compare.create({ key: b("k/3") })], success });
    await client.compact({ revision: header!.revision - 20, physical: true });
    await client.call(AuthService.RoleAdd, { name: by });
    await client.call(AuthService.UserAdd, { name: by, password: by });
    await client.call(AuthService.UserGrantRole, { user: by, role: by });
  });
}

/** Everything that a member reports about its data. */
function picture(member: MemberProcess): Promise<unknown> {
  return withClient(member, async (client) => {
    const line = ({ key, value, createRevision, modRevision, version, lease }: KeyValue): string =>
      `${key.toString()} c${createRevision} m${modRevision} v${version} l${lease} ${value.toString()}`;
    const now = await client.range(everything);
    const { revision } = now.header!;
    const past = await client.range({ ...everything, revision: revision - 10 });
    const { hash, compactRevision } = await client.hashKv({ revision });
    const { leases } = await client.leaseLeases();
    const held = await Promise.all(
      leases.map(async ({ ID }) => {
        const { grantedTTL, keys } = await client.leaseTimeToLive({ ID, keys: true });
        return `${ID} ${grantedTTL} ${keys.map(String).sort().join()}`;
      }),
    );
    const { users } = await client.call(AuthService.UserList, {});
    const roles = await Promise.all(
      users.map(async (name) => (await client.call(AuthService.UserGet, { name })).roles),
    );
    const { members } = await client.memberList();
    return {
      revision,
      now: now.kvs.map(line),
      past: past.kvs.map(line),
      hash,
      compactRevision,
      held: held.sort(),
      users,
      roles,
      members,
    };
  });
}

/**
 * The output of both `etcdutl` programs for a file, command by command. Includes errors that both report, because a
 * killed member may not have committed its last batch.
 */
async function bothSay(release: Release, database: string): Promise<void> {
  const status = ["snapshot", "status", database];
  // real 3.6's hashkv panics if a key has a lease; 3.7 draws tables with different borders
  const [hashes, table] = release.version.startsWith("3.6.")
    ? [[], [[...status, "--write-out=table"]]]
    : [
        [
          ["hashkv", database],
          ["hashkv", database, "--rev=50"],
          ["hashkv", database, "--rev=1000"],
          ["hashkv", database, "--write-out=json"],
        ],
        [],
      ];
  for (const args of [...hashes, ...table, [...status, "--write-out=json"], status]) {
    const theirs = await run(release.etcdutl, args).then(
      ({ stdout, stderr }) => ({ code: 0, stdout, stderr }),
      ({ code, stdout, stderr }: { code: number; stdout: string; stderr: string }) => ({ code, stdout, stderr }),
    );
    expect([args, await runProgram(etcdutl, args)]).toEqual([args, theirs]);
  }
}

/** The error with which the member refuses to start. */
async function refusal(member: MemberProcess): Promise<unknown> {
  await member.start(`${member.plan.name}=${member.peerUrl}`, "new", flags);
  await member.ended();
  const last = member.output.split("\n").find((line) => line.includes('"level":"fatal"'));
  if (last === undefined) throw new Error(`ended without a reason:\n${member.output}`);
  const { msg, error } = JSON.parse(last) as { readonly msg: string; readonly error: string };
  return { msg, error };
}

const newest36 = pinnedReleases.find(({ version }) => version.startsWith("3.6."))!;

describe.each(pinnedReleases.map((release) => [needsRelease(release), release] as const))(
  "a data directory shared between ours and real etcd (%s)",
  (_needs, release) => {
    let cluster: ClusterProcesses;
    beforeEach(async () => {
      cluster = await ClusterProcesses.create();
      cluster.compatibleWith = minorOf(release.version);
    });
    afterEach(() => cluster.end());

    /** Starts the next program on the data directory of the killed one. */
    const next = (real: string | false, compatibleWith = cluster.compatibleWith): MemberProcess => {
      const member = new MemberProcess({ ...cluster.members[0]!.plan, real, compatibleWith });
      cluster.members.push(member);
      return member;
    };
    const open = async (real: string | false): Promise<MemberProcess> => {
      const member = next(real);
      await member.start(`${member.plan.name}=${member.peerUrl}`, "new", flags);
      await member.ready();
      return member;
    };

    it.skipIf(!isBuilt(release))("has the same contents for both", async () => {
      await cluster.startNew([false], flags);
      const [ours] = cluster.members;
      const database = join(ours!.dataDir, "member", "snap", "db");
      await fill(ours!, "ours");
      const first = await picture(ours!);
      await ours!.stop("SIGKILL");
      await bothSay(release, database);
      await run(release.etcdutl, ["defrag", `--data-dir=${ours!.dataDir}`]);

      const real = await open(release.etcd);
      expect(await picture(real)).toEqual(first);
      await fill(real, "theirs");
      const second = await picture(real);
      await real.stop("SIGKILL");
      await bothSay(release, database);
      expect(await runProgram(etcdutl, ["defrag", `--data-dir=${ours!.dataDir}`])).toMatchObject({ code: 0 });

      expect(await picture(await open(false))).toEqual(second);
      await cluster.members.at(-1)!.stop("SIGTERM");
      if (!isSince37(release.version)) return;

      // 3.6 rejects data that 3.7 wrote, with the same error in both implementations
      if (isBuilt(newest36)) expect(await refusal(next(false, "3.6"))).toEqual(await refusal(next(newest36.etcd)));
      // 3.7 does not need its .snap files
      for (const kind of [false, release.etcd] as const) {
        for (const name of await readdir(dirname(database)))
          if (name.endsWith(".snap")) await rm(join(dirname(database), name));
        const member = await open(kind);
        expect(member.output).toContain("constructed a snapshot from WAL record");
        expect(await picture(member)).toEqual(second);
        await member.stop("SIGTERM");
      }
    });

    it.skipIf(!isBuilt(release))(
      "keeps the version of a deleted and recreated key when our member is killed during a compaction",
      async () => {
        await cluster.startNew([false], ["--compaction-batch-limit=3", "--compaction-sleep-interval=1h"]);
        const [ours] = cluster.members as [MemberProcess];
        const key = b("again");
        await withClient(ours, async (client) => {
          for (const step of "pdpppppp") await (step === "p" ? client.put({ key }) : client.deleteRange({ key }));
          await client.compact({ revision: 9 });
          await expect
            .poll(async () => (await fetch(`${ours.clientUrl}/metrics`)).text())
            .toContain("etcd_debugging_mvcc_db_compaction_pause_duration_milliseconds_count 1");
        });
        await ours.stop("SIGKILL");

        const real = await open(release.etcd);
        expect(real.output).toContain("resume scheduled compaction");
        await withClient(real, async (client) => {
          await client.put({ key });
          expect((await client.range({ key })).kvs).toMatchObject([{ createRevision: 4, version: 7 }]);
        });
      },
    );
  },
);
