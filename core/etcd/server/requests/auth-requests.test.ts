/** Tests the handlers of the Auth API. */
import { describe, expect, it } from "vitest";
import { ManualClock } from "../../../base/platform/testing/manual-clock.ts";
import { AuthRoleGrantPermissionRequest, AuthUserAddRequest } from "../../../base/proto/gen/etcdserverpb.ts";
import type { InternalRaftRequest } from "../../../base/proto/gen/internalpb.ts";
import type { RequestContext } from "../api.ts";
import { AuthRequests } from "./auth-requests.ts";
import type { MemberParts } from "../member-parts.ts";

const context = {} as RequestContext;

function youngMember() {
  const [clock, cluster] = [new ManualClock(), { version: undefined as string | undefined }];
  const proposed: Partial<InternalRaftRequest>[] = [];
  const parts = {
    clock,
    options: { version: "3.7.1", electionMs: 1000, heartbeatMs: 100 },
    state: { cluster: { version: () => cluster.version }, auth: { enabled: false, revision: 1 } },
    passwords: { hash: async () => Buffer.from("hash") },
    gate: { enabled: false, requireAdmin: async () => undefined },
    reads: { wait: async () => undefined },
    proposals: { propose: async (request: Partial<InternalRaftRequest>) => ({ response: proposed.push(request) }) },
  };
  return { clock, cluster, proposed, auth: new AuthRequests(parts as unknown as MemberParts) };
}

describe("before the cluster's version is decided", () => {
  it.each([
    ["3.4.0", "secret"],
    ["3.7.0", ""],
    [undefined, "secret"],
  ])("adding a user waits for it; with %s the log gets the password %j", async (version, password) => {
    const { clock, cluster, proposed, auth } = youngMember();
    const added = auth.userAdd(AuthUserAddRequest.create({ name: "root", password: "secret" }), context);
    await clock.advance(500);
    expect(proposed).toEqual([]);
    cluster.version = version;
    await clock.advance(10_000);
    await added;
    expect(proposed).toMatchObject([{ authUserAdd: { password, hashedPassword: btoa("hash") } }]);
  });

  it("nothing is proposed that would crash a 3.4 member", async () => {
    const { proposed, auth } = youngMember();
    expect(await auth.status({}, context)).toMatchObject({ enabled: false });
    await expect(
      auth.roleGrantPermission(AuthRoleGrantPermissionRequest.create({ name: "r" }), context),
    ).rejects.toThrow("permission not given");
    expect(proposed).toEqual([]);
  });
});
