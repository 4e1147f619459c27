/** An export from a moment at which a value is in no input: it was written before the oldest WAL file. */
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import * as pb from "../../../base/proto/gen/etcdserverpb.ts";
import type { ExtractSelection } from "../../../contract/backups/report.ts";
import { nameOf } from "../../findings/format.ts";
import {
  compact,
  logOf,
  put as putKey,
  remove,
  type Request,
  update,
  writeDirectory,
} from "../../salvage/testing/directories.ts";
import type { Backup } from "../backup.ts";
import { extractKeys } from "../key-script/index.ts";
import { TestBackups, type Write } from "../testing/backups.ts";
import { APP, ownedBy } from "../testing/exports.ts";
import { CLUSTER, put } from "../testing/writes.ts";
import { extractObjects } from "./index.ts";
import { extendHistory } from "../../history/index.ts";

const files = new TestBackups();
afterAll(() => files.close());
let backup: Backup;

const write = (expected: number, [key, value]: Write): Request => update(String(key), expected, value as string);
/** The last revision before the overwrites. */
const revision = 11;

beforeAll(async () => {
  const purged = [
    ...CLUSTER.map((one) => write(0, one)),
    write(0, put("ConfigMap", "app/old", { data: { v: "first" } })),
    write(0, put("Deployment", "app/web")),
    putKey("/routes/old", "first"),
    putKey("/routes/older", "first"),
  ];
  const kept = [
    write(0, put("ConfigMap", "app/owned", ownedBy("apps/v1", "Deployment", "web"))),
    putKey("/routes/new", "known"),
    write(9, put("ConfigMap", "app/owned", ownedBy("apps/v1", "Deployment", "web"))),
    write(5, put("ConfigMap", "app/old", { data: { v: "overwritten" } })),
    write(6, put("Deployment", "app/web", { spec: { replicas: 0 } })),
    update("/routes/old", 7, "overwritten"),
    update("/routes/older", 8, "overwritten"),
    compact(15),
  ];
  const log = logOf([...purged, ...kept]);
  const path = join(files.directory, "member");
  await writeDirectory(path, { commits: [log], segments: [log.slice(-kept.length)] });
  backup = await files.open(path, { withWal: true, extendHistory });
});

const extract = (selection: ExtractSelection, owned = false) =>
  extractObjects(backup, selection, { secrets: true, revision, owned });

it.each<ExtractSelection>([APP, { ...APP, labels: "any=label" }, { ...APP, targets: [{ type: "cm", name: "old" }] }])(
  "names the object, and exports no other version of it: %j",
  async (selection) => {
    const { yaml, leftOut, unreadable } = await extract(selection);
    expect(yaml).not.toContain("name: old");
    expect(leftOut.slice(0, unreadable).find(({ name }) => name === "old")?.reason).toMatch(/^unknown.* 5 to 11 /);
  },
);

it("says that it cannot know what such an object owns, or who owns it", async () => {
  const { objects, notes } = await extract({ ...APP, targets: [{ type: "deploy", name: "web" }] }, true);
  expect(objects.map(nameOf)).toEqual([]);
  expect(notes.join("\n")).toMatch(/is unknown: configmaps\/old[^]*cannot be read: deployments.apps\/web/);
});

it("reads the values of the history also after a search for compacted keys", async () => {
  // Either deletion can have made a revision, so the history begins after them.
  const before = [putKey("/gone"), remove("/gone"), remove("x"), remove("y")];
  const log = logOf([putKey("x"), ...before, putKey("/a", "1"), putKey("/a", "2"), compact(7)]);
  const path = join(files.directory, "compacted");
  await writeDirectory(path, { commits: [log], segments: [log.slice(-7)] });
  const opened = await files.open(path, { withWal: true, extendHistory, withCompacted: true });
  const { script } = await extractKeys(opened, { prefixes: ["/"] }, { secrets: true, revision: 6, deleted: true });
  expect(script.match(/^put .*/gm)).toEqual(['put -- "/a" "1"', 'put -- "/gone" "value of /gone"']);
});

it("says what a data directory can still do", async () => {
  await expect(extract({ namespace: "gone" })).rejects.toThrow(/begins at revision \d+\. .*backup history.*--deleted/);
});

it("names such keys, and puts no value for them into the script", async () => {
  const keys = (prefix: string) => extractKeys(backup, { prefixes: [prefix] }, { secrets: true, revision });
  const report = await keys("/routes/");
  expect(report).toMatchObject({ leftOut: [{ key: "/routes/old" }, { key: "/routes/older" }] });
  expect(report.script.match(/^put .*/gm)).toEqual(['put -- "/routes/new" "known"']);
  await expect(keys("/routes/old")).rejects.toThrow(/\/routes\/old is unknown.*Also unknown: \/routes\/older$/);
});

it("warns that a range deletion may have had keys that no input names", async () => {
  const deleteRange = pb.DeleteRangeRequest.create({ key: Buffer.from("/a/"), rangeEnd: Buffer.from("/a0") });
  const log = logOf([putKey("/a/old"), putKey("/a/new"), { deleteRange }, putKey("/b"), compact(5)]);
  const path = join(files.directory, "range");
  await writeDirectory(path, { commits: [log], segments: [log.slice(-4)] });
  const opened = await files.open(path, { withWal: true, extendHistory });
  const { keys, notes } = await extractKeys(opened, { prefixes: ["/a/"] }, { secrets: true });
  expect(keys).toMatchObject([{ key: "/a/new" }]);
  expect(notes.join("\n")).toContain("deleted as a range may be missing");
});
