/** Describes NetworkPolicies, PodDisruptionBudgets and PriorityClasses. */
import { at, isPlainObject, type Json, listAt, mapsAt, numberAt, textAt, textOf } from "../objects/json.ts";
import { type Describer, type Page, pairsText, selectorText } from "./page.ts";

const WAYS = [
  { way: "ingress", type: "Ingress", title: "From", field: "from", other: "source" },
  { way: "egress", type: "Egress", title: "To", field: "to", other: "destination" },
] as const;

function rule(page: Page, allowed: Json, { title, field, other }: (typeof WAYS)[number]): void {
  const [ports, peers] = [mapsAt(allowed, "ports"), mapsAt(allowed, field)];
  if (ports.length === 0) page.line(2, "To Port: <any> (traffic allowed to all ports)");
  for (const { port, endPort, protocol = "TCP" } of ports) {
    const which = endPort === undefined ? `: ${textOf(port) || "<nil>"}` : ` Range: ${textOf(port)}-${textOf(endPort)}`;
    page.line(2, `To Port${which}/${textOf(protocol)}`);
  }
  if (peers.length === 0) page.line(2, `${title}: <any> (traffic not restricted by ${other})`);
  for (const { namespaceSelector, podSelector, ipBlock } of peers) {
    page.line(2, `${title}:`);
    if (namespaceSelector !== undefined) page.line(3, `NamespaceSelector: ${selectorText(namespaceSelector)}`);
    if (podSelector !== undefined) page.line(3, `PodSelector: ${selectorText(podSelector)}`);
    if (!isPlainObject(ipBlock)) continue;
    page.line(3, "IPBlock:");
    page.line(4, `CIDR: ${textAt(ipBlock, "cidr")}`);
    page.line(4, `Except: ${listAt(ipBlock, "except").map(textOf).join(", ")}`);
  }
}

export const describeNetworkPolicy: Describer = (page, { name, namespace, object }) => {
  page.line(0, "Name:", name);
  page.line(0, "Namespace:", namespace);
  page.line(0, "Created on:", (object.metadata.creationTimestamp ?? "").replace("T", " ").replace("Z", " +0000 UTC"));
  page.labels("Labels", object.metadata.labels);
  page.annotations("Annotations", object.metadata.annotations);
  page.line(0, "Spec:");
  const selector = selectorText(at(object, "spec.podSelector"));
  page.line(
    1,
    `PodSelector:     ${selector}${selector === "<none>" ? " (Allowing the specific traffic to all pods in this namespace)" : ""}`,
  );
  const types = listAt(object, "spec.policyTypes").map(textOf);
  for (const one of WAYS) {
    const isAffected = types.includes(one.type);
    page.line(1, isAffected ? `Allowing ${one.way} traffic:` : `Not affecting ${one.way} traffic`);
    if (!isAffected) continue;
    const rules = mapsAt(object, `spec.${one.way}`);
    if (rules.length === 0) page.line(2, `<none> (Selected pods are isolated for ${one.way} connectivity)`);
    for (const [index, allowed] of rules.entries()) {
      if (index > 0) page.line(2, "----------");
      rule(page, allowed, one);
    }
  }
  page.line(1, `Policy Types: ${types.join(", ")}`);
};

const BUDGET = {
  "Allowed disruptions": "disruptionsAllowed",
  Current: "currentHealthy",
  Desired: "desiredHealthy",
  Total: "expectedPods",
};

export const describeBudget: Describer = async (page, info) => {
  const { object } = info;
  page.line(0, "Name:", info.name);
  page.line(0, "Namespace:", info.namespace);
  for (const [title, field] of Object.entries({ "Min available": "minAvailable", "Max unavailable": "maxUnavailable" }))
    if (textAt(object, `spec.${field}`) !== "") page.line(0, `${title}:`, textAt(object, `spec.${field}`));
  page.line(
    0,
    "Selector:",
    at(object, "spec.selector") === undefined ? "<unset>" : selectorText(at(object, "spec.selector")),
  );
  page.line(0, "Status:");
  for (const [title, field] of Object.entries(BUDGET))
    page.line(2, `${title}:`, String(numberAt(object, `status.${field}`)));
  await page.events(info);
};

export const describePriorityClass: Describer = async (page, info) => {
  const { object } = info;
  page.line(0, "Name:", info.name);
  page.line(0, "Value:", String(numberAt(object, "value")));
  page.line(0, "GlobalDefault:", String(object["globalDefault"] === true));
  page.line(0, "PreemptionPolicy:", textAt(object, "preemptionPolicy"));
  page.line(0, "Description:", textAt(object, "description"));
  page.line(0, "Annotations:", pairsText(object.metadata.annotations));
  await page.events(info);
};
