import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { openDataDirectories } from "../data-directory/open.ts";
import type { Entry } from "../../base/proto/gen/raftpb.ts";
import { findCandidates } from "./candidates.ts";
import { ClusterLog } from "./log/cluster-log.ts";
import { readMember } from "./members.ts";
import { type Plan, plansOf } from "./plans.ts";
import { compact, type DirectoryPlan, extended, logOf, overwrite, put, remove } from "./testing/directories.ts";
import { Workspace } from "./testing/workspace.ts";

const workspace = new Workspace();
afterAll(() => workspace.close());

/** Entry N writes the value <N>, at revision N - 1. */
const log = logOf(Array.from({ length: 18 }, (_, at) => put(`k${at}`, `<${at + 3}>`)));
const entries = (first: number, last = 20): Entry[] => log.slice(first - 1, last);
const purged = [entries(8)];
const deletion = extended(log, 2, [remove("k0"), remove("nothing")]);
const compaction = extended(log, 2, [compact(15)]);

interface Row {
  readonly given: string;
  readonly files: DirectoryPlan;
  /** a value in the database that has a changed bit */
  readonly changed?: string;
  /** as "kind start-reach", in order; "!" marks a plan that leaves a flaw */
  readonly plans: readonly string[];
}

const ROWS: Row[] = [
  { given: "no database", files: { segments: [log] }, plans: ["empty 0-20"] },
  { given: "no database, and a purged WAL", files: { segments: purged }, plans: [] },
  { given: "no WAL", files: { commits: [log] }, plans: ["index 20-20", "none 20-20"] },
  {
    given: "a stale database",
    files: { commits: [entries(1, 12)], segments: [log] },
    plans: ["anchor 12-20", "index 12-20", "none 12-12", "empty 0-20"],
  },
  {
    given: "a WAL that begins just after the database",
    files: { commits: [entries(1, 7)], segments: purged },
    plans: ["index 7-20", "none 7-7"],
  },
  {
    given: "a gap between the database and the WAL",
    files: { commits: [entries(1, 5)], segments: purged },
    plans: ["index 5-5", "none 5-5"],
  },
  {
    given: "a WAL that ends before the database",
    files: { commits: [log], segments: [entries(8, 15)] },
    plans: ["index 20-20", "none 20-20"],
  },
  {
    given: "a database that ends with a deletion, and an entry that changes nothing",
    files: { commits: [deletion], segments: [deletion.slice(7)] },
    plans: ["anchor 20-22", "index 21-22", "none 22-22"],
  },
  {
    given: "a changed value that the WAL has",
    files: { commits: [log], segments: purged },
    changed: "<14>",
    plans: ["anchor 13-20", "anchor 20-20!", "index 20-20!", "none 20-20!"],
  },
  {
    given: "a changed value in compacted history",
    files: { commits: [compaction], segments: [compaction.slice(7)] },
    changed: "<14>",
    plans: ["anchor 20-21!", "index 20-21!", "none 21-21!"],
  },
  {
    given: "a database whose last entry has another term",
    files: { commits: [extended(entries(1, 11), 3, [put("other")])], segments: purged },
    plans: ["none 12-12!"],
  },
];

const textOf = ({ base, replay, start, reach, flaws }: Plan): string =>
  `${base === undefined ? "empty" : replay} ${start.index}-${reach}${flaws.length > 0 ? "!" : ""}`;

test.each(ROWS)("the plans for $given", async ({ files, changed, plans }) => {
  const path = await workspace.directory(files);
  if (changed !== undefined) overwrite(join(path, "member/snap/db"), changed, (bytes, at) => (bytes[at]! ^= 1));
  const directories = await openDataDirectories(path, {});
  const opened: { close(): void }[] = [directories];
  try {
    const members = [await readMember(directories.members[0]!, opened, {})];
    const clusterLog = new ClusterLog([members[0]!.wal], []);
    const candidates = (await findCandidates(members, clusterLog, {})).filter(({ meta }) => meta === "current");
    expect(plansOf({ members, log: clusterLog, candidates }).map(textOf)).toEqual(plans);
  } finally {
    for (const one of opened) one.close();
  }
});

test("a change of roles does not hide that the records end long before the database's index", async () => {
  const withRole = extended(log, 2, [{ authRoleAdd: { name: "reader" } }]);
  const segments = [withRole.slice(11)];
  expect(await workspace.salvage({ commits: [withRole], segments })).toMatchObject({ complete: true, keys: 18 });
  // As if the root page of the keys were stale.
  const stale = [...entries(1, 10), withRole.at(-1)!];
  expect(await workspace.salvage({ commits: [stale], segments })).toMatchObject({ complete: false, keys: 8 });
});
