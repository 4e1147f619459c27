/**
 * The rule on webhooks that can block a restored cluster. If its pods must be created again, a webhook that runs in
 * one of them and fails closed can reject the very pods that it needs.
 */
import { plural } from "../../../../base/text/numbers.ts";
import { argument, type Result } from "../../../findings/index.ts";
import { at, listAt, textAt } from "../../../../kubernetes/server/objects/kube-object.ts";
import { type LabelSelector, matchesLabels, selectorOf } from "../../../../kubernetes/server/objects/selectors.ts";
import { DEFINITIONS } from "../../objects/resources.ts";
import { type CheckContext, readEach } from "../context.ts";

export const WEBHOOK_CONFIGURATIONS = [
  "validatingwebhookconfigurations.admissionregistration.k8s.io",
  "mutatingwebhookconfigurations.admissionregistration.k8s.io",
];

interface Blocker {
  /** it can reject what is needed to start it */
  readonly deadlocks: boolean;
  readonly line: string;
  /** "validatingwebhookconfiguration NAME", as kubectl takes it */
  readonly target: string;
}

export async function webhooks(context: CheckContext): Promise<Result | undefined> {
  const { objects, inventory } = context;
  if (inventory.objects === 0) return undefined;
  const blockers: Blocker[] = [];
  for (const resource of WEBHOOK_CONFIGURATIONS)
    for await (const { entry, object } of readEach(context, objects.list(resource)))
      for (const webhook of listAt(object, "webhooks")) {
        const blocker = blockerOf(context, webhook, `${resource.split("s.")[0]!} ${argument(entry.name)}`);
        if (blocker !== undefined) blockers.push(blocker);
      }
  const conversions: string[] = [];
  for await (const { entry, object } of readEach(context, objects.list(DEFINITIONS), "Webhook")) {
    const service = at(object, "spec.conversion.webhook.clientConfig.service");
    const converts =
      textAt(object, "spec.conversion.strategy") === "Webhook" && listAt(object, "spec.versions").length > 1;
    if (converts && service !== undefined && inventory.resources.has(entry.name))
      conversions.push(`${entry.name} cannot be read in other versions until ${serviceText(service)} runs`);
  }
  const deadlocks = blockers.filter((one) => one.deadlocks);
  const evidence = [...deadlocks, ...blockers.filter((one) => !one.deadlocks)]
    .map(({ line }) => line)
    .concat(conversions);
  if (evidence.length === 0) return { status: "passed", message: "No webhook in the cluster can block a restore." };
  const threshold =
    "a webhook that fails closed exempts kube-system and its own namespace (Kubernetes' good practices for webhooks)";
  if (deadlocks.length === 0)
    return {
      status: "info",
      message: `After a restore, some requests depend on ${plural(evidence.length, "webhook")} inside the cluster.`,
      evidence,
    };
  return {
    status: "warning",
    message: `${plural(deadlocks.length, "webhook")} could keep a restored cluster from starting its pods.`,
    evidence,
    threshold,
    fix:
      "Exempt those namespaces with a namespaceSelector. If a restore is stuck, save the configuration and run: " +
      `kubectl delete ${deadlocks[0]!.target}`,
  };
}

const serviceText = (service: unknown): string =>
  `the service ${textAt(service, "namespace")}/${textAt(service, "name")}`;

function blockerOf(context: CheckContext, webhook: unknown, target: string): Blocker | undefined {
  const service = at(webhook, "clientConfig.service");
  if (service === undefined || textAt(webhook, "failurePolicy") === "Ignore") return undefined;
  const objectSelector = selectorAt(webhook, "objectSelector");
  // Objects opt in with a label.
  if (!matchesLabels(objectSelector, {})) return undefined;
  const intercepts = (group: string, resource: string, operation: string, scope: string): boolean =>
    listAt(webhook, "rules").some((rule) => {
      const has = (field: string, ...wanted: string[]): boolean =>
        listAt(rule, field).some((one) => one === "*" || wanted.includes(one as string));
      const inScope = ["", "*", scope].includes(textAt(rule, "scope"));
      return inScope && has("apiGroups", group) && has("resources", resource, "*/*") && has("operations", operation);
    });
  const pods = intercepts("", "pods", "CREATE", "Namespaced");
  // Controllers and schedulers do nothing until they have a lease.
  const leases = intercepts("coordination.k8s.io", "leases", "UPDATE", "Namespaced");
  const nodes = intercepts("", "nodes", "CREATE", "Cluster");
  if (!pods && !leases && !nodes) return undefined;
  const namespaceSelector = selectorAt(webhook, "namespaceSelector");
  const covered = [...new Set(["kube-system", textAt(service, "namespace")])].filter(
    (name) => (pods || leases) && matchesLabels(namespaceSelector, labelsOf(context, name)),
  );
  // Its other conditions may well exempt what it needs.
  const narrowed = objectSelector.length > 0 || listAt(webhook, "matchConditions").length > 0;
  const what = [pods ? "pods" : [], leases ? "leases" : [], nodes ? "new nodes" : []].flat().join(", ");
  const where = covered.length > 0 ? `, even in ${covered.join(" and ")},` : "";
  return {
    deadlocks: covered.length > 0 && !narrowed,
    line:
      `${target}: ${textAt(webhook, "name")} rejects ${narrowed ? "some " : ""}${what}${where} ` +
      `until ${serviceText(service)} runs`,
    target,
  };
}

function selectorAt(webhook: unknown, field: string): LabelSelector {
  try {
    return selectorOf(at(webhook, field)) ?? [];
  } catch {
    // No API server would have accepted a selector of this shape.
    return [];
  }
}

function labelsOf({ objects }: CheckContext, name: string): Record<string, string> {
  const [entry] = objects.list("namespaces", { name });
  return {
    "kubernetes.io/metadata.name": name,
    ...(entry && objects.readStored(entry.record).object?.metadata.labels),
  };
}
