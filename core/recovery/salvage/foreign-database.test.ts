import { afterAll, expect, test } from "vitest";
import type { Entry } from "../../base/proto/gen/raftpb.ts";
import { compact, type DirectoryPlan, extended, logOf, put } from "./testing/directories.ts";
import { Workspace } from "./testing/workspace.ts";

const workspace = new Workspace();
afterAll(() => workspace.close());

const writes = (prefix: string, count: number): ReturnType<typeof put>[] =>
  Array.from({ length: count }, (_, at) => put(`${prefix}${at}`));
const old = logOf(writes("old", 6));
const restored = { segments: [logOf(writes("new", 2))], restored: true };

test.each<[string, DirectoryPlan]>([
  ["lacks the member", { ...restored, member: 7, commits: [logOf([put("old0")])] }],
  ["is ahead of the WAL", { ...restored, commits: [old] }],
  ["has another term", { ...restored, commits: [extended(logOf([]), 3, [put("old0")])] }],
  ["has other writes at its index", { restored: true, segments: [logOf(writes("new", 9))], commits: [old] }],
])("a database from before a restore is not complete beside the restored WAL: it %s", async (_, plan) => {
  const { text, values } = await workspace.salvage(plan);
  expect(text).toMatch(/^Partial[^]*Affected: new0, new1[^]*probably from before a restore/);
  expect(["old0" in values, "new0" in values]).toEqual([true, false]);
});

test.each<[string, Entry[]]>([
  ["a start with an empty directory", logOf(writes("new", 2))],
  ["a forced new cluster", extended(old.slice(0, 4), 3, writes("new", 2))],
])("a database that was copied back after %s is not complete either", async (_, wal) => {
  const { text } = await workspace.salvage({ commits: [old], segments: [wal] });
  expect(text).toMatch(/^Partial: 6 keys[^]*Left out 2 later writes.*Affected: new0, new1/);
});

test("a database stays complete beside an older copy of its WAL, whose writes it has compacted", async () => {
  const log = logOf([put("a", "1"), put("a", "2"), put("a", "3"), put("b"), compact(5)]);
  expect((await workspace.salvage({ commits: [log], segments: [log.slice(0, 4)] })).complete).toBe(true);
});

test("a database from before a restore gives way to the restored snapshot", async () => {
  const { text, values } = await workspace.salvage({ ...restored, commits: [old] }, { commits: [old.slice(0, 5)] });
  expect(Object.keys(values)).toEqual(["old0", "old1", "old2", "new0", "new1"]);
  expect(text).toContain("Not used, because it is probably from before the restore");
});

test("the database that the restore wrote is continued by the WAL", async () => {
  const commits = [old.map((entry) => ({ ...entry, term: 1, index: 1 }))];
  expect(await workspace.salvage({ ...restored, commits })).toMatchObject({ complete: true, keys: 8 });
});
