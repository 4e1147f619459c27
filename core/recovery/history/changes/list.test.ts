import { afterAll, describe, expect, test } from "vitest";
import type { HistoryEntry } from "../../../contract/backups/history.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { TestBackups, type Write } from "../../backup/testing/backups.ts";
import { CLUSTER, type Kind, put, remove } from "../../backup/testing/writes.ts";
import { diffChange, type HistoryFilter, listHistory } from "./list.ts";
import { revisionAt } from "../times/moment.ts";

const backups = new TestBackups();
afterAll(() => backups.close());

const START = Date.UTC(2026, 2, 1, 14);
const iso = (seconds: number): string => new Date(START + seconds * 1000).toISOString();
const renewals = (from: number, to: number): Write[] =>
  Array.from({ length: (to - from) / 2 + 1 }, (_, at) =>
    put("Lease", "kube-system/scheduler", { spec: { holderIdentity: "cp1_x", renewTime: iso(from + 2 * at) } }),
  );
const by = (manager: string, seconds: number, subresource?: string): object => ({
  manager,
  operation: "Update",
  time: iso(seconds),
  subresource,
});
const withMetadata = (kind: Kind, path: string, metadata: object, fields: Partial<KubeObject> = {}): Write =>
  put(kind, path, { ...fields, metadata: metadata as KubeObject["metadata"] });
const ownedBy = (name: string): object => ({ ownerReferences: [{ uid: `uid-${name}` }] });

async function list(writes: readonly Write[], filter: HistoryFilter = {}): Promise<string[]> {
  const backup = await backups.open(backups.snapshot([...CLUSTER, ...writes]));
  const line = ({ change, name, manager }: Omit<HistoryEntry, "cascade">): string =>
    `${change} ${name} ${manager}`.trim();
  const { entries } = await listHistory(backup, { after: 4, ...filter });
  return entries.map((entry) => [entry, ...entry.cascade].map(line).join(" > "));
}

describe("a history", () => {
  test("names the manager that wrote each change, and none if the object does not show it", async () => {
    const writes = [
      [by("helm", 0)],
      [by("helm", 0), by("kubectl-edit", 9)],
      [by("helm", 0), by("kubectl-edit", 9)],
    ].map((managedFields, at) => withMetadata("ConfigMap", "app/a", { managedFields }, { data: { at } }));
    expect(await list([...writes, remove("ConfigMap", "app/a")])).toEqual([
      "created a helm",
      "changed a kubectl-edit",
      "changed a",
      "deleted a",
    ]);
  });

  test("counts leases and status updates, and lists them on request", async () => {
    const writes = [0, 1].map((ready) => put("Deployment", "app/web", { spec: {}, status: { ready } }));
    const backup = await backups.open(backups.snapshot([...CLUSTER, ...writes, ...renewals(0, 4)]));
    const { entries, counted } = await listHistory(backup, { after: 4 });
    expect([entries.length, counted]).toEqual([1, { leases: 3, events: 0, statusUpdates: 1 }]);
    expect((await listHistory(backup, { after: 4, routine: true })).entries).toHaveLength(5);
    expect((await listHistory(backup, { targets: [{ type: "leases", name: undefined }] })).entries).toHaveLength(3);
  });

  test("has one entry for a namespace's deletion, without what was deleted before or elsewhere", async () => {
    const created = ["app/early", "app/a", "default/b"].map((path) => put("ConfigMap", path));
    const deleted = [
      remove("ConfigMap", "app/early"),
      withMetadata("Namespace", "app", { deletionTimestamp: iso(0) }),
      remove("ConfigMap", "default/b"),
      remove("ConfigMap", "app/a"),
      remove("Namespace", "app"),
    ];
    expect(await list([...created, ...deleted], { after: 7 })).toEqual([
      "deleted early",
      "deleting app > deleted a > deleted app",
      "deleted b",
    ]);
  });

  test("has one entry for a rollout, without a person's change to a Pod, or a change long afterward", async () => {
    const writes = [
      ...renewals(0, 4),
      put("Deployment", "app/web"),
      withMetadata("ReplicaSet", "app/web-1", ownedBy("web")),
      withMetadata("Pod", "app/p", ownedBy("web-1")),
      withMetadata("Pod", "app/p", {
        ...ownedBy("web-1"),
        labels: { a: "b" },
        managedFields: [by("kubectl-label", 5)],
      }),
      ...renewals(6, 10),
      ...renewals(900, 904),
      withMetadata("Pod", "app/q", ownedBy("web-1")),
      ...renewals(906, 910),
    ];
    expect(await list(writes)).toEqual([
      "created web > created web-1 > created p",
      "changed p kubectl-label",
      "created q",
    ]);
  });

  test("does not hide the deletion of a Pod, or its replacement, in the earlier creation of its Deployment", async () => {
    const created = [put("Deployment", "app/web"), withMetadata("ReplicaSet", "app/web-1", ownedBy("web"))];
    const pod = (name: string): Write => withMetadata("Pod", `app/${name}`, ownedBy("web-1"));
    const writes = [...renewals(0, 4), ...created, pod("p"), ...renewals(6, 40), remove("Pod", "app/p"), pod("q")];
    expect(await list(writes)).toEqual(["created web > created web-1 > created p", "deleted p", "created q"]);
  });

  test("refuses a namespace that it does not have, instead of listing no change", async () => {
    await expect(list([], { namespace: "ap" })).rejects.toThrow('has no namespace "ap"');
  });

  test("filters by namespace, type, name, and the labels before or after a change", async () => {
    const writes = [
      withMetadata("ConfigMap", "app/a", { labels: { tier: "web" } }),
      put("ConfigMap", "app/a"),
      put("ConfigMap", "app/a", { data: { x: "y" } }),
      put("Secret", "default/a"),
    ];
    expect(await list(writes, { labels: "tier=web" })).toEqual(["created a", "changed a"]);
    expect(await list(writes, { namespace: "default" })).toEqual(["created a"]);
    expect(await list(writes, { targets: [{ type: "cm", name: "a" }], until: 6 })).toHaveLength(2);
    await expect(list(writes, { fields: "metadata.name=a" })).rejects.toThrow("needs a TYPE");
  });

  test("shows no value of a Secret", async () => {
    const writes = ["b2xk", "bmV3"].map((password) => put("Secret", "app/s", { data: { password } }));
    const backup = await backups.open(backups.snapshot([...CLUSTER, ...writes]));
    const shown = diffChange(backup, writes[0]![0] as string, 6) + JSON.stringify(await listHistory(backup, {}));
    expect(shown).toContain("*** (after)");
    expect(shown).not.toMatch(/b2xk|bmV3/);
  });

  test("works on keys and revisions without Kubernetes", async () => {
    const backup = await backups.open(
      backups.snapshot([
        ["/a", "1"],
        ["/b", "1"],
        ["/a", "2"],
        ["/a", null],
      ]),
    );
    const { entries, reach } = await listHistory(backup, { keyPrefixes: ["/a"] });
    expect(entries.map(({ revision, change, time }) => [revision, change, time])).toEqual([
      [2, "created", null],
      [4, "changed", null],
      [5, "deleted", null],
    ]);
    expect(reach.notes.at(-1)).toContain("It has no times");
    await expect(revisionAt(backup, "14:05")).rejects.toThrow("Use a revision from 1 to 5");
  });
});

describe("a time", () => {
  const open = () =>
    backups.open(backups.snapshot([...CLUSTER, ...renewals(0, 20), put("ConfigMap", "app/bad"), ...renewals(22, 40)]));

  test("gives the state before a change that is shown at that time, and says that a write is left out", async () => {
    const backup = await open();
    const [{ revision, time }] = (await listHistory(backup, { after: 4 })).entries as [HistoryEntry];
    const found = await revisionAt(backup, time!.estimate);
    expect(found.revision).toBeLessThan(revision);
    expect(found.notes[1]).toContain("This leaves out 1 write");
    expect((await revisionAt(backup, iso(25))).revision).toBeGreaterThanOrEqual(revision);
  });

  test("is refused outside the history", async () => {
    const backup = await open();
    await expect(revisionAt(backup, iso(-60))).rejects.toThrow(/not certainly in the history.*data directory/);
    await expect(revisionAt(backup, iso(3600))).rejects.toThrow("is after the history");
  });
});
