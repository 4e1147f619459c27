/** Chooses the namespace that a rehearsal deletes, and finds what belongs to it. */
import { parseAllDocuments } from "yaml";
import { formatCount, plural } from "../../../base/text/numbers.ts";
import { isUnavailable, type Unavailable } from "../../findings/index.ts";
import { applyDefaults, type KubeObject, readObject, ShapeError, validate } from "../../../kubernetes/schema/index.ts";
import { KUBERNETES_YAML, objectValue } from "../../../kubernetes/server/objects/yaml-object.ts";
import { BUILT_IN, groupVersion } from "../../../kubernetes/server/served-type.ts";
import { BackupError, checkpoint, type Task } from "../../etcd-files/index.ts";
import { type Backup, dependenciesIn, extractObjects } from "../../backup/index.ts";

/** The API server refuses to delete the first three, and the cluster does not work without the others. */
const SYSTEM = /^(default$|kube-|openshift)/;
const NAME = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;
/** Large enough to be typical, and small enough to apply in seconds. */
const USUAL_OBJECTS = 200;
const TRIES_MAX = 10;
/** The export is held in memory, and crosses the channel from the process that reads backups. */
const YAML_BYTES_MAX = 4_000_000;

export interface DeletedNamespace {
  readonly name: string;
  /** the key of the Namespace */
  readonly key: string;
  /** of the keys of everything in it */
  readonly prefixes: readonly string[];
  /** what `extract` exports for it */
  readonly yaml: string;
  /** the keys of those objects, including CustomResourceDefinitions and PersistentVolumes */
  readonly exportedKeys: readonly string[];
}

/**
 * @param wanted undefined: a typical one
 * @throws BackupError if the backup lacks the wanted namespace
 */
export async function chooseNamespace(
  backup: Backup,
  wanted: string | undefined,
  task: Task,
): Promise<DeletedNamespace | Unavailable> {
  const sizes = await namespaceSizes(backup, task);
  if (wanted !== undefined) {
    if (!sizes.has(wanted)) throw new BackupError("not-found", `the backup has no namespace ${wanted}`);
    return examine(backup, wanted, task);
  }
  const distance = (name: string): number => Math.abs(Math.log((1 + sizes.get(name)!) / USUAL_OBJECTS));
  const candidates = [...sizes.keys()].filter((name) => !SYSTEM.test(name)).sort((a, b) => distance(a) - distance(b));
  let firstProblem: Unavailable | undefined;
  for (const name of candidates.slice(0, TRIES_MAX)) {
    const found = await examine(backup, name, task);
    if (!isUnavailable(found)) return found;
    firstProblem ??= found;
  }
  return firstProblem ?? { unavailable: "the backup has only system namespaces" };
}

/** The number of objects in each existing namespace, without events. */
async function namespaceSizes({ objects, database }: Backup, task: Task): Promise<Map<string, number>> {
  const sizes = new Map(
    objects.list("namespaces").flatMap(({ name }) => (NAME.test(name) ? [[name, 0] as const] : [])) as [
      string,
      number,
    ][],
  );
  let done = 0;
  for (const { key, deleted } of database.records.latest()) {
    if (done++ % 1024 === 0) await checkpoint(task, "decoding", done, database.records.keys.length);
    const { resource, namespace } = objects.layout.locate(key);
    if (!deleted && resource !== "events" && sizes.has(namespace)) sizes.set(namespace, sizes.get(namespace)! + 1);
  }
  return sizes;
}

async function examine(backup: Backup, name: string, task: Task): Promise<DeletedNamespace | Unavailable> {
  const { objects } = backup;
  const [own] = objects.list("namespaces", { name });
  if (objects.read(own!.record).object?.metadata.deletionTimestamp !== undefined)
    return { unavailable: `the namespace ${name} is already being deleted in the backup` };
  let report;
  try {
    report = await extractObjects(backup, { namespace: name }, { ...task, secrets: true, bytesMax: YAML_BYTES_MAX });
  } catch (error) {
    if (!(error instanceof BackupError && error.code === "too-large")) throw error;
    return { unavailable: `the namespace ${name} has more than ${formatCount(YAML_BYTES_MAX / 1e6)} MB of YAML` };
  }
  if (report.unreadable > 0)
    return {
      unavailable: `${plural(report.unreadable, "object")} of the namespace ${name} cannot be decrypted or decoded${
        objects.keyring.config === undefined ? " without the encryption configuration" : ""
      }`,
    };
  const isCustom = (at: number): boolean => objects.resource(report.objects[at]!.resource)?.origin === "custom";
  const unsupported = exportedObjects(report.yaml)
    .map((object, at) => (isCustom(at) ? "" : unsupportedPart(object)))
    .find((part) => part !== "");
  if (unsupported !== undefined)
    return { unavailable: `the lab's API server does not support ${unsupported}, in the namespace ${name}` };
  const entries = objects.storedResources.flatMap((resource) => objects.list(resource, { namespace: name }));
  return {
    name,
    key: own!.key,
    prefixes: [...new Set(entries.map((entry) => entry.key.slice(0, -entry.name.length)))],
    yaml: report.yaml,
    exportedKeys: report.objects.map(({ key }) => key),
  };
}

export function exportedObjects(yaml: string): KubeObject[] {
  const applied = parseAllDocuments(yaml, KUBERNETES_YAML).flatMap(
    (document) => (objectValue(document, (words) => new Error(words)) as KubeObject | null) ?? [],
  );
  return [...dependenciesIn(yaml), ...applied];
}

/** The lab's API server would reject the object, where the user's would not. @returns "" if it would accept it */
function unsupportedPart(object: KubeObject): string {
  const { apiVersion, kind } = object;
  if (!BUILT_IN.some((type) => type.kind === kind && groupVersion(type) === apiVersion))
    return `${kind} of ${apiVersion}`;
  try {
    const read = readObject(object);
    if (read.unknown.length > 0) return `the ${read.unknown[0]!.replace("unknown ", "")} of a ${kind}`;
    applyDefaults(read.object);
    // A later Kubernetes allows more values. The value is not quoted, because the object may be a Secret.
    const invalid = validate(read.object).find(({ type }) => type === "FieldValueNotSupported");
    return invalid === undefined ? "" : `the value of ${invalid.field} in a ${kind}`;
  } catch (error) {
    if (error instanceof ShapeError) return `a field of a ${kind}`;
    throw error;
  }
}
