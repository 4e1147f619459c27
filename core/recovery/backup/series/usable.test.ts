import { linkSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import type { SeriesReport } from "../../../contract/backups/series.ts";
import { FILES_MAX } from "../../etcd-files/input/members.ts";
import { DAY_MS, HOUR_MS } from "../../findings/thresholds.ts";
import type { Write } from "../testing/backups.ts";
import { type DatedFiles, morning, night, TestSeries } from "../testing/series.ts";
import { recall } from "./baseline.ts";
import { checkJob, hasPassed, type JobOptions } from "./index.ts";

const series = new TestSeries();
afterAll(() => series.close());

/** By default on the morning of the 10th, with --max-age 24h. */
async function check(files: DatedFiles | string, options: JobOptions = {}) {
  const root = typeof files === "string" ? files : series.write(files);
  const outcome = await checkJob(root, { now: morning(10), maxAgeMs: DAY_MS, ...options });
  const report = outcome.report as SeriesReport;
  const problems = report.findings.filter(({ status }) => status === "error" || status === "warning");
  return {
    ...report,
    root,
    passed: hasPassed(outcome, ({ rule, status }) => status === "error" && options.ignored?.includes(rule) !== true),
    baseline: outcome.baseline && recall(JSON.stringify(outcome.baseline), "a.prom").baseline,
    takenMs: outcome.newest?.takenMs,
    named: report.newest?.slice(root.length + 1),
    results: report.requirements.map(({ result }) => result).join(" "),
    rules: Object.fromEntries(report.findings.map((finding) => [finding.rule, finding])),
    problems: problems.map(({ rule, status }) => `${rule} ${status}`),
  };
}

const of = async (writes: Write[]): Promise<Buffer> => readFileSync(await series.snapshot(writes));
const keys = (count: number, prefix = "/routes/"): Write[] =>
  Array.from({ length: count }, (_, at) => [`${prefix}${at}`, "1"]);
const ticks = (count: number): Write[] => Array.from({ length: count }, () => ["/clock", "1"]);
const on = (day: number, content: Buffer | string): readonly [Buffer | string, number] => [content, night(day)];
/** A cluster without Kubernetes that has 101 keys. */
const full = (day: number): Promise<Buffer> => of([...keys(100), ...ticks(day)]);
const acceptance = (fix: string | undefined): number => Date.parse(/--accept-before (\S+)/.exec(fix!)![1]!);
const week = await series.nights([7, 8, 9, 10]);
const [good] = await series.nightly(10);

it("shows the evidence for each requirement", async () => {
  expect(await check(week)).toMatchObject({
    usable: true,
    requirements: [
      { requirement: "restores", result: "yes", evidence: expect.stringContaining("Its SHA-256 matches") },
      {
        requirement: "recent",
        result: "yes",
        evidence: expect.stringContaining("by the newest timestamp in its data"),
      },
      {
        ...{ requirement: "cluster-data", result: "yes" },
        evidence: "It has 3 objects and the kube-system UID ours, and is of the same cluster as etcd-9.db.",
      },
    ],
  });
});

describe("without --max-age", () => {
  it.each([[[7]], [[6, 7]]])("a directory with the nights %j fails, and the error names the limit", async (days) => {
    const report = await check(await series.nights(days), { maxAgeMs: undefined });
    expect(report).toMatchObject({ passed: false, results: "yes no yes", problems: ["age error"] });
    expect(report.rules["age"]!.message).toMatch(/The default limit is 36h; --max-age sets another limit\.$/);
    expect((await check(report.root, { maxAgeMs: 4 * DAY_MS })).passed).toBe(true);
  });

  it("a named old file passes, unless a job watches it", async () => {
    const file = join(series.write(await series.nights([7])), "etcd-7.db");
    expect(await check(file, { maxAgeMs: undefined })).toMatchObject({ passed: true, usable: false, problems: [] });
    expect(await check(file, { maxAgeMs: undefined, isWatching: true })).toMatchObject({ passed: false });
  });

  it("a directory fails if its only backup is an old, dated copy of a data directory", async () => {
    const database = (await series.nightly(7))[0].subarray(0, -32);
    const passes = async (name: string): Promise<boolean> =>
      (await check({ [`${name}/member/snap/db`]: database }, { maxAgeMs: undefined })).passed;
    expect([await passes("2030-01-07"), await passes("etcd")]).toEqual([false, true]);
  });
});

describe("a snapshot without the cluster's data", () => {
  const event: Write = ["/registry/events/shop/e", { apiVersion: "v1", kind: "Event", metadata: { name: "e" } }];

  it.each<[string, Write[]]>([
    ["is empty", []],
    ["has only events", [event, ["compact_rev_key", "1"]]],
    ["has only the API server's compact_rev_key", [event, [event[0], null], ["compact_rev_key", "1"]]],
  ])("is an error in every form, if it %s", async (lack, writes) => {
    const files = { "snapshot.db": await of(writes) };
    for (const report of [
      await check(files, { maxAgeMs: undefined }),
      await check({ ...files, "2.db": files["snapshot.db"] }),
    ]) {
      expect([report.results, report.problems]).toEqual(["yes yes no", ["contents error"]]);
      expect(report.verdict).toContain(`but it ${lack}`);
    }
    const file = join(series.write(files), "snapshot.db");
    expect((await check(file, { maxAgeMs: undefined })).problems).toEqual(["contents error"]);
    expect(await check(file, { ignored: ["contents"] })).toMatchObject({ usable: true, results: "yes yes accepted" });
  });
});

describe("a collapse", () => {
  it.each<[string, (day: number) => Write[]]>([
    ["a wiped cluster", (day) => ticks(day)],
    ["a wiped cluster that has passed the old revision", (day) => ticks(200 + day)],
    ["a wiped cluster that has filled up again", (day) => [...keys(150, "/new/"), ...ticks(day)]],
    [
      "a deletion of nearly all keys",
      (day) => [...keys(100), ...ticks(7), ...keys(95).map(([key]): Write => [key, null]), ...ticks(day)],
    ],
  ])("stays an error until it is accepted, also after retention: %s", async (_, writes) => {
    const later = {
      "8.db": on(8, await of(writes(8))),
      "9.db": on(9, await of(writes(9))),
      "10.db": on(10, await of(writes(10))),
    };
    const report = await check({ "6.db": on(6, await full(6)), "7.db": on(7, await full(7)), ...later });
    expect(report).toMatchObject({ named: "7.db", results: "yes no no", problems: ["collapse error", "age error"] });
    expect(report.backups.map(({ result }) => result)).toEqual([...Array(3).fill("collapsed"), "restores", "restores"]);
    const { baseline } = report;
    const accepted = await check(report.root, { baseline, acceptBeforeMs: acceptance(report.rules["collapse"]?.fix) });
    expect(accepted).toMatchObject({ named: "10.db", usable: true, problems: [] });

    const rotated = await check(later, { baseline });
    expect(rotated).toMatchObject({ results: "yes yes no", problems: ["collapse error"], baseline: { name: "7.db" } });
    const acceptBeforeMs = acceptance(rotated.rules["collapse"]?.fix);
    expect(await check(later, { baseline, acceptBeforeMs })).toMatchObject({ usable: true, problems: [] });
  });

  it("is reported although an earlier collapse was accepted", async () => {
    const files = { "9.db": on(9, await full(9)), "10.db": on(10, await of(ticks(1))) };
    expect((await check(files, { acceptBeforeMs: night(9) })).problems).toContain("collapse error");
  });

  it("ends when the data is restored, also if retention has left the wiped backup as the oldest", async () => {
    const [before, wiped, restored] = [on(8, await full(8)), on(9, await of(ticks(1))), on(10, await full(10))];
    const { baseline } = await check({ "8.db": before, "9.db": wiped }, { now: morning(9) });
    for (const files of [
      { "8.db": before, "9.db": wiped, "10.db": restored },
      { "9.db": wiped, "10.db": restored },
    ])
      expect(await check(files, { baseline })).toMatchObject({ named: "10.db", usable: true, problems: [] });
  });

  it("is not a smaller loss, which is a warning for one run, also if the earlier file is gone", async () => {
    const { baseline } = await check({ "etcd.db": await series.nightly(9, { objects: 104 }) }, { now: morning(9) });
    const files = { "etcd.db": await series.nightly(10, { objects: 17 }) };
    const report = await check(files, { baseline });
    expect([report.usable, report.problems]).toEqual([true, ["object-drop warning"]]);
    expect((await check(files, { baseline: report.baseline })).problems).toEqual([]);
  });

  it("does not let another cluster's backups outvote the cluster of earlier runs", async () => {
    const ours = await series.nights([7, 8]);
    const { baseline } = await check(ours, { now: morning(8) });
    const report = await check({ ...ours, ...(await series.nights([9, 10], { uid: "theirs" })) }, { baseline });
    expect([report.named, report.problems]).toEqual(["etcd-8.db", ["cluster error", "age error"]]);
  });

  it("is not a cluster that replaces all of its keys", async () => {
    const replaced = [...keys(50), ...keys(50).map(([key]): Write => [key, null]), ...keys(50)];
    expect((await check({ "9.db": on(9, await of(keys(50))), "10.db": on(10, await of(replaced)) })).problems).toEqual(
      [],
    );
  });

  it("of Kubernetes is remembered by the UID, for a file that is overwritten", async () => {
    const { baseline } = await check({ "snapshot.db": await series.nightly(9) }, { now: morning(9) });
    const files = { "snapshot.db": await series.nightly(10, { uid: "new" }) };
    const report = await check(files, { baseline });
    expect(report).toMatchObject({ results: "yes yes no", problems: ["cluster error"], baseline });
    const acceptBeforeMs = acceptance(report.rules["cluster"]?.fix);
    expect(await check(files, { baseline, acceptBeforeMs })).toMatchObject({ usable: true, problems: [] });
  });

  it("of Kubernetes is accepted with the printed option, with the earlier backups in place", async () => {
    const report = await check({
      ...(await series.nights([5, 6, 7, 8])),
      ...(await series.nights([9, 10], { uid: "new" })),
    });
    const options = { baseline: report.baseline, acceptBeforeMs: acceptance(report.rules["cluster"]?.fix) };
    expect(await check(report.root, options)).toMatchObject({ named: "etcd-10.db", usable: true, problems: [] });
  });
});

describe("the age of a backup without Kubernetes", () => {
  it.each([[["etcd-2029-12-25_0200.db"]], [["etcd-26-12-2029.db", "etcd-27-12-2029.db"]]])(
    "comes from the names %j after a download",
    async (names) => {
      const files = Object.fromEntries(
        await Promise.all(names.map(async (name, at) => [name, await full(at + 1)] as const)),
      );
      const report = await check(files);
      expect([report.results, report.problems]).toEqual(["yes no yes", ["age error"]]);
      expect((await check(join(report.root, names.at(-1)!))).problems).toEqual(["age error"]);
    },
  );

  it("is unknown if all files were copied together, until a later run finds a new revision", async () => {
    const first = await check({ a: on(9, await full(8)), b: on(9, await full(9)) }, { now: morning(9) });
    expect([first.passed, first.results, first.problems]).toEqual([false, "yes unknown yes", ["age warning"]]);
    const { baseline } = first;
    expect((await check(first.root, { baseline, now: morning(9) + HOUR_MS })).results).toBe("yes unknown yes");
    expect((await check({ a: await full(9), b: await full(10) }, { baseline })).usable).toBe(true);
    expect((await check({ a: await full(8), b: await full(9) }, { baseline })).problems).toEqual(["age error"]);
  });

  it("does not come from the date of a weekly directory", async () => {
    const files = [7, 8, 9, 10].map(
      async (day) => [`week-2030-01-07/etcd-${day}.db`, on(day, await full(day))] as const,
    );
    expect(await check(Object.fromEntries(await Promise.all(files)))).toMatchObject({ usable: true, problems: [] });
  });

  it("does not come from a date that an earlier run saw with older data", async () => {
    const { baseline } = await check({ "cp-20240115.db": on(9, await full(9)) }, { now: morning(9) });
    const files = { "cp-20240115.db": on(10, await full(10)) };
    expect([(await check(files)).usable, (await check(files, { baseline })).usable]).toEqual([false, true]);
  });

  it("is that of the file that it repeats, unless the user says that the etcd is idle", async () => {
    const files = { "etcd-1.db": on(-3, await full(1)), "latest.db": await full(1) };
    const report = await check(files);
    expect(report).toMatchObject({ takenMs: night(-3), problems: ["age error", "revision warning"] });
    expect(report.backups[0]).toMatchObject({ name: "latest.db", timeSource: "revision" });
    expect((await check(files, { ignored: ["revision"] })).usable).toBe(true);
  });

  it("does not put an old file that was copied again before the newer backups", async () => {
    const files = { 7: on(7, await full(7)), 8: on(8, await full(8)), 9: on(9, await full(9)), 10: await full(7) };
    expect(await check(files, { maxAgeMs: 5 * DAY_MS })).toMatchObject({ named: "9", problems: ["revision warning"] });
  });

  it("is that of its file in an hourly job, if the etcd is written to once a day", async () => {
    const bytes = await full(1);
    const files = Array.from(
      { length: 24 },
      (_, hours) => [`${hours}.db`, [bytes, night(10) - hours * HOUR_MS]] as const,
    );
    expect(await check(Object.fromEntries(files), { maxAgeMs: 3 * HOUR_MS, now: night(10) })).toMatchObject({
      usable: true,
      problems: [],
    });
  });
});

it("fails if the newest backup is truncated, although its node's name has a date", async () => {
  const name = (day: number): string => `etcd-snapshot-cp-20240115-${night(day) / 1000}`;
  const files = { [name(9)]: week["etcd-9.db"]!, [name(10)]: good.subarray(0, 20_000) };
  expect((await check(files, { maxAgeMs: undefined })).problems).toEqual(["failed-backups error"]);
});

describe("a snapshot beside a v2 backup, as Kubespray writes it", () => {
  it.each(["no database", "an empty database", "a database without the bucket of the keys"])(
    "is the backup, if `member` has %s",
    async (database) => {
      const empty = (await of([])).subarray(0, -32);
      const bytes = database.includes("bucket")
        ? Buffer.from(empty.toString("latin1").replaceAll("key", "kez"), "latin1")
        : empty;
      const member = database === "no database" ? { "wal/a": "" } : { "snap/db": bytes };
      const files = (day: number): DatedFiles => {
        const directory = `etcd-2030-01-${String(day).padStart(2, "0")}_02:00:11`;
        const own = Object.entries(member).map(([name, content]) => [`${directory}/member/${name}`, content]);
        return { ...Object.fromEntries(own), [`${directory}/snapshot.db`]: week[`etcd-${day}.db`]! };
      };
      const newest = "etcd-2030-01-10_02:00:11";
      const both = await check({ ...files(9), ...files(10) });
      expect(both).toMatchObject({ named: `${newest}/snapshot.db`, usable: true, problems: [] });
      expect(both.unchecked![1]).toEqual({ name: `${newest}/member`, reason: expect.stringContaining("v2 backup") });
      expect((await check(files(10))).named).toBe(`${newest}/snapshot.db`);
      expect((await check(join(both.root, newest))).named).toBe("snapshot.db");
    },
  );
});

describe("Gardener's deltas", () => {
  it.each([
    ["100-209 205-220 221-230", "info", []],
    ["211-220 211-225 226-230", "warning", [expect.stringContaining("Incr-211-225-1.gz repeats revisions of")]],
    ["211-220 225-230", "warning", ["revisions 221 to 224 are missing before v2/Incr-225-230-1.gz"]],
  ])("with the revisions %s are reported as %s", async (ranges, status, evidence) => {
    const deltas = Object.fromEntries(ranges.split(" ").map((range) => [`v2/Incr-${range}-1.gz`, "a"]));
    for (const earlier of [{}, { "v2/Full-0-209-1": week["etcd-9.db"]! }]) {
      const report = await check({ ...earlier, "v2/Full-0-210-2": good, ...deltas });
      expect(report.rules["deltas"]).toMatchObject({ status, evidence });
      expect(report.verdict).toContain("but it lacks the revisions 211 to 230 of");
    }
  });
});

it("gives a reason for each file that could be a backup and has no row", async () => {
  const root = series.write({
    ...week,
    ".etcd-11.db.Xa81bc": good,
    "a/b/c/d/e/etcd.db": good,
    "x.gpg": "a",
    "a.log": "",
  });
  symlinkSync(series.file(good), join(root, "elsewhere"));
  symlinkSync("etcd-10.db", join(root, "latest"));
  const report = await check(root);
  expect(report.unchecked!.map(({ name }) => name)).toEqual([".etcd-11.db.Xa81bc", "a/b/c/d/e", "elsewhere", "x.gpg"]);
  expect(report.verdict).toMatch(/4 other files could be backups, and were not checked\.$/);
});

it("checks a directory of years of hourly backups, and reads more of them in each run", async () => {
  const root = series.write({ "etcd-new.db": good });
  const [older, checksum] = [series.file((await series.nightly(9))[0]), series.file("0a")];
  const name = (hours: number): string => join(root, `etcd-${(night(9) - hours * HOUR_MS) / 1000}.db`);
  // Checksums fill the directory at little cost.
  for (let hours = 0; hours <= FILES_MAX; hours++) linkSync(checksum, `${name(hours)}.sha256`);
  for (let hours = 0; hours < 600; hours++) linkSync(older, name(hours));
  const options = { cache: { directory: `${root}.cache`, version: "1" } };
  const unread = async (): Promise<number> => {
    const report = await check(root, options);
    expect([report.named, report.usable, report.rules["failed-backups"]?.status]).toEqual([
      "etcd-new.db",
      true,
      "passed",
    ]);
    return report.backups.filter(({ result }) => result === "not-checked").length;
  };
  expect([await unread(), await unread()]).toEqual([175, 0]);
});

it("checks one backup among thousands of other files", async () => {
  const root = series.write({ "snapshot.db": good });
  for (let count = 0; count < 5001; count++) writeFileSync(join(root, `${count}.log`), "");
  expect(await check(root)).toMatchObject({ named: "snapshot.db", usable: true });
});

it.each(["", "{}", "null", '{"version":2}', '{"version":1,"contents":{}}'])("does not take %j for a baseline", (text) =>
  expect(recall(text, "a.prom")).toEqual({ damage: expect.stringContaining("a.prom") }),
);
