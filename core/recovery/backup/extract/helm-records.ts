/** The Secrets or ConfigMaps in which Helm 3 and 4 store each version of a release (Helm's pkg/storage/driver). */
import { gunzipSync } from "node:zlib";
import { parseAllDocuments } from "yaml";
import { MIB, type Unavailable } from "../../findings/index.ts";
import { listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { KUBERNETES_YAML, objectValue } from "../../../kubernetes/server/objects/yaml-object.ts";
import type { Backup } from "../backup.ts";
import type { ObjectEntry, ObjectStore } from "../objects/object-store.ts";

const STORES = ["secrets", "configmaps"];
/** A record has at most 1 MiB, compressed. */
const RELEASE_BYTES_MAX = 32 * MIB;

export interface ReleaseName {
  readonly namespace: string;
  readonly name: string;
}

export interface HelmRecord extends ObjectEntry {
  readonly release: string;
  readonly version: number;
}

export interface ReleaseContents {
  /** as the chart rendered them */
  readonly objects: readonly unknown[];
  readonly hooks: readonly unknown[];
  /** whether the chart has a `crds` directory, whose objects are not part of the release */
  readonly hasDefinitions: boolean;
}

/** Sorted by version. Nothing is decoded. */
export function recordsAmong(entries: readonly ObjectEntry[]): HelmRecord[] {
  const records = entries.flatMap((entry) => {
    const match = STORES.includes(entry.resource) ? /^sh\.helm\.release\.v1\.(.+)\.v(\d{1,9})$/.exec(entry.name) : null;
    return match === null ? [] : [{ ...entry, release: match[1]!, version: Number(match[2]) }];
  });
  return records.sort((a, b) => a.version - b.version);
}

/** Deleted ones too. */
export function helmRecords(objects: ObjectStore, revision?: number): HelmRecord[] {
  return recordsAmong(STORES.flatMap((resource) => objects.list(resource, { revision, show: "all" })));
}

/** By namespace and name, including uninstalled ones that are still in the history. */
export function helmReleases(objects: ObjectStore, revision?: number): ReleaseName[] {
  const releases = new Map<string, ReleaseName>();
  for (const { namespace, release } of helmRecords(objects, revision))
    releases.set(`${namespace} ${release}`, { namespace, name: release });
  return [...releases.keys()].sort().map((id) => releases.get(id)!);
}

/** Such as "deployed"; "" if the record is unreadable. */
export function statusOf(objects: ObjectStore, { record }: ObjectEntry): string {
  return textAt(objects.readStored(record).object, "metadata.labels.status");
}

/** The last revision before Helm marked the record for an uninstall; undefined if it did not, or that is compacted. */
export function beforeUninstallMark({ objects, summary }: Backup, record: ObjectEntry): number | undefined {
  let entry: ObjectEntry | undefined = record;
  let revision: number | undefined;
  while (statusOf(objects, entry).startsWith("uninstall")) {
    revision = entry.record.revision - 1;
    entry = objects.entry(entry.key, revision);
    if (entry?.deletedAt !== 0 || revision < summary.compactRevision) return undefined;
  }
  return revision;
}

/** That revision, or the last one before it at which Helm was not uninstalling a release in these namespaces. */
export function outsideUninstalls(backup: Backup, namespaces: ReadonlySet<string>, latest: number): number {
  for (let revision = latest; ;) {
    const [earlier] = helmRecords(backup.objects, revision)
      .filter((one) => one.deletedAt === 0 && namespaces.has(one.namespace))
      .filter((one) => statusOf(backup.objects, one) === "uninstalling")
      .flatMap((one) => beforeUninstallMark(backup, one) ?? []);
    if (earlier === undefined) return revision;
    revision = earlier;
  }
}

/** @returns what the version consists of, or the end of the sentence "<record> is ..." */
export function readRelease(objects: ObjectStore, { resource, record }: ObjectEntry): ReleaseContents | Unavailable {
  const reading = objects.readStored(record);
  if (reading.object === undefined) return { unavailable: reading.problem };
  const value = textAt(reading.object, "data.release");
  const packed = Buffer.from(resource === "secrets" ? Buffer.from(value, "base64").toString() : value, "base64");
  try {
    const release: unknown = JSON.parse(gunzipSync(packed, { maxOutputLength: RELEASE_BYTES_MAX }).toString());
    return {
      objects: manifestObjects(release),
      hooks: listAt(release, "hooks").flatMap(manifestObjects),
      hasDefinitions: listAt(release, "chart.files").some((file) => textAt(file, "name").startsWith("crds/")),
    };
  } catch {
    // A parser's message could quote the release's values.
    return { unavailable: `not a valid release of at most ${RELEASE_BYTES_MAX / MIB} MiB` };
  }
}

/** Syntax errors are tolerated, because Helm's parser accepts more than this one and only the names are needed. */
function manifestObjects(holder: unknown): unknown[] {
  return parseAllDocuments(textAt(holder, "manifest"), { ...KUBERNETES_YAML, uniqueKeys: false, logLevel: "silent" })
    .map((document) => objectValue(document, (words) => new Error(words)))
    .flatMap((object) => (textAt(object, "metadata.name") === "" ? listAt(object, "items") : [object]));
}
