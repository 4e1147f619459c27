/** The history of a real cluster whose etcd has been compacted and has purged its WAL, compared with what a watch saw. */
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { Backup } from "../../core/recovery/backup/backup.ts";
import { clockOf } from "../../core/recovery/history/times/clock.ts";
import { seededRandom } from "../../core/base/platform/random.ts";
import { quote } from "../../core/base/text/shell-quote.ts";
import { isUnknown, UNKNOWN_OR_ABSENT } from "../../core/recovery/etcd-files/database/read-record.ts";
import { extendHistory } from "../../core/recovery/history/index.ts";
import { Client, connect } from "../../core/etcd/client/index.ts";
import { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import { run } from "../peers/harness/run.ts";
import { isBuilt, needsRelease, newestOf } from "../peers/real-etcd/releases.ts";
import { SEED } from "../runner/seed.ts";
import { ALL_KEYS } from "../salvage/workload.ts";
import { QUORUM_LAB, quorumLab, quorumLabOrThrow } from "../shell/quorum-lab.ts";
import { type Afternoon, contentsOf, liveThroughAfternoon, makeMistakes } from "./history-scenario.ts";
import { hasRealCluster, needsRealCluster } from "./real-cluster.ts";
import { WatchedCluster } from "./watched-cluster.ts";

/** etcd 3.6 refuses the data of 3.7, whereas all three releases start on that of 3.6. */
const ETCD = newestOf("3.6");
const random = seededRandom(SEED);

let cluster: WatchedCluster;
let afternoon: Afternoon;

async function open(olderSnapshot?: string): Promise<Backup> {
  const backup = await Backup.open(afternoon.dataDir, { withWal: true, extendHistory, olderSnapshot });
  onTestFinished(() => backup.close());
  return backup;
}

/** Both ends, and 50 between them. */
const revisionsOf = (first: number, last: number): number[] => [
  first,
  last,
  ...Array.from({ length: 50 }, () => first + random.below(last - first + 1)),
];

/** Compares every key with the truth. @returns the keys that the backup names as unknown, or lacks with a warning */
function compare({ database, objects, reach }: Backup, revision: number): string[] {
  const truth = cluster.truth.at(revision);
  const [unknown, wrong]: [string[], string[]] = [[], []];
  for (const key of new Set([...truth.keys(), ...database.records.keys])) {
    const [real, entry] = [truth.get(key), objects.entry(key, revision)];
    const record = entry?.deletedAt === 0 ? entry.record : undefined;
    if (record === undefined) {
      if (real === undefined) continue;
      // The expiry of a lease is in the WAL, but the keys that it deletes are not.
      const next = cluster.truth.changes.find((change) => change.key === key && change.revision > revision);
      const isExcused = real.lease !== 0n && next?.version === 0 && reach.unnamedDeletions.includes(next.revision);
      (isExcused ? unknown : wrong).push(key);
    } else if (isUnknown(record))
      (real !== undefined || record.encoding === UNKNOWN_OR_ABSENT ? unknown : wrong).push(key);
    else if (record.revision !== real?.revision || !database.value(record).equals(real.value)) wrong.push(key);
  }
  expect(wrong, `revision ${revision}, CI_SEED=${SEED}`).toEqual([]);
  return unknown;
}

/** Runs a `quorum-lab backup` command as it was printed. @returns all that it prints on standard error */
async function shell(command: string): Promise<string> {
  return (await cluster.shell(`quorum-lab() { ${quote(QUORUM_LAB)} "$@"; }\n${command}`)).stderr;
}

/** Runs the command of `extract`, and then those that it prints. @returns its notes and commands */
async function undo(extract: string): Promise<string> {
  const printed = await shell(extract.includes(" > ") ? extract : `${extract} > export.yaml`);
  await cluster.shell(printed.split(/To apply it, .*run:\n/)[1]!);
  return printed;
}

const contents = (namespace: string, ...names: string[]): Promise<unknown[]> => contentsOf(cluster, namespace, names);

const keys = (): string[] => ["--encryption-config", cluster.encryptionConfig];
const extractCommand = (...args: string[]): string =>
  ["quorum-lab", "backup", "extract", afternoon.dataDir, ...keys(), ...args].map(quote).join(" ");

describe.skipIf(!hasRealCluster || !isBuilt(ETCD))(
  `a real cluster (${needsRealCluster}; ${needsRelease(ETCD)})`,
  { timeout: 300_000 },
  () => {
    beforeAll(async () => {
      cluster = new WatchedCluster(ETCD);
      await cluster.start();
      afternoon = await liveThroughAfternoon(cluster, seededRandom(SEED));
    }, 600_000);
    afterAll(() => cluster?.close());

    it("begins with the WAL, and has each object as it was, or names it as unknown", async () => {
      const backup = await open();
      const { compactRevision: first, revision: last } = backup.summary;
      expect(first).toBeGreaterThanOrEqual(afternoon.walStart.before);
      expect(first).toBeLessThanOrEqual(afternoon.walStart.after);
      const unknown = new Set(revisionsOf(first, last).flatMap((revision) => compare(backup, revision)));
      expect(unknown).toContain("/registry/configmaps/app/ancient");
      // Apart from keys that expire, a value is unknown only if it is older than the history.
      for (const revision of [afternoon.good.revision, last]) {
        const truth = cluster.truth.at(revision);
        const isNewer = (key: string): boolean => truth.get(key)?.lease === 0n && truth.get(key)!.revision > first;
        expect(compare(backup, revision).filter(isNewer)).toEqual([]);
      }
    });

    it("has every object from the time of a snapshot that the WAL reaches", async () => {
      const backup = await open(afternoon.older.file);
      const { compactRevision: first, revision: last } = backup.summary;
      for (const revision of revisionsOf(afternoon.older.revision, last)) expect(compare(backup, revision)).toEqual([]);
      for (let revision = first; revision < afternoon.older.revision; revision++) compare(backup, revision);
    });

    it("takes only the values that still held from a snapshot that the WAL does not reach", async () => {
      const backup = await open(afternoon.tooOld.file);
      for (const revision of revisionsOf(backup.summary.compactRevision, backup.summary.revision))
        compare(backup, revision);
      const unknown = compare(backup, afternoon.good.revision);
      expect(unknown).toContain("/registry/configmaps/app/ancient");
      expect(unknown).not.toContain("/registry/configmaps/legacy/settings");
    });

    it("has each true time within its bounds, although one host's clock was a minute ahead", async () => {
      const backup = await open();
      const clock = await clockOf(backup, {});
      const { compactRevision: first, revision: last } = backup.summary;
      const changes = cluster.truth.changes.filter(({ revision }) => revision > first && revision <= last);
      const dated = changes.map(({ revision, unseenAt, seenAt }) => {
        const { earliest, latest } = clock.timeOf(revision)!;
        const [from, to] = [earliest ? Date.parse(earliest) : -Infinity, latest ? Date.parse(latest) : Infinity];
        return { revision, unseenAt, seenAt, from, to };
      });
      expect(dated.filter(({ unseenAt, seenAt, from, to }) => seenAt < from || unseenAt > to)).toEqual([]);
      // Bounds that allowed for the wrong clock would be true, but of no use.
      const { from, to } = dated.find(({ revision }) => revision === afternoon.good.revision)!;
      expect(to - from).toBeLessThan(60_000);
    });

    it("names an object whose earlier value is unknown, and exports no other version of it", async () => {
      const args = [afternoon.dataDir, ...keys(), "-n", "app", "cm", "--revision", `${afternoon.good.revision}`];
      const { code, stdout, stderr } = await quorumLab(["backup", "extract", ...args]);
      expect(code).toBe(1);
      expect(stderr).toMatch(/configmaps\/ancient: unknown.*snapshot/);
      expect(stdout).toContain("name: untouched");
      expect(stdout.match(/.*ancient.*/g)).toEqual([expect.stringMatching(/^# note: This file lacks /)]);
    });

    it.each(["configmap/settings", "secret/login", "deployment/web"])(
      "undoes the overwrite of %s by the printed commands",
      async (name) => {
        const args = [afternoon.dataDir, ...keys(), "-n", "app", ...name.split("/")];
        const { stdout } = await quorumLabOrThrow(["backup", "history", ...args]);
        expect(stdout).not.toMatch(new RegExp(`-password|${btoa("good-password")}`));
        // The user looks for the first change after the time at which all was well.
        const extract = [...stdout.matchAll(/quorum-lab backup extract .*--revision (\d+).*/g)].find(
          ([, revision]) => Number(revision) >= afternoon.good.revision,
        );
        expect(extract, stdout).toBeDefined();
        await makeMistakes(cluster);
        expect(await contents("app", name)).not.toEqual([afternoon.good.contents[`app/${name}`]]);
        await undo(extract![0]);
        expect(await contents("app", name)).toEqual([afternoon.good.contents[`app/${name}`]]);
      },
    );

    it("brings a deleted namespace back, without what had been deleted on purpose", async () => {
      const { stdout } = await quorumLabOrThrow([
        "backup",
        "history",
        afternoon.dataDir,
        ...keys(),
        "namespace",
        "shop",
      ]);
      const notes = await undo([...stdout.matchAll(/quorum-lab backup extract .*/g)].at(-1)![0]);
      expect(notes).toContain("deleted earlier (configmaps/obsolete)");
      const names = ["configmap/prices", "secret/till", "service/web", "deployment/web"];
      expect(await contents("shop", ...names)).toEqual(names.map((name) => afternoon.good.contents[`shop/${name}`]));
      await expect(contents("shop", "configmap/obsolete")).rejects.toThrow("NotFound");
    });

    it.each([[], ["--deleted"]])("finds that namespace without a revision too: %s", async (...flags) => {
      expect(await shell(`${extractCommand("-n", "shop", ...flags)} > shop.yaml`)).toMatch(
        /Exported 5 objects[^]*deleted earlier \(configmaps\/obsolete\)/,
      );
    });

    it("takes namespaces back to a time, with an older snapshot, and keeps what was created later", async () => {
      await makeMistakes(cluster);
      // The patch for this object must not fail.
      await cluster.kubectl(["delete", "-n", "app", "secret/login"]);
      const moment = ["--at", afternoon.good.time.toISOString(), "--older-snapshot", afternoon.older.file];
      expect(await undo(extractCommand("-n", "app", ...moment))).toContain("do not delete them: configmaps/later.");
      await undo(extractCommand("-n", "legacy", ...moment));
      const names = [
        "configmap/settings",
        "configmap/ancient",
        "secret/login",
        "deployment/web",
        "service/web",
        "namespace/app",
      ];
      expect(await contents("app", ...names)).toEqual(names.map((name) => afternoon.good.contents[`app/${name}`]));
      expect(await contents("legacy", "cm/settings")).toMatchObject([{ data: { a: "1" } }]);
      expect(await contents("app", "cm/later")).toMatchObject([{ data: { keep: "me" } }]);
    });

    describe("a snapshot of salvage --at", () => {
      let file: string;
      let revision: number;
      beforeAll(async () => {
        file = join(cluster.directory, "moment.db");
        const { dataDir, older, good } = afternoon;
        const args = ["salvage", dataDir, older.file, "--at", good.time.toISOString(), "-o", file, "--json"];
        ({ revision } = JSON.parse((await quorumLabOrThrow(args)).stdout) as { revision: number });
      }, 300_000);

      it("is from that time", () => {
        expect(revision).toBeGreaterThan(afternoon.older.revision);
        expect(revision).toBeLessThanOrEqual(afternoon.good.revision);
      });

      for (const release of ["3.5", "3.6", "3.7"].map(newestOf))
        it.skipIf(!isBuilt(release))(`is restored, and equals the truth (${needsRelease(release)})`, async () => {
          const restored = await ClusterProcesses.create();
          onTestFinished(() => restored.end());
          const member = await restored.add("m1", { real: release.etcd });
          await run(release.etcdutl, [
            ...["snapshot", "restore", file, "--data-dir", member.dataDir, "--name", "m1"],
            ...["--initial-cluster", restored.initialCluster, "--initial-advertise-peer-urls", member.peerUrl],
          ]);
          await member.start(restored.initialCluster, "new", ["--heartbeat-interval=10", "--election-timeout=100"]);
          await member.ready();
          const client = new Client(connect(member.clientUrl));
          onTestFinished(() => client.close());
          // At that revision, because the leases of the events soon expire.
          const { kvs } = await client.range({ ...ALL_KEYS, revision });
          const found = kvs.map((kv) => [
            String(kv.key),
            kv.modRevision,
            kv.createRevision,
            kv.version,
            kv.lease,
            hex(kv),
          ]);
          const real = [...cluster.truth.at(revision).values()].sort((a, b) => (a.key < b.key ? -1 : 1));
          expect(found).toEqual(
            real.map((one) => [one.key, one.revision, one.createRevision, one.version, one.lease, hex(one)]),
          );
        });
    });
  },
);

const hex = ({ value }: { readonly value: Uint8Array }): string => Buffer.from(value).toString("hex");
