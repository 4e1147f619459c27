/** What counts as a change between two small snapshots, and how it is shown. */
import { afterAll, expect, it } from "vitest";
import { encodeStored } from "../../../kubernetes/schema/index.ts";
import { TestBackups, type Write } from "../testing/backups.ts";
import { CLUSTER, keyOf, put, remove } from "../testing/writes.ts";
import { diffBackups, diffObject, type DiffOptions } from "./index.ts";
import { unifiedDiff } from "./unified.ts";

const files = new TestBackups();
afterAll(() => files.close());

async function compare(before: readonly Write[], after: readonly Write[], options?: DiffOptions) {
  const old = await files.open(files.snapshot([...CLUSTER, ...before]));
  const next = await files.open(files.snapshot([...CLUSTER, ...after]));
  const report = await diffBackups(old, next, options);
  return { ...report, diffs: report.changes.map(({ key }) => diffObject(old, next, key)) };
}

it("finds a change at an equal revision, and suspects a restore", async () => {
  const { changes, diffs, notes } = await compare([["k", "one"]], [["k", "two"]]);
  expect(changes).toEqual([{ key: "k", resource: "", namespace: "", name: "k", change: "changed" }]);
  expect(diffs).toEqual(["@@ -1,1 +1,1 @@\n-one\n+two\n"]);
  expect(notes).toEqual([expect.stringContaining("different values at the same revision")]);
});

it("ignores rewrites, another encoding, managedFields, and keys that came and went", async () => {
  const metadata = { name: "b", namespace: "app", uid: "uid-b" };
  const before = [put("ConfigMap", "app/a"), put("ConfigMap", "app/b"), put("ConfigMap", "app/c")];
  const report = await compare(before, [
    ...before,
    put("ConfigMap", "app/a"),
    [keyOf("ConfigMap", "app/b"), encodeStored({ apiVersion: "v1", kind: "ConfigMap", metadata })],
    put("ConfigMap", "app/c", { metadata: { managedFields: [{ manager: "other" }] } }),
    put("ConfigMap", "app/d"),
    remove("ConfigMap", "app/d"),
  ]);
  expect(report).toMatchObject({ changes: [], notCompared: [], unchanged: 6, notes: [] });
});

it("only counts leases and the API server's own keys", async () => {
  const after = [put("Lease", "app/l"), ["/registry/masterleases/192.0.2.1", "x"], ["compact_rev_key", "9"]] as const;
  const { changes, summarized } = await compare([["compact_rev_key", "1"]], after);
  expect(changes).toEqual([]);
  expect(summarized).toEqual([
    { resource: "compact_rev_key", added: 0, removed: 0, changed: 1 },
    { resource: "leases.coordination.k8s.io", added: 1, removed: 0, changed: 0 },
    { resource: "masterleases", added: 1, removed: 0, changed: 0 },
  ]);
});

it("shows which keys of a Secret changed, and no value", async () => {
  const secret = (data: object): Write =>
    put("Secret", "app/s", { data, metadata: { annotations: { copy: JSON.stringify(data) } } });
  const { diffs } = await compare(
    [secret({ same: "SECRET00", "tls.key": "SECRET01", gone: "SECRET02" })],
    [secret({ same: "SECRET00", "tls.key": "SECRET03" }), put("Secret", "app/t", { data: "SECRET04" })],
  );
  expect(diffs.join("")).not.toContain("SECRET0");
  expect(diffs[0]).toContain("-  gone: '***'\n   same: '***'\n-  tls.key: '*** (before)'\n+  tls.key: '*** (after)'\n");
});

it("shows neither binary values nor the bootstrap data of K3s", async () => {
  const { diffs } = await compare(
    [["/bootstrap/abc", "salt:one"]],
    [
      ["/bootstrap/abc", "salt:two"],
      ["b", Buffer.from([0, 1])],
    ],
  );
  expect(diffs).toEqual([
    "# The value is confidential, and is not shown (8 B, then 8 B).\n",
    "# The value is binary (2 B).\n",
  ]);
});

it("reports an undecodable object as changed, and says why it has no diff", async () => {
  const { changed, diffs } = await compare([put("Pod", "app/p")], [[keyOf("Pod", "app/p"), "{broken"]]);
  expect([changed, diffs[0]]).toEqual([1, expect.stringMatching(/^# The new value is not decodable/)]);
});

it("compares one namespace with its Namespace object, and refuses a name that neither has", async () => {
  const after = [remove("Namespace", "app"), put("Pod", "app/p"), put("Pod", "default/p")];
  const { changes } = await compare([], after, { namespace: "app" });
  expect(changes.map(({ change, key }) => `${change} ${key}`)).toEqual([
    "removed /registry/namespaces/app",
    "added /registry/pods/app/p",
  ]);
  await expect(compare([], after, { namespace: "typo" })).rejects.toThrow('neither backup has the namespace "typo"');
});

it("notes swapped files and different clusters", async () => {
  expect((await compare([["k", "v"]], [])).notes).toEqual([expect.stringContaining("should be swapped")]);
  const other = put("Namespace", "kube-system", { metadata: { uid: "other" } });
  expect((await compare([], [other])).notes).toEqual([expect.stringContaining("different clusters")]);
});

it("replaces the whole text if the shortest diff takes too long to find", () => {
  const text = (word: string): string => Array.from({ length: 1500 }, (_, n) => `${word} ${n}\n`).join("");
  const diff = unifiedDiff(`same\n${text("old")}`, `same\n${text("new")}`);
  expect(diff).toMatch(/^@@ -1,1501 \+1,1501 @@\n-same\n-old 0\n/);
  expect(unifiedDiff("", "a\n")).toBe("@@ -0,0 +1,1 @@\n+a\n");
});
