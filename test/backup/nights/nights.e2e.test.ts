/** Backup jobs of 60 nights, and the example alerts on their checks. NIGHTS_SEEDS and NIGHTS_FROM choose other seeds. */
import { afterAll, describe, expect, it } from "vitest";
import { REQUIREMENTS } from "../../../core/contract/backups/series.ts";
import { SUBJECTS } from "../../../core/recovery/backup/series/requirements.ts";
import { TestBackups } from "../../../core/recovery/backup/testing/backups.ts";
import { firingChecks, promtool } from "./alerts.ts";
import { checkTime, NIGHTS, play, type Played } from "./play.ts";

const FROM = Number(process.env["NIGHTS_FROM"] ?? 1);
const SEEDS = Number(process.env["NIGHTS_SEEDS"] ?? 7);
const SEEDS_A_TEST = 7;
/** The alerts are evaluated just after each check, and again just before the next. */
const [STEPS_A_NIGHT, STEP_SECONDS] = [2, 43_200];

const backups = new TestBackups();
afterAll(() => backups.close());

/** promtool's clock starts at 0. The second step of a night stands for its end, so its timestamps are older by a step. */
function seriesOf(jobs: readonly Played[]): Map<string, number[]> {
  const series = new Map<string, number[]>();
  for (const { nights } of jobs)
    for (const [number, { metrics = "" }] of nights.entries())
      for (const [, name, value] of metrics.matchAll(/^(\w+\{.*\}) (\S+)$/gm)) {
        if (name!.includes("_finding{") && value === "0") continue;
        const values = series.get(name!) ?? [];
        for (let step = 0; step < STEPS_A_NIGHT; step++) {
          const shift = name!.includes("_timestamp_") ? checkTime(0) / 1000 + step * STEP_SECONDS : 0;
          values[STEPS_A_NIGHT * number + step] = Number(value) - shift;
        }
        series.set(name!, values);
      }
  return series;
}

describe.skipIf(promtool === "")("the example alerts (PEER_PROMTOOL)", () => {
  const firsts = Array.from({ length: Math.ceil(SEEDS / SEEDS_A_TEST) }, (_, at) => FROM + at * SEEDS_A_TEST);

  it.each(firsts)(
    "fire from the second night of a failure to its end, and on no healthy night: seeds from %i",
    async (first) => {
      const jobs: Played[] = [];
      for (let seed = first; seed < Math.min(first + SEEDS_A_TEST, FROM + SEEDS); seed++)
        jobs.push(await play(seed, backups));
      const firing = await firingChecks(backups, seriesOf(jobs), STEP_SECONDS, STEPS_A_NIGHT * NIGHTS);
      const wrong = jobs.flatMap(({ seed, story, nights }) => {
        const numbers = [...nights.keys()].filter((number) => {
          const { mustAlert } = nights[number]!;
          const steps = firing.slice(STEPS_A_NIGHT * number, STEPS_A_NIGHT * (number + 1));
          return mustAlert !== undefined && steps.some((checks) => checks.has(String(seed)) !== mustAlert);
        });
        if (numbers.length === 0) return [];
        const { mustAlert, verdict } = nights[numbers[0]!]!;
        return [
          `NIGHTS_FROM=${seed} NIGHTS_SEEDS=1: ${story}\n  ${mustAlert ? "silent" : "alert"} on night ${numbers.join(", ")}: ${verdict}`,
        ];
      });
      expect(wrong.join("\n")).toBe("");
    },
    300_000,
  );

  it("cover each finding of a rule about the backups, and each unmet requirement, but no warning about the cluster", async () => {
    const findings = Object.entries(SUBJECTS).flatMap(([rule, subject]) =>
      ["error", "warning"].map((level) => ({
        check: `${rule} ${level}`,
        labels: `rule="${rule}",level="${level}"`,
        fires: subject !== "cluster" || level === "error",
      })),
    );
    const series = new Map<string, readonly number[]>([
      ...findings.map(({ check, labels }) => [`quorum_lab_backup_finding{check="${check}",${labels}}`, [1]] as const),
      ...REQUIREMENTS.map(
        (name) => [`quorum_lab_backup_requirement_met{check="${name}",requirement="${name}"}`, [0]] as const,
      ),
    ]);
    const [firing] = await firingChecks(backups, series, 60, 1);
    expect(firing).toEqual(
      new Set([...findings.filter(({ fires }) => fires).map(({ check }) => check), ...REQUIREMENTS]),
    );
  });
});
