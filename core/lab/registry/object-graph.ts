/** The metadata of a set of stored objects, linked by UID as the garbage collector links them. Pure. */
import type { Coverage, ObjectLink } from "../../contract/kubernetes/object-relations.ts";
import type { RegistryLocation } from "../../contract/kubernetes/state.ts";
import type { KubeObject } from "../../kubernetes/schema/index.ts";
import { finalizersOf } from "../../kubernetes/server/objects/finalizers.ts";
import { at, listAt, numberAt, textAt } from "../../kubernetes/server/objects/kube-object.ts";
import { upstreamResources } from "../../kubernetes/upstream/index.ts";
import { DEFINITIONS } from "./definition.ts";

export interface Reference {
  readonly group: string;
  readonly kind: string;
  readonly name: string;
  readonly uid: string;
  readonly blocks: boolean;
}

/** Only the key and its location are known of an object that cannot be decoded; its `uid` is "". */
export interface ObjectFacts extends ObjectLink, RegistryLocation {
  readonly uid: string;
  readonly owners: readonly Reference[];
  readonly finalizers: readonly string[];
  /** the deletionTimestamp in wall ms */
  readonly deletedAt: number | null;
  readonly graceSeconds: number;
  readonly conditions: readonly { readonly type: string; readonly holds: boolean; readonly message: string }[];
  /** of a pod: its node, and the names of its PersistentVolumeClaims */
  readonly node: string;
  readonly claims: readonly string[];
  /** of a CustomResourceDefinition: the kind that it defines, as "group/Kind" */
  readonly defines: string;
}

/** Any client of etcd can write below /registry, so no field is trusted to have its type. */
export function factsOf(key: string, place: RegistryLocation, object: KubeObject | undefined): ObjectFacts {
  const deletedAt = Date.parse(textAt(object, "metadata.deletionTimestamp"));
  return {
    key,
    resource: place.resource,
    namespace: place.namespace,
    name: place.name,
    kind: textAt(object, "kind"),
    uid: textAt(object, "metadata.uid"),
    owners: listAt(object, "metadata.ownerReferences").map((owner) => ({
      group: textAt(owner, "apiVersion").split("/").at(-2) ?? "",
      kind: textAt(owner, "kind"),
      name: textAt(owner, "name"),
      uid: textAt(owner, "uid"),
      blocks: at(owner, "blockOwnerDeletion") === true,
    })),
    finalizers: object === undefined ? [] : finalizersOf(object),
    deletedAt: Number.isNaN(deletedAt) ? null : deletedAt,
    graceSeconds: numberAt(object, "metadata.deletionGracePeriodSeconds"),
    conditions: listAt(place.namespace === "" ? object : undefined, "status.conditions").map((one) => ({
      type: textAt(one, "type"),
      holds: textAt(one, "status") === "True",
      message: textAt(one, "message"),
    })),
    node: textAt(object, "spec.nodeName"),
    claims: listAt(object, "spec.volumes").flatMap((one) => textAt(one, "persistentVolumeClaim.claimName") || []),
    defines:
      place.resource === DEFINITIONS ? `${textAt(object, "spec.group")}/${textAt(object, "spec.names.kind")}` : "",
  };
}

export const linkTo = ({ key, kind, namespace, name }: ObjectLink): ObjectLink => ({ key, kind, namespace, name });

/** The key prefix of a CustomResourceDefinition's objects: "example.com/widgets" for "widgets.example.com". */
const resourceOfDefinition = (name: string): string => name.replace(/^([^.]*)\.(.*)$/, "$2/$1");

/** Whether an object is in a namespace or of a CustomResourceDefinition. */
export function isContent(container: RegistryLocation, { resource, namespace }: RegistryLocation): boolean {
  if (container.resource === "namespaces") return namespace === container.name;
  return container.resource === DEFINITIONS && resource === resourceOfDefinition(container.name);
}

const builtIn = ({ group, kind }: Reference): { storagePrefix: string; namespaced: boolean } | undefined =>
  upstreamResources().find((one) => one.group === group && one.kind === kind);

/** An owner reference cannot point into another namespace. */
const mayOwn = (owner: ObjectFacts, dependent: ObjectFacts): boolean =>
  owner.namespace === "" || owner.namespace === dependent.namespace;

export class ObjectGraph {
  readonly coverage: Coverage;
  private readonly byUid = new Map<string, ObjectFacts>();
  private readonly byOwner = new Map<string, ObjectFacts[]>();

  constructor(
    readonly objects: readonly ObjectFacts[],
    partial: boolean,
  ) {
    this.coverage = { partial, unreadable: objects.filter(({ kind }) => kind === "").length };
    for (const object of objects) {
      if (object.uid !== "") this.byUid.set(object.uid, object);
      for (const uid of new Set(object.owners.map((owner) => owner.uid)))
        if (this.byOwner.get(uid)?.push(object) === undefined) this.byOwner.set(uid, [object]);
    }
  }

  withUid(uid: string): ObjectFacts | undefined {
    return this.byUid.get(uid);
  }

  /** @param uid of an owner, which need not exist any more */
  dependentsOf(uid: string): readonly ObjectFacts[] {
    const owner = this.byUid.get(uid);
    const all = uid === "" ? [] : (this.byOwner.get(uid) ?? []);
    return all.filter((dependent) => owner === undefined || mayOwn(owner, dependent));
  }

  contentsOf(container: RegistryLocation): ObjectFacts[] {
    return this.objects.filter((object) => isContent(container, object));
  }

  ownerOf(dependent: ObjectFacts, reference: Reference): ObjectFacts | undefined {
    const owner = this.byUid.get(reference.uid);
    return owner !== undefined && mayOwn(owner, dependent) ? owner : undefined;
  }

  /** Why `ownerOf` found nothing, with the key of the object that has the owner's name. */
  absenceOf(
    dependent: ObjectFacts,
    reference: Reference,
  ): { readonly state: "missing" | "replaced" | "unchecked"; readonly key: string } {
    const prefix = builtIn(reference)?.storagePrefix;
    const isOfKind = ({ resource, kind }: ObjectFacts): boolean =>
      prefix === undefined
        ? resource.startsWith(`${reference.group}/`) && [reference.kind, ""].includes(kind)
        : resource === prefix;
    const named = this.objects.find((one) => one.name === reference.name && mayOwn(one, dependent) && isOfKind(one));
    if (named !== undefined) return { state: named.kind === "" ? "unchecked" : "replaced", key: named.key };
    return { state: this.coverage.partial ? "unchecked" : "missing", key: "" };
  }

  /** Whether all owners are known to be gone, and are of kinds that the garbage collector can look up. */
  isGarbage(object: ObjectFacts): boolean {
    const isResolvable = (owner: Reference): boolean => {
      const type = builtIn(owner);
      if (object.namespace === "") return type?.namespaced === false;
      return type !== undefined || this.objects.some(({ defines }) => defines === `${owner.group}/${owner.kind}`);
    };
    const isGone = (owner: Reference): boolean =>
      this.ownerOf(object, owner) === undefined && this.absenceOf(object, owner).state !== "unchecked";
    return object.owners.length > 0 && object.owners.every((owner) => isGone(owner) && isResolvable(owner));
  }
}
