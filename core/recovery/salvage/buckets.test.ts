import { join } from "node:path";
import bcrypt from "bcryptjs";
import { afterAll, describe, expect, test } from "vitest";
import { Permission } from "../../base/proto/gen/authpb.ts";
import * as pb from "../../base/proto/gen/etcdserverpb.ts";
import { RequestHeader } from "../../base/proto/gen/internalpb.ts";
import type { Entry } from "../../base/proto/gen/raftpb.ts";
import { type DirectoryPlan, logOf, overwrite, put, type Request } from "./testing/directories.ts";
import { type Salvaged, Workspace } from "./testing/workspace.ts";

const workspace = new Workspace();
afterAll(() => workspace.close());

const hashOf = (salt: string): string => `$2a$04$${salt.padEnd(53, salt)}`;
const addUser = (name: string, hash = hashOf(name)): Request => ({
  authUserAdd: pb.AuthUserAddRequest.create({ name, hashedPassword: btoa(hash) }),
});
const grant = (ID: bigint, TTL = 3600): Request => ({ leaseGrant: { ID, TTL } });
const revoke = (ID: bigint): Request => ({ leaseRevoke: { ID } });
const perm = Permission.create({ key: Buffer.from("/permA"), rangeEnd: Buffer.from("/permB") });
const deleteUser = { authUserDelete: { name: "gone" } };
const revokeRole = { authUserRevokeRole: { name: "alice", role: "writer" } };
const changePassword = {
  authUserChangePassword: pb.AuthUserChangePasswordRequest.create({
    name: "alice",
    hashedPassword: btoa(hashOf("new")),
  }),
};
const [revokeLease, grantLease] = [revoke(2n), grant(3n)];
/** A filler gives the buckets pages of their own. */
const REQUESTS: Request[] = [
  put("first"),
  ...Array.from({ length: 20 }, (_, at) => addUser(`filler${at}`)),
  addUser("alice"),
  addUser("gone"),
  ...["reader", "writer"].flatMap((role) => [
    { authRoleAdd: { name: role } },
    { authUserGrantRole: { user: "alice", role } },
  ]),
  { authRoleGrantPermission: { name: "reader", perm } },
  grant(1n, 7777),
  grant(2n),
  deleteUser,
  revokeRole,
  changePassword,
  revokeLease,
  grantLease,
  ...["a", "b", "c"].map((key) => put(key)),
];
const log = logOf(REQUESTS);
const NOTHING: Request = { alarm: pb.AlarmRequest.create() };

/** As after a stale page, the database lacks the effect of one request. */
const lacking = (request: Request): Entry[][] => [logOf(REQUESTS.map((one) => (one === request ? NOTHING : one)))];

async function changed(
  plan: DirectoryPlan,
  text: string,
  change: (bytes: Buffer, at: number) => unknown,
): Promise<string> {
  const path = await workspace.directory({ commits: [log], ...plan });
  overwrite(join(path, "member/snap/db"), text, change);
  return path;
}

const flip = (bytes: Buffer, at: number): number => (bytes[at + 1]! ^= 1);
const zeroPage = (bytes: Buffer, at: number): Buffer => bytes.fill(0, at - (at % 4096), at - (at % 4096) + 4096);

const DAMAGE: [string, (plan: DirectoryPlan) => Promise<string>][] = [
  ["a deleted user is back", (plan) => workspace.directory({ ...plan, commits: lacking(deleteUser) })],
  ["a revoked role is back", (plan) => workspace.directory({ ...plan, commits: lacking(revokeRole) })],
  ["an old password is back", (plan) => workspace.directory({ ...plan, commits: lacking(changePassword) })],
  ["a revoked lease is back", (plan) => workspace.directory({ ...plan, commits: lacking(revokeLease) })],
  ["a lease is missing", (plan) => workspace.directory({ ...plan, commits: lacking(grantLease) })],
  ["a bit of a permission has changed", (plan) => changed(plan, "/permB", flip)],
  ["a bit of a hash has changed", (plan) => changed(plan, "$filler3", flip)],
  [
    "a bit of a TTL has changed",
    (plan) => changed(plan, "\x08\x01\x10", (bytes, at) => bytes[at + 3] === 0xe1 && flip(bytes, at + 3)),
  ],
  ["the name of a bucket has changed", (plan) => changed(plan, "authUsers", (bytes, at) => flip(bytes, at + 7))],
  ["the page of the users is lost", (plan) => changed(plan, "$filler3", zeroPage)],
];

function expectRepaired({ complete, auth, ttls }: Salvaged): void {
  const users = auth.users();
  expect({ complete, users: users.size, ttls }).toEqual({ complete: true, users: 21, ttls: { 1: 7777, 3: 3600 } });
  expect(users.get("alice")).toMatchObject({ roles: ["reader"], password: Buffer.from(hashOf("new")) });
  expect(users.get("filler3")!.password.toString()).toBe(hashOf("filler3"));
  expect(auth.roles().get("reader")!.keyPermission).toEqual([perm]);
}

describe.each(DAMAGE)("%s", (_, damaged) => {
  test("a WAL that begins with the cluster repairs it", async () => {
    const report = await workspace.salvage(await damaged({ segments: [log] }));
    expectRepaired(report);
    expect(report.text).not.toContain("not fully verified");
  });

  test("a purged WAL shows it, and another member repairs it", async () => {
    const path = await damaged({ segments: [log.slice(3)] });
    expect((await workspace.salvage(path)).text).toMatch(/^Partial[^]*(Users, roles|Leases may)/);
    expectRepaired(await workspace.salvage(path, { commits: [log.slice(0, -5)] }));
  });
});

describe("without a WAL", () => {
  const whole = { commits: [log] };

  test("one database is complete, and the report says what is not verified", async () => {
    const { complete, warnings } = await workspace.salvage(whole);
    expect([complete, ...warnings.map((text) => text.split(":")[0])]).toEqual([
      true,
      "The users and roles are not fully verified",
      "The leases are not fully verified",
    ]);
    expect((await workspace.salvage(whole, whole)).warnings).toEqual([]);
  });

  test.each([DAMAGE[5]!, DAMAGE[7]!])("two members outvote a third, and one cannot: %s", async (_, damaged) => {
    const path = await damaged({});
    expect((await workspace.salvage(path, whole)).complete).toBe(false);
    expectRepaired(await workspace.salvage(path, whole, whole));
  });

  test("members may have hashed a password with different salts", async () => {
    const withSalt = (salt: string): DirectoryPlan => ({ commits: [logOf([addUser("a", hashOf(salt)), put("a")])] });
    expect((await workspace.salvage(withSalt("x"), withSalt("y"))).text).toMatch(/^Complete[^]*not fully verified/);
  });
});

test("requests that failed are no sign of damage", async () => {
  const noSpace = (action: number): Request => ({ alarm: { alarm: pb.AlarmType.NOSPACE, memberID: 1n, action } });
  const { ACTIVATE, DEACTIVATE } = pb.AlarmRequest_AlarmAction;
  const all = logOf([
    addUser("root"),
    { authUserGrantRole: { user: "root", role: "late" } },
    { authRoleGrantPermission: { name: "late", perm } },
    { authRoleAdd: { name: "late" } },
    addUser("root", hashOf("again")),
    grant(1n),
    grant(1n, 60),
    noSpace(ACTIVATE),
    grant(2n),
    noSpace(DEACTIVATE),
    { authUserGrantRole: { user: "root", role: "root" } },
    { authEnable: {} },
    addUser("denied"),
    { authUserDelete: { name: "root" }, header: RequestHeader.create({ username: "root" }) },
  ]);
  for (const wal of [all, all.slice(1)]) {
    const { complete, text } = await workspace.salvage({ commits: [all], segments: [wal] });
    expect([complete, text.includes("Repaired")]).toEqual([true, false]);
  }
});

test("a changed bit that enables auth or raises its revision does not silently refuse the later writes", async () => {
  const admin = [addUser("root"), { authUserGrantRole: { user: "root", role: "root" } }, { authEnable: {} }];
  const header = RequestHeader.create({ username: "root", authRevision: 3 });
  const cases = [
    { text: "authEnabled", last: 0, requests: [{ authDisable: {}, header }, put("a"), put("b"), put("later")] },
    { text: "authRevision", last: 6, requests: ["a", "b", "later"].map((key) => ({ ...put(key), header })) },
  ];
  for (const { text, last, requests } of cases) {
    const all = logOf([...admin, ...requests]);
    const plan = { commits: [all.slice(0, -1)], segments: [all.slice(6)] };
    const report = await workspace.salvage(
      await changed(plan, text, (bytes, at) => flip(bytes, at + text.length - 1 + last)),
    );
    expect(report).toMatchObject({ complete: false, values: { later: "value of later" } });
  }
});

test("a password that etcd 3.4 logged is compared with its hash", async () => {
  const segments = [logOf([{ authUserAdd: pb.AuthUserAddRequest.create({ name: "a", password: "right" }) }, put("a")])];
  for (const password of ["right", "stale"]) {
    const stored = bcrypt.hashSync(password, 4);
    const { complete, auth } = await workspace.salvage({
      commits: [logOf([addUser("a", stored), put("a")])],
      segments,
    });
    const hash = auth.users().get("a")!.password.toString();
    expect([complete, hash === stored, bcrypt.compareSync("right", hash)]).toEqual([true, password === "right", true]);
  }
});
