/** Plays one backup job and its check for 60 nights. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { seededRandom } from "../../../core/base/platform/random.ts";
import { measure, MetricsFile } from "../../../core/cli/backup/check-metrics.ts";
import { checkJob, hasPassed, unreadableOutcome } from "../../../core/recovery/backup/index.ts";
import type { TestBackups } from "../../../core/recovery/backup/testing/backups.ts";
import { night } from "../../../core/recovery/backup/testing/series.ts";
import { BackupError } from "../../../core/recovery/etcd-files/index.ts";
import { DAY_MS, HOUR_MS } from "../../../core/recovery/findings/thresholds.ts";
import { Cluster, type Identity } from "./cluster.ts";
import { COPIES, LAYOUTS, RETENTIONS, type Run } from "./layouts.ts";

export const NIGHTS = 60;
/** The job runs at about 02:00, the files are copied at 03:00, and the check runs at 04:00. */
export const checkTime = (number: number): number => night(number) + 2 * HOUR_MS;

const FAILURES = [
  "none",
  "stops",
  "truncates",
  "repeats a file",
  "reads the wrong server",
  "reads a stale server",
  "is wiped",
] as const;
const PEER_URL = "https://192.0.2.1:2380";

export interface Night {
  /** the metrics file; undefined before the check was set up */
  readonly metrics?: string;
  /** undefined if either is right */
  readonly mustAlert?: boolean | undefined;
  readonly verdict?: string;
}

export interface Played {
  readonly seed: number;
  readonly story: string;
  readonly nights: readonly Night[];
}

export async function play(seed: number, backups: TestBackups): Promise<Played> {
  const random = seededRandom(seed);
  const pick = <T>(all: readonly T[]): T => all[random.below(all.length)]!;
  const [layoutName, layout] = pick(Object.entries(LAYOUTS));
  const [retentionName, isKept] = pick(Object.entries(RETENTIONS));
  const [copyName, modified] = pick(Object.entries(COPIES));
  const kind = layout.needsKubernetes === true || random.below(5) < 2 ? "kubernetes" : "plain";
  const failure = FAILURES[seed % FAILURES.length]!;
  const firstCheck = random.below(10);
  const from = failure === "none" ? Infinity : firstCheck + 1 + random.below(30);
  const until = random.below(2) === 0 ? Infinity : from + 1 + random.below(15);
  const runsADay = pick([1, 1, 1, 2]);
  const zoneMs = pick([0, 0, -8, 9]) * HOUR_MS;
  const size = pick([3, 30, 120]);
  const identity: Identity = { kind, name: "ours", peerUrl: PEER_URL };
  const wrong: Identity = {
    kind: pick([kind, "events", "empty"]),
    name: "theirs",
    peerUrl: pick([PEER_URL, "https://192.0.2.9:2380"]),
  };
  /** how old the repeated file or the stale server's data is, in days */
  const lag = pick([0, 0, 3]);
  const keptBytes = pick([0, 0.5]);

  const home = mkdtempSync(join(backups.directory, "job-"));
  const [root, metricsPath] = [join(home, "backups"), join(home, `${seed}.prom`)];
  const cache = { directory: join(home, "cache"), version: "1" };
  mkdirSync(root);
  let cluster = new Cluster(identity, size, night(-1));
  const other = new Cluster(wrong, pick([3, 30, 120]), night(-1));
  /** the cluster at the end of each night */
  const past: Cluster[] = [];
  let runs: (Run & { readonly isFaulty: boolean })[] = [];
  let count = 0;
  const present = new Map<string, { run: Run; first: number }>();
  const nights: Night[] = [];

  async function output(isFailing: boolean): Promise<Buffer | undefined> {
    if (!isFailing || failure === "is wiped") return cluster.snapshot(backups);
    if (failure === "stops") return undefined;
    if (failure === "reads the wrong server") return other.snapshot(backups);
    if (failure !== "truncates") return past[Math.max(0, from - 1 - lag)]!.snapshot(backups);
    const whole = await cluster.snapshot(backups);
    return whole.subarray(0, Math.floor(whole.length * keptBytes));
  }

  function copy(now: number): void {
    const files = new Map(
      runs.flatMap((run, at) =>
        Object.entries(layout.files(run, runs.length - 1 - at)).map(
          ([name, content]) => [name, { run, content }] as const,
        ),
      ),
    );
    for (const name of present.keys()) {
      if (files.has(name)) continue;
      // A retention rule deletes a run's directory as a whole.
      const directories = name.split("/").map((_, depth, parts) => parts.slice(0, depth + 1).join("/"));
      const unused = directories.find((path) => ![...files.keys()].some((kept) => kept.startsWith(`${path}/`)))!;
      rmSync(join(root, unused), { recursive: true, force: true });
      present.delete(name);
    }
    for (const [at, name] of [...files.keys()].sort().entries()) {
      const { run, content } = files.get(name)!;
      const [path, arrival] = [join(root, name), now + at * 1000];
      const isNew = present.get(name)?.run !== run;
      if (isNew) {
        mkdirSync(dirname(path), { recursive: true });
        writeFileSync(path, content);
        present.set(name, { run, first: arrival });
      }
      const ms = modified({ written: run.at + 5000, first: present.get(name)!.first, now: arrival });
      if (isNew || ms === arrival) utimesSync(path, ms / 1000, ms / 1000);
    }
  }

  for (let number = 0; number < NIGHTS; number++) {
    const isFailing = number >= from && number < until;
    if (failure === "is wiped" && number === from) {
      cluster = new Cluster({ ...identity, name: kind === "plain" ? "ours" : "new" }, 0, night(number));
      cluster.sameStart = Math.floor(size / 10);
    }
    if (failure === "is wiped" && number === until) cluster = past[from - 1]!.copy();
    for (const one of [cluster, other]) one.work(random);
    for (let left = runsADay - 1; left >= 0; left--) {
      const at = night(number) - left * 12 * HOUR_MS + random.below(20 * 60) * 1000;
      for (const one of [cluster, other]) one.renew(at);
      const bytes = await output(isFailing);
      if (bytes !== undefined) runs.push({ ...clockOf(at, zoneMs), at, number: count++, bytes, isFaulty: isFailing });
    }
    past.push(cluster.copy());
    const copyTime = night(number) + HOUR_MS;
    runs =
      layout.overwrites === true
        ? runs.slice(-1)
        : runs.filter((run, at) => isKept(run, runs.length - 1 - at, copyTime));
    copy(copyTime);
    if (number < firstCheck) {
      nights.push({});
      continue;
    }
    const [now, metrics] = [checkTime(number), new MetricsFile(metricsPath)];
    const options = { now, maxAgeMs: DAY_MS, isWatching: true, ...metrics.recall(), cache };
    const outcome = await checkJob(root, options).catch((error: unknown) => {
      if (!(error instanceof BackupError)) throw error;
      return unreadableOutcome(error, options);
    });
    const problems = outcome.report.findings.filter(({ status }) => status === "error" || status === "warning");
    metrics.write(
      measure(
        outcome,
        hasPassed(outcome, ({ status }) => status === "error"),
        [],
      ),
      now,
    );
    // The night after a failure still reports it. A faulty file is reported for as long as it could be mistaken for a backup.
    const isHealthy = number < from || (number > until && !runs.some(({ isFaulty }) => isFaulty));
    // The files of a job that stopped long ago would be the same, and the first run has nothing to compare with.
    const isOneCopy = [...present.keys()].every((name) => statSync(join(root, name)).mtimeMs >= copyTime);
    const cannotBeDated = number === firstCheck && kind === "plain" && !layout.isDated && isOneCopy;
    nights.push({
      metrics: readFileSync(metricsPath, "utf8"),
      mustAlert: isFailing && number > from ? true : isHealthy && !cannotBeDated ? false : undefined,
      verdict: [
        outcome.report.verdict.replaceAll(root, ""),
        ...problems.map(({ rule, message, evidence }) => `${rule}: ${message} ${evidence[0] ?? ""}`),
      ].join("\n    "),
    });
  }
  rmSync(home, { recursive: true });
  const story = [
    `${kind}, ${size} objects, ${layoutName}, ${runsADay} a day, UTC${zoneMs < 0 ? "" : "+"}${zoneMs / HOUR_MS}, ${retentionName}, ${copyName}`,
    `checked from night ${firstCheck}`,
    `failure: ${failure} from night ${from} until ${until} (other server: ${wrong.kind} at ${wrong.peerUrl}, lag ${lag})`,
  ].join("; ");
  return { seed, story, nights };
}

/** The check reads a name in its own time zone, from which that of the job differs by `zoneMs`. */
function clockOf(at: number, zoneMs: number): Pick<Run, "clock" | "week"> {
  const local = new Date(at + zoneMs - new Date(at).getTimezoneOffset() * 60_000);
  const monday = new Date(local.getTime() - ((local.getUTCDay() + 6) % 7) * DAY_MS);
  return { clock: local.toISOString().match(/\d+/g)!.slice(0, 6), week: monday.toISOString().slice(0, 10) };
}
