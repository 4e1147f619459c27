/** Describes nodes: their status, pods and allocated resources. */
import { amountIn, amountText, podAmount, sum } from "../../../kubernetes/server/objects/amounts.ts";
import { pathOf } from "../connection/discovery.ts";
import { isReason, StatusError } from "../failures.ts";
import { at, type Json, mapAt, mapsAt, textAt, textOf } from "../objects/json.ts";
import { listAll } from "../objects/targets.ts";
import { ago, type Describer, type Page, timeText } from "./page.ts";

const USUAL = ["cpu", "memory", "ephemeral-storage"];

function asked(pods: readonly Json[], resource: string, which: "requests" | "limits", node: Json): string {
  const amount = sum(pods.map((pod) => podAmount(pod, which, resource)));
  if (!USUAL.includes(resource) && !resource.startsWith("hugepages-")) return amountText(amount);
  const whole = amountIn(offered(node), resource)?.nanos ?? 0n;
  return `${amountText(amount)} (${whole === 0n ? 0 : (amount.nanos * 100n) / whole}%)`;
}

const offered = (node: Json): Json =>
  mapAt(node, at(node, "status.allocatable") === undefined ? "status.capacity" : "status.allocatable");

function podsOn(page: Page, node: Json, pods: readonly Json[]): void {
  const columns = [
    ["cpu", "requests"],
    ["cpu", "limits"],
    ["memory", "requests"],
    ["memory", "limits"],
  ] as const;
  page.line(0, "Non-terminated Pods:", `(${pods.length} in total)`);
  const heads = ["Namespace", "Name", "", "CPU Requests", "CPU Limits", "Memory Requests", "Memory Limits", "Age"];
  page.table(1, [
    heads,
    ...pods.map((pod) => [
      textAt(pod, "metadata.namespace"),
      textAt(pod, "metadata.name"),
      "",
      ...columns.map(([resource, which]) => asked([pod], resource, which, node)),
      ago(textAt(pod, "metadata.creationTimestamp")),
    ]),
  ]);
  page.line(0, "Allocated resources:\n  (Total limits may be over 100 percent, i.e., overcommitted.)");
  const others = Object.keys(offered(node))
    .filter((name) => name !== "pods" && !USUAL.includes(name))
    .sort();
  const isHuge = (name: string): boolean => name.startsWith("hugepages-");
  page.table(1, [
    ["Resource", "Requests", "Limits"],
    ...[...USUAL, ...others.filter(isHuge), ...others.filter((name) => !isHuge(name))].map((resource) => [
      resource,
      asked(pods, resource, "requests", node),
      asked(pods, resource, "limits", node),
    ]),
  ]);
}

const SYSTEM = {
  "Machine ID": "machineID",
  "System UUID": "systemUUID",
  "Boot ID": "bootID",
  "Kernel Version": "kernelVersion",
  "OS Image": "osImage",
  "Operating System": "operatingSystem",
  Architecture: "architecture",
  "Container Runtime Version": "containerRuntimeVersion",
  "Kubelet Version": "kubeletVersion",
};
const ROLE = "node-role.kubernetes.io/";

export const describeNode: Describer = async (page, info, session) => {
  const { object: node, name } = info;
  const { labels = {}, annotations, creationTimestamp } = node.metadata;
  const named = Object.keys(labels).flatMap((label) => (label.startsWith(ROLE) ? label.slice(ROLE.length) : []));
  const roles = [...new Set([...named, labels["kubernetes.io/role"] ?? ""])].filter(Boolean).sort();
  page.line(0, "Name:", name);
  page.line(0, "Roles:", roles.join(",") || "<none>");
  page.labels("Labels", labels);
  page.annotations("Annotations", annotations);
  page.line(0, "CreationTimestamp:", timeText(creationTimestamp ?? ""));
  page.list(
    "Taints",
    mapsAt(node, "spec.taints")
      .map(
        (taint) =>
          `${textAt(taint, "key")}${textAt(taint, "value") === "" ? "" : `=${textAt(taint, "value")}`}:${textAt(taint, "effect")}`,
      )
      .sort(),
  );
  page.line(0, "Unschedulable:", String(at(node, "spec.unschedulable") === true));
  try {
    const lease = await session.client.get(
      pathOf(await session.discovery.resolve("leases.coordination.k8s.io"), "kube-node-lease", name),
    );
    page.line(0, "Lease:");
    page.line(1, "HolderIdentity:", textAt(lease, "spec.holderIdentity") || "<unset>");
    for (const [title, field] of [
      ["AcquireTime", "acquireTime"],
      ["RenewTime", "renewTime"],
    ] as const)
      page.line(
        1,
        `${title}:`,
        textAt(lease, `spec.${field}`) === "" ? "<unset>" : timeText(textAt(lease, `spec.${field}`)),
      );
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    page.line(0, "Lease:", `Failed to get lease: ${error.message}`);
  }
  page.timedConditions(node, "LastHeartbeatTime");
  page.line(0, "Addresses:");
  for (const one of mapsAt(node, "status.addresses")) page.line(1, `${textAt(one, "type")}:`, textAt(one, "address"));
  for (const field of ["capacity", "allocatable"]) {
    const amounts = Object.entries(mapAt(node, `status.${field}`)).sort(([a], [b]) => (a < b ? -1 : 1));
    if (amounts.length > 0) page.line(0, field === "capacity" ? "Capacity:" : "Allocatable:");
    for (const [resource, amount] of amounts) page.line(1, `${resource}:`, textOf(amount));
  }
  page.line(0, "System Info:");
  for (const [title, field] of Object.entries(SYSTEM))
    page.line(1, `${title}:`, textAt(node, `status.nodeInfo.${field}`));
  if (!session.has("describedNodeWithoutProxy"))
    page.line(1, "Kube-Proxy Version:", textAt(node, "status.nodeInfo.kubeProxyVersion"));
  if (textAt(node, "spec.podCIDR") !== "") page.line(0, "PodCIDR:", textAt(node, "spec.podCIDR"));
  const cidrs = at(node, "spec.podCIDRs");
  if (Array.isArray(cidrs) && cidrs.length > 0) page.line(0, "PodCIDRs:", cidrs.map(textOf).join(","));
  if (textAt(node, "spec.providerID") !== "") page.line(0, "ProviderID:", textAt(node, "spec.providerID"));
  try {
    podsOn(
      page,
      node,
      await listAll(session, await session.discovery.resolve("pods"), "", {
        fieldSelector: `spec.nodeName=${name},status.phase!=Succeeded,status.phase!=Failed`,
      }),
    );
  } catch (error) {
    if (!isReason(error, "Forbidden")) throw error;
    page.line(0, "Pods:", "not authorized");
  }
  await page.events(info);
};
