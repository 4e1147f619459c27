/** Puts the backups of a directory in order, separates the clusters, and picks the backup to restore. */
import type { BackupTime } from "../../../contract/backups/series.ts";
import type { FileTime } from "../check/file-time.ts";
import { hasDataOf, isSameCluster } from "./baseline.ts";
import { lossBetween } from "./collapse.ts";
import type { Contents, Facts } from "./facts.ts";
import type { Job } from "./job.ts";

export interface Item extends Facts {
  readonly name: string;
  readonly path: string;
  readonly bytes: number;
  readonly modifiedMs: number;
  /** when the file was written, which is later than `taken` if its data is stale */
  readonly written: FileTime;
  readonly taken: BackupTime;
  /** when an earlier run read it; undefined if this run did */
  readonly rememberedMs: number | undefined;
}

export type Restorable = Item & { readonly contents: Contents };

/** Every list has the oldest first. */
export interface Series {
  readonly items: readonly Item[];
  /** the backups that restore, by cluster; the cluster of earlier runs comes first, or else the cluster with the most */
  readonly clusters: readonly (readonly Restorable[])[];
  /** those of the directory's cluster; empty if it is not clear which cluster that is */
  readonly own: readonly Restorable[];
  readonly foreign: ReadonlySet<Item>;
  /** the backups of that cluster that have lost its data, and how. They are not in `own`, unless the rule is ignored. */
  readonly lost: ReadonlyMap<Item, string>;
  /** whether that cluster's newest backup is lost, and an earlier backup is named instead */
  readonly isCollapsed: boolean;
}

/** Modification times that follow each other this closely come from copying, or from the members of one cluster. */
const COPY_PAUSE_MS = 2 * 60_000;
/** With a narrower lead, two clusters that share a directory would take turns at being its cluster. */
const MAJORITY_FACTOR = 2;

const restores = (item: Item): item is Restorable => item.contents !== undefined;
export const hasData = ({ contents }: Item): boolean => (contents?.objects ?? 0) > 0;
const byRevision = (a: Item, b: Item): number => (a.contents?.revision ?? 0) - (b.contents?.revision ?? 0);

export function seriesOf(unordered: readonly Item[], job: Job): Series {
  const items = inOrder(unordered);
  const restorable = items.filter(restores);
  const sinceAcceptance = restorable.filter(({ taken }) => taken.ms >= (job.acceptBeforeMs ?? -Infinity));
  const compared = sinceAcceptance.length > 0 ? sinceAcceptance : restorable.slice(-1);
  // Empty backups, however many, do not outvote those with data.
  const votes = (cluster: readonly Restorable[]): number => cluster.filter(hasData).length;
  const { baseline } = job;
  const isKnown = (cluster: readonly Restorable[]): boolean =>
    baseline !== undefined && cluster.some(({ contents }) => isSameCluster(baseline, contents));
  const clusters = byCluster(compared)
    .map(withRepeatsInPlace)
    .sort((a, b) => Number(isKnown(b)) - Number(isKnown(a)) || votes(b) - votes(a));
  const [largest = [], second] = clusters;
  // A cluster that came later does not take the directory over, however many backups it writes.
  const wasFirst = largest.find(hasData) === compared.find(hasData) && votes(largest) > 0;
  const isClear =
    second === undefined || isKnown(largest) || (wasFirst && votes(largest) >= MAJORITY_FACTOR * votes(second));
  const cluster = isClear ? largest : [];
  const lost = lostAmong(cluster, job);
  const own = job.ignored.includes("collapse") ? cluster : cluster.filter((item) => !lost.has(item));
  const foreign = new Set(isClear ? clusters.slice(1).flat() : []);
  return { items, clusters, own, foreign, lost, isCollapsed: own.at(-1) !== cluster.at(-1) };
}

/** An old backup that was copied again belongs beside its original, and not after the newer backups. */
function withRepeatsInPlace(cluster: readonly Restorable[]): Restorable[] {
  const states = new Map<string, Restorable[]>();
  for (const item of cluster) {
    const { revision, objects, sample } = item.contents;
    // The timestamps in the data have put a backup of Kubernetes in its place.
    const state = item.taken.source === "data" ? item.name : `${revision} ${objects} ${sample.join()}`;
    if (states.get(state)?.push(item) === undefined) states.set(state, [item]);
  }
  return [...states.values()].flat();
}

/** Compares each backup with the last backup that had the cluster's data. */
function lostAmong(cluster: readonly Restorable[], job: Job): Map<Item, string> {
  const lost = new Map<Item, string>();
  let good = cluster[0];
  for (const [at, item] of cluster.entries()) {
    const loss = at === 0 ? "" : lossBetween(good!.contents, item.contents, cluster[at - 1] !== good);
    if (loss === "") good = item;
    else lost.set(item, loss);
  }
  // Retention has left a wiped cluster's backups as the oldest, and the data has been restored since.
  const { baseline } = job;
  const newest = cluster.at(-1);
  if (newest === undefined || !lost.has(newest) || baseline === undefined || !hasDataOf(baseline, newest.contents))
    return lost;
  const first = cluster.indexOf(good!) + 1;
  const before = cluster.slice(0, first).map((item) => [item, "lacks the data that earlier runs found"] as const);
  return new Map([...before, ...lostAmong(cluster.slice(first), job)]);
}

function inOrder(items: readonly Item[]): Item[] {
  const sorted = items.toSorted(
    (a, b) => a.taken.ms - b.taken.ms || byRevision(a, b) || a.written.ms - b.written.ms || (a.name < b.name ? -1 : 1),
  );
  const runs: Item[][] = [];
  for (const item of sorted) {
    const last = runs.at(-1)?.at(-1);
    const continues =
      last?.taken.source === "mtime" && item.taken.source === "mtime" && item.taken.ms - last.taken.ms < COPY_PAUSE_MS;
    if (continues) runs.at(-1)!.push(item);
    else runs.push([item]);
  }
  // A failed backup has no revision, and keeps its place.
  return runs.flatMap((run) => {
    const restorable = run.filter(restores).sort(byRevision).reverse();
    return run.map((item) => (restores(item) ? restorable.pop()! : item));
  });
}

/** Sharing a mark is transitive, so a cluster stays the same while its members are replaced one by one. */
function byCluster(items: readonly Restorable[]): Restorable[][] {
  let groups: Set<string>[] = [];
  for (const { contents } of items) {
    const joined = groups.filter((marks) => contents.clusterMarks.some((mark) => marks.has(mark)));
    const merged = new Set([...contents.clusterMarks, ...joined.flatMap((marks) => [...marks])]);
    groups = [...groups.filter((marks) => !joined.includes(marks)), merged];
  }
  return groups.map((marks) => items.filter(({ contents }) => marks.has(contents.clusterMarks[0]!)));
}
