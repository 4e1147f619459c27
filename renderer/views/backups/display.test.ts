/** The pure functions behind the Your cluster view: the treemap's layout, diffs, and the text of reports. */
import { createPatch } from "diff";
import { afterAll, describe, expect, test } from "vitest";
import { measureSize } from "../../../core/recovery/backup/size/index.ts";
import { TestBackups } from "../../../core/recovery/backup/testing/backups.ts";
import { unifiedDiffLines } from "../../derive/diff.ts";
import { diffNotes, headlineOf, splitCommand, withoutManagedFields } from "./report-text.ts";
import { barAfterKey, heightOf } from "./history/bars.ts";
import { type Cell, layOut } from "./treemap.ts";

describe("the treemap", () => {
  const backups = new TestBackups();
  afterAll(() => backups.close());
  const overlap = (a: Cell, b: Cell): boolean =>
    a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

  test("has every byte of the database in one cell, and its cells neither overlap nor leave the box", async () => {
    const report = await measureSize(await backups.open(backups.fixture("plain")));
    const cells = layOut(report, 1600, 900);
    const leaves = cells.filter(({ heading }) => !heading);
    expect(leaves.reduce((sum, { bytes }) => sum + bytes, 0)).toBe(report.backup.databaseBytes);
    expect(cells.filter((a) => cells.some((b) => a !== b && overlap(a, b)))).toEqual([]);
    expect(cells.filter(({ x, y, width, height }) => x < 0 || y < 0 || x + width > 1600 || y + height > 900)).toEqual(
      [],
    );
    const overhead = cells.find(({ subject }) => subject.type === "overhead")!;
    expect((overhead.width * overhead.height) / (1600 * 900)).toBeCloseTo(
      overhead.bytes / report.backup.databaseBytes,
      1,
    );
  });

  test("merges what is too small to draw, and has only overhead for a database without keys", async () => {
    const many = Array.from({ length: 3000 }, (_, at) => [`/app-${at}/key`, "value"] as const);
    const types = async (path: Promise<string>): Promise<string[]> =>
      layOut(await measureSize(await backups.open(path)), 700, 500)
        .map(({ subject }) => subject.type)
        .filter((type) => type !== "free");
    expect(await types(backups.snapshot(many))).toEqual(["kinds", "overhead"]);
    expect(await types(backups.snapshot([]))).toEqual(["overhead"]);
  });
});

test("a unified diff becomes lines with gaps, and its content is not mistaken for a header", () => {
  const before = Array.from({ length: 20 }, (_, at) => `line ${at + 1}\n`).join("");
  const after = before.replace("line 5\n", "++ b\n").replace("line 20\n", "@@ -1 +1 @@");
  expect(unifiedDiffLines(createPatch("key", before, after, "", "", { context: 0 }))).toEqual([
    { kind: "unchanged", lines: 4 },
    { kind: "gone", text: "line 5" },
    { kind: "new", text: "++ b" },
    { kind: "unchanged", lines: 14 },
    { kind: "gone", text: "line 20" },
    { kind: "new", text: "@@ -1 +1 @@" },
  ]);
});

describe("the History tab", () => {
  const bars = [0, 3, 0, 0, 5, 0].map((changes, at) => ({ start: at, end: at + 1, changes, deletions: 0 }));

  test.each([
    [-1, "ArrowLeft", 4],
    [-1, "ArrowRight", 1],
    [4, "ArrowLeft", 1],
    [4, "ArrowRight", undefined],
    [4, "Home", 1],
    [1, "End", 4],
    [1, "Tab", undefined],
  ])("from bar %i, %s skips the empty bars", (cursor, key, expected) => {
    expect(barAfterKey(bars, cursor, key)).toBe(expected);
  });

  test("one change stays visible beside a burst", () => {
    expect([0, 1, 100_000].map((changes) => heightOf(changes, 100_000))).toEqual([0, 0.06, 1]);
  });

  test("a diff's notes are separated from its lines", () => {
    const diff = "# The old value is unknown.\n# This is the whole new value.\n@@ -0,0 +1 @@\n+# text\n";
    expect(diffNotes(diff)).toEqual(["The old value is unknown.", "This is the whole new value."]);
    expect(unifiedDiffLines(diff)).toEqual([{ kind: "new", text: "# text" }]);
  });
});

describe("the text of reports", () => {
  test("the headline does not repeat what to keep", () => {
    const keep = ["the PKI", "the token (e.g. a file)"];
    const verdict = `Will restore with etcd 3.6. Also keep: ${keep.join("; ")}.`;
    expect(headlineOf({ verdict, keep })).toBe("Will restore with etcd 3.6.");
    expect(headlineOf({ verdict, keep: ["another"] })).toBe(verdict);
  });

  test("a command is split from the end of a fix", () => {
    expect(splitCommand("To compact once: etcdctl compact 7")).toEqual(["To compact once: ", "etcdctl compact 7"]);
    expect(splitCommand("Note: etcd needs more memory.")).toEqual(["Note: etcd needs more memory.", ""]);
  });

  test("only the managed fields of the object's own metadata are hidden", () => {
    const managed = "  managedFields:\n  - manager: a\n    time: b\n";
    expect(withoutManagedFields(`metadata:\n${managed}  name: x\n`)).toBe("metadata:\n  name: x\n");
    const other = `metadata:\n  name: x\nspec:\n${managed}`;
    expect(withoutManagedFields(other)).toBe(other);
  });
});
