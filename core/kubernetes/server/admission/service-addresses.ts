/** A service gets its address and its ports on the nodes (kubernetes pkg/registry/core/service). */
import { isIP } from "node:net";
import type { KubeObject } from "../../schema/index.ts";
import { internal, invalid } from "../api-error.ts";
import { type ClusterIps, freeNodePort } from "../cluster-ips.ts";
import { isMap, listAt, textAt } from "../kube-object.ts";
import type { ServedType } from "../served-type.ts";
import { part } from "../strategies.ts";
import type { Lookups, Write } from "./write.ts";

export interface AddressWays extends Lookups {
  readonly ips: ClusterIps;
  readonly draw: () => number;
}

/** Who changes the type or the policy need not take away the port that only the former had. */
function dropOfBalancer(service: KubeObject, old: KubeObject): void {
  const spec = part(service, "spec");
  const isChecked = spec["type"] === "LoadBalancer" && spec["externalTrafficPolicy"] === "Local";
  if (!isChecked && spec["healthCheckNodePort"] === part(old, "spec")["healthCheckNodePort"]) delete spec["healthCheckNodePort"];
}

export class ServiceAddresses {
  /** addresses are given out one service after the other */
  private turn: Promise<unknown> = Promise.resolve();

  constructor(private readonly ways: AddressWays) {}

  /** @throws ApiError */
  async give({ type, object, old }: Write): Promise<void> {
    if (old !== undefined) dropOfBalancer(object, old);
    if (old !== undefined && textAt(object, "spec.type") === textAt(old, "spec.type")) return;
    if (old !== undefined && textAt(object, "spec.type") === "ClusterIP") {
      for (const port of listAt(object, "spec.ports").filter(isMap)) delete port["nodePort"];
      delete part(object, "spec")["externalTrafficPolicy"];
    }
    const mine = this.turn.then(() => this.giveAddress(type, object));
    this.turn = mine.catch(() => undefined);
    await mine;
  }

  private async giveAddress(type: ServedType, service: KubeObject): Promise<void> {
    const spec = part(service, "spec");
    const kind = textAt(spec, "type") || "ClusterIP";
    if (kind === "ExternalName") return;
    const others = (await this.ways.list("", "services", "")).filter(({ metadata }) => metadata.uid !== service.metadata.uid);
    const asked = textAt(spec, "clusterIP");
    if (asked === "") {
      const address = this.ways.ips.free(new Set(others.map((one) => textAt(one, "spec.clusterIP"))), this.ways.draw);
      if (address === undefined) throw internal("failed to allocate a serviceIP: range is full");
      spec["clusterIP"] = address;
    } else if (asked !== "None" && isIP(asked) !== 0) {
      const refuse = (why: string): never => {
        throw invalid(type, service.metadata.name ?? "", [
          { reason: "FieldValueInvalid", message: `Invalid value: []string{"${asked}"}: ${why}`, field: "spec.clusterIPs" },
        ]);
      };
      if (!this.ways.ips.has(asked))
        refuse(`failed to allocate IP ${asked}: the provided IP (${asked}) is not in the valid range. The range of valid IPs is ${this.ways.ips.range}`);
      if (others.some((one) => textAt(one, "spec.clusterIP") === asked)) refuse(`failed to allocate IP ${asked}: provided IP is already allocated`);
    }
    spec["clusterIPs"] = [spec["clusterIP"]];
    // without an address and without pods of its own it may name addresses of either kind
    const either = asked === "None" && !isMap(spec["selector"]);
    spec["ipFamilies"] ??= either ? ["IPv4", "IPv6"] : ["IPv4"];
    spec["ipFamilyPolicy"] ??= either ? "RequireDualStack" : "SingleStack";
    spec["internalTrafficPolicy"] ??= "Cluster";
    if (kind === "NodePort" || kind === "LoadBalancer") this.givePorts(type, service, others);
  }

  private givePorts(type: ServedType, service: KubeObject, others: readonly KubeObject[]): void {
    const taken = new Set(others.flatMap((one) => listAt(one, "spec.ports").filter(isMap)).map((port) => Number(port["nodePort"] ?? 0)));
    for (const port of listAt(service, "spec.ports").filter(isMap)) {
      const asked = Number(port["nodePort"] ?? 0);
      if (asked !== 0 && taken.has(asked))
        throw invalid(type, service.metadata.name ?? "", [
          { reason: "FieldValueInvalid", message: `Invalid value: ${asked}: provided port is already allocated`, field: "spec.ports[0].nodePort" },
        ]);
      const given = asked !== 0 ? asked : freeNodePort(taken, this.ways.draw);
      if (given === undefined) throw internal("failed to allocate a nodePort: range is full");
      port["nodePort"] = given;
      taken.add(given);
    }
    part(service, "spec")["externalTrafficPolicy"] ??= "Cluster";
  }
}
