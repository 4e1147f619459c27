/** Allocates a Service's cluster IP and node ports (kubernetes pkg/registry/core/service). */
import { isIP } from "node:net";
import type { KubeObject } from "../../schema/index.ts";
import { type ApiError, internalError, invalid } from "../api-error.ts";
import type { ClusterIps } from "../registry/cluster-ips.ts";
import { isPlainObject, type JsonMap, listAt, numberAt, textAt } from "../objects/kube-object.ts";
import type { NodePorts } from "../registry/node-ports.ts";
import { part } from "../registry/strategies.ts";
import type { Lookups, Write } from "./write.ts";

export interface AddressDependencies extends Lookups {
  readonly ips: ClusterIps;
  readonly nodePorts: NodePorts;
  /** Services may come from a cluster with other ranges and IP families. */
  readonly anyRange: boolean;
  readonly draw: () => number;
}

/** The lab has no IPv6 range, so it embeds an address of its IPv4 range in a unique local address. */
const IPV6_PREFIX = "fd00::";

const portsOf = (service: unknown): JsonMap[] => listAt(service, "spec.ports").filter(isPlainObject);
const nodePortsOf = (service: unknown): number[] => [
  ...portsOf(service).map((port) => numberAt(port, "nodePort", 0)),
  numberAt(service, "spec.healthCheckNodePort", 0),
];
const isOnNodes = (service: KubeObject): boolean => ["NodePort", "LoadBalancer"].includes(textAt(service, "spec.type"));
/**
 * Whether the Service needs a health check node port, on which a load balancer checks each node for local endpoints.
 */
const isChecked = (service: KubeObject): boolean =>
  textAt(service, "spec.type") === "LoadBalancer" && textAt(service, "spec.externalTrafficPolicy") === "Local";

function refusal({ type, object }: Write, field: string, value: string | number, why: string): ApiError {
  return invalid(type, object.metadata.name ?? "", [
    { reason: "FieldValueInvalid", message: `Invalid value: ${value}: ${why}`, field },
  ]);
}

/** Drops the fields that only the previous type or traffic policy uses, so that the client need not clear them. */
function dropFormer(service: KubeObject, old: KubeObject): void {
  const [spec, before] = [part(service, "spec"), part(old, "spec")];
  const drop = (field: string): void => void (spec[field] === before[field] && delete spec[field]);
  if (isChecked(service)) spec["healthCheckNodePort"] ??= before["healthCheckNodePort"];
  else drop("healthCheckNodePort");
  if (spec["type"] !== "LoadBalancer")
    for (const field of ["allocateLoadBalancerNodePorts", "loadBalancerClass"]) drop(field);
  if (isOnNodes(service)) return;
  if (listAt(spec, "externalIPs").length === 0) drop("externalTrafficPolicy");
  if (isOnNodes(old)) for (const port of portsOf(service)) delete port["nodePort"];
}

export class ServiceAddresses {
  /** serializes address allocation */
  private turn: Promise<unknown> = Promise.resolve();
  /** writes that have their addresses but are not stored yet */
  private readonly underWay = new Set<Write>();

  constructor(private readonly ways: AddressDependencies) {}

  /** @throws ApiError */
  async give(write: Write): Promise<void> {
    const { object, old, subresource } = write;
    if (subresource !== "") return;
    if (old !== undefined) dropFormer(object, old);
    if (textAt(object, "spec.type") === "ExternalName") return;
    const needsAddress = old === undefined || textAt(old, "spec.type") === "ExternalName";
    if (!needsAddress && !isOnNodes(object)) return;
    const mine = this.turn.then(async () => {
      // copy before listing, because the list may miss a Service that is stored while it is read
      const coming = [...this.underWay].map((one) => one.object);
      const others = [...(await this.ways.list("", "services", "")), ...coming].filter(
        ({ metadata }) => metadata.uid !== object.metadata.uid,
      );
      if (needsAddress) this.giveAddress(write, others);
      if (isOnNodes(object)) this.givePorts(write, others);
      if (!write.context.dryRun) this.underWay.add(write);
    });
    this.turn = mine.catch(() => undefined);
    await mine;
  }

  ended(write: Write): void {
    this.underWay.delete(write);
  }

  private giveAddress(write: Write, others: readonly KubeObject[]): void {
    const spec = part(write.object, "spec");
    const asked = textAt(spec, "clusterIP");
    // a headless Service without a selector may have addresses of either family
    const either = asked === "None" && !isPlainObject(spec["selector"]);
    const six = listAt(spec, "ipFamilies").indexOf("IPv6");
    const taken = new Set(
      others.flatMap((one) => [textAt(one, "spec.clusterIP"), ...listAt(one, "spec.clusterIPs").map(String)]),
    );
    if (this.ways.anyRange && listAt(spec, "ipFamilies").length > 0) return this.giveAnyAddresses(write, taken);
    if (!either && spec["ipFamilyPolicy"] === "RequireDualStack")
      throw refusal(
        write,
        "spec.ipFamilyPolicy",
        '"RequireDualStack"',
        "this cluster is not configured for dual-stack services",
      );
    if (!either && six >= 0)
      throw refusal(write, `spec.ipFamilies[${six}]`, '"IPv6"', "not configured on this cluster");
    if (asked === "") {
      const address = this.ways.ips.free(taken, this.ways.draw);
      if (address === undefined) throw internalError("failed to allocate a serviceIP: range is full");
      spec["clusterIP"] = address;
    } else if (isIP(asked) !== 0) {
      const failure = (why: string): ApiError =>
        refusal(write, "spec.clusterIPs", JSON.stringify([asked]), `failed to allocate IP ${asked}: ${why}`);
      if (!this.ways.anyRange && !this.ways.ips.has(asked))
        throw failure(
          `the provided IP (${asked}) is not in the valid range. The range of valid IPs is ${this.ways.ips.range}`,
        );
      if (taken.has(asked)) throw failure("provided IP is already allocated");
    }
    spec["clusterIPs"] = [spec["clusterIP"]];
    spec["ipFamilyPolicy"] ??= either ? "RequireDualStack" : "SingleStack";
    spec["ipFamilies"] ??= either && spec["ipFamilyPolicy"] !== "SingleStack" ? ["IPv4", "IPv6"] : ["IPv4"];
  }

  /** Keeps the IP families and addresses that the Service has, and allocates the missing ones. */
  private giveAnyAddresses(write: Write, taken: ReadonlySet<string>): void {
    const spec = part(write.object, "spec");
    const asked = [textAt(spec, "clusterIP") || listAt(spec, "clusterIPs")[0], listAt(spec, "clusterIPs")[1]];
    const allocate = (family: unknown): string => {
      const inUse = new Set([...taken].map((address) => address.replace(IPV6_PREFIX, "")));
      const address = this.ways.ips.free(inUse, this.ways.draw);
      if (address === undefined) throw internalError("failed to allocate a serviceIP: range is full");
      return family === "IPv6" ? IPV6_PREFIX + address : address;
    };
    const families = listAt(spec, "ipFamilies");
    const addresses =
      asked[0] === "None" ? ["None"] : families.map((family, at) => String(asked[at] ?? allocate(family)));
    const used = addresses.find((address) => address !== "None" && taken.has(address));
    if (used !== undefined)
      throw refusal(
        write,
        "spec.clusterIPs",
        JSON.stringify([used]),
        `failed to allocate IP ${used}: provided IP is already allocated`,
      );
    spec["clusterIP"] = addresses[0];
    spec["clusterIPs"] = addresses;
    spec["ipFamilyPolicy"] ??= families.length > 1 ? "RequireDualStack" : "SingleStack";
  }

  private givePorts(write: Write, others: readonly KubeObject[]): void {
    const { object: service, old, context } = write;
    const { nodePorts, draw } = this.ways;
    const spec = part(service, "spec");
    const ports = portsOf(service);
    const taken = new Set(others.flatMap(nodePortsOf));
    const own = nodePortsOf(old);
    for (const [index, asked] of nodePortsOf(service).entries()) {
      if (asked === 0 || own.includes(asked)) continue;
      const field = index < ports.length ? `spec.ports[${index}].nodePort` : "spec.healthCheckNodePort";
      const twice = ports
        .slice(0, index)
        .some(({ port, nodePort }) => nodePort === asked && port !== ports[index]?.["port"]);
      if (taken.has(asked) || twice) throw refusal(write, field, asked, "provided port is already allocated");
      // a dry run in Kubernetes does not check the range either
      if (!nodePorts.has(asked) && !context.dryRun && !this.ways.anyRange)
        throw refusal(
          write,
          field,
          asked,
          `provided port is not in the valid range. The range of valid ports is ${nodePorts.range}`,
        );
    }
    const free = (): number => {
      const port = nodePorts.free(new Set([...taken, ...nodePortsOf(service)]), draw);
      if (port === undefined) throw internalError("failed to allocate a nodePort: range is full");
      return port;
    };
    // TCP and UDP ports with the same number share a node port
    const twin = ({ port }: JsonMap): unknown =>
      ports.find((one) => one["port"] === port && one["nodePort"] !== undefined)?.["nodePort"];
    if (spec["allocateLoadBalancerNodePorts"] !== false)
      for (const port of ports) port["nodePort"] ??= twin(port) ?? free();
    if (isChecked(service)) spec["healthCheckNodePort"] ??= free();
  }
}
