/**
 * Mixed clusters of three and five members, with every combination of leader and followers: under load, with kills,
 * with a follower that needs a snapshot, and with members added and removed. All members must finish with the same
 * data. Two combinations run by default; `MIXED=all` runs all, `MIXED=3,7` the listed ones, and `REAL_ETCD=3.7.4`
 * selects another real etcd.
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { leaveToNightly } from "../nightly.ts";
import { Churn } from "./harness/churn.ts";
import { ClusterProcesses } from "./harness/cluster-processes.ts";
import { memberHashes } from "./harness/member-hashes.ts";
import type { MemberProcess } from "./harness/member-process.ts";
import { type Outcome, etcdctl } from "./harness/programs.ts";
import { describeWithEach } from "./harness/real-etcds.ts";
import { Writer, missingFrom } from "./harness/writer.ts";

vi.setConfig({ testTimeout: 180_000 });

type Kind = "ours" | "real";

interface Combination {
  readonly leader: Kind;
  readonly followers: readonly Kind[];
}

const other = (kind: Kind): Kind => (kind === "ours" ? "real" : "ours");

/** All combinations of a given size that include both implementations. */
function combinationsOf(size: number): Combination[] {
  return (["ours", "real"] as const).flatMap((leader) =>
    Array.from({ length: size - 1 }, (_, at) => at + 1).map((others) => ({
      leader,
      followers: Array.from({ length: size - 1 }, (_, at) => (at < others ? other(leader) : leader)),
    })),
  );
}

const all = [...combinationsOf(3), ...combinationsOf(5)];

function chosen(): Combination[] {
  const wanted = process.env.MIXED ?? "";
  if (wanted === "all") return all;
  if (wanted !== "") return wanted.split(",").map((at) => all[Number(at)]!);
  // one combination with three members and one with five
  return [all[1]!, all[5]!];
}

describeWithEach("ours in one cluster with etcd", ["installed"], ({ minor, etcd }) => {
  /** A follower that lags by fewer entries receives entries; otherwise, a snapshot. 3.4 has no flag for this. */
  const catchUp = minor === "3.4" ? 5000 : 500;
  const flagsOf = ({ plan }: MemberProcess): string[] => [
    "--snapshot-count=200",
    "--heartbeat-interval=100",
    "--election-timeout=1000",
    // off by default in 3.4, where a rejoining member would disrupt the leader
    "--pre-vote=true",
    ...(plan.real !== false && minor === "3.4" ? [] : [`--snapshot-catchup-entries=${catchUp}`]),
  ];
  let cluster: ClusterProcesses;
  let writer: Writer | undefined;
  let churn: Churn | undefined;
  beforeEach(async () => {
    cluster = await ClusterProcesses.create();
  });
  afterEach(async () => {
    await churn?.stop();
    await writer?.stop();
    await cluster.end();
  });

  /** As in etcd, membership changes are rejected until peers have been connected for five seconds. */
  const untilDone = async (change: () => Promise<Outcome>): Promise<void> => {
    let outcome = await change();
    for (let tries = 0; outcome.code !== 0 && tries < 60; tries++) {
      expect(outcome.stderr).toMatch(/unhealthy cluster|leader changed|request timed out|no leader/);
      await new Promise((resolve) => setTimeout(resolve, 250));
      outcome = await change();
    }
    expect(outcome.code, outcome.stderr).toBe(0);
  };
  const restart = async (member: MemberProcess, state: "new" | "existing" = "new"): Promise<void> => {
    await member.start(cluster.initialCluster, state, flagsOf(member));
    await member.ready(60_000);
  };
  const endpoints = (): string[] => cluster.members.map(({ clientUrl }) => clientUrl);

  if (chosen().length < all.length) leaveToNightly("mixed", "the other combinations");

  it.each(chosen().map((one) => [all.indexOf(one), one.leader, one.followers.join(", "), one] as const))(
    "combination %i: %s leads, followers are %s",
    async (_number, _leader, _followers, combination) => {
      const kinds = [combination.leader, ...combination.followers];
      for (const [at, kind] of kinds.entries()) await cluster.add(`m${at + 1}`, { real: kind === "real" && etcd });
      await Promise.all(cluster.members.map((member) => member.start(cluster.initialCluster, "new", flagsOf(member))));
      await Promise.all(cluster.members.map((member) => member.ready(60_000)));
      const [leader, ...followers] = cluster.members;
      await cluster.lead(leader!);

      // a follower of the other implementation misses more entries than the leader retains
      const behind = followers.find(({ plan }) => plan.real !== leader!.plan.real)!;
      writer = new Writer(
        endpoints().filter((url) => url !== behind.clientUrl),
        32,
      );
      churn = new Churn(
        endpoints().filter((url) => url !== behind.clientUrl),
        7,
      );
      await writer.more(100);
      await behind.stop("SIGKILL");
      await writer.more(catchUp + 700);
      await cluster.lead(leader!);
      await restart(behind);
      await behind.said(/"msg":"applied snapshot/, 60_000);
      expect(leader!.output).toMatch(/sending merged snapshot|sent merged snapshot|sent database snapshot/);

      // kill the leader; any other member takes over, and the old leader rejoins as a follower
      await leader!.stop("SIGKILL");
      await writer.more(200, 60_000);
      await restart(leader!);
      await writer.more(100, 60_000);

      // the current leader adds one member of each kind, and the first follower is removed
      const [name, real] = [`m${kinds.length + 1}`, leader!.plan.real === false && etcd] as const;
      await cluster.decided();
      const added = await cluster.add(name, { real });
      await untilDone(() =>
        etcdctl(endpoints().slice(0, kinds.length), "member", "add", name, `--peer-urls=${added.peerUrl}`),
      );
      await cluster.knows(added);
      await restart(added, "existing");
      await writer.more(50, 60_000);
      await churn.stop();
      await writer.stop();

      expect(churn.done).toBeGreaterThan(50);
      for (const member of cluster.members)
        expect(await missingFrom(member.clientUrl, writer.acknowledged, 30_000)).toEqual([]);
      expect(new Set(await memberHashes(cluster.members)).size).toBe(1);
      const gone = followers.find((member) => member !== behind)!;
      const goneId = await gone.id();
      await untilDone(() => etcdctl([behind.clientUrl], "member", "remove", goneId));
      await gone.ended();
      cluster.members.splice(cluster.members.indexOf(gone), 1);
      await untilDone(() => etcdctl([added.clientUrl], "put", "last", "one"));
      expect(new Set(await memberHashes(cluster.members)).size).toBe(1);
      for (const { output } of cluster.members) expect(output).not.toMatch(/panic|"level":"(fatal|panic)"/);
    },
  );
});
