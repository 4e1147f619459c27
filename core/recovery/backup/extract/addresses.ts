/** Decides which cluster IPs and node ports of a Service stay, and names every address that changes. */
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { at, isPlainObject, listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { remove } from "./clean.ts";
import { checklist, type Notes, type Topic } from "./notes.ts";
import { fieldsIn } from "./walk.ts";

const IP_ADDRESSES = [/\b\d{1,3}(?:\.\d{1,3}){3}\b/g, /\b[\da-f]{1,4}(?::[\da-f]{0,4}){2,7}/g];
const MUST_BE_FREE = "must be free and in the cluster's Service range";

const KEPT_IPS: Topic = (list) => `Cluster IPs that were set explicitly are kept, and ${MUST_BE_FREE}: ${list}.`;
const USED_IPS: Topic = (list) =>
  `Cluster IPs that other exported objects contain are kept, and ${MUST_BE_FREE}: ${list}.`;
const NEW_IPS: Topic = (_, ips) =>
  `These cluster IPs are not kept, so update whatever uses one instead of the Service's name: ${checklist(ips)}.`;
const KEPT_PORTS: Topic = (list) =>
  `Node ports that were set explicitly are kept, and must be free in the cluster: ${list}.`;
const NEW_PORTS: Topic = (_, ports) =>
  `Node ports that the cluster had chosen are chosen again, so update whatever points to the old ones: ${checklist(ports)}.`;
const NEW_BALANCERS: Topic = (_, names) => `The load balancers of these may get new addresses: ${checklist(names)}.`;

/** The IP addresses in a cleaned object. Rook, for example, stores those of its monitors in a ConfigMap. */
export function addressesIn(object: KubeObject): string[] {
  const isText = (value: unknown): value is string => typeof value === "string";
  const encoded = object.kind === "Secret" && isPlainObject(object["data"]) ? Object.values(object["data"]) : [];
  const decoded = encoded.filter(isText).map((value) => Buffer.from(value, "base64").toString());
  const text = [...[...fieldsIn(object)].flat().filter(isText), ...decoded].join("\n");
  return IP_ADDRESSES.flatMap((pattern) => text.match(pattern) ?? []);
}

/** For a Service, an Ingress or a Gateway. Call it before the object is cleaned. */
export function noteLoadBalancer(name: string, object: KubeObject, notes: Notes): void {
  const addresses = [
    ...listAt(object, "status.loadBalancer.ingress").map((one) => textAt(one, "ip") || textAt(one, "hostname")),
    ...(object.kind === "Gateway" ? listAt(object, "status.addresses").map((one) => textAt(one, "value")) : []),
  ];
  if (addresses.length > 0) notes.about(NEW_BALANCERS, `${name} (was ${addresses.join(" and ")})`);
  else if (object.kind === "Service" && textAt(object, "spec.type") === "LoadBalancer")
    notes.about(NEW_BALANCERS, name);
}

/** Changes the Service. Call it before the Service is cleaned. @param used the addresses in the other documents */
export function settleAddresses(service: KubeObject, used: ReadonlySet<string>, notes: Notes): void {
  // The API server allocates after it has recorded who set which field, so only explicit values have a manager.
  const managed = listAt(service.metadata, "managedFields").map((entry) => at(entry, "fieldsV1.f:spec"));
  const isManaged = (path: string): boolean => managed.some((fields) => at(fields, path) !== undefined);
  settleClusterIps(service, isManaged("f:clusterIP") || isManaged("f:clusterIPs"), used, notes);
  settleNodePorts(service, (path) => managed.length === 0 || isManaged(path), notes);
}

function settleClusterIps(
  { spec, metadata }: KubeObject,
  isManaged: boolean,
  used: ReadonlySet<string>,
  notes: Notes,
): void {
  const ips = [at(spec, "clusterIP"), ...listAt(spec, "clusterIPs")].filter((ip) => typeof ip === "string");
  if (ips.includes("None")) return;
  // Every kubelet is configured with this address, also in a cluster that is older than managedFields.
  const isClusterDns = metadata.namespace === "kube-system" && at(metadata, "labels.k8s-app") === "kube-dns";
  const topic = isManaged || isClusterDns ? KEPT_IPS : ips.some((ip) => used.has(ip)) ? USED_IPS : NEW_IPS;
  for (const ip of ips) if (ip !== "") notes.about(topic, `${ip} (${metadata.name})`);
  if (topic === NEW_IPS) remove(spec, ["clusterIP", "clusterIPs"]);
}

function settleNodePorts({ spec, metadata }: KubeObject, isExplicit: (path: string) => boolean, notes: Notes): void {
  const settle = (holder: unknown, field: string, parent: string): void => {
    const port = textAt(holder, field);
    if (port === "" || port === "0") return;
    const explicit = isExplicit(`${parent}f:${field}`);
    notes.about(explicit ? KEPT_PORTS : NEW_PORTS, `${port} (${metadata.name})`);
    if (!explicit) remove(holder, [field]);
  };
  settle(spec, "healthCheckNodePort", "");
  for (const port of listAt(spec, "ports"))
    settle(port, "nodePort", `f:ports.k:{"port":${textAt(port, "port")},"protocol":"${textAt(port, "protocol")}"}.`);
}
