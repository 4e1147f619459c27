/** Permissions are checked again when an entry is applied, because they can change after it was proposed. */
import { beforeEach, describe, expect, it } from "vitest";
import { ManualClock } from "../../base/platform/testing/manual-clock.ts";
import { AuthStore } from "../auth/auth-store.ts";
import { NoTokens } from "../auth/tokens.ts";
import { Lessor } from "../lease/lessor.ts";
import { Cluster } from "../membership/cluster.ts";
import { openStore } from "../mvcc/store.ts";
import { MemoryBackend } from "../mvcc/testing/memory-backend.ts";
import { Permission, Permission_Type } from "../../base/proto/gen/authpb.ts";
import * as pb from "../../base/proto/gen/etcdserverpb.ts";
import { InternalRaftRequest, RequestHeader } from "../../base/proto/gen/internalpb.ts";
import { AlarmStore } from "./alarm-store.ts";
import { createApplier } from "./applier.ts";
import { Quota } from "./quota.ts";

/** as a member writes it to the Raft log */
const HASH = Buffer.from("$2a$04$tuN7LOx8MQ7KW4LHFCCbDuVR7ls1Jg5eOUj6vDviiyHeThGGw4tQK").toString("base64");
const bytes = (text: string): Buffer => Buffer.from(text);
const put = (key: string, rest: Partial<pb.PutRequest> = {}): pb.PutRequest =>
  pb.PutRequest.create({ key: bytes(key), value: bytes("v"), ...rest });
const op = (request: Partial<pb.RequestOp>): pb.RequestOp => pb.RequestOp.create(request);
const txn = (...success: pb.RequestOp[]): Partial<InternalRaftRequest> => ({ txn: pb.TxnRequest.create({ success }) });
const range = (key: string): pb.RangeRequest => pb.RangeRequest.create({ key: bytes(key) });
const remove = (key: string, prevKv = false): pb.DeleteRangeRequest =>
  pb.DeleteRangeRequest.create({ key: bytes(key), prevKv });

/** @returns the error that this user gets, or "" on success */
type Ask = (username: string, request: Partial<InternalRaftRequest>) => string;

let ask: Ask;
let auth: AuthStore;

beforeEach(async () => {
  const backend = new MemoryBackend();
  const clock = new ManualClock();
  const lessor = new Lessor({ backend, clock, minTtlSeconds: 2 });
  const store = await openStore({ backend, clock, leases: lessor });
  auth = new AuthStore({ backend, tokens: new NoTokens(), log: () => undefined });
  const cluster = new Cluster({ clusterId: 0xc1n, localId: 1n }, backend);
  const applier = createApplier({
    since37: false,
    store,
    lessor,
    cluster,
    alarms: new AlarmStore(backend),
    quota: new Quota(0),
    auth,
    backend: () => backend,
  });
  let index = 0;
  ask = (username, request) => {
    const header = RequestHeader.create({ username, authRevision: auth.revision });
    const entry = InternalRaftRequest.decode(
      InternalRaftRequest.encode(InternalRaftRequest.create({ ...request, header })),
    );
    return applier.apply(entry, ++index, 3, true)?.error?.message ?? "";
  };
  const user = (name: string): Partial<InternalRaftRequest> => ({
    authUserAdd: pb.AuthUserAddRequest.create({ name, hashedPassword: HASH }),
  });
  const permission = (key: string, permType: number): Partial<InternalRaftRequest> => ({
    authRoleGrantPermission: pb.AuthRoleGrantPermissionRequest.create({
      name: "work",
      perm: Permission.create({ permType, key: bytes(key) }),
    }),
  });
  for (const request of [
    user("root"),
    { authUserGrantRole: pb.AuthUserGrantRoleRequest.create({ user: "root", role: "root" }) },
    user("ann"),
    { authRoleAdd: pb.AuthRoleAddRequest.create({ name: "work" }) },
    permission("own", Permission_Type.READWRITE),
    permission("seen", Permission_Type.READ),
    permission("told", Permission_Type.WRITE),
    { authUserGrantRole: pb.AuthUserGrantRoleRequest.create({ user: "ann", role: "work" }) },
    { leaseGrant: pb.LeaseGrantRequest.create({ ID: 7n, TTL: 60 }) },
    { leaseGrant: pb.LeaseGrantRequest.create({ ID: 8n, TTL: 60 }) },
    { put: put("own", { lease: 7n }) },
    { put: put("others", { lease: 8n }) },
    { authEnable: pb.AuthEnableRequest.create() },
  ])
    expect(ask("", request)).toBe("");
});

const DENIED = "etcdserver: permission denied";

describe("keys", () => {
  it.each<[string, Partial<InternalRaftRequest>, boolean]>([
    ["a put", { put: put("own") }, true],
    ["a put outside the permitted range", { put: put("others") }, false],
    ["a put with read-only permission", { put: put("seen") }, false],
    ["a put with write-only permission", { put: put("told") }, true],
    ["a put with prev_kv and write-only permission", { put: put("told", { prevKv: true }) }, false],
    ["a put with a lease that has only permitted keys", { put: put("told", { lease: 7n }) }, true],
    ["a put with a lease that has other users' keys, which could be lost", { put: put("told", { lease: 8n }) }, false],
    ["a read", { range: range("seen") }, true],
    ["a read outside the permitted range", { range: range("others") }, false],
    ["a deletion", { deleteRange: remove("told") }, true],
    ["a deletion outside the permitted range", { deleteRange: remove("seen") }, false],
    ["a deletion with prev_kv", { deleteRange: remove("told", true) }, false],
    ["revoking a lease that has only permitted keys", { leaseRevoke: pb.LeaseRevokeRequest.create({ ID: 7n }) }, true],
    ["revoking a lease that has other users' keys", { leaseRevoke: pb.LeaseRevokeRequest.create({ ID: 8n }) }, false],
    [
      "a transaction of permitted operations",
      txn(
        op({ requestPut: put("own") }),
        op({ requestRange: range("seen") }),
        op({ requestDeleteRange: remove("told") }),
      ),
      true,
    ],
    ["a transaction with a forbidden put", txn(op({ requestPut: put("others") })), false],
    ["a transaction with a forbidden read", txn(op({ requestRange: range("others") })), false],
    ["a transaction with a forbidden deletion", txn(op({ requestDeleteRange: remove("others") })), false],
    [
      "a nested transaction with a forbidden operation",
      txn(op({ requestTxn: pb.TxnRequest.create({ failure: [op({ requestPut: put("others") })] }) })),
      false,
    ],
    [
      "a compare outside the permitted range",
      { txn: pb.TxnRequest.create({ compare: [pb.Compare.create({ key: bytes("others") })] }) },
      false,
    ],
  ])("%s", (_, request, allowed) => {
    expect(ask("ann", request)).toBe(allowed ? "" : DENIED);
    if (!allowed) expect(ask("root", request)).toBe("");
  });
});

describe("users and roles", () => {
  const requests: Partial<InternalRaftRequest> = {
    authStatus: pb.AuthStatusRequest.create(),
    authUserList: pb.AuthUserListRequest.create(),
    authRoleList: pb.AuthRoleListRequest.create(),
    authUserAdd: pb.AuthUserAddRequest.create({ name: "bob", hashedPassword: HASH }),
    authUserChangePassword: pb.AuthUserChangePasswordRequest.create({ name: "bob", hashedPassword: HASH }),
    authRoleAdd: pb.AuthRoleAddRequest.create({ name: "rest" }),
    authRoleGrantPermission: pb.AuthRoleGrantPermissionRequest.create({
      name: "rest",
      perm: Permission.create({ permType: Permission_Type.READ, key: bytes("a") }),
    }),
    authUserGrantRole: pb.AuthUserGrantRoleRequest.create({ user: "bob", role: "rest" }),
    authUserRevokeRole: pb.AuthUserRevokeRoleRequest.create({ name: "bob", role: "rest" }),
    authRoleRevokePermission: pb.AuthRoleRevokePermissionRequest.create({ role: "rest", key: bytes("a") }),
    authRoleDelete: pb.AuthRoleDeleteRequest.create({ role: "rest" }),
    authUserDelete: pb.AuthUserDeleteRequest.create({ name: "bob" }),
    authDisable: pb.AuthDisableRequest.create(),
  };

  it("each kind of change requires root", () => {
    const { revision } = auth;
    for (const [name, request] of Object.entries(requests))
      expect([name, ask("ann", { [name]: request })]).toEqual([name, DENIED]);
    expect([auth.revision, auth.userNames()]).toEqual([revision, ["ann", "root"]]);
    const after: Record<string, unknown> = {};
    for (const [name, request] of Object.entries(requests)) {
      expect([name, ask("root", { [name]: request })]).toEqual([name, ""]);
      const bob = auth.userNames().includes("bob");
      const rest = auth.roleNames().includes("rest");
      after[name] = [
        bob,
        rest,
        bob ? auth.rolesOf("bob").join() : "",
        rest ? auth.permissionsOf("rest").length : 0,
        auth.enabled,
      ];
    }
    expect(after).toEqual({
      authStatus: [false, false, "", 0, true],
      authUserList: [false, false, "", 0, true],
      authRoleList: [false, false, "", 0, true],
      authUserAdd: [true, false, "", 0, true],
      authUserChangePassword: [true, false, "", 0, true],
      authRoleAdd: [true, true, "", 0, true],
      authRoleGrantPermission: [true, true, "", 1, true],
      authUserGrantRole: [true, true, "rest", 1, true],
      authUserRevokeRole: [true, true, "", 1, true],
      authRoleRevokePermission: [true, true, "", 0, true],
      authRoleDelete: [true, false, "", 0, true],
      authUserDelete: [false, false, "", 0, true],
      authDisable: [false, false, "", 0, false],
    });
  });

  it("users can get only their own user and roles", () => {
    const [self, root] = ["ann", "root"].map((name) => ({ authUserGet: pb.AuthUserGetRequest.create({ name }) })) as [
      object,
      object,
    ];
    const [own, other] = ["work", "root"].map((role) => ({ authRoleGet: pb.AuthRoleGetRequest.create({ role }) })) as [
      object,
      object,
    ];
    expect([self, root, own, other].map((request) => ask("ann", request))).toEqual(["", DENIED, "", DENIED]);
  });
});
