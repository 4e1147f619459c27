/** What `backup check` remembers between runs, in a directory's own file and in the metrics file. */
import { existsSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync } from "node:fs";
import { symlinkSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { checkJob, hasPassed, type JobOptions } from "../../recovery/backup/index.ts";
import { morning, night, TestSeries } from "../../recovery/backup/testing/series.ts";
import { measure, MetricsFile } from "./check-metrics.ts";

const series = new TestSeries();
afterAll(() => series.close());

const GOOD = { "good.db": [await series.bytes({ revision: 200, objects: 100 }), night(10) - 60_000_000] } as const;
const WIPED = { "wiped.db": [await series.bytes({ revision: 3, objects: 1 }), night(10)] } as const;
const [PASSES, COLLAPSE, LOST] = ["passes: yes", "fails: no, collapse error", "fails: unknown, memory warning"];

class Job {
  private readonly home = mkdtempSync(join(series.directory, "job-"));
  readonly metrics = join(this.home, "a.prom");
  memories = join(this.home, "memories");
  root = series.write(GOOD);

  get memory(): string {
    return join(this.memories, readdirSync(this.memories)[0]!);
  }

  /** The cluster is wiped, and retention deletes the good backup. */
  wipe(): void {
    rmSync(join(this.root, "good.db"));
    series.write(WIPED, this.root);
  }

  /** @returns the result, the answer to "Has the cluster's data", and the problems */
  async run({ ignored = [], ...options }: JobOptions = {}): Promise<string> {
    const metrics = options.hasMetricsFile === true ? new MetricsFile(this.metrics) : undefined;
    const all = { now: morning(10), memories: this.memories, ignored, ...metrics?.recall(), ...options };
    const outcome = await checkJob(this.root, all);
    const passed = hasPassed(outcome, ({ rule, status }) => status === "error" && !ignored.includes(rule));
    metrics?.write(measure(outcome, passed, ignored), morning(10));
    const { requirements, findings } = outcome.report;
    const problems = findings.filter(({ status }) => status === "error" || status === "warning");
    const answer = `${passed ? "passes" : "fails"}: ${requirements[2]!.result}`;
    return [answer, ...problems.map(({ rule, status }) => `${rule} ${status}`)].join(", ");
  }
}

const edit = (path: string, change: (text: string) => string): void =>
  writeFileSync(path, change(readFileSync(path, "utf8")));

describe("a directory without a metrics file", () => {
  it("reports a collapse in every run until it is accepted, and is not changed", async () => {
    const job = new Job();
    expect(await job.run()).toBe(PASSES);
    job.wipe();
    expect([await job.run(), await job.run(), await job.run()]).toEqual([COLLAPSE, COLLAPSE, COLLAPSE]);
    expect([await job.run({ acceptBeforeMs: night(10) }), await job.run()]).toEqual([PASSES, PASSES]);
    expect(readdirSync(job.root)).toEqual(["wiped.db"]);
  });

  it("remembers the earlier cluster, if the first run cannot tell which of two clusters is the user's", async () => {
    const job = new Job();
    job.root = series.write({ ...(await series.nights([9])), ...(await series.nights([10], { uid: "new" })) });
    expect(await job.run()).toBe("fails: unknown, cluster error");
    rmSync(join(job.root, "etcd-9.db"));
    expect(await job.run()).toBe("fails: no, cluster error");
  });

  it("is remembered after it was renamed, through a link, and after it was created again", async () => {
    const job = new Job();
    const first = job.root;
    await job.run();
    job.wipe();
    renameSync(first, (job.root = `${first}-moved`));
    expect(await job.run()).toBe(COLLAPSE);
    symlinkSync(job.root, (job.root = `${first}-link`), "junction");
    expect(await job.run()).toBe(COLLAPSE);
    job.root = series.write(WIPED, first);
    expect(await job.run()).toBe(COLLAPSE);
  });

  it("is not compared with another directory", async () => {
    const job = new Job();
    await job.run();
    job.root = series.write(WIPED);
    expect(await job.run()).toBe(PASSES);
  });

  it("is not remembered for a named file or a data directory", async () => {
    const job = new Job();
    for (job.root of [join(job.root, "good.db"), series.write({ "member/snap/db": GOOD["good.db"] })]) await job.run();
    expect(existsSync(job.memories)).toBe(false);
  });

  it.each<[string, (text: string) => string]>([
    ["empty", () => ""],
    ["cut off", (text) => text.slice(0, -20)],
    ["from a later release", (text) => text.replace('"version":1', '"version":2')],
  ])("fails until the user accepts a memory that is %s", async (_, damage) => {
    const job = new Job();
    await job.run();
    job.wipe();
    edit(job.memory, damage);
    expect([await job.run(), await job.run({ hasMetricsFile: true }), await job.run()]).toEqual([LOST, LOST, LOST]);
    expect(await job.run({ ignored: ["memory"] })).toBe("passes: accepted, memory warning");
    expect(await job.run()).toBe(PASSES);
  });

  it("fails if nothing can be remembered", async () => {
    const job = new Job();
    job.memories = join(series.file("not a directory"), "memories");
    expect(await job.run()).toBe("fails: yes, memory error");
    expect(await job.run({ hasMetricsFile: true })).toBe(PASSES);
  });
});

describe("a metrics file", () => {
  const ALONE = { hasMetricsFile: true, memories: undefined };
  const withoutComment = (text: string): string => text.replace(/# quorum-lab remembers.*\n/, "");
  const ofRelease060 = (text: string): string => text.replace(/.*rule="memory".*\n/g, "");
  const DAMAGES: [string, (text: string) => string][] = [
    ["cut off", (text) => text.slice(0, -20)],
    ["removed", withoutComment],
    ["removed from a file of 0.6.0", (text) => withoutComment(ofRelease060(text))],
  ];

  it.each(DAMAGES)("fails in every run if its comment is %s", async (_, damage) => {
    const job = new Job();
    await job.run(ALONE);
    job.wipe();
    edit(job.metrics, damage);
    expect([await job.run(ALONE), await job.run(ALONE)]).toEqual([LOST, LOST]);
    const text = readFileSync(job.metrics, "utf8");
    for (const sample of ['check_success{check="a"} 0', '"cluster-data"} 0', '"memory",level="warning"} 1'])
      expect(text).toContain(sample);
    await job.run({ ...ALONE, ignored: ["memory"] });
    expect(await job.run(ALONE)).toBe(PASSES);
  });

  it.each(DAMAGES)("is repaired from the directory's memory if its comment is %s", async (_, damage) => {
    const job = new Job();
    await job.run({ hasMetricsFile: true });
    job.wipe();
    edit(job.metrics, damage);
    expect(await job.run({ hasMetricsFile: true })).toBe(`${COLLAPSE}, memory warning`);
    expect(await job.run(ALONE)).toBe(COLLAPSE);
  });

  it.each<[string, (text: string) => string]>([
    ["this release", (text) => text],
    ["0.6.0", (text) => withoutComment(ofRelease060(text))],
  ])("is not damaged if no run of %s has found a backup", async (_, convert) => {
    const job = new Job();
    job.root = series.write({ "etcd-1.db": "", "etcd-2.db": "" });
    await job.run(ALONE);
    edit(job.metrics, convert);
    job.root = series.write(GOOD);
    expect(await job.run(ALONE)).toBe(PASSES);
  });

  it("is not damaged if it is from 0.5.0, which remembered nothing", async () => {
    const job = new Job();
    await job.run(ALONE);
    edit(job.metrics, (text) => withoutComment(ofRelease060(text)).replace(/.*requirement_met.*\n/g, ""));
    expect(await job.run(ALONE)).toBe(PASSES);
  });

  it("comes before the directory's memory, which another job has replaced", async () => {
    const job = new Job();
    await job.run({ hasMetricsFile: true });
    job.wipe();
    expect(await job.run({ acceptBeforeMs: night(10) })).toBe(PASSES);
    expect(await job.run({ hasMetricsFile: true })).toBe(COLLAPSE);
  });

  it("is refused by name if it is too large", async () => {
    const job = new Job();
    await job.run(ALONE);
    truncateSync(job.metrics, 2 * 1024 * 1024);
    await expect(job.run(ALONE)).rejects.toThrow(`the metrics file ${job.metrics} is larger than 1 MiB`);
  });
});
