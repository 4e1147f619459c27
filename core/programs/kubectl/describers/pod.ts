/** Describes pods and pod templates. */
import { at, byText, type Json, mapAt, mapsAt, textAt } from "../objects/json.ts";
import { describeContainers, describeSeccomp } from "./containers.ts";
import { ago, controllerOf, type Describer, type Page, selectorText, timeText } from "./page.ts";
import { describeVolumes } from "./volumes.ts";

function spread(page: Page, title: string, spec: unknown): void {
  const lines = mapsAt(spec, "topologySpreadConstraints")
    .toSorted((a, b) => byText(textAt(a, "topologyKey"), textAt(b, "topologyKey")))
    .map((one) => {
      const selector = one["labelSelector"] === undefined ? "" : ` for selector ${selectorText(one["labelSelector"])}`;
      return `${textAt(one, "topologyKey")}:${textAt(one, "whenUnsatisfiable")} when max skew ${textAt(one, "maxSkew")} is exceeded${selector}`;
    });
  if (lines.length > 0) page.list(title, lines);
}

function tolerations(page: Page, title: string, list: readonly Json[]): void {
  const lines = list
    .toSorted((a, b) => byText(textAt(a, "key"), textAt(b, "key")))
    .map((one) => {
      const [key, value, effect] = [textAt(one, "key"), textAt(one, "value"), textAt(one, "effect")];
      const what = `${key}${value === "" ? "" : `=${value}`}${effect === "" ? "" : `:${effect}`}`;
      const all = one["operator"] === "Exists" && value === "" ? `${what === "" ? "" : " "}op=Exists` : "";
      return `${what}${all}${one["tolerationSeconds"] === undefined ? "" : ` for ${textAt(one, "tolerationSeconds")}s`}`;
    });
  page.list(title, lines);
}

export function describeTemplate(page: Page, template: unknown): void {
  const spec = mapAt(template, "spec");
  page.line(0, "Pod Template:");
  page.labels("  Labels", at(template, "metadata.labels"));
  if (Object.keys(mapAt(template, "metadata.annotations")).length > 0)
    page.annotations("  Annotations", at(template, "metadata.annotations"));
  if (textAt(spec, "serviceAccountName") !== "") page.line(0, "  Service Account:", textAt(spec, "serviceAccountName"));
  if (mapsAt(spec, "initContainers").length > 0)
    describeContainers(page, "Init Containers", mapsAt(spec, "initContainers"), [], "  ", undefined);
  describeContainers(page, "Containers", mapsAt(spec, "containers"), [], "  ", undefined);
  describeVolumes(page, mapsAt(spec, "volumes"), "  ");
  spread(page, "  Topology Spread Constraints", spec);
  if (textAt(spec, "priorityClassName") !== "")
    page.line(0, "  Priority Class Name:", textAt(spec, "priorityClassName"));
  page.labels("  Node-Selectors", spec["nodeSelector"]);
  tolerations(page, "  Tolerations", mapsAt(spec, "tolerations"));
}

export const describePod: Describer = async (page, info) => {
  const { object: pod } = info;
  const { metadata } = pod;
  const text = (path: string): string => textAt(pod, path);
  page.line(0, "Name:", info.name);
  page.line(0, "Namespace:", info.namespace);
  if (at(pod, "spec.priority") !== undefined) page.line(0, "Priority:", text("spec.priority"));
  if (text("spec.priorityClassName") !== "") page.line(0, "Priority Class Name:", text("spec.priorityClassName"));
  if (text("spec.runtimeClassName") !== "") page.line(0, "Runtime Class Name:", text("spec.runtimeClassName"));
  if (text("spec.serviceAccountName") !== "") page.line(0, "Service Account:", text("spec.serviceAccountName"));
  page.line(0, "Node:", text("spec.nodeName") === "" ? "<none>" : `${text("spec.nodeName")}/${text("status.hostIP")}`);
  if (text("status.startTime") !== "") page.line(0, "Start Time:", timeText(text("status.startTime")));
  page.labels("Labels", metadata.labels);
  page.annotations("Annotations", metadata.annotations);
  if (metadata.deletionTimestamp !== undefined && !["Failed", "Succeeded"].includes(text("status.phase"))) {
    page.line(0, "Status:", `Terminating (lasts ${ago(metadata.deletionTimestamp)})`);
    page.line(0, "Termination Grace Period:", `${text("metadata.deletionGracePeriodSeconds")}s`);
  } else page.line(0, "Status:", text("status.phase"));
  for (const name of ["Reason", "Message"])
    if (text(`status.${name.toLowerCase()}`) !== "") page.line(0, `${name}:`, text(`status.${name.toLowerCase()}`));
  describeSeccomp(page, 0, at(pod, "spec"));
  page.line(0, "IP:", text("status.podIP"));
  const addresses = mapsAt(pod, "status.podIPs");
  page.line(0, "IPs:", ...(addresses.length === 0 ? ["<none>"] : []));
  for (const one of addresses) page.line(1, "IP:", textAt(one, "ip"));
  if (controllerOf(info) !== "") page.line(0, "Controlled By:", controllerOf(info));
  if (text("status.nominatedNodeName") !== "") page.line(0, "NominatedNodeName:", text("status.nominatedNodeName"));
  const initial = mapsAt(pod, "spec.initContainers");
  if (initial.length > 0)
    describeContainers(page, "Init Containers", initial, mapsAt(pod, "status.initContainerStatuses"), "", pod);
  describeContainers(
    page,
    "Containers",
    mapsAt(pod, "spec.containers"),
    mapsAt(pod, "status.containerStatuses"),
    "",
    pod,
  );
  const visitors = mapsAt(pod, "spec.ephemeralContainers");
  if (visitors.length > 0)
    describeContainers(
      page,
      "Ephemeral Containers",
      visitors,
      mapsAt(pod, "status.ephemeralContainerStatuses"),
      "",
      pod,
    );
  const conditions = mapsAt(pod, "status.conditions");
  const gates = mapsAt(pod, "spec.readinessGates").map((gate) => textAt(gate, "conditionType"));
  if (gates.length > 0) page.line(0, "Readiness Gates:\n  Type", "Status");
  for (const gate of gates) {
    const status = textAt(
      conditions.find(({ type }) => type === gate),
      "status",
    );
    page.line(1, `${gate} `, `${status || "<none>"} `);
  }
  if (conditions.length > 0) page.line(0, "Conditions:\n  Type", "Status");
  for (const one of conditions) page.line(1, `${textAt(one, "type")} `, `${textAt(one, "status")} `);
  describeVolumes(page, mapsAt(pod, "spec.volumes"), "");
  page.line(0, "QoS Class:", text("status.qosClass"));
  page.labels("Node-Selectors", at(pod, "spec.nodeSelector"));
  tolerations(page, "Tolerations", mapsAt(pod, "spec.tolerations"));
  spread(page, "Topology Spread Constraints", at(pod, "spec"));
  await page.events(info);
};
