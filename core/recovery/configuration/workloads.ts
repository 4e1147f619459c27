/** Recognizes a YAML document that runs etcd in containers which a controller creates. */
import { at, isPlainObject, listAt, textAt } from "../../kubernetes/server/objects/kube-object.ts";

const CONTROLLERS = ["StatefulSet", "Deployment", "DaemonSet"];
/** The custom resources of the etcd operators, and of Gardener's etcd-druid. */
const OPERATED = ["EtcdCluster", "Etcd"];

const runsEtcd = (container: unknown): boolean =>
  textAt(container, "name") === "etcd" || /(^|\/)etcd([:@]|$)/.test(textAt(container, "image"));

/** @returns a phrase such as "a StatefulSet"; undefined for any other document */
export function workloadLayout(document: unknown): string | undefined {
  const kind = textAt(document, "kind");
  if (kind === "List") return listAt(document, "items").map(workloadLayout).find(Boolean);
  if (OPERATED.includes(kind)) return "an operator's pods";
  if (CONTROLLERS.includes(kind) && listAt(document, "spec.template.spec.containers").some(runsEtcd))
    return `a ${kind}`;
  const services = at(document, "services");
  return isPlainObject(services) && Object.values(services).some(runsEtcd) ? "a Docker Compose service" : undefined;
}
