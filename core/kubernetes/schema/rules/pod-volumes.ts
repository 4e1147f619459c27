/** Validation of a pod's volumes. */
import { isPlainObject } from "../../../base/proto/plain-object.ts";
import { validateDownward } from "./downward.ts";
import { type Findings, items, type Json, part, validateLabels } from "./findings.ts";
import { validateClaimSpec, validateSource } from "./storage.ts";

/** In the order in which they are checked: the first one present is the volume's source. */
const VOLUME_SOURCES = [
  "emptyDir",
  "hostPath",
  "gitRepo",
  "gcePersistentDisk",
  "awsElasticBlockStore",
  "secret",
  "nfs",
  "iscsi",
  "glusterfs",
  "persistentVolumeClaim",
  "rbd",
  "flexVolume",
  "cinder",
  "cephfs",
  "flocker",
  "downwardAPI",
  "fc",
  "configMap",
  "azureFile",
  "vsphereVolume",
  "quobyte",
  "azureDisk",
  "storageos",
  "photonPersistentDisk",
  "portworxVolume",
  "scaleIO",
  "projected",
  "csi",
  "ephemeral",
  "image",
];

function downwardFiles(findings: Findings, path: string, source: Json): void {
  for (const file of items(source["items"])) {
    findings.given(path, file, "path");
    validateDownward(findings, path, file, true);
    if (!isPlainObject(file["fieldRef"] ?? file["resourceFieldRef"]))
      findings.required(path, "one of fieldRef and resourceFieldRef is required");
  }
}

/** The sources that only pod volumes support. */
const OWN_SOURCES: Readonly<Record<string, (findings: Findings, path: string, source: Json) => void>> = {
  downwardAPI: downwardFiles,
  ephemeral(findings, path, { volumeClaimTemplate: template }) {
    const where = `${path}.volumeClaimTemplate`;
    if (!isPlainObject(template)) return findings.required(where);
    validateLabels(findings, `${where}.metadata.labels`, part(template, "metadata")["labels"]);
    validateClaimSpec(findings, `${where}.spec`, part(template, "spec"));
  },
  projected(findings, path, { sources }) {
    for (const [index, one] of items(sources).entries())
      for (const kind of ["secret", "configMap"])
        if (isPlainObject(one[kind])) findings.given(`${path}.sources[${index}].${kind}`, one[kind], "name");
  },
};

function volume(findings: Findings, where: string, one: Json): void {
  const [first, ...more] = VOLUME_SOURCES.filter((name) => isPlainObject(one[name]));
  if (first === undefined) return findings.required(where, "must specify a volume type");
  for (const extra of more) findings.forbidden(`${where}.${extra}`, "may not specify more than 1 volume type");
  validateSource(findings, where, first, part(one, first));
  OWN_SOURCES[first]?.(findings, `${where}.${first}`, part(one, first));
}

/** @returns the valid volumes by name; containers can mount only these */
export function validateVolumes(findings: Findings, path: string, all: readonly Json[]): ReadonlyMap<unknown, Json> {
  const sound = new Map<unknown, Json>();
  for (const [index, one] of all.entries()) {
    const where = `${path}[${index}]`;
    const before = findings.errors.length;
    volume(findings, where, one);
    findings.label(`${where}.name`, one["name"]);
    if (sound.has(one["name"])) findings.duplicate(`${where}.name`, one["name"]);
    if (findings.errors.length === before) sound.set(one["name"], one);
  }
  return sound;
}
