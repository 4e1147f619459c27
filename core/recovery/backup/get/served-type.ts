/** A backup's resource in one version, in the form that the API server's tables, selectors and discovery take. */
import { at, isPlainObject, listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { BUILT_IN, groupVersion, type ServedType } from "../../../kubernetes/server/served-type.ts";
import type { BackupResource } from "../objects/resources.ts";

export const READ_VERBS: readonly string[] = ["get", "list", "watch"];

export interface BackupType extends ServedType {
  readonly resource: BackupResource;
  /** "" if no object of an unknown resource can be read */
  readonly apiVersion: string;
}

export function backupType(resource: BackupResource, apiVersion = resource.apiVersions[0] ?? ""): BackupType {
  const { group, plural, kind, singular, shortNames, categories, namespaced, definition } = resource;
  const version = apiVersion.split("/").at(-1)!;
  const form = BUILT_IN.find((one) => one.plural === plural && groupVersion(one) === apiVersion)?.form;
  const defined = listAt(definition, "spec.versions").find((one) => at(one, "name") === version);
  return {
    ...{ resource, apiVersion, group, version, plural, kind, singular, shortNames, categories, namespaced },
    listKind: textAt(definition, "spec.names.listKind") || `${kind}List`,
    storagePrefix: "",
    verbs: READ_VERBS,
    subresources: [],
    custom: definition !== undefined,
    ...(form !== undefined && { form }),
    ...(definition !== undefined && {
      columns: listAt(defined, "additionalPrinterColumns").filter(isPlainObject),
      selectable: listAt(defined, "selectableFields").map((field) => textAt(field, "jsonPath").replace(/^\./, "")),
    }),
  };
}

/** As `kubectl get -o name` prints it: "deployment.apps/web". */
export function qualifiedName({ kind, plural, group }: BackupType, name: string): string {
  return `${kind.toLowerCase() || plural}${group === "" ? "" : `.${group}`}/${name}`;
}
