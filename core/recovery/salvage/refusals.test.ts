import { afterAll, describe, expect, test } from "vitest";
import { Permission } from "../../base/proto/gen/authpb.ts";
import * as pb from "../../base/proto/gen/etcdserverpb.ts";
import { logOf, put, putOp, remove, type Request, update } from "./testing/directories.ts";
import { Workspace } from "./testing/workspace.ts";

const workspace = new Workspace();
afterAll(() => workspace.close());

const version = (minor: number): Request => ({ clusterVersionSet: { ver: `3.${minor}.0` } });

describe("a transaction that reads a future revision", () => {
  const read = pb.RequestOp.create({ requestRange: pb.RangeRequest.create({ key: Buffer.from("a"), revision: 99 }) });
  const write = putOp(put("refused").put!);
  const refused = { txn: pb.TxnRequest.create({ success: [read, write] }) };
  const later = [put("b"), remove("b"), put("c"), put("d"), put("e")];

  test("puts only its own keys and the last write in doubt, and the warning names it", async () => {
    const { doubtfulKeys, lostRevisions, text } = await workspace.salvage({
      segments: [logOf([put("a"), refused, ...later])],
    });
    expect(doubtfulKeys.map(({ key }) => key)).toEqual(["e", "refused"]);
    expect(lostRevisions).toEqual([{ from: 3, to: 7 }]);
    expect(text).toContain("the transaction in entry 4 reads a future revision, which before etcd 3.7 fails only on");
  });

  test.each<[string, Request[]]>([
    ["the cluster runs etcd 3.7", [version(7), refused, ...later]],
    [
      "its chosen branch writes nothing",
      [{ txn: pb.TxnRequest.create({ success: [read], failure: [write] }) }, ...later],
    ],
    ["a client has read a later key at the replay's revision", [refused, ...later, update("c", 4, "new")]],
  ])("is certain if %s", async (_, requests) => {
    expect(await workspace.salvage({ segments: [logOf(requests)] })).toMatchObject({ complete: true, warnings: [] });
  });

  test("is certain if the database has applied it, and has no revision for it", async () => {
    const log = logOf([put("a"), refused]);
    expect(await workspace.salvage({ commits: [log], segments: [log] })).toMatchObject({ complete: true, keys: 1 });
  });

  test.each<[string, Request[]]>([
    ["a revision that the replay lacks", [put("c"), update("c", 3, "new")]],
    ["a revision that the key's previous write may have had", [put("c", "1"), put("c", "2"), update("c", 3, "new")]],
  ])("stays a guess if a client expects %s", async (_, requests) => {
    expect((await workspace.salvage({ segments: [logOf([refused, ...requests])] })).complete).toBe(false);
  });
});

test("a transaction that expects a revision that the cluster never had is an ordinary conflict", async () => {
  const segments = [logOf([put("a", "old"), update("a", 900, "new"), put("b")])];
  expect(await workspace.salvage({ segments })).toMatchObject({ complete: true, values: { a: "old" } });
});

describe("a permission with an empty key", () => {
  const perm = Permission.create({ rangeEnd: Buffer.from([0]) });
  const grants = [{ authRoleAdd: { name: "all" } }, { authRoleGrantPermission: { name: "all", perm } }];

  test.each([
    { minor: 4, permissions: 1, complete: false },
    { minor: 5, permissions: 0, complete: false },
    { minor: 6, permissions: 0, complete: true },
  ])("is replayed as etcd 3.$minor most likely did", async ({ minor, permissions, complete }) => {
    const report = await workspace.salvage({ segments: [logOf([version(minor), ...grants])] });
    expect(report.auth.roles().get("all")!.keyPermission).toHaveLength(permissions);
    expect([report.complete, report.text.includes("(entry 5): it grants a permission")]).toEqual([complete, !complete]);
  });

  test.each([
    { applied: 4, permissions: 1 },
    { applied: 6, permissions: 0 },
  ])("is complete if a database shows the result: $permissions", async ({ applied, permissions }) => {
    const logWith = (minor: number): ReturnType<typeof logOf> =>
      logOf([version(minor), ...grants, version(4), put("a")]);
    const { complete, auth } = await workspace.salvage({ commits: [logWith(applied)], segments: [logWith(4)] });
    expect([complete, auth.roles().get("all")!.keyPermission.length]).toEqual([true, permissions]);
  });
});
