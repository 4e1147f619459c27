/**
 * `npm run bench`: measures our etcd and, if installed, real etcd, alternating within one run, and prints medians and
 * ratios. A ratio above 1 always means that ours is better. The options are listed in docs/reference/performance.md.
 */
import { writeFileSync } from "node:fs";
import { availableParallelism, cpus, type } from "node:os";
import { parseArgs } from "node:util";
import { backups } from "./backups.ts";
import { clicks } from "./clicks/index.ts";
import { coldPuts } from "./cold.ts";
import { commands } from "./commands/index.ts";
import { drillStarts } from "./drill.ts";
import { Figures, printMarkdown, printTable } from "./figures.ts";
import { growth } from "./growth.ts";
import { idleFigures } from "./idle.ts";
import { longRuns } from "./long-runs.ts";
import { failovers, type Plan, singleMember, snapshots, starts, threeMembers } from "./measures.ts";
import { builtProgram, hasReal, referenceEtcd } from "./pair.ts";
import { shellFigures } from "./shell.ts";
import { hasChromium, windowFigures } from "./window.ts";

// Measure the built program: a test bundle lacks its Node.js flags and its code cache.
process.env.OUR_ETCD ??= builtProgram("etcd");
// The harness starts the program with node directly, so repeat what its launcher does besides setting Node.js flags.
// Real etcd ignores both variables.
delete process.env.NODE_EXTRA_CA_CERTS;
process.env.MALLOC_ARENA_MAX = "1";

const { values } = parseArgs({
  options: {
    json: { type: "string" },
    quick: { type: "boolean", default: false },
    only: { type: "string" },
    markdown: { type: "boolean", default: false },
    pods: { type: "string" },
    minutes: { type: "string", default: "120" },
    commands: { type: "string" },
    clicks: { type: "string" },
    megabytes: { type: "string", default: "100,1000" },
  },
});
const plan: Plan = values.quick
  ? {
      seconds: 0.6,
      rounds: 2,
      idleRounds: 5,
      inFlight: [1, 4, 64, 128, 512],
      failovers: 3,
      starts: 15,
      watchRounds: 2,
      watchPuts: 10,
      snapshotRounds: 7,
      snapshotMegabytes: 100,
    }
  : {
      seconds: 2,
      rounds: 5,
      idleRounds: 15,
      inFlight: [1, 4, 64, 128, 512],
      failovers: 50,
      starts: 30,
      watchRounds: 3,
      watchPuts: 50,
      snapshotRounds: 15,
      snapshotMegabytes: 100,
    };
/** For the measurements that start a new cluster or lab in each round. */
const startRounds = values.quick ? 1 : 3;

const figures = new Figures();
if (!hasReal) console.error("real etcd is not installed (npm run real-etcd): measuring only Quorum Lab");
if (!hasChromium) console.error("chromium is not installed (apt-get install chromium): skipping the UI benchmarks");
const measures: Readonly<Record<string, () => Promise<void>>> = {
  single: () => singleMember(figures, plan),
  three: () => threeMembers(figures, plan),
  starts: () => starts(figures, plan),
  cold: () => coldPuts(figures, startRounds),
  failovers: () => failovers(figures, plan),
  snapshots: () => snapshots(figures, plan),
  growth: () =>
    growth(figures, values.pods?.split(",").map(Number) ?? (values.quick ? [200_000] : [10_000, 200_000, 2_000_000])),
  backups: () => backups(figures, values.quick ? 2 : 3, values.megabytes.split(",").map(Number)),
  commands: () => commands(figures, values.commands?.split(",")),
  shell: () => shellFigures(figures, plan.watchRounds),
  drills: () => drillStarts(figures, startRounds),
  window: async () => {
    for (let round = 0; hasChromium && round < startRounds; round++) await windowFigures(figures);
  },
  idle: async () => {
    if (hasChromium) await idleFigures(figures, plan.rounds);
  },
  clicks: async () => {
    if (hasChromium) await clicks(figures, values.clicks);
  },
  "long-runs": () => longRuns(figures, Number(values.minutes)),
};
for (const name of values.only?.split(",") ?? Object.keys(measures).filter((part) => part !== "long-runs")) {
  const measure = measures[name];
  if (measure === undefined) throw new Error(`--only takes some of ${Object.keys(measures).join(", ")}`);
  await measure();
}
const rows = figures.rows();
console.log(
  `${availableParallelism()} cores of ${cpus()[0]?.model}, ${type()}, Node ${process.versions.node}, compared with etcd ${referenceEtcd?.version ?? "(none)"}\n`,
);
(values.markdown ? printMarkdown : printTable)(rows);
if (values.json !== undefined) writeFileSync(values.json, `${JSON.stringify(rows, undefined, 2)}\n`);
process.exit(0);
