import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import * as pb from "../../../base/proto/gen/etcdserverpb.ts";
import type { Entry } from "../../../base/proto/gen/raftpb.ts";
import { BUMP_FLAGS } from "../../findings/restore.ts";
import {
  compact,
  type DirectoryPlan,
  extended,
  logOf,
  overwrite,
  put,
  putOp,
  remove,
  type Request,
  update,
} from "../testing/directories.ts";
import { type Salvaged, Workspace } from "../testing/workspace.ts";

const workspace = new Workspace();
afterAll(() => workspace.close());

const grant = (ID: bigint, TTL: number): Request => ({ leaseGrant: { ID, TTL } });
const revoke = (ID: bigint): Request => ({ leaseRevoke: { ID } });
const addRole = (name: string): Request => ({ authRoleAdd: { name } });
const alarm = (type: number): Request => ({
  alarm: pb.AlarmRequest.create({ action: pb.AlarmRequest_AlarmAction.ACTIVATE, memberID: 1n, alarm: type }),
});
const stateOf = ({ complete, revision, values, ttls, auth }: Salvaged): object => ({
  complete,
  revision,
  values,
  ttls,
  roles: [...auth.roles().keys()],
});

/** The comments give each request's entry and revision. */
const log = logOf([
  put("a", "<2>"), // 3, 2
  addRole("early"),
  grant(1n, 111),
  put("b", "<3>"), // 6, 3
  put("c", "<4>"), // 7, 4
  put("d", "<5>"), // 8, 5
  grant(2n, 222),
  put("a", "<6>"), // 10, 6
  remove("b"), // 11, 7
  grant(3n, 333),
  revoke(2n),
  put("c", "<later>"), // 14, 8
  remove("a"), // 15, 9
]);
const AT_7 = {
  complete: true,
  revision: 7,
  values: { a: "<6>", c: "<4>", d: "<5>" },
  ttls: { 1: 111, 2: 222 },
  roles: ["early"],
};
const snapshot = (index: number): DirectoryPlan => ({ commits: [log.slice(0, index)] });
/** A member whose WAL begins at entry 6. */
const purged = (entries: readonly Entry[]): DirectoryPlan => ({ commits: [entries], segments: [entries.slice(5)] });
const compacted = extended(log, 2, [addRole("late"), put("e"), compact(9), put("f")]);

describe("the state just after a revision's write", () => {
  test.each<[string, DirectoryPlan[], string]>([
    ["an older snapshot and a purged WAL", [purged(compacted), snapshot(7)], "at revision 4"],
    ["the same without the member's database", [{ segments: [compacted.slice(5)] }, snapshot(7)], "at revision 4"],
    ["a WAL that begins with the cluster", [{ commits: [compacted], segments: [compacted] }], "an empty database"],
    ["a later database that has not compacted it", [purged(log)], "at revision 6"],
  ])("comes from %s", async (_, inputs, start) => {
    const result = await workspace.salvageAt(7, ...inputs);
    expect(stateOf(result)).toEqual(AT_7);
    expect(result.sources[0]).toContain(start);
    expect(readFileSync(result.file).includes("<later>")).toBe(false);
  });

  test("has the index of that write, so that the WAL continues it", async () => {
    const { file } = await workspace.salvageAt(7, purged(log));
    const { complete, revision, ttls } = await workspace.salvage(file, { segments: [log.slice(5)] });
    expect([complete, revision, ttls]).toEqual([true, 9, { 1: 111, 3: 333 }]);
  });

  test("lacks a role that was added before the next write, if any input shows the earlier state", async () => {
    const entries = extended(log, 2, [put("e"), addRole("late")]);
    const roles = async (files: DirectoryPlan): Promise<string[]> => [
      ...(await workspace.salvageAt(10, files)).auth.roles().keys(),
    ];
    expect(await roles({ commits: [entries], segments: [entries] })).toEqual(["early"]);
    expect(await roles({ commits: [entries] })).toEqual(["early", "late"]);
  });

  test("is not affected by a later alarm, unless that casts doubt on the database", async () => {
    const at7 = (type: number): Promise<Salvaged> => workspace.salvageAt(7, purged(extended(log, 2, [alarm(type)])));
    const withoutLeases = logOf([put("a"), put("b"), put("c"), alarm(pb.AlarmType.NOSPACE)]);
    const full = await workspace.salvageAt(3, { commits: [withoutLeases], segments: [withoutLeases] });
    expect([full.complete, full.keys, full.text.includes("NOSPACE")]).toEqual([true, 2, false]);
    expect((await at7(pb.AlarmType.CORRUPT)).text).toMatch(/^Partial[^]*A CORRUPT alarm says/);
  });
});

describe("a lease that was granted before the WAL and revoked after the revision", () => {
  const entries = extended(log, 2, [revoke(1n)]);

  test("makes a later database's result partial", async () => {
    const { complete, warnings } = await workspace.salvageAt(7, purged(entries));
    expect([complete, warnings[0]]).toEqual([
      false,
      expect.stringContaining("Leases may be missing, have another TTL"),
    ]);
  });

  test("comes from an older snapshot", async () => {
    expect(stateOf(await workspace.salvageAt(7, purged(entries), snapshot(7)))).toEqual(AT_7);
  });
});

test("a damaged snapshot gives a partial result, and takes no later value from another input", async () => {
  const entries = extended(log, 2, [put("d", "<later>"), compact(10)]);
  const older = await workspace.directory({ commits: [logOf([put("z", "z".repeat(2000))])] });
  overwrite(join(older, "member/snap/db"), "z".repeat(1500), (bytes, at) => bytes.fill(0, at, at + 1500));
  const { complete, values } = await workspace.salvageAt(2, older, purged(entries));
  expect([complete, Object.keys(values)]).toEqual([false, ["z"]]);
});

describe("the report", () => {
  test("counts the later revisions, and does not call them missing", async () => {
    const [member, older] = [await workspace.directory(purged(compacted)), await workspace.directory(snapshot(7))];
    const { verdict, missing, warnings, rollback, next, text } = await workspace.salvageAt(7, member, older);
    expect(verdict).toBe(
      "Complete up to revision 7, but not verified: 3 keys. Left out 4 later revisions, up to 11, as requested.",
    );
    expect([missing, warnings, rollback]).toEqual([[], [], { laterRevisions: 4 }]);
    expect(next[0]).toEqual({
      text: expect.stringContaining("the world outside etcd does not roll back") as string,
      command: `quorum-lab backup extract ${member} PREFIX --revision 7 --older-snapshot ${older}`,
    });
    expect(next.at(-1)!.text).toContain(`with ${BUMP_FLAGS}.`);
    expect(text).not.toContain("diagnose");
  });

  test("asks for a larger bump if the cluster was restored with a bump since", async () => {
    const restored = logOf([put("x"), update("x", 1_000_000_005, "new")]);
    const { revision, next } = await workspace.salvageAt(1_000_000_005, snapshot(7), {
      segments: [restored],
      restored: true,
    });
    expect([revision, next.at(-1)!.text]).toEqual([1_000_000_005, expect.stringContaining(BUMP_FLAGS)]);
    const before = await workspace.salvageAt(4, snapshot(7), { segments: [restored], restored: true });
    expect(before.next.at(-1)!.text).toContain("--bump-revision=2000000000 ");
  });
});

describe("a revision that a restored member has compacted", () => {
  const restoredLog = logOf([put("a", "<first>"), put("a", "<second>"), put("x"), put("y")]);

  /** The snapshot has revision 4. */
  async function restoredMember(bump: number): Promise<string> {
    const entries = extended(restoredLog, 2, [compact(bump + 8), put("z")]);
    const restoredFrom = { entries: log.slice(0, 7), bump };
    return workspace.directory({ restoredFrom, commits: [entries], segments: [entries], restored: true });
  }

  test.each([0, 1_000_000_000])("comes from the snapshot that was restored with a bump of %i", async (bump) => {
    const { revision, values, verdict } = await workspace.salvageAt(bump + 5, await restoredMember(bump), snapshot(7));
    expect([revision, values]).toEqual([bump + 5, { a: "<first>", b: "<3>", c: "<4>" }]);
    expect(verdict).toMatch(/^Partial.*assumes that the cluster was restored from/);
  });

  test.each<[string, DirectoryPlan]>([
    ["an older snapshot", snapshot(6)],
    ["another cluster's snapshot", { commits: [logOf([put("a"), put("b", "other"), put("c", "other")])] }],
  ])("does not come from %s", async (_, other) => {
    await expect(workspace.salvageAt(1005, await restoredMember(1000), other)).rejects.toThrow("no input reaches");
  });
});

describe("it refuses", () => {
  test.each<[string, number, DirectoryPlan[], RegExp]>([
    [
      "a compacted revision without a snapshot",
      7,
      [purged(compacted)],
      /^no input reaches revision 7\. The inputs can give revisions 10 to 11\. The WAL begins at Raft entry 6, between revisions 1 and 8, so it needs a snapshot of this cluster from revision 7 or earlier that was taken after that entry\. quorum-lab backup extract with --at/,
    ],
    ["a snapshot that is older than the WAL", 7, [purged(compacted), snapshot(3)], /can give revisions 2, 10 to 11\./],
    ["a revision before the snapshot", 3, [purged(compacted), snapshot(8)], /can give revisions 4 to 11\./],
    [
      "a revision before the WAL",
      2,
      [{ commits: [log], segments: [log.slice(9)] }],
      /and older WAL files that reach back to that snapshot/,
    ],
    [
      "a later database with a later role",
      7,
      [purged(extended(log, 2, [addRole("late"), put("e")]))],
      /can give revision 10\. \S+ has the keys of that revision, but nothing shows its users, roles and leases then/,
    ],
    ["a later snapshot alone", 7, [snapshot(15)], /can give revision 9\..*and a data directory whose WAL reaches back/],
    ["a purged WAL alone", 7, [{ segments: [log.slice(5)] }], /can give no revision\..*at Raft entry 6\./],
    [
      "a revision after the end",
      10,
      [purged(log)],
      /^revision 10 is after the end of the inputs, which is revision 9\./,
    ],
    [
      "a revision that may not have been committed",
      3,
      [{ segments: [logOf([put("a"), put("b")], 3)], state: { commit: 5 } }],
      /after the end of the inputs, which is revision 2\./,
    ],
    [
      "revision 1",
      1,
      [{ segments: [log] }],
      /empty cluster before the first write\. The inputs can give revisions 2 to 9/,
    ],
    [
      "a WAL whose later entries show that it began beside other data",
      2,
      [{ segments: [logOf([put("a"), update("b", 900, Buffer.from("k8s\0object"))])] }],
      /the WAL expects revision 900 before it has written it/,
    ],
  ])("%s", async (_, revision, inputs, message) => {
    await expect(workspace.salvageAt(revision, ...inputs)).rejects.toThrow(message);
  });
});

test("a guess makes the result partial only if it comes before the revision", async () => {
  const read = pb.RequestOp.create({ requestRange: pb.RangeRequest.create({ key: Buffer.from("a"), revision: 99 }) });
  const refused = { txn: pb.TxnRequest.create({ success: [read, putOp(put("refused").put!)] }) };
  const files = { segments: [logOf([put("a"), refused, put("b"), put("c")])] };
  expect([(await workspace.salvageAt(2, files)).complete, (await workspace.salvageAt(3, files)).complete]).toEqual([
    true,
    false,
  ]);
});

test("it refuses a database whose last records are lost, because later writes would get their revisions", async () => {
  const entries = logOf(Array.from({ length: 40 }, (_, at) => put(`k${at}`, `<${at}>`.padEnd(900, "."))));
  const path = await workspace.directory({ commits: [entries.slice(0, 32)], segments: [entries.slice(32)] });
  overwrite(join(path, "member/snap/db"), "<29>", (bytes, at) =>
    bytes.fill(0, at - (at % 4096), at - (at % 4096) + 4096),
  );
  const newest = await workspace.salvage(path);
  expect([newest.complete, newest.revision < 41, newest.values["k39"]]).toEqual([false, true, expect.any(String)]);
  await expect(workspace.salvageAt(newest.revision, path)).rejects.toThrow("no input reaches revision");
});
