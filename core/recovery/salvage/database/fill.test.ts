import { afterAll, expect, onTestFinished, test } from "vitest";
import { PageFile } from "../../etcd-files/database/page-file.ts";
import { TestBackups } from "../../backup/testing/backups.ts";
import { type AuditedTree, withStaleGaps } from "./audit.ts";
import { withLoosePages } from "./fill.ts";
import { readLoosePages } from "./loose-pages.ts";
import { readTree } from "./tree.ts";

const backups = new TestBackups();
afterAll(() => backups.close());

/** It has the revisions 2 to 41, in several leaves. */
async function fileOf(prefix: string): Promise<PageFile> {
  const writes = Array.from({ length: 40 }, (_, at) => [`${prefix}${at}`, "{}".padEnd(800)] as const);
  const file = new PageFile(await backups.snapshot(writes));
  onTestFinished(() => file.close());
  return file;
}

test("only for Kubernetes is the last transaction of a loose leaf taken to be complete", async () => {
  expect((await readLoosePages(await fileOf("/registry/a/"), {})).covered).toEqual([{ from: 2, to: 41 }]);
  const { covered, slices } = await readLoosePages(await fileOf("/app/"), {});
  expect(covered).toEqual(slices.map(({ from, to }) => ({ from, to: to - 1 })));
});

test.each([
  ["trusted after a compaction", 35, false],
  ["in doubt during a compaction, which may have removed their deletions", 0, true],
])("beside loose pages, a tree's own records are %s", async (_, finished, loose) => {
  const file = await fileOf("/app/");
  const tree = {
    ...(await readTree(file, file.meta!.root, {}))!,
    compacted: 35,
    finished,
    lost: [{ from: 25, to: 30 }],
  };
  expect(withLoosePages(tree, await readLoosePages(file, {})).slices[0]).toMatchObject({ from: 2, loose });
});

test("loose pages close no gap if they were compacted beyond the tree's revision", async () => {
  const file = await fileOf("/registry/a/");
  const tree = { ...(await readTree(file, file.meta!.root, {}))!, lost: [{ from: 25, to: 30 }] };
  const pages = await readLoosePages(file, {});
  expect(withLoosePages(tree, { ...pages, compacted: 41 }).lost).toEqual([]);
  expect(withLoosePages(tree, { ...pages, compacted: 42 }).lost).toEqual(tree.lost);
});

test("the gaps between compacted leaves, and the last revision, are lost only if a page is stale", async () => {
  const file = await fileOf("/app/");
  const whole = (await readTree(file, file.meta!.root, {})) as AuditedTree;
  const tree = { ...whole, compacted: 30, slices: whole.slices.slice(1) };
  expect(withStaleGaps(tree).lost).toEqual([]);
  expect(withStaleGaps({ ...tree, hasStalePages: true }).lost).toEqual([
    { from: 2, to: whole.slices[0]!.to },
    { from: 41, to: 41 },
  ]);
});
