import { readdirSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { ConfChange, ConfChangeType, Entry, EntryType } from "../../base/proto/gen/raftpb.ts";
import { extended, logOf, overwrite, put, type Request, update } from "./testing/directories.ts";
import { Workspace } from "./testing/workspace.ts";

const workspace = new Workspace();
afterAll(() => workspace.close());

const FIRST_WRITES = [put("config", "v0"), put("other")];
/** A member begins a term with entries that change no key. */
const PUBLISH: Request = { clusterMemberAttrSet: { memberID: 1n, memberAttributes: { name: "m1", clientUrls: [] } } };
/** Revision 3 at index 6. */
const common = logOf(FIRST_WRITES, 3);

/** The log that --force-new-cluster on member 1 makes of `log`, with these later requests. */
function forced(log: readonly Entry[], later: readonly Request[], term = 2): Entry[] {
  const removals = [2n, 3n].map((nodeId, at) => {
    const data = ConfChange.encode(ConfChange.create({ type: ConfChangeType.ConfChangeRemoveNode, nodeId }));
    return Entry.create({ term, index: log.length + at + 1, type: EntryType.EntryConfChange, data });
  });
  return extended([...log, ...removals], term + 1, [PUBLISH, ...later]);
}

describe("a write that was applied, and then dropped from the WAL", () => {
  const old = extended(common, 2, [put("last")]);
  const current = forced(common, [update("config", 2, "v1"), update("config", 5, "v2"), put("after")]);
  const segments = [[...old, ...current.slice(common.length)]];
  const applied = [...old, ...current.slice(old.length)];
  const values = { config: "v2", other: "value of other", last: "value of last", after: "value of after" };

  test.each([
    ["a stale database", { commits: [common] }],
    ["no database", {}],
  ])("is partial with %s, and is kept because later transactions count it", async (_, plan) => {
    const report = await workspace.salvage({ ...plan, segments });
    expect(report).toMatchObject({ complete: false, revision: 7, values, lostRevisions: [{ from: 4, to: 7 }] });
    expect(report.doubtfulKeys.map(({ key }) => key)).toContain("last");
    expect(report.text).toMatch(/--force-new-cluster replaced the entries from 7 on.* has 1 of their 1 writes/);
  });

  test.each([
    ["just before the cut", old.length],
    ["just after the cut", old.length + 2],
    ["at the end", applied.length],
  ])("is confirmed by the member's database from %s", async (_, index) => {
    expect(await workspace.salvage({ commits: [applied.slice(0, index)], segments })).toMatchObject({
      complete: true,
      revision: 7,
      values,
    });
  });

  test("is replayed to repair an earlier record, and the later records confirm it", async () => {
    const path = await workspace.directory({ commits: [applied], segments });
    overwrite(join(path, "member/snap/db"), "value of other", (bytes, at) => (bytes[at]! ^= 1));
    expect(await workspace.salvage(path)).toMatchObject({ complete: true, revision: 7, values });
  });

  test("is not confirmed by another member's database", async () => {
    expect(await workspace.salvage({ segments }, { commits: [old] })).toMatchObject({ complete: false, values });
  });

  test.each([
    ["the dropped entry", "value of last"],
    ["the first removal", "\x08\x00\x10\x01\x18\x02"],
  ])("is not crossed as complete if damage hides %s", async (_, text) => {
    const path = await workspace.directory({ segments: [common, segments[0]!.slice(common.length)] });
    const wal = join(path, "member/wal");
    overwrite(join(wal, readdirSync(wal)[1]!), text, (bytes, at) => (bytes[at + 1]! ^= 4));
    const { complete, revision } = await workspace.salvage(path);
    expect({ complete, revision }).toEqual(
      text === "value of last" ? { complete: false, revision: 6 } : { complete: true, revision: 3 },
    );
  });
});

describe("a dropped write that no file decides", () => {
  const later = [put("a"), put("b"), put("c"), put("d")];
  const walOf = (dropped: Request[], log: Entry[], base = common): Entry[][] => [
    [...extended(base, 2, dropped), ...log.slice(base.length)],
  ];

  test.each([2, 5])("is named, if the member was forced in term %i", async (term) => {
    const report = await workspace.salvage({ segments: walOf([put("last")], forced(common, later, term)) });
    expect(report).toMatchObject({ complete: false, doubtfulKeys: [{ key: "d" }, { key: "last", doubt: "missing" }] });
  });

  test("is found in a cluster of one, which has no member to remove", async () => {
    const single = logOf(FIRST_WRITES);
    const segments = walOf([put("last")], extended(single, 3, [PUBLISH, ...later]), single);
    expect((await workspace.salvage({ segments })).text).toMatch(/^Partial[^]*--force-new-cluster/);
  });

  test("puts leases in doubt if it grants one", async () => {
    const segments = walOf([{ leaseGrant: { ID: 1n, TTL: 60 } }], forced(common, later));
    const { text } = await workspace.salvage({ commits: [common], segments });
    expect(text).toMatch(/^Partial[^]*Leases may be missing/);
  });

  test("keeps its lease if the database has it", async () => {
    const [grant, log] = [{ leaseGrant: { ID: 1n, TTL: 60 } }, forced(common, later)];
    const commits = [[...extended(common, 2, [grant]), ...log.slice(common.length + 1)]];
    expect(await workspace.salvage({ commits, segments: walOf([grant], log) })).toMatchObject({
      complete: true,
      ttls: { 1: 60 },
    });
  });

  test("stays out if the database shows that it was not applied", async () => {
    const log = forced(common, later);
    const report = await workspace.salvage({ commits: [log.slice(0, -3)], segments: walOf([put("last")], log) });
    expect(report).toMatchObject({ complete: true, keys: 6 });
  });

  test("does not exist if nothing was dropped, or if the release first raises the commit index", async () => {
    const [raised, recent] = [
      extended(common, 2, [put("applied")]),
      extended(common, 2, [{ clusterVersionSet: { ver: "3.7.0" } }]),
    ];
    const path = await workspace.directory({
      segments: [extended(raised, 2, [put("uncommitted")]), forced(raised, later).slice(raised.length)],
      state: { commit: common.length },
    });
    const hasAll = { complete: true, values: { d: "value of d" } };
    expect(await workspace.salvage(path, { commits: [forced(raised, later).slice(0, 9)] })).toMatchObject(hasAll);
    expect(await workspace.salvage({ segments: [forced(common, later)] })).toMatchObject(hasAll);
    expect(await workspace.salvage({ segments: walOf([put("last")], forced(recent, later), recent) })).toMatchObject(
      hasAll,
    );
  });
});

test("the log of a member that lagged is not applied to a newer member's database", async () => {
  const newer = { commits: [extended(common, 2, [put("newer")])] };
  const { values } = await workspace.salvage({ segments: [forced(common, [put("after")])] }, newer);
  expect(["newer", "after"].filter((key) => key in values)).toHaveLength(1);
});
