/** Describes PersistentVolumeClaims, PersistentVolumes, StorageClasses and CSINodes. */
import { at, listAt, mapAt, mapsAt, textAt, textOf } from "../objects/json.ts";
import { listAll } from "../objects/targets.ts";
import { ago, type Describer, type Page, pairsText, timeText } from "./page.ts";
import { describeVolumeSource } from "./volumes.ts";

const MODES: Readonly<Record<string, string>> = {
  ReadWriteOnce: "RWO",
  ReadOnlyMany: "ROX",
  ReadWriteMany: "RWX",
  ReadWriteOncePod: "RWOP",
};

function accessModes(object: unknown, path: string): string {
  return Object.entries(MODES)
    .flatMap(([mode, short]) => (listAt(object, path).includes(mode) ? short : []))
    .join(",");
}

/** Objects that predate the field have it as an annotation. */
export const classOf = (object: unknown): string =>
  textOf(
    mapAt(object, "metadata.annotations")["volume.beta.kubernetes.io/storage-class"] ??
      at(object, "spec.storageClassName"),
  );

function status(page: Page, object: { readonly metadata: { readonly deletionTimestamp?: string | undefined } }): void {
  const gone = object.metadata.deletionTimestamp;
  page.line(0, "Status:", gone === undefined ? textAt(object, "status.phase") : `Terminating (lasts ${ago(gone)})`);
}

const finalizers = (page: Page, object: unknown): void =>
  page.line(0, "Finalizers:", `[${listAt(object, "metadata.finalizers").map(textOf).join(" ")}]`);

export const describeClaim: Describer = async (page, info, session) => {
  const { object, name, namespace } = info;
  page.line(0, "Name:", name);
  page.line(0, "Namespace:", namespace);
  page.line(0, "StorageClass:", classOf(object));
  status(page, object);
  page.line(0, "Volume:", textAt(object, "spec.volumeName"));
  page.labels("Labels", object.metadata.labels);
  page.annotations("Annotations", object.metadata.annotations);
  finalizers(page, object);
  const bound = textAt(object, "spec.volumeName") !== "";
  page.line(0, "Capacity:", bound ? textAt(object, "status.capacity.storage") || "0" : "");
  page.line(0, "Access Modes:", bound ? accessModes(object, "status.accessModes") : "");
  page.line(0, "VolumeMode:", textAt(object, "spec.volumeMode"));
  const source = mapAt(object, "spec.dataSource");
  if (source["name"] !== undefined) page.line(0, "DataSource:");
  for (const [title, field] of Object.entries({ APIGroup: "apiGroup", Kind: "kind", Name: "name" }))
    if (textAt(source, field) !== "") page.line(1, `${title}:`, textAt(source, field));
  const pods = await listAll(session, await session.discovery.resolve("pods"), namespace);
  page.list(
    "Used By",
    pods
      .filter((pod) =>
        mapsAt(pod, "spec.volumes").some((volume) => textAt(volume, "persistentVolumeClaim.claimName") === name),
      )
      .map((pod) => pod.metadata.name ?? ""),
  );
  page.timedConditions(object, "LastProbeTime");
  await page.events(info);
};

export const describeVolume: Describer = async (page, info) => {
  const { object } = info;
  page.line(0, "Name:", info.name);
  page.labels("Labels", object.metadata.labels);
  page.annotations("Annotations", object.metadata.annotations);
  finalizers(page, object);
  page.line(0, "StorageClass:", classOf(object));
  status(page, object);
  const claim = at(object, "spec.claimRef");
  page.line(0, "Claim:", claim === undefined ? "" : `${textAt(claim, "namespace")}/${textAt(claim, "name")}`);
  page.line(0, "Reclaim Policy:", textAt(object, "spec.persistentVolumeReclaimPolicy"));
  page.line(0, "Access Modes:", accessModes(object, "spec.accessModes"));
  page.line(0, "VolumeMode:", textAt(object, "spec.volumeMode"));
  page.line(0, "Capacity:", textAt(object, "spec.capacity.storage"));
  const terms = mapsAt(object, "spec.nodeAffinity.required.nodeSelectorTerms");
  page.line(0, "Node Affinity:", terms.length === 0 ? "<none>" : "");
  if (terms.length > 0) page.line(1, "Required Terms:", "");
  for (const [index, term] of terms.entries()) {
    const wishes = mapsAt(term, "matchExpressions").map(
      (one) =>
        `${textAt(one, "key")} ${textAt(one, "operator").toLowerCase()}${listAt(one, "values").length === 0 ? "" : ` [${listAt(one, "values").map(textOf).join(", ")}]`}`,
    );
    wishes.forEach((wish, line) => page.line(2, line === 0 ? `Term ${index}:` : "", wish));
  }
  page.line(0, "Message:", textAt(object, "status.message"));
  page.line(0, "Source:");
  describeVolumeSource(page, at(object, "spec"));
  await page.events(info);
};

const DEFAULT_CLASS = [
  "storageclass.kubernetes.io/is-default-class",
  "storageclass.beta.kubernetes.io/is-default-class",
];

export const describeStorageClass: Describer = async (page, info) => {
  const { object } = info;
  const { annotations } = object.metadata;
  const expands = at(object, "allowVolumeExpansion");
  page.line(0, "Name:", info.name);
  page.line(0, "IsDefaultClass:", DEFAULT_CLASS.some((name) => annotations?.[name] === "true") ? "Yes" : "No");
  page.line(0, "Annotations:", pairsText(annotations));
  page.line(0, "Provisioner:", textAt(object, "provisioner"));
  page.line(0, "Parameters:", pairsText(at(object, "parameters")));
  page.line(0, "AllowVolumeExpansion:", expands === undefined ? "<unset>" : expands === true ? "True" : "False");
  const options = listAt(object, "mountOptions").map(textOf);
  page.line(0, "MountOptions:", ...(options.length === 0 ? ["<none>"] : []));
  for (const option of options) page.line(1, option);
  page.line(0, "ReclaimPolicy:", textAt(object, "reclaimPolicy"));
  page.line(0, "VolumeBindingMode:", textAt(object, "volumeBindingMode"));
  const terms = mapsAt(object, "allowedTopologies");
  if (terms.length > 0) page.line(0, "AllowedTopologies:", "");
  for (const [index, term] of terms.entries()) {
    mapsAt(term, "matchLabelExpressions").forEach((one, line) =>
      page.line(
        1,
        line === 0 ? `Term ${index}:` : "",
        `${textAt(one, "key")} in [${listAt(one, "values").map(textOf).join(", ")}]`,
      ),
    );
  }
  await page.events(info);
};

export const describeDriversOfNode: Describer = async (page, info) => {
  const { object } = info;
  page.line(0, "Name:", info.name);
  page.labels("Labels", object.metadata.labels);
  page.annotations("Annotations", object.metadata.annotations);
  page.line(0, "CreationTimestamp:", timeText(object.metadata.creationTimestamp ?? ""));
  page.line(0, "Spec:");
  const drivers = mapsAt(object, "spec.drivers");
  if (drivers.length > 0) page.line(1, "Drivers:");
  for (const driver of drivers) {
    page.line(2, `${textAt(driver, "name")}:`);
    page.line(3, "Node ID:", textAt(driver, "nodeID"));
    if (at(driver, "allocatable.count") !== undefined) {
      page.line(3, "Allocatables:");
      page.line(4, "Count:", textAt(driver, "allocatable.count"));
    }
    page.line(3, "Topology Keys:", `[${listAt(driver, "topologyKeys").map(textOf).join(" ")}]`);
  }
  await page.events(info);
};
