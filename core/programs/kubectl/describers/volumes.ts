/** Describes the source of a volume, in a pod or a PersistentVolume. */
import { at, isPlainObject, type Json, mapAt, mapsAt, textAt } from "../objects/json.ts";
import type { Page } from "./page.ts";

/** A title, the field, and the text to show if the field is absent. */
type Shown = readonly [title: string, field: string, otherwise?: string];

interface Source {
  readonly what: string;
  readonly fields: readonly Shown[];
  /** prints details that are not a single field */
  readonly more?: (page: Page, source: Json) => void;
}

const READ_ONLY: Shown = ["ReadOnly", "readOnly", "false"];
const OPTIONAL: Shown = ["Optional", "optional", "false"];
const FILE_SYSTEM: Shown = ["FSType", "fsType"];

function projected(page: Page, volume: Json): void {
  for (const source of mapsAt(volume, "sources")) {
    for (const [field, title, optional] of [
      ["secret", "SecretName", "SecretOptionalName"],
      ["configMap", "ConfigMapName", "ConfigMapOptional"],
    ] as const) {
      if (!isPlainObject(source[field])) continue;
      page.line(2, `${title}:`, textAt(source, `${field}.name`));
      const value = textAt(source, `${field}.optional`);
      if (page.session.has("describedOptionalSource")) page.line(2, "Optional:", value || "false");
      else page.line(2, `${optional}:`, value || "<nil>");
    }
    if (isPlainObject(source["downwardAPI"])) page.line(2, "DownwardAPI:", "true");
    else if (isPlainObject(source["serviceAccountToken"]))
      page.line(2, "TokenExpirationSeconds:", textAt(source, "serviceAccountToken.expirationSeconds"));
  }
}

function downward(page: Page, volume: Json): void {
  page.line(2, "Items:");
  for (const item of mapsAt(volume, "items"))
    page.line(
      3,
      `${textAt(item, "fieldRef.fieldPath") || textAt(item, "resourceFieldRef.resource")} -> ${textAt(item, "path")}`,
    );
}

/** kubectl indents the lists of a volume after the title. */
function indentedList(page: Page, title: string, map: unknown, separator: string): void {
  const lines = Object.entries(isPlainObject(map) ? map : {}).map((pair) => pair.join(separator));
  for (const [index, line] of (lines.length === 0 ? ["<none>"] : lines.sort()).entries())
    page.line(2, index === 0 ? `${title}:` : "", `    ${line}`);
}

function ephemeral(page: Page, volume: Json): void {
  const claim = mapAt(volume, "volumeClaimTemplate");
  page.line(2, "StorageClass:", textAt(claim, "spec.storageClassName"));
  page.line(2, "Volume:", textAt(claim, "spec.volumeName"));
  indentedList(page, "Labels", at(claim, "metadata.labels"), "=");
  indentedList(page, "Annotations", at(claim, "metadata.annotations"), ": ");
  // these come from the bound volume, which a template does not have
  for (const title of ["Capacity:", "Access Modes:"]) page.line(2, title, "");
  page.line(2, "VolumeMode:", textAt(claim, "spec.volumeMode"));
}

function driven(page: Page, volume: Json): void {
  if (volume["volumeHandle"] !== undefined) page.line(2, "VolumeHandle:", textAt(volume, "volumeHandle"));
  page.line(2, "ReadOnly:", String(volume["readOnly"] === true));
  indentedList(page, "VolumeAttributes", volume["volumeAttributes"], "=");
}

/** By the field that determines a volume's type. */
const SOURCES: Readonly<Record<string, Source>> = {
  hostPath: {
    what: "HostPath (bare host directory volume)",
    fields: [
      ["Path", "path"],
      ["HostPathType", "type"],
    ],
  },
  emptyDir: {
    what: "EmptyDir (a temporary directory that shares a pod's lifetime)",
    fields: [
      ["Medium", "medium"],
      ["SizeLimit", "sizeLimit", "<unset>"],
    ],
  },
  secret: { what: "Secret (a volume populated by a Secret)", fields: [["SecretName", "secretName"], OPTIONAL] },
  configMap: { what: "ConfigMap (a volume populated by a ConfigMap)", fields: [["Name", "name"], OPTIONAL] },
  persistentVolumeClaim: {
    what: "PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)",
    fields: [["ClaimName", "claimName"], READ_ONLY],
  },
  nfs: {
    what: "NFS (an NFS mount that lasts the lifetime of a pod)",
    fields: [["Server", "server"], ["Path", "path"], READ_ONLY],
  },
  local: { what: "LocalVolume (a persistent volume backed by local storage on a node)", fields: [["Path", "path"]] },
  awsElasticBlockStore: {
    what: "AWSElasticBlockStore (a Persistent Disk resource in AWS)",
    fields: [["VolumeID", "volumeID"], FILE_SYSTEM, ["Partition", "partition", "0"], READ_ONLY],
  },
  csi: {
    what: "CSI (a Container Storage Interface (CSI) volume source)",
    fields: [["Driver", "driver"], FILE_SYSTEM],
    more: driven,
  },
  projected: {
    what: "Projected (a volume that contains injected data from multiple sources)",
    fields: [],
    more: projected,
  },
  downwardAPI: { what: "DownwardAPI (a volume populated by information about the pod)", fields: [], more: downward },
  ephemeral: {
    what: "EphemeralVolume (an inline specification for a volume that gets created and deleted with the pod)",
    fields: [],
    more: ephemeral,
  },
};

export function describeVolumeSource(page: Page, volume: unknown): void {
  const kind = Object.keys(SOURCES).find((name) => isPlainObject(at(volume, name)));
  if (kind === undefined) return page.line(1, "<unknown>");
  const [{ what, fields, more }, source] = [SOURCES[kind]!, mapAt(volume, kind)];
  page.line(2, "Type:", what);
  for (const [title, field, otherwise = ""] of fields) page.line(2, `${title}:`, textAt(source, field) || otherwise);
  more?.(page, source);
}

/** @param space the extra indentation of a template */
export function describeVolumes(page: Page, list: readonly Json[], space: string): void {
  page.line(0, `${space}Volumes:`, ...(list.length === 0 ? ["<none>"] : []));
  for (const volume of list) {
    page.line(1, `${space === "" ? "" : " "}${textAt(volume, "name")}:`);
    describeVolumeSource(page, volume);
  }
}
