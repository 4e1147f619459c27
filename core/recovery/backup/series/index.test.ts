import { appendFileSync, readdirSync, readFileSync, rmSync, symlinkSync, utimesSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, afterEach, describe, expect, it, vi } from "vitest";
import type { SeriesReport } from "../../../contract/backups/series.ts";
import { Search } from "../../etcd-files/input/search.ts";
import { DAY_MS, HOUR_MS } from "../../findings/thresholds.ts";
import { Backup } from "../backup.ts";
import { tar, zip } from "../testing/containers.ts";
import { type ClusterState, type DatedFiles, morning, night, TestSeries } from "../testing/series.ts";
import { checkJob, type JobOptions } from "./index.ts";
import { SERIES_RULE_IDS } from "./rules.ts";

const series = new TestSeries();
afterAll(() => series.close());
afterEach(() => vi.restoreAllMocks());

/** By default on the morning of the 10th. */
async function check(files: DatedFiles | string, options: JobOptions = {}) {
  const root = typeof files === "string" ? files : series.write(files);
  const outcome = await checkJob(root, { now: morning(10), ...options });
  const report = outcome.beside ?? (outcome.report as SeriesReport);
  const summary = outcome.beside && outcome.report.findings.find(({ rule }) => rule === "data-directory");
  const problems = report.findings.filter(({ status }) => status === "error" || status === "warning");
  return {
    ...report,
    summary,
    named: report.newest?.slice(root.length + 1),
    rows: report.backups.map(({ name, result }) => `${name} ${result}`),
    rules: Object.fromEntries(report.findings.map((finding) => [finding.rule, finding])),
    problems: problems.map(({ rule, status }) => `${rule} ${status}`),
  };
}

const week = await series.nights([6, 7, 8, 9]);
const tenth = await series.nightly(10);
const [good] = tenth;
const at = (content: Buffer | string, day = 10): readonly [Buffer | string, number] => [content, night(day) + 5000];
const AGE = "age-encryption.org/v1\n";

describe("the backup that is named", () => {
  it("is the newest, and its findings are included", async () => {
    const report = await check({ ...week, "etcd-10.db": tenth }, { maxAgeMs: DAY_MS });
    expect(report).toMatchObject({ named: "etcd-10.db", restores: true, problems: [], backup: { revision: 210 } });
    expect(report.verdict).toMatch(
      /^The newest backup that will restore is .*etcd-10\.db\. Will restore with etcd 3\.6/,
    );
    expect(SERIES_RULE_IDS.filter((rule) => report.rules[rule]?.status !== "passed")).toEqual([
      "deltas",
      "unchecked",
      "data-directory",
      "memory",
    ]);
    expect(report.backups[1]).toEqual({
      ...{ name: "etcd-9.db", result: "restores", detail: "", takenAt: "2030-01-09T02:00:00Z", timeSource: "data" },
      ...{ bytes: good.length, revision: 209, objects: 3 },
    });
  });

  it("must meet --max-age, which the older ones need not", async () => {
    expect((await check(week, { maxAgeMs: DAY_MS })).problems).toEqual(["age error"]);
  });

  it.each<[string, Buffer | string, string, string]>([
    ["empty", "", "fails", "it is empty"],
    ["truncated", good.subarray(0, 20_000), "fails", "the file is truncated"],
    ["altered", Buffer.concat([good.subarray(0, -1), Buffer.of(good.at(-1)! ^ 1)]), "fails", "SHA-256"],
    ["an error page", "<html>403</html>", "fails", "HTML"],
    ["a cut-off gzip", gzipSync(good).subarray(0, 12), "fails", "no database"],
    ["encrypted", AGE, "not-checked", "it is encrypted with age"],
    ["compressed with xz", Buffer.from("fd377a585a00", "hex"), "not-checked", "xz"],
  ])("is not a newest file that is %s, which is an error for one night", async (_, content, result, detail) => {
    const root = series.write({ ...week, "etcd-10.db": at(content) });
    const report = await check(root);
    expect(report).toMatchObject({ named: "etcd-9.db", problems: ["failed-backups error"] });
    expect(report.backups[0]).toMatchObject({ name: "etcd-10.db", result, detail: expect.stringContaining(detail) });
    const later = await check(series.write(await series.nights([11]), root), { now: morning(11) });
    expect([later.named, later.problems, later.rules["failed-backups"]?.status]).toEqual(["etcd-11.db", [], "info"]);
  });

  it("comes with a warning if another member's backup of that night failed", async () => {
    const report = await check({ ...week, "etcd-0.db": ["", night(10) - 60_000], "etcd-10.db": tenth });
    expect(report).toMatchObject({ named: "etcd-10.db", problems: ["failed-backups warning"] });
  });

  it("is none if all are encrypted, or if all fail", async () => {
    const encrypted = await check({ "1.db.age": AGE, "2.db.gpg": "\x85\x01", "3.tar.enc": "Salted__" });
    expect(encrypted).toMatchObject({
      restores: false,
      named: undefined,
      verdict: "Not checked: all 3 backups are encrypted.",
    });
    expect(new Set(encrypted.backups.map(({ result }) => result))).toEqual(new Set(["not-checked"]));
    expect((await check({ "etcd-1.db": "", "etcd-2.db": "" })).verdict).toBe("None of the 2 backups will restore.");
  });

  it("is not a file that cannot be read", async () => {
    const root = series.write({ ...week, "etcd-10.db": tenth });
    const denied = Object.assign(new Error("denied"), { code: "EACCES", syscall: "open" });
    const read = vi.spyOn(Search.prototype, "file");
    // The first of the files, in the order of their names.
    read.mockRejectedValueOnce(denied);
    const report = await check(root);
    expect(basename(read.mock.calls[0]![0].path)).toBe("etcd-10.db");
    expect(report).toMatchObject({ named: "etcd-9.db", problems: ["failed-backups error"] });
    expect(report.backups[0]).toMatchObject({ result: "not-checked", detail: "permission denied" });
  });

  it("is not a .part file, which is an error once its writer has stopped", async () => {
    const root = series.write({ ...week, "etcd-10.db.part": tenth });
    expect(await check(root, { now: night(10) + 60_000 })).toMatchObject({ named: "etcd-9.db", problems: [] });
    const later = await check(root);
    expect([later.rows[0], later.problems]).toEqual(["etcd-10.db.part unfinished", ["failed-backups error"]]);
  });

  it("is not a file that grows during the check, which is no error", async () => {
    const root = series.write({ ...week, "etcd-10.db": at(good.subarray(0, 20_000)) });
    const open = Backup.open.bind(Backup);
    vi.spyOn(Backup, "open").mockImplementation((path, options) => {
      appendFileSync(join(root, "etcd-10.db"), "more");
      return open(path, options);
    });
    const report = await check(root);
    expect([report.named, report.rows[0], report.problems]).toEqual(["etcd-9.db", "etcd-10.db unfinished", []]);
  });
});

describe("another cluster's backup", () => {
  it("is not named although it is the newest, and stays an error until it is moved away", async () => {
    const root = series.write({ ...week, "etcd-10.db": await series.nightly(10, { uid: "theirs", revision: 50 }) });
    const report = await check(root);
    expect(report).toMatchObject({ named: "etcd-9.db", problems: ["cluster error"] });
    expect(report.backups[0]).toMatchObject({ result: "other-cluster", detail: "kube-system UID theirs" });
    const later = await check(series.write(await series.nights([11, 12]), root), { now: morning(12) });
    expect(later).toMatchObject({ named: "etcd-12.db", problems: ["cluster error"] });
    expect(later.verdict).toContain("etcd-12.db, if your cluster is the one with kube-system UID ours. Will restore");
    rmSync(join(root, "etcd-10.db"));
    expect((await check(root, { now: morning(12) })).problems).toEqual([]);
  });

  it("is no problem once it is old, if it has no data", async () => {
    const empty = readFileSync(await series.snapshot([]));
    const report = await check({ ...week, "empty.db": at(empty, 5), "etcd-10.db": tenth });
    expect([report.named, report.problems, report.rules["cluster"]?.status]).toEqual(["etcd-10.db", [], "info"]);
  });

  it.each([
    [[7, 8], [9, 10], undefined],
    [[6, 7, 8], [9, 10], undefined],
    [[8, 9], [10], "etcd-9.db"],
    [[5, 6], [7, 8, 9, 10], undefined],
    [[6], [7, 8, 9, 10], undefined],
  ])("with the nights %j against %j, the one named is %s", async (ours, theirs, named) => {
    const report = await check({ ...(await series.nights(ours)), ...(await series.nights(theirs, { uid: "theirs" })) });
    expect(report).toMatchObject({ named, restores: named !== undefined, problems: ["cluster error"] });
  });

  it("is not one from after a restore, which changes the members", async () => {
    const restored = await series.nightly(10, { members: { b7: "https://192.0.2.9:2380" } });
    expect(await check({ ...week, "etcd-10.db": restored })).toMatchObject({ named: "etcd-10.db", problems: [] });
  });

  it("includes those of the same members after they lost their data, however many", async () => {
    const empty = readFileSync(await series.snapshot([]));
    const report = await check({ ...(await series.nights([8])), "etcd-9.db": at(empty, 9), "etcd-10.db": at(empty) });
    expect(report).toMatchObject({ named: "etcd-8.db", problems: ["cluster error", "age error"] });
  });

  it.each([
    [{ b1: "https://192.0.2.1:2380" }, "10", []],
    [{ b1: "https://192.0.2.9:2380" }, "9", ["cluster error"]],
  ])("without Kubernetes, is recognized by its members: %j", async (members, named, problems) => {
    const files = { 8: at(await series.bytes({ revision: 8 }), 8), 9: at(await series.bytes({ revision: 9 }), 9) };
    expect(await check({ ...files, 10: at(await series.bytes({ revision: 10, members })) })).toMatchObject({
      named,
      problems,
    });
  });
});

describe("comparing the backups", () => {
  it("finds a gap", async () => {
    const report = await check({ ...(await series.nights([5, 6, 7, 8])), "etcd-10.db": tenth });
    expect([report.problems, report.rules["schedule"]?.evidence]).toEqual([
      ["schedule warning"],
      ["no backup for 2d, from 2030-01-08T02:00:00Z to 2030-01-10T02:00:00Z; before that, one every 24h"],
    ]);
  });

  it("fails if the job has stopped, unless --max-age allows the delay", async () => {
    expect((await check(week, { now: morning(11) })).problems).toEqual(["schedule error", "age error"]);
    expect((await check(week, { now: morning(11), maxAgeMs: 3 * DAY_MS })).problems).toEqual(["schedule warning"]);
  });

  it("finds a revision that stopped advancing, but not in a copy or in another member's backup", async () => {
    const [ninth] = await series.nightly(9);
    const stalled = await check({ ...week, "etcd-10.db": at(ninth) });
    expect([stalled.problems, stalled.rules["revision"]?.evidence]).toEqual([
      ["revision warning"],
      ["etcd-10.db has revision 209, like etcd-9.db from 24h earlier"],
    ]);
    const copied = await check({ ...week, "etcd-10.db": tenth, "latest.db": [good, night(10) + HOUR_MS / 2] });
    expect([copied.problems, copied.rules["revision"]?.status]).toEqual([[], "passed"]);
  });

  it("finds a revision that went back, but not between the members of one night", async () => {
    const report = await check({ ...week, "etcd-10.db": await series.nightly(10, { revision: 150 }) });
    expect(report).toMatchObject({ named: "etcd-10.db", problems: ["revision warning"] });
    expect(report.rules["revision"]?.evidence).toEqual(["etcd-10.db has revision 150, after 209 in etcd-9.db"]);
    const member = await series.nightly(10, { at: night(10) + 2000, revision: 209 });
    expect((await check({ "cp1.db": tenth, "cp2.db": member })).problems).toEqual([]);
  });

  it.each([
    [{ objects: 147 }, { objects: 117 }, ["object-drop warning"]],
    [{ objects: 147 }, { objects: 118 }, []],
    [{ objects: 19 }, { objects: 0 }, []],
    [{ events: 150 }, { events: 0 }, []],
  ])("from %j to %j, it reports %j", async (before, after, problems) => {
    const root = series.write({ ...(await series.nights([9], before)), ...(await series.nights([10], after)) });
    expect((await check(root)).problems).toEqual(problems);
    expect((await check(series.write(await series.nights([11], after), root), { now: morning(11) })).problems).toEqual(
      [],
    );
  });
});

describe("the layout of a directory", () => {
  const [[eighth], [ninth]] = [week["etcd-8.db"] as [Buffer, number], week["etcd-9.db"] as [Buffer, number]];

  it("skips checksums, logs, links, hidden files and other archives", async () => {
    const others = {
      ".metadata/etcd-9.db": "{}",
      ".etcd-10.db.Xa81bc": good,
      "backup.log.1.gz": gzipSync("saved"),
      "etcd-9.db.age": AGE,
      "etcd-9.db.sha256": "0a",
      "pki-9.tar.gz": gzipSync(await tar({ "pki/ca.crt": "a" })),
      "pki-10.tar.gz.age": AGE,
      SHA256SUMS: "",
      "Thumbs.db": "x",
    };
    const root = series.write({ ...week, ...others });
    symlinkSync("etcd-9.db", join(root, "latest"));
    symlinkSync(".", join(root, "loop"));
    const report = await check(root);
    expect([report.named, report.rows.length, report.problems]).toEqual(["etcd-9.db", 4, []]);
    expect(report.skipped).toEqual([...Object.keys(others).map((name) => name.split("/")[0]), "latest", "loop"].sort());
  });

  it("has compressed files and subdirectories", async () => {
    const report = await check({
      "etcd-snapshot-cp1-1894068000.zip": zip({ "etcd-snapshot-cp1-1894068000": eighth }),
      "a/b/etcd.backup.gz": gzipSync(good),
      "a/b/_etcd_backup.meta": "{}",
    });
    expect(report.rows).toEqual(["a/b/etcd.backup.gz restores", "etcd-snapshot-cp1-1894068000.zip restores"]);
  });

  it("has several of OpenShift's pairs", async () => {
    const resources = gzipSync(await tar({ "static-pod-resources/a": "a" }));
    const files = { "snapshot_8.db": eighth, "snapshot_9.db": ninth, "static_kuberesources_9.tar.gz": resources };
    const { backups, problems } = await check(files, { platform: "openshift" });
    expect(backups.map(({ detail }) => detail)).toEqual(["", "OpenShift's static_kuberesources archive is missing"]);
    expect(problems).toEqual([]);
  });

  it.each<[string, DatedFiles]>([
    ["nothing", {}],
    ["one backup and its log", { "etcd.db": good, "etcd.log": "" }],
    ["a data directory", { "member/snap/db": good, "member/snap/0000000000000001.snap.db": good, "a.log": "" }],
    ["the parent of a data directory", { "etcd/member/snap/db": good, "etcd/member.bak/snap/db": good }],
    ["a directory `member`", { "snap/db": good, "snap/db.bak": good, "a.db": good }],
    [
      "a data directory without its database",
      { "member/wal/a": "", "member.1/snap/db": good, "member.2/snap/db": good },
    ],
  ])("is not compared if it has %s", async (_, files) => {
    const outcome = await checkJob(series.write(files)).catch(() => undefined);
    expect([outcome?.report ?? {}, outcome?.beside]).toEqual([
      expect.not.objectContaining({ backups: expect.anything() }),
      undefined,
    ]);
  });

  it("is in order after copying has reset the modification times", async () => {
    const copied = (files: Record<string, Buffer>): DatedFiles =>
      Object.fromEntries(
        Object.entries(files).map(([name, bytes], index) => [name, [bytes, morning(10) - index * 1000]]),
      );
    const [older, newer] = [await series.bytes({ revision: 5 }), await series.bytes({ revision: 6 })];
    for (const [files, timeSource] of [
      [{ old: ninth, new: good }, "data"],
      [{ "2030-01-07.db": older, "2030-01-08.db": newer }, "name"],
      [{ old: older, new: newer }, "mtime"],
    ] as const) {
      const report = await check(copied(files), { maxAgeMs: 12 * HOUR_MS });
      expect([report.named, report.backups[0]!.timeSource]).toEqual([Object.keys(files)[1], timeSource]);
      expect(report.problems).toEqual({ data: [], name: ["age error"], mtime: ["age warning"] }[timeSource]);
    }
  });
});

describe("a data directory among the backups", () => {
  const database = good.subarray(0, -32);
  const inside = (directory: string, files: DatedFiles): DatedFiles =>
    Object.fromEntries(Object.entries(files).map(([name, file]) => [join(directory, name), file]));
  const live = (directory: string): DatedFiles => inside(directory, { "member/snap/db": database });
  const copy = async (directory: string, day: number): Promise<DatedFiles> =>
    inside(directory, { "member/snap/db": at((await series.nightly(day))[0].subarray(0, -32), day) });

  it.each([
    [".", "backup", /name their directory: quorum-lab backup check \S+\/backup$/],
    ["etcd", "snapshots", /name their directory: quorum-lab backup check \S+\/snapshots$/],
    ["etcd", "etcd/backup", /name their directory: quorum-lab backup check \S+\/etcd\/backup$/],
    [".", ".", /^Keep the backups in a directory of their own.*\/etcd-9\.db$/],
    ["etcd", "etcd", /^Keep the backups in a directory of their own.*\/etcd\/etcd-9\.db$/],
  ])("in %s is what the directory stands for, but does not hide stale snapshots in %s", async (data, backups, fix) => {
    const root = series.write({ ...live(data), ...inside(backups, week) });
    const { named, summary } = await check(root, { maxAgeMs: DAY_MS });
    expect([named, summary?.status]).toEqual([join(backups, "etcd-9.db"), "error"]);
    expect(summary?.message).toContain("etcd-9.db, which is 26h old.");
    expect(summary?.fix).toMatch(fix);
  });

  it.each<[string, DatedFiles, number | undefined, string]>([
    ["a fresh snapshot", { "etcd.db": tenth }, DAY_MS, "info"],
    ["a stale snapshot", { "etcd.db": week["etcd-6.db"]! }, undefined, "error"],
    ["a failed snapshot", { "etcd.db": "" }, undefined, "error"],
    ["a failed snapshot", { "etcd.db": "" }, DAY_MS, "error"],
    ["a failed newest snapshot", { ...week, "etcd-10.db": "" }, 2 * DAY_MS, "error"],
  ])("reports %s in it (%#)", async (_, files, maxAgeMs, status) => {
    expect((await check({ ...live("."), ...files }, { maxAgeMs })).summary?.status).toBe(status);
  });

  it.each([[["default.etcd"]], [["etcd-2030-01-02"]], [["a/m1", "a/m2"]]])(
    "does not count beside snapshots: %j",
    async (names) => {
      const report = await check(Object.assign({}, week, ...names.map(live)) as DatedFiles, { maxAgeMs: DAY_MS });
      expect(report).toMatchObject({ named: "etcd-9.db", problems: ["age error"], skipped: names, summary: undefined });
      expect(report.rules["data-directory"]).toMatchObject({ status: "info", evidence: [names.join(", ")] });
    },
  );

  it("counts among other copies, unless only they have a date", async () => {
    expect((await check({ ...(await copy("daily.1", 9)), ...live("daily.0") })).named).toBe("daily.0");
    const dated = { ...(await copy("2030-01-08", 8)), ...(await copy("2030-01-09", 9)), "2030-01-09/etcd.db": good };
    const report = await check({ ...dated, ...live("etcd") }, { maxAgeMs: DAY_MS });
    expect([report.rows, report.skipped]).toEqual([
      ["2030-01-09 restores", "2030-01-08 restores"],
      ["2030-01-09/etcd.db", "etcd"],
    ]);
    expect(report.problems).toContain("age error");
  });
});

describe("a wrong clock", () => {
  const later = { now: morning(11), maxAgeMs: DAY_MS };

  it.each<[string, Partial<ClusterState>, string, string]>([
    ["one object", { strayAt: night(11) }, "2030-01-09T02:00:00Z", "data"],
    ["every object", { at: night(11) }, "2030-01-09T02:00:05Z", "mtime"],
    ["all but one old object", { at: night(9) + HOUR_MS, strayAt: night(-300) }, "2030-01-09T02:00:05Z", "mtime"],
  ])("does not hide a stopped job if it dates %s later than the file", async (_, state, takenAt, timeSource) => {
    const report = await check({ ...week, "etcd-9.db": await series.nightly(9, state) }, later);
    expect(report.backups[0]).toMatchObject({ name: "etcd-9.db", takenAt, timeSource });
    expect(report.problems).toEqual(["age error", "schedule warning"]);
  });

  it("is noticed in a copy by the date in its name, unless all of the data is later than that date", async () => {
    const [stray] = await series.nightly(8, { strayAt: night(11) });
    const { backups } = await check({ "2030-01-08.db": at(stray, 11), "since-2029-06-01.db": tenth }, later);
    expect(backups.map(({ takenAt }) => takenAt)).toEqual(["2030-01-10T02:00:00Z", "2030-01-08T02:00:00Z"]);
  });

  it("does not make a file from the future pass", async () => {
    const root = series.write({
      a: at(await series.bytes({ revision: 5 }), 8),
      b: at(await series.bytes({ revision: 6 }), 40),
    });
    const { rules } = await check(root, later);
    expect(rules["age"]).toMatchObject({ status: "error", message: expect.stringContaining("is in the future") });
    expect((await check(root)).problems).toEqual(["age error"]);
  });
});

describe("the cache", () => {
  /** @returns the report, and the files of which any byte was read */
  async function reading(root: string, options: JobOptions = {}) {
    const read = vi.spyOn(Search.prototype, "file");
    const report = await check(root, { cache: cacheOf(root), ...options });
    const names = new Set(read.mock.calls.map(([{ path }]) => basename(path)));
    read.mockRestore();
    return { ...report, read: [...names].sort() };
  }
  const cacheOf = (root: string, version = "1") => ({ directory: `${root}.cache`, version });
  const cacheFile = (root: string): string => join(`${root}.cache`, readdirSync(`${root}.cache`)[0]!);

  it("leaves one of 30 unchanged backups to read, and two when a week has passed", async () => {
    const days = Array.from({ length: 30 }, (_, index) => index - 19);
    const root = series.write({ ...(await series.nights(days)), "pki.tar.gz": gzipSync("a") });
    const first = await reading(root);
    const second = await reading(root, { now: morning(10) + HOUR_MS });
    expect([first.read.length, second.read]).toEqual([31, ["etcd-10.db"]]);
    expect(second.backups).toEqual(
      first.backups.map((row, index) => (index === 0 ? row : { ...row, rememberedFrom: "2030-01-10T04:00:00Z" })),
    );
    const later = [await reading(root, { now: morning(17) }), await reading(root, { now: morning(18) })];
    expect(later.map(({ read }) => read.length)).toEqual([2, 2]);
    expect(later[0]!.read).not.toEqual(later[1]!.read);
  });

  it("never vouches for the backup that is named", async () => {
    const root = series.write(week);
    await reading(root);
    // Bit rot changes the content, and nothing that stat returns.
    const rotten = series.file(good.subarray(0, 20_000));
    const open = Backup.open.bind(Backup);
    vi.spyOn(Backup, "open").mockImplementation((path, options) =>
      open(path.endsWith("-9.db") ? rotten : path, options),
    );
    const report = await reading(root);
    expect(report).toMatchObject({ named: "etcd-8.db", problems: ["failed-backups error", "age error"] });
    expect(report.backups.map((row) => "rememberedFrom" in row)).toEqual([false, false, true, true]);
  });

  it("is not used for a file that has changed, or with another version, options or keys", async () => {
    const root = series.write(week);
    await reading(root);
    series.write({ "etcd-6.db": "" }, root);
    utimesSync(join(root, "etcd-6.db"), 0, night(6) / 1000);
    expect((await reading(root)).read).toEqual(["etcd-6.db", "etcd-9.db"]);
    for (const options of [{ cache: cacheOf(root, "2") }, { prefix: "/registry" }, { token: "one" }, { token: "two" }])
      expect((await reading(root, options)).read).toHaveLength(4);
    expect((await reading(root, { token: "two", maxAgeMs: 1 })).read).toEqual(["etcd-9.db"]);
  });

  it("contains no key and no value", async () => {
    const root = series.write({ a: readFileSync(series.fixture("plain")), b: good });
    await reading(root, { token: "made-up-token" });
    expect(readFileSync(cacheFile(root), "utf8")).not.toMatch(/made-up|registry/);
  });

  it("may be damaged, unwritable or in use", async () => {
    const root = series.write(week);
    const { backups } = await reading(root);
    const text = readFileSync(cacheFile(root), "utf8");
    for (const damaged of [
      text.slice(0, 99),
      text.replace('"revision":206', '"revision":207'),
      "null",
      '{"files":1}',
    ]) {
      writeFileSync(cacheFile(root), damaged);
      expect((await reading(root)).backups).toEqual(backups);
    }
    expect((await reading(root, { cache: { directory: join(cacheFile(root), "a"), version: "1" } })).backups).toEqual(
      backups,
    );
    const together = await Promise.all([1, 2, 3].map(() => check(root, { cache: cacheOf(root, "2") })));
    expect(together.map(({ named }) => named)).toEqual(["etcd-9.db", "etcd-9.db", "etcd-9.db"]);
  });

  it("is not written into the directory of the backups", async () => {
    const root = series.write(week);
    await check(root, { cache: { directory: join(root, ".cache/quorum-lab"), version: "1" } });
    expect(readdirSync(root)).toEqual(Object.keys(week));
  });
});
