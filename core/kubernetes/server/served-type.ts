/** The resources that are served: the built-in ones, and those that CustomResourceDefinitions add. */
import { type KubeObject, RESOURCES, type ResourceType, type Subresource } from "../schema/index.ts";
import type { Subject } from "./api-error.ts";
import { AUTOSCALER_FORM } from "./conversion/autoscaler-form.ts";
import { DEFINITION_FORM } from "./conversion/definition-form.ts";
import { EVENT_FORM, type StoredForm } from "./conversion/event-form.ts";
import { JOB_FORM, STATEFUL_SET_FORM } from "./conversion/filled-forms.ts";
import type { Kinds, KindSchema } from "./kinds.ts";
import { at, isPlainObject, type JsonMap, listAt, textAt } from "./objects/kube-object.ts";

export interface ServedType extends ResourceType {
  /** defined by a CustomResourceDefinition, stored as JSON */
  readonly custom: boolean;
  readonly schema?: KindSchema;
  /** additionalPrinterColumns of a custom resource */
  readonly columns?: readonly JsonMap[];
  /** selectableFields of a custom resource, as in "spec.color" */
  readonly selectable?: readonly string[];
  /** set if the stored form differs from the served form */
  readonly form?: StoredForm;
}

export function groupVersion({ group, version }: Pick<ResourceType, "group" | "version">): string {
  return group === "" ? version : `${group}/${version}`;
}

/** "pods", "deployments.apps" */
export function typeName({ group, plural }: Pick<Subject, "group" | "plural">): string {
  return group === "" ? plural : `${plural}.${group}`;
}

const FORMS: Readonly<Record<string, StoredForm>> = {
  "events.k8s.io/v1/events": EVENT_FORM,
  "autoscaling/v1/horizontalpodautoscalers": AUTOSCALER_FORM,
  "apiextensions.k8s.io/v1/customresourcedefinitions": DEFINITION_FORM,
  "apps/v1/statefulsets": STATEFUL_SET_FORM,
  "batch/v1/jobs": JOB_FORM,
};

export const BUILT_IN: readonly ServedType[] = RESOURCES.map((type) => {
  const form = FORMS[`${groupVersion(type)}/${type.plural}`];
  return { ...type, custom: false, ...(form === undefined ? {} : { form }) };
});

/** Events of either group. They have a TTL and are never cached. */
export function isEvent(type: Pick<Subject, "group" | "plural">): boolean {
  return type.plural === "events" && (type.group === "" || type.group === "events.k8s.io");
}

const STORED = ["create", "delete", "deletecollection", "get", "list", "patch", "update", "watch"];
const CHANGE = ["get", "patch", "update"];

/** Conversion None: only the apiVersion changes. */
function versionForm(served: string, stored: string): StoredForm {
  return {
    toStored: (object) => ({ ...object, apiVersion: stored }),
    fromStored: (object) => ({ ...object, apiVersion: served }),
  };
}

/**
 * The types that an established CRD serves, one for each version. All versions have the same fields (conversion None).
 */
export function customTypes(crd: KubeObject, kinds: Pick<Kinds, "schemaOfCrd">): ServedType[] {
  const group = textAt(crd, "spec.group");
  const plural = textAt(crd, "spec.names.plural");
  const kind = textAt(crd, "spec.names.kind");
  const storage = textAt(
    listAt(crd, "spec.versions").find((version) => at(version, "storage") === true),
    "name",
  );
  // conversion webhooks are never called: such objects keep the version in which they were written as their apiVersion
  const convertsByName = textAt(crd, "spec.conversion.strategy") !== "Webhook" && storage !== "";
  return listAt(crd, "spec.versions")
    .filter((version): version is JsonMap => isPlainObject(version) && version["served"] === true)
    .map((version) => {
      const subresources: Subresource[] = [];
      if (isPlainObject(at(version, "subresources.scale")))
        subresources.push({ name: "scale", group: "autoscaling", version: "v1", kind: "Scale", verbs: CHANGE });
      if (isPlainObject(at(version, "subresources.status"))) subresources.push({ name: "status", kind, verbs: CHANGE });
      const form = convertsByName
        ? versionForm(`${group}/${String(version["name"])}`, `${group}/${storage}`)
        : undefined;
      const openapi = at(version, "schema.openAPIV3Schema");
      return {
        group,
        version: String(version["name"]),
        kind,
        listKind: textAt(crd, "spec.names.listKind") || `${kind}List`,
        plural,
        singular: textAt(crd, "spec.names.singular") || kind.toLowerCase(),
        shortNames: listAt(crd, "spec.names.shortNames").map(String),
        categories: listAt(crd, "spec.names.categories").map(String),
        namespaced: textAt(crd, "spec.scope") === "Namespaced",
        storagePrefix: `${group}/${plural}`,
        verbs: STORED,
        subresources,
        custom: true,
        ...(form !== undefined && { form }),
        schema: kinds.schemaOfCrd(isPlainObject(openapi) ? openapi : undefined),
        columns: listAt(version, "additionalPrinterColumns").filter(isPlainObject),
        selectable: listAt(version, "selectableFields").map((field) => textAt(field, "jsonPath").replace(/^\./, "")),
      };
    });
}

/**
 * Fields by which objects can be selected, beside metadata.name and metadata.namespace
 * (pkg/apis/<group>/v1/conversion.go).
 */
const FIELDS: Readonly<Record<string, readonly string[]>> = {
  pods: [
    "spec.nodeName",
    "spec.restartPolicy",
    "spec.schedulerName",
    "spec.serviceAccountName",
    "spec.hostNetwork",
    "status.phase",
    "status.podIP",
    "status.nominatedNodeName",
  ],
  nodes: ["spec.unschedulable"],
  namespaces: ["status.phase"],
  secrets: ["type"],
  replicationcontrollers: ["status.replicas"],
  "jobs.batch": ["status.successful"],
  "certificatesigningrequests.certificates.k8s.io": ["spec.signerName"],
  "resourceslices.resource.k8s.io": ["spec.nodeName", "spec.driver"],
  services: ["spec.clusterIP", "spec.type"],
  events: [
    ...["kind", "namespace", "name", "uid", "apiVersion", "resourceVersion", "fieldPath"].map(
      (field) => `involvedObject.${field}`,
    ),
    ...["reason", "reportingComponent", "source", "type"],
  ],
  "events.events.k8s.io": [
    ...["kind", "namespace", "name", "uid", "apiVersion", "resourceVersion", "fieldPath"].map(
      (field) => `regarding.${field}`,
    ),
    "reason",
    "reportingController",
    "type",
  ],
};

export function fieldsOf(type: ServedType): readonly string[] {
  return type.selectable ?? FIELDS[typeName(type)] ?? [];
}
