/** Follows references through the planned cluster, in both directions. */
import type { BackupObjectName } from "../../../../contract/backups/report.ts";
import type { KubeObject } from "../../../../kubernetes/schema/index.ts";
import { at, textAt } from "../../../../kubernetes/server/objects/kube-object.ts";
import { lastState } from "../../extract/deletion.ts";
import { controllerOf, hasFinished, leftOutByName } from "../../extract/left-out.ts";
import { someOf, type Topic } from "../../extract/notes.ts";
import { keysOf, keyText, partsNamedBy, partsOf, type Reference, referencesIn } from "../../fields/references.ts";
import type { ObjectEntry } from "../../objects/object-store.ts";
import { whyLeftToCluster } from "../cascade.ts";
import { subjectOf } from "../draft.ts";
import type { NamedObject, PlannedCluster } from "./planned-cluster.ts";
import type { Problem } from "./problem.ts";

/** These hold data or copies, so a name in them is no reference. */
const WITHOUT_REFERENCES = new Set(["", "configmaps", "secrets", "controllerrevisions.apps", "events", "nodes"]);
/** A workload replaces those that it owns. There are many, and they refer only to their own namespace. */
const REPLICAS = new Set(["pods", "replicasets.apps"]);
/** The rules for owners and volumes cover these. */
const IGNORED_FIELDS = new Set(["ownerReferences", "claimRef", "targetRef"]);

const NOT_CHECKED: Topic = (list) =>
  `Not checked for references to what the undo removes, because they cannot be read: ${list}.`;

interface Use {
  readonly entry: ObjectEntry;
  /** "" for the whole object */
  readonly part: string;
  readonly isOptional: boolean;
}

const idOf = ({ entry, part }: Use): string => `${entry.key} ${part}`;

export class Uses {
  private readonly known = new WeakMap<KubeObject, readonly Use[]>();

  constructor(private readonly cluster: PlannedCluster) {}

  /** What the object refers to, and `now` does not. */
  added({ name, object }: NamedObject, now: KubeObject | undefined): Use[] {
    const old = new Set(now && this.of({ name, object: now }).map(idOf));
    return this.of({ name, object }).filter((use) => !use.isOptional && !old.has(idOf(use)) && old.add(idOf(use)));
  }

  /** The new references of the object that would lead nowhere. */
  missing(subject: NamedObject, now: KubeObject | undefined): Problem[] {
    const { cluster } = this;
    const { draft } = cluster;
    return this.added(subject, now).flatMap((use): Problem[] => {
      const { entry, part } = use;
      const problem = { id: `needs ${idOf(use)}`, kind: "broken" } as const;
      if (part !== "") {
        const holder = cluster.object(entry.key);
        if (holder === undefined || partsOf(entry.resource, holder).includes(part)) return [];
        return [{ ...problem, text: `It needs ${part} of ${subjectOf(entry)}, which is gone.` }];
      }
      if (cluster.has(entry.key)) return [];
      const { began, entry: last } = lastState(draft.backup, entry.key, draft.backup.summary.revision)!;
      if (began === 0) return [{ ...problem, text: `It needs ${subjectOf(entry)}, which this plan deletes.` }];
      if (whyLeftToCluster(entry.key, last.record.revision, draft) !== undefined) return [];
      const text = `It needs ${subjectOf(entry)}, which was deleted at ${draft.writeText(entry.key, began)}.`;
      return [{ ...problem, text, missing: last }];
    });
  }

  /** The keys and ports that the object would lose, although another object needs them. */
  stillUsed({ name, object }: NamedObject, now: KubeObject): Problem[] {
    const kept = new Set(partsOf(name.resource, object));
    return partsOf(name.resource, now).flatMap((part): Problem[] => {
      const users = kept.has(part) ? "" : this.usersOf(name, part);
      return users === ""
        ? []
        : [{ id: `has ${part}`, kind: "broken", text: `It would lose ${part}, but these still use it: ${users}.` }];
    });
  }

  /** The keys that a ConfigMap or a Secret loses, and that nothing uses in the copy. */
  unusedKeysRemoved({ name, object }: NamedObject, now: KubeObject): string[] {
    const kept = new Set(keysOf(name.resource, object));
    return keysOf(name.resource, now).filter((key) => !kept.has(key) && this.usersOf(name, keyText(key)) === "");
  }

  /** @param part "" for the whole object @returns the first few names, or "" */
  usersOf({ key, namespace }: BackupObjectName, part: string): string {
    const { cluster } = this;
    const users: string[] = [];
    for (const resource of cluster.draft.backup.objects.storedResources) {
      if (WITHOUT_REFERENCES.has(resource)) continue;
      for (const name of cluster.names(resource, part !== "" || REPLICAS.has(resource) ? namespace : undefined)) {
        if (name.key === key || leftOutByName(name) !== undefined || !cluster.has(name.key)) continue;
        const object = cluster.object(name.key);
        if (object === undefined) cluster.draft.notes.about(NOT_CHECKED, subjectOf(name));
        else if (
          this.of({ name, object }).some((use) => use.entry.key === key && use.part === part) &&
          !isTransient(resource, object) &&
          !cluster.goesWithAnother({ name, object })
        )
          users.push(subjectOf(name));
      }
    }
    return someOf(users);
  }

  private of({ name, object }: NamedObject): readonly Use[] {
    if (WITHOUT_REFERENCES.has(name.resource)) return [];
    let uses = this.known.get(object);
    if (uses !== undefined) return uses;
    const { lookup, backup } = this.cluster.draft;
    uses = [...referencesIn(object, name.namespace, lookup, backup.summary.revision)].flatMap((reference) => {
      const { entry, value } = reference;
      if (entry === undefined || !isUse(reference, object)) return [];
      return ["", ...partsNamedBy(reference)].map((part) => ({
        entry,
        part,
        isOptional: at(value, "optional") === true,
      }));
    });
    this.known.set(object, uses);
    return uses;
  }
}

function isUse({ field, value }: Reference, object: KubeObject): boolean {
  // "service" is also a common label.
  if (IGNORED_FIELDS.has(field) || (field === "service" && typeof value === "string")) return false;
  const isProvisioned = object.kind === "PersistentVolume" || textAt(object, "spec.volumeName") !== "";
  return !(field === "storageClassName" && isProvisioned);
}

function isTransient(resource: string, object: KubeObject): boolean {
  const isOwned = (REPLICAS.has(resource) || resource === "jobs.batch") && controllerOf(object) !== undefined;
  return isOwned || hasFinished(resource, object);
}
