/** Salvages real data directories with random damage, and compares what real etcd then serves with the cluster's history. */
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, test } from "vitest";
import { BackupError } from "../../core/etcd-files/backup-error.ts";
import { salvage } from "../../core/salvage/index.ts";
import { salvageText } from "../../core/salvage/text.ts";
import { seededRandom } from "../../core/base/platform/random.ts";
import { REAL_VERSIONS } from "../diagnosis/real-members.ts";
import { writeDamaged } from "./damage.ts";
import { record, type Recording } from "./recording.ts";
import { withRestored } from "./restored.ts";
import { unreportedDifferences } from "./truth.ts";
import { ALL_KEYS } from "./workload.ts";

const FROM = Number(process.env["SALVAGE_FROM"] ?? 40);
const COUNT = Number(process.env["SALVAGE_SEEDS"] ?? 20);
/** Consecutive seeds share a cluster, so that a short run starts only a few. */
const SEEDS_PER_CLUSTER = 10;
const CLUSTERS = REAL_VERSIONS.flatMap((version) => [1, 3].map((size) => ({ version, size })));

const recordings = new Map<object, Promise<Recording>>();
const results = { exact: 0, partial: 0, refused: 0 };

afterAll(() => void process.stdout.write(`salvaged: ${JSON.stringify(results)}\n`));

for (let seed = FROM; seed < FROM + COUNT; seed++) {
  const cluster = CLUSTERS[Math.floor(seed / SEEDS_PER_CLUSTER) % CLUSTERS.length]!;
  const { version, size } = cluster;
  test
    .skipIf(!version.installed)
    .concurrent(
      `seed ${seed}, a cluster of ${size} (needs etcd ${version.minor})`,
      async ({ expect, onTestFinished }) => {
        if (!recordings.has(cluster)) recordings.set(cluster, record(version, size));
        const recording = await recordings.get(cluster)!;
        const directory = mkdtempSync(join(tmpdir(), "salvage-"));
        onTestFinished(() => rmSync(directory, { recursive: true }));
        const [members, path] = [join(directory, "members"), join(directory, "salvaged.db")];
        const damage = writeDamaged(recording, members, seededRandom(seed)).join("\n");

        const report = await salvage([{ path: members }], { path }).catch((error: unknown) => {
          if (error instanceof BackupError && /nothing can be salvaged|has no data directory/.test(error.message))
            return undefined;
          throw error;
        });
        results[report === undefined ? "refused" : report.exact ? "exact" : "partial"]++;
        expect(readdirSync(directory)).toEqual(report === undefined ? ["members"] : ["members", "salvaged.db"]);
        // A whole database is enough, however old it is.
        if (!/db: (?!stale$)/m.test(damage)) expect(report?.exact, damage).toBe(true);
        if (report === undefined) return;

        const { header, kvs } = await withRestored(version, path, (client) => client.range(ALL_KEYS));
        expect([header!.revision, kvs.length]).toEqual([report.revision, report.keys]);
        expect(unreportedDifferences(recording.changes, kvs, report), `${damage}\n${salvageText(report)}`).toEqual([]);
      },
    );
}
