/** Which state and which objects of a Helm release are exported. */
import { gzipSync } from "node:zlib";
import { afterAll, expect, it } from "vitest";
import { TestBackups, type Write } from "../testing/backups.ts";
import { APP, extractor, TERMINATING } from "../testing/exports.ts";
import { put, remove } from "../testing/writes.ts";

const files = new TestBackups();
afterAll(() => files.close());
const extract = extractor(files);

const WEB = { namespace: "", helmRelease: "web" };
const path = (version: number): string => `app/sh.helm.release.v1.web.v${version}`;
const rendered = (name: string): string => `---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}}\n`;
const packed = (manifest: string): string => gzipSync(JSON.stringify({ manifest })).toString("base64");
const record = (version: number, status: string, manifest = rendered("a")): Write =>
  put("Secret", path(version), { metadata: { labels: { status } }, data: { release: btoa(packed(manifest)) } });
const exported = async (writes: readonly Write[], revision?: number): Promise<string> => {
  const { objects, object } = await extract(writes, WEB, { revision });
  return objects
    .map(({ name }) => `${name.split(".").at(-1)} ${object(name).metadata.labels?.["status"] ?? ""}`.trim())
    .join(", ");
};

const installed = [
  put("ConfigMap", "app/a"),
  put("ConfigMap", "app/other"),
  record(8, "superseded"),
  record(9, "superseded"),
  remove("Secret", path(8)),
  record(10, "deployed"),
];
const uninstalling = [record(10, "uninstalling"), remove("ConfigMap", "app/a")];
const purge = [remove("Secret", path(9)), remove("Secret", path(10))];

it.each([
  ["is installed", []],
  ["is being uninstalled", uninstalling],
  ["was uninstalled", [...uninstalling, ...purge]],
  ["was uninstalled with --keep-history", [...uninstalling, record(10, "uninstalled")]],
  ["was deleted with kubectl", [remove("ConfigMap", "app/a"), ...purge.toReversed()]],
])("exports the deployed state of a release that %s", async (_, writes) => {
  expect(await exported([...installed, ...writes])).toBe("v10 deployed, v9 superseded, a");
});

it("exports the newer of two installations, and names the revision of the earlier", async () => {
  const writes = [...installed, ...uninstalling, ...purge, record(1, "deployed", rendered("other"))];
  expect(await exported(writes)).toBe("v1 deployed, other");
  const [, revision] = /--revision (\d+) exports/.exec((await extract(writes, WEB)).text)!;
  expect(await exported(writes, Number(revision))).toBe("v10 deployed, v9 superseded, a");
});

it("exports the objects of both versions during an upgrade, and says what is wrong", async () => {
  const { names, text } = await extract(
    [...installed, record(11, "pending-upgrade", rendered("other") + rendered("new"))],
    WEB,
  );
  expect(names.slice(-2)).toEqual(["configmaps/a", "configmaps/other"]);
  expect(text).toContain("not in the backup or its history: ConfigMap/new.");
  expect(text).toContain("does not upgrade them: web (pending-upgrade)");
});

it("reads ConfigMap records, lists and other namespaces, and adds the deleted namespace and its claims", async () => {
  const manifest = `# empty
---
kind: List
kind: List
items:
- {apiVersion: v1, kind: Service, metadata: {name: far, namespace: default}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {volumeClaimTemplates: [{metadata: {name: data}}]}}`;
  const writes = [
    put("ConfigMap", path(1), { data: { release: packed(manifest) } }),
    put("Service", "default/far"),
    put("StatefulSet", "app/db"),
    put("PersistentVolumeClaim", "app/data-db-0"),
    put("PersistentVolumeClaim", "app/data-db-other-0"),
    put("Namespace", "app", TERMINATING),
    remove("PersistentVolumeClaim", "app/data-db-0"),
  ];
  expect(await exported(writes)).toBe("app, v1, data-db-0, far, db");
});

it.each([
  ["is being uninstalled", uninstalling, 2],
  ["was uninstalled", [...uninstalling, ...purge], 1],
  ["was uninstalled with --keep-history", [...uninstalling, record(10, "uninstalled")], 2],
])("suggests revisions that work for a namespace whose release %s", async (_, later, count) => {
  const writes = [put("ConfigMap", "app/a"), record(9, "superseded"), record(10, "deployed"), ...later];
  const suggestions = [...(await extract(writes)).text.matchAll(/--revision (\d+)/g)];
  expect(suggestions).toHaveLength(count);
  for (const [, revision] of suggestions) {
    const { names, object } = await extract(writes, APP, { revision: Number(revision) });
    expect(names).toContain("configmaps/a");
    expect(object("sh.helm.release.v1.web.v10").metadata.labels).toEqual({ status: "deployed" });
  }
});

it("says when a release is not in the export of its namespace", async () => {
  expect((await extract(installed, APP, { secrets: false })).text).toContain("Helm will not know these releases");
  expect((await extract([...installed, ...uninstalling, ...purge])).text).toContain("use --helm-release: web");
  expect((await extract(installed)).text).not.toContain("Helm");
});

it.each([
  ["(app, default): name one with -n", () => put("Secret", "default/sh.helm.release.v1.web.v1")],
  ["v11 is not a valid release", () => put("Secret", path(11), { data: { release: "AAAA" } })],
  ["of at most 32 MiB", () => record(11, "deployed", " ".repeat(33 * 2 ** 20))],
])("refuses: %s", async (message, write) => {
  await expect(extract([...installed, write()], WEB)).rejects.toThrow(message);
});
