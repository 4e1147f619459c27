/** Selects a Helm release: its history, and the objects of its manifest as they were before it was uninstalled. */
import { visibleWord } from "../../../base/text/shell-quote.ts";
import { isUnavailable, nameOf } from "../../findings/index.ts";
import { listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { BackupError, checkpoint, type Task } from "../../etcd-files/index.ts";
import { atRevision } from "../advice.ts";
import type { ObjectEntry } from "../objects/object-store.ts";
import {
  type HelmRecord,
  helmRecords,
  helmReleases,
  readRelease,
  type ReleaseContents,
  type ReleaseName,
  statusOf,
} from "./helm-records.ts";
import type { Lookup } from "./lookup.ts";
import { checklist, type Notes, someOf, type Topic } from "./notes.ts";
import type { Candidate, Timeline } from "./timeline.ts";

const MISSING: Topic = (_, names) =>
  `In the release's manifest, but not in the backup or its history: ${checklist(names)}.`;
const CHART_DEFINITIONS =
  "The CustomResourceDefinitions in the chart's crds directory are not part of the release. " +
  "Only those that its objects use are exported.";

const runsOnce = ({ resource }: ObjectEntry): boolean => resource === "jobs.batch" || resource === "pods";

/** @param asked its namespace may be "" @throws BackupError if it is not found, ambiguous or unreadable */
export async function selectRelease(
  timeline: Timeline,
  asked: ReleaseName,
  notes: Notes,
  task: Task,
): Promise<{ readonly namespace: string; readonly candidates: readonly Candidate[] }> {
  const release = findRelease(timeline, asked);
  const { namespace } = release;
  const revision = beforeUninstall(timeline, release);
  const history = recordsOf(timeline, release, revision).filter(({ deletedAt }) => deletedAt === 0);
  if (history.length === 0) throw timeline.notFound(`the Helm release "${release.name}"`, namespace);
  noteHistory(timeline, history[0]!, revision, notes);
  const find = (object: unknown): ObjectEntry | undefined => findRendered(timeline.lookup, object, namespace, revision);
  const entries: ObjectEntry[] = [...history];
  for (const { objects, hooks, hasDefinitions } of currentContents(timeline, history)) {
    if (hasDefinitions) notes.add(CHART_DEFINITIONS);
    for (const [index, object] of objects.entries()) {
      await checkpoint(task, "decoding", index, objects.length);
      const entry = find(object);
      if (entry === undefined) notes.about(MISSING, `${textAt(object, "kind")}/${textAt(object, "metadata.name")}`);
      else entries.push(entry, ...claimsOf(timeline, entry, object, revision));
    }
    // Charts create passwords and service accounts in hooks, which an upgrade does not run again.
    for (const entry of hooks.map(find)) if (entry?.deletedAt === 0 && !runsOnce(entry)) entries.push(entry);
  }
  return { namespace, candidates: entries.map((entry) => ({ entry, revision, named: !runsOnce(entry) })) };
}

/**
 * Notes it if the release has been upgraded since the exported moment.
 * @param records all of the release, at the newest revision @returns the objects of its newest version
 */
export function laterRelease(timeline: Timeline, records: readonly HelmRecord[], notes: Notes): ObjectEntry[] {
  const { objects, summary } = timeline.backup;
  const existing = records.filter(({ deletedAt }) => deletedAt === 0);
  const exported = records.findLast(({ key }) => objects.entry(key, timeline.revision)?.deletedAt === 0);
  const newest = existing.at(-1);
  if (exported === undefined || newest === undefined || newest.version <= exported.version) return [];
  const { release, namespace, version } = exported;
  const command = ["helm", "rollback", release, String(version), "-n", namespace].map(visibleWord).join(" ");
  notes.add(
    `The release has had version ${newest.version} since, which Helm would still take for the current version after ` +
      `you apply this file. ${existing.includes(exported) ? `Use Helm instead, which also deletes the added objects: ${command}` : `Helm no longer has version ${version}.`}`,
  );
  const contents = readRelease(objects, newest);
  if (isUnavailable(contents)) return [];
  return contents.objects.flatMap((object) => findRendered(timeline.lookup, object, namespace, summary.revision) ?? []);
}

/** @param object of a release's manifest @param namespace of the release */
export function findRendered(
  lookup: Lookup,
  object: unknown,
  namespace: string,
  revision: number,
): ObjectEntry | undefined {
  const scope = textAt(object, "metadata.namespace") || namespace;
  return lookup.findByKind(object, scope, textAt(object, "metadata.name"), revision);
}

function findRelease(timeline: Timeline, { namespace, name }: ReleaseName): ReleaseName {
  const all = helmReleases(timeline.backup.objects, timeline.revision);
  const matches = all.filter((one) => one.name === name && (namespace === "" || one.namespace === namespace));
  if (matches.length === 1) return matches[0]!;
  if (matches.length > 1) {
    const namespaces = someOf(matches.map((one) => one.namespace));
    throw new BackupError(
      "invalid",
      `several namespaces have a Helm release "${name}" (${namespaces}): name one with -n`,
    );
  }
  const { message } = timeline.notFound(`the Helm release "${name}"`, namespace);
  const known = someOf(all.map((one) => `${one.name} in ${one.namespace}`));
  throw new BackupError(
    "not-found",
    all.length === 0 ? message : `${message.replace(/\.$/, "")}. The backup has ${known}`,
  );
}

function recordsOf({ backup }: Timeline, { namespace, name }: ReleaseName, revision: number): HelmRecord[] {
  return helmRecords(backup.objects, revision).filter((one) => one.namespace === namespace && one.release === name);
}

/**
 * Helm marks the newest record as "uninstalling", deletes the objects, and then deletes all records or marks the newest
 * as "uninstalled" (pkg/action/uninstall.go). @returns the last revision before that, as far as the history goes
 */
function beforeUninstall(timeline: Timeline, release: ReleaseName): number {
  const { objects, summary } = timeline.backup;
  let revision = timeline.revisionOf(release.namespace);
  let records = recordsOf(timeline, release, revision);
  if (records.every(({ deletedAt }) => deletedAt > 0)) {
    // A record that was deleted before the last write was pruned, or belongs to an earlier installation.
    const lastWrite = records.reduce((last, { record }) => Math.max(last, record.revision), 0);
    records = records.filter(({ deletedAt }) => deletedAt > lastWrite);
    revision = records.reduce((first, { deletedAt }) => Math.min(first, deletedAt - 1), revision);
  } else records = records.filter(({ deletedAt }) => deletedAt === 0);
  let newest: ObjectEntry | undefined = records.at(-1);
  while (newest !== undefined && statusOf(objects, newest).startsWith("uninstall")) {
    const marked: number = newest.record.revision;
    newest = objects.entry(newest.key, marked - 1);
    revision = newest === undefined ? marked : marked - 1;
  }
  return Math.max(revision, summary.compactRevision);
}

function noteHistory(timeline: Timeline, oldest: HelmRecord, revision: number, notes: Notes): void {
  const subject = `The Helm release ${oldest.release}`;
  if (revision < timeline.revisionOf(oldest.namespace))
    notes.add(`${subject} was uninstalled or deleted. This is its state at revision ${revision}.`);
  const earlier = oldest.record.createRevision - 1;
  if (earlier < timeline.backup.summary.compactRevision) return;
  const before = recordsOf(timeline, { namespace: oldest.namespace, name: oldest.release }, earlier);
  if (before.length > 0 && before.every(({ deletedAt }) => deletedAt > 0))
    notes.add(
      `${subject} was installed again, and this is the newer one. ${timeline.backup.worded(atRevision(earlier))} exports the earlier one.`,
    );
}

/** After a failed upgrade, the cluster has objects of both the newest version and the last deployed one. */
function currentContents({ backup: { objects } }: Timeline, history: readonly HelmRecord[]): ReleaseContents[] {
  const newest = history.at(-1)!;
  const deployed = history.findLast((record) => statusOf(objects, record) === "deployed") ?? newest;
  return [...new Set([newest, deployed])].map((record) => {
    const contents = readRelease(objects, record);
    if (!isUnavailable(contents)) return contents;
    throw new BackupError("invalid", `cannot read the Helm release: ${nameOf(record)} is ${contents.unavailable}`);
  });
}

/** A StatefulSet's claims are not in the manifest, but without them it would start on empty volumes. */
function claimsOf({ backup }: Timeline, entry: ObjectEntry, rendered: unknown, revision: number): ObjectEntry[] {
  if (entry.resource !== "statefulsets.apps") return [];
  const stems = listAt(rendered, "spec.volumeClaimTemplates").map(
    (one) => `${textAt(one, "metadata.name")}-${entry.name}-`,
  );
  return backup.objects
    .list("persistentvolumeclaims", {
      namespace: entry.namespace,
      revision,
      show: entry.deletedAt > 0 ? "all" : "existing",
    })
    .filter(({ name }) => stems.includes(name.replace(/\d{1,9}$/, "")));
}
