/** Validation of volumes, claims, CSI drivers and storage classes (pkg/apis/core and storage, validation). */
import type { KubeObject } from "../object.ts";
import { parseQuantity } from "../quantity.ts";
import { isPlainObject } from "../../../base/proto/plain-object.ts";
import { type Findings, items, type Json, missing, part, qualified, texts } from "./findings.ts";
import { validateNodeSelector, validateSelector } from "./selectors.ts";

const MODES = ["ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod"];
export const VOLUME_SOURCES = [
  "gcePersistentDisk",
  "awsElasticBlockStore",
  "hostPath",
  "glusterfs",
  "nfs",
  "rbd",
  "iscsi",
  "cinder",
  "cephfs",
  "fc",
  "flocker",
  "flexVolume",
  "azureFile",
  "vsphereVolume",
  "quobyte",
  "azureDisk",
  "photonPersistentDisk",
  "portworxVolume",
  "scaleIO",
  "local",
  "storageos",
  "csi",
];
/** The required fields of each volume source. */
const NEEDED: Readonly<Record<string, readonly string[]>> = {
  awsElasticBlockStore: ["volumeID"],
  configMap: ["name"],
  hostPath: ["path"],
  local: ["path"],
  nfs: ["server", "path"],
  persistentVolumeClaim: ["claimName"],
  secret: ["secretName"],
};

function driverName(findings: Findings, field: string, name: unknown = ""): void {
  if (name === "") return findings.required(field);
  const lower = String(name).toLowerCase();
  // uppercase letters are allowed, and errors show the value as it was written
  if (!/^[a-z0-9][-a-z0-9.]*$/.test(lower)) findings.name(field, name, "subdomain");
  else findings.name(field, lower, "subdomain");
}

/** Validates the source of a pod volume or a PersistentVolume. */
export function validateSource(findings: Findings, path: string, kind: string, source: Json): void {
  const where = `${path}.${kind}`;
  findings.given(where, source, ...(NEEDED[kind] ?? []));
  if (kind === "nfs" && !String(source["path"]).startsWith("/"))
    findings.invalid(`${where}.path`, source["path"], "must be an absolute path");
  if (kind === "csi") driverName(findings, `${where}.driver`, source["driver"]);
}

function modes(findings: Findings, path: string, spec: Json, ifNone: string): void {
  const all = texts(spec["accessModes"]);
  if (all.length === 0) findings.required(`${path}.accessModes`, ifNone);
  for (const mode of all) findings.mustBe(`${path}.accessModes`, mode, MODES);
  findings.oneOf(`${path}.volumeMode`, spec["volumeMode"], ["Block", "Filesystem"]);
  if (!missing(spec, "storageClassName"))
    findings.name(`${path}.storageClassName`, spec["storageClassName"], "subdomain");
}

function size(findings: Findings, field: string, value: unknown): void {
  if (value !== undefined && (parseQuantity(String(value))?.nanos ?? 1n) <= 0n)
    findings.invalid(field, value, "must be greater than zero");
}

export function validateClaimSpec(findings: Findings, path: string, spec: Json): void {
  const { storage } = part(part(spec, "resources"), "requests");
  modes(findings, path, spec, "at least 1 access mode is required");
  if (storage === undefined) findings.required(`${path}.resources[storage]`);
  size(findings, `${path}.resources[storage]`, storage);
  for (const name of ["dataSource", "dataSourceRef"])
    if (isPlainObject(spec[name]) && !missing(spec[name], "kind"))
      findings.given(`${path}.${name}`, spec[name], "name");
}

export function volume(findings: Findings, object: KubeObject): void {
  const spec = part(object, "spec");
  const { storage } = part(spec, "capacity");
  modes(findings, "spec", spec, "");
  if (storage === undefined) {
    findings.required("spec.capacity");
    findings.add("FieldValueNotSupported", "spec.capacity", 'supported values: "storage"', null);
  }
  size(findings, "spec.capacity[storage]", storage);
  const { nodeAffinity } = spec;
  if (isPlainObject(nodeAffinity)) {
    if (isPlainObject(nodeAffinity["required"]))
      validateNodeSelector(findings, "spec.nodeAffinity.required", nodeAffinity["required"]);
    else findings.required("spec.nodeAffinity.required", "must specify required node constraints");
  }
  const kind = VOLUME_SOURCES.find((name) => isPlainObject(spec[name]));
  if (kind === undefined) return findings.required("spec", "must specify a volume type");
  validateSource(findings, "spec", kind, part(spec, kind));
  if (kind === "csi") findings.given("spec.csi", part(spec, kind), "volumeHandle");
  if (kind === "local" && !isPlainObject(nodeAffinity))
    findings.required("spec.nodeAffinity", "Local volume requires node affinity");
}

export function storageClass(findings: Findings, object: KubeObject): void {
  if (missing(object, "provisioner")) findings.required("provisioner");
  else qualified(findings, "provisioner", String(object["provisioner"]).toLowerCase());
  const terms = items(object["allowedTopologies"]).map((term) => items(term["matchLabelExpressions"]));
  for (const [index, term] of terms.entries()) {
    const path = `allowedTopologies[${index}].matchLabelExpressions`;
    for (const [at, { key, values }] of term.entries()) {
      if (texts(values).length === 0) findings.required(`${path}[${at}].values`);
      findings.distinct(texts(values), (one) => `${path}[${at}].values[${one}]`);
      qualified(findings, `${path}[${at}].key`, key);
    }
    findings.distinct(
      term.map(({ key }) => key),
      (at) => `${path}[${at}].key`,
    );
    if (terms.slice(0, index).some((other) => JSON.stringify(other) === JSON.stringify(term)))
      findings.duplicate(path, "");
  }
}

export function driver(findings: Findings, object: KubeObject): void {
  const audiences = items(part(object, "spec")["tokenRequests"]).map(({ audience }) => audience);
  findings.distinct(audiences, (index) => `spec.tokenRequests[${index}].audience`);
}

export function driversOfNode(findings: Findings, object: KubeObject): void {
  const drivers = items(part(object, "spec")["drivers"]);
  for (const [index, one] of drivers.entries()) {
    const path = `spec.drivers[${index}]`;
    driverName(findings, `${path}.name`, one["name"]);
    findings.given(path, one, "nodeID");
    findings.notNegative(`${path}.allocatable.count`, part(one, "allocatable")["count"]);
    findings.distinct(texts(one["topologyKeys"]), () => path);
    for (const key of texts(one["topologyKeys"])) {
      if (key === "") findings.required(path);
      qualified(findings, path, key);
    }
  }
  findings.distinct(
    drivers.map(({ name }) => name),
    (index) => `spec.drivers[${index}].name`,
  );
}

export function capacity(findings: Findings, object: KubeObject): void {
  validateSelector(findings, "nodeTopology", part(object, "nodeTopology"));
  findings.name("storageClassName", object["storageClassName"], "subdomain");
}

export function attachment(findings: Findings, object: KubeObject): void {
  const spec = part(object, "spec");
  const { persistentVolumeName: name, inlineVolumeSpec } = part(spec, "source");
  driverName(findings, "spec.attacher", spec["attacher"]);
  if (name === undefined && inlineVolumeSpec === undefined)
    findings.required("spec.source", "must specify exactly one of inlineVolumeSpec and persistentVolumeName");
  if (name === "") findings.required("spec.source.persistentVolumeName", "must specify non empty persistentVolumeName");
  if (name !== undefined) findings.name("spec.source.persistentVolumeName", name, "subdomain");
  findings.name("spec.nodeName", spec["nodeName"], "subdomain");
}
