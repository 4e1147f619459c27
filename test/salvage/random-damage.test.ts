/** Salvages and diagnoses real data directories after random incidents, and holds the reports to the cluster's history. */
import { cpSync, existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { afterAll, type ExpectStatic, test, vi } from "vitest";
import { type Random, seededRandom } from "../../core/base/platform/random.ts";
import type { SalvageReport } from "../../core/contract/diagnosis/report.ts";
import { diagnose } from "../../core/recovery/diagnosis/index.ts";
import { diagnosisText } from "../../core/recovery/diagnosis/text.ts";
import { BackupError } from "../../core/recovery/etcd-files/backup-error.ts";
import { Client, connect } from "../../core/etcd/client/index.ts";
import { salvage } from "../../core/recovery/salvage/index.ts";
import { salvageText } from "../../core/recovery/salvage/text.ts";
import { REAL_VERSIONS } from "../diagnosis/real-members.ts";
import { type DamagedMember, drawIncident, type Incident } from "./damage.ts";
import { type Action, QUICK_FLAGS, recordActions } from "./operators.ts";
import { record, type Recording, writeFiles } from "./recording.ts";
import { withRestored } from "./restored.ts";
import { readSettings } from "./settings.ts";
import { contentOf, currentWrites, differences, writeOf, writesIn } from "./truth.ts";
import { ALL_KEYS, type History } from "./workload.ts";

const RESULTS = join(import.meta.dirname, "../results");
const FROM = Number(process.env["SALVAGE_FROM"] ?? 60);
const COUNT = Number(process.env["SALVAGE_SEEDS"] ?? 30);
/** Consecutive seeds share a cluster, so that a short run starts only a few. More can go wrong with three members. */
const SEEDS_PER_CLUSTER = 10;
const CLUSTERS = REAL_VERSIONS.flatMap((version) => {
  const [one, three] = [1, 3].map((size) => ({ version, size }));
  return [one!, three!, three!];
});

interface Prepared extends Recording {
  readonly actions: readonly Action[];
  /** Its members can run on only one set of files at a time. */
  busy: Promise<unknown>;
}

interface Salvaged {
  readonly report: SalvageReport;
  readonly writes: readonly string[];
}

const recordings = new Map<object, Promise<Prepared>>();
const results = { complete: 0, partial: 0, refused: 0, "no risk, and checked": 0 };
const rollbacks = { complete: 0, partial: 0, refused: 0 };

afterAll(async () => {
  for (const recording of recordings.values()) await (await recording).cluster.end();
  process.stdout.write(`incidents: ${JSON.stringify(results)}, rollbacks: ${JSON.stringify(rollbacks)}\n`);
});

for (let seed = FROM; seed < FROM + COUNT; seed++) {
  const cluster = CLUSTERS[Math.floor(seed / SEEDS_PER_CLUSTER) % CLUSTERS.length]!;
  const { version, size } = cluster;
  test
    .skipIf(!version.installed)
    .concurrent(
      `seed ${seed}, a cluster of ${size} (needs etcd ${version.minor})`,
      async ({ expect, onTestFinished }) => {
        if (!recordings.has(cluster))
          recordings.set(
            cluster,
            record(version, size).then(async (one) => ({
              ...one,
              actions: await recordActions(one),
              busy: Promise.resolve(),
            })),
          );
        const recording = await recordings.get(cluster)!;
        const directory = mkdtempSync(join(tmpdir(), "salvage-"));
        onTestFinished(({ task }) => {
          // The same seed gives other pages in the next run.
          if (task.result?.state === "fail")
            cpSync(directory, join(RESULTS, `salvage-seed-${seed}`), { recursive: true });
          rmSync(directory, { recursive: true });
        });
        const incident = drawIncident(recording, seed % 2 === 0 ? [] : recording.actions, seededRandom(seed));
        const trial = new Trial(recording, incident, directory, expect);
        const alone = await trial.salvageEach();
        await trial.checkDiagnosis(alone);
        await trial.checkSalvage(alone, seed % 2 === 0);
        await trial.checkRollback(seededRandom(seed));
      },
    );
}

class Trial {
  private readonly inputs: string;
  private readonly histories: readonly History[];
  private readonly story: string;

  constructor(
    private readonly recording: Prepared,
    private readonly incident: Incident,
    private readonly directory: string,
    private readonly expect: ExpectStatic,
  ) {
    this.inputs = join(directory, "members");
    this.histories = [...new Set(incident.members.flatMap(({ histories }) => histories))];
    this.story = incident.story.join("\n");
    for (const member of incident.members) writeFiles(this.pathOf(member), member.files);
  }

  async salvageEach(): Promise<Map<DamagedMember, Salvaged>> {
    const { members } = this.incident;
    const alone = new Map<DamagedMember, Salvaged>();
    for (const member of members.length > 1 ? members : []) {
      const salvaged = await this.salvage(this.pathOf(member), `m${member.at + 1}.db`);
      if (salvaged !== undefined) alone.set(member, salvaged);
    }
    return alone;
  }

  async checkSalvage(alone: ReadonlyMap<DamagedMember, Salvaged>, hasOneHistory: boolean): Promise<void> {
    const { expect, story } = this;
    const { report } = (await this.salvage(this.inputs, "all.db")) ?? {};
    results[report === undefined ? "refused" : report.complete ? "complete" : "partial"]++;
    // A whole database is enough, however old it is.
    if (hasOneHistory && !/db: (?!stale$)/m.test(story)) expect(report?.complete, story).toBe(true);
    if (report === undefined)
      return void (
        hasOneHistory &&
        expect(
          [...alone.keys()].map(({ at }) => at),
          story,
        ).toEqual([])
      );

    const [{ header, kvs }, settings] = await withRestored(
      this.recording.version,
      report.file,
      async (client) => [await client.range(ALL_KEYS), await readSettings(client)] as const,
    );
    const details = `${story}\n${salvageText(report)}`;
    expect([header!.revision, kvs.length]).toEqual([report.revision, report.keys]);
    const differencesFrom = (history: History): string[] => differences(history, report, kvs, settings);
    // Files from several histories may give any one of them.
    const history = this.histories.toSorted((a, b) => differencesFrom(a).length - differencesFrom(b).length)[0]!;
    expect(differencesFrom(history), details).toEqual([]);

    const [current, found] = [currentWrites(history, report.revision), new Set(kvs.map(writeOf))];
    for (const [member, one] of alone) {
      if (!hasOneHistory && member.histories.some((other) => other !== history)) continue;
      const name = `${details}\nAlone, m${member.at + 1} gives: ${one.report.verdict}`;
      expect(
        one.writes.filter((write) => current.has(write) && !found.has(write)),
        name,
      ).toEqual([]);
      if (hasOneHistory && one.report.complete)
        expect(report.revision, name).toBeGreaterThanOrEqual(one.report.revision);
    }
  }

  /** Recent revisions are more often in reach. */
  async checkRollback(random: Random): Promise<void> {
    const { expect, story, incident } = this;
    const last = Math.max(2, ...incident.members.map(({ withWholeWal }) => withWholeWal?.revision ?? 150));
    const revision = last - random.below(random.below(2) === 0 ? last - 1 : Math.min(last - 1, 20));
    const { report } = (await this.salvage(this.inputs, "earlier.db", revision)) ?? {};
    rollbacks[report === undefined ? "refused" : report.complete ? "complete" : "partial"]++;
    if (report === undefined) return;
    const { kvs, settings } = await contentOf(report.file);
    const found = this.histories.map((history) => differences(history, report, kvs, settings));
    expect([report.revision, found.sort((a, b) => a.length - b.length)[0]], `${story}\n${salvageText(report)}`).toEqual(
      [revision, []],
    );
  }

  /** A fix without a risk replaces members, so the remaining ones must serve all that those had. */
  async checkDiagnosis(alone: ReadonlyMap<DamagedMember, Salvaged>): Promise<void> {
    const report = await diagnose([{ path: this.inputs }]).catch((error: unknown) => {
      if (error instanceof BackupError && error.message.includes("no file of a data directory")) return undefined;
      throw error;
    });
    const labels = report?.causes.flatMap(({ dataAtRisk, members }) => (dataAtRisk === "no" ? members : [])) ?? [];
    if (report === undefined || labels.length === 0) return;
    const names = report.directories
      .filter(({ member, memberId, path }) => labels.includes(member || memberId || path))
      .map(({ path }) => basename(path));
    const { members } = this.incident;
    const replaced = members.filter(({ at }) => names.includes(`m${at + 1}`));
    const details = `${this.story}\n${diagnosisText(report)}`;
    this.expect(replaced.length, details).toBeGreaterThan(0);
    const { revision, writes } = await this.serve(members.filter((member) => !replaced.includes(member)));
    const served = this.histories.filter(
      (history) => [...currentWrites(history, revision)].sort().join() === writes.join(),
    );
    const kept = new Set(
      served.flatMap(({ changes }) => changes.filter(({ modRevision }) => modRevision <= revision).map(writeOf)),
    );
    for (const member of replaced) {
      const acknowledged = new Set(member.histories.flatMap(({ changes }) => changes.map(writeOf)));
      const { history, revision: applied = 0 } = member.withWholeWal ?? {};
      const had = [
        ...(history?.changes.filter(({ modRevision }) => modRevision <= applied).map(writeOf) ?? []),
        ...(alone.get(member)?.writes.filter((write) => acknowledged.has(write)) ?? []),
      ];
      this.expect(
        had.filter((write) => !kept.has(write)),
        details,
      ).toEqual([]);
    }
    results["no risk, and checked"]++;
  }

  /** Starts real etcd on copies of the members' files. */
  private serve(remaining: readonly DamagedMember[]): Promise<{ revision: number; writes: string[] }> {
    const { recording } = this;
    const { cluster } = recording;
    const members = remaining.map(({ at }) => cluster.members[at]!);
    const done = recording.busy.then(async () => {
      const client = new Client(connect(members[0]!.clientUrl));
      try {
        for (const [at, member] of members.entries()) writeFiles(member.dataDir, remaining[at]!.files);
        await Promise.all(members.map((member) => member.start(cluster.initialCluster, "new", QUICK_FLAGS)));
        await members[0]!.healthy();
        const { header, kvs } = await vi.waitFor(() => client.range(ALL_KEYS), 60_000);
        return { revision: header!.revision, writes: kvs.map(writeOf).sort() };
      } finally {
        client.close();
        await Promise.all(members.map((member) => member.stop()));
      }
    });
    recording.busy = done.catch(() => undefined);
    return done;
  }

  private pathOf({ at }: DamagedMember): string {
    return join(this.inputs, `m${at + 1}`);
  }

  /** @returns undefined if it is refused */
  private async salvage(input: string, name: string, revision?: number): Promise<Salvaged | undefined> {
    const path = join(this.directory, name);
    const before = readdirSync(this.directory);
    const report = await salvage([{ path: input }], { path }, { revision }).catch((error: unknown) => {
      const refusals = /nothing can be salvaged|The inputs can give|has no data directory|Salvage them separately/;
      if (error instanceof BackupError && refusals.test(error.message)) return undefined;
      throw error;
    });
    this.expect(readdirSync(this.directory).filter((file) => file !== name)).toEqual(before);
    this.expect(existsSync(path)).toBe(report !== undefined);
    return report && { report, writes: await writesIn(path) };
  }
}
