/** In mixed clusters, users, roles and tokens that are created through one implementation are valid on the other. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { ClusterProcesses } from "./harness/cluster-processes.ts";
import { memberHashes } from "./harness/member-hashes.ts";
import type { MemberProcess } from "./harness/member-process.ts";
import { etcdctl } from "./harness/programs.ts";
import { describeWithEach } from "./harness/real-etcds.ts";

vi.setConfig({ testTimeout: 180_000 });

const base64 = (text: string): string => Buffer.from(text).toString("base64");

describeWithEach("auth in clusters with etcd", ["3.7.1"], ({ etcd: real, version }) => {
  let cluster: ClusterProcesses;
  beforeEach(async () => {
    cluster = await ClusterProcesses.create();
  });
  afterEach(() => cluster.end());

  const as = (user: string, ...args: readonly string[]): readonly string[] => ["--user", user, ...args];
  /** @returns its output, or the error if it failed */
  const ask = async (member: MemberProcess, ...args: readonly string[]): Promise<string> => {
    const { code, stdout, stderr } = await etcdctl([member.clientUrl], ...args);
    if (code === 0) return stdout.trim();
    return /Error: (.*)/.exec(stderr)?.[1] ?? stderr;
  };
  const hashes = async (): Promise<string[]> => [
    ...new Set(await memberHashes(cluster.members, { user: { name: "root", password: "rootpw" } })),
  ];

  it.each([
    ["ours and real ones", [false, real, real]],
    ["real and ours", [real, false, false]],
  ] as const)("%s: users are replicated to all members, and have the same permissions on each", async (_, kinds) => {
    await cluster.startNew(kinds, ["--bcrypt-cost=4"]);
    const [first, second, third] = cluster.members as [MemberProcess, MemberProcess, MemberProcess];
    expect(await ask(first, "user", "add", "root:rootpw")).toBe("User root created");
    expect(await ask(second, "auth", "enable")).toBe("Authentication Enabled");
    expect(await ask(third, ...as("root:rootpw", "user", "add", "alice:alicepw"))).toBe("User alice created");
    expect(await ask(first, ...as("root:rootpw", "user", "add", "bob:bobpw"))).toBe("User bob created");
    expect(await ask(second, ...as("root:rootpw", "role", "add", "r"))).toBe("Role r created");
    expect(await ask(third, ...as("root:rootpw", "role", "grant-permission", "r", "readwrite", "a", "c"))).toBe(
      "Role r updated",
    );
    for (const user of ["alice", "bob"])
      expect(await ask(first, ...as("root:rootpw", "user", "grant-role", user, "r"))).toContain("is granted");
    for (const member of cluster.members) {
      for (const user of ["alice:alicepw", "bob:bobpw"]) {
        expect(await ask(member, ...as(user, "put", "b", member.plan.name))).toBe("OK");
        expect(await ask(member, ...as(user, "get", "b", "--print-value-only"))).toBe(member.plan.name);
        expect(await ask(member, ...as(user, "put", "d", "x"))).toBe("etcdserver: permission denied");
        expect(await ask(member, ...as(user, "get", "a", "d"))).toBe("etcdserver: permission denied");
      }
      expect(await ask(member, ...as("alice:wrong", "get", "b"))).toContain(
        "authentication failed, invalid user ID or password",
      );
      expect(await ask(member, "get", "b")).toBe("etcdserver: user name is empty");
    }
    // a password that is changed through any member is valid on all
    for (const [at, member] of cluster.members.entries()) {
      await ask(member, ...as("root:rootpw", "user", "delete", "bob"));
      expect(await ask(member, ...as("root:rootpw", "user", "add", `bob:pw${at}`))).toBe("User bob created");
      for (const other of cluster.members)
        expect(await ask(other, ...as(`bob:pw${at}`, "user", "get", "bob"))).toContain("User: bob");
    }
    expect(await hashes()).toHaveLength(1);
    expect(await ask(second, ...as("root:rootpw", "auth", "disable"))).toBe("Authentication Disabled");
    for (const member of cluster.members)
      expect(await ask(member, "get", "b", "--print-value-only")).not.toContain("Error");
  });

  it("a token from one member is valid on the others", async () => {
    await cluster.startNew([false, real, false], ["--bcrypt-cost=4"]);
    const [first] = cluster.members as [MemberProcess];
    await ask(first, "user", "add", "root:rootpw");
    await ask(first, "auth", "enable");
    // 3.4 counts differently from later versions, and our member counts as they do until the cluster version is known
    if (version.startsWith("3.4")) await cluster.decided();
    for (const maker of cluster.members) {
      const { token } = await maker.call<{ token: string }>("auth/authenticate", { name: "root", password: "rootpw" });
      for (const [at, taker] of cluster.members.entries()) {
        const put = async (): Promise<string> => {
          const response = await fetch(`${taker.clientUrl}/v3/kv/put`, {
            method: "POST",
            headers: { authorization: token },
            body: JSON.stringify({ key: base64("k"), value: base64("v") }),
          });
          return `${maker.plan.name} to ${taker.plan.name}: ${response.status}`;
        };
        const wanted = `${maker.plan.name} to ${taker.plan.name}: 200`;
        // a token contains the index of the entry before the one that created it. Real members wait only for that
        // index, so they may not know the token yet
        if (at === 1) await expect.poll(put).toBe(wanted);
        else expect(await put()).toBe(wanted);
      }
    }
  });

  it.each([
    ["ours", 0],
    ["the real one", 1],
  ])("a lease on a user's keys expires while %s leads", async (_, at) => {
    await cluster.startNew([false, real, false], ["--bcrypt-cost=4"]);
    await cluster.lead(cluster.members[at]!);
    const [first] = cluster.members as [MemberProcess];
    await ask(first, "user", "add", "root:rootpw");
    await ask(first, "auth", "enable");
    const lease = /lease ([0-9a-f]+) granted/.exec(await ask(first, ...as("root:rootpw", "lease", "grant", "6")))![1]!;
    expect(await ask(first, ...as("root:rootpw", "put", "leased", "x", `--lease=${lease}`))).toBe("OK");
    await expect
      .poll(() => ask(first, ...as("root:rootpw", "get", "leased")), { timeout: 90_000, interval: 300 })
      .toBe("");
    expect(await hashes()).toHaveLength(1);
  });
});
