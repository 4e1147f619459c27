/** Warnings for the deprecated and the ignored fields of a Service (kubernetes pkg/api/service, warnings). */
import { hasChange } from "../../../base/platform/kubernetes-changes/index.ts";
import type { KubeObject } from "../../schema/index.ts";
import { listAt, textAt } from "../objects/kube-object.ts";
import type { Warnings } from "./fields.ts";

export function* serviceWarnings(service: KubeObject, release: string): Warnings {
  const field = (name: string): string => textAt(service, `spec.${name}`);
  const hasExternalIps = listAt(service, "spec.externalIPs").length > 0;
  if (service.metadata.annotations?.["service.kubernetes.io/topology-aware-hints"] !== undefined)
    yield "annotation service.kubernetes.io/topology-aware-hints is deprecated, please use service.kubernetes.io/topology-mode instead";
  if (field("type") === "ExternalName") {
    if (hasExternalIps) yield 'spec.externalIPs is ignored when spec.type is "ExternalName"';
  } else {
    if (field("clusterIP") === "None") {
      if (field("loadBalancerIP") !== "") yield "spec.loadBalancerIP is ignored for headless services";
      if (hasExternalIps) yield "spec.externalIPs is ignored for headless services";
      if (field("sessionAffinity") === "ClientIP") yield "spec.SessionAffinity is ignored for headless services";
    } else if (hasExternalIps && hasChange(release, "externalIpsDeprecated"))
      yield "spec.externalIPs is deprecated and may no longer be implemented in some clusters";
    if (field("externalName") !== "") yield 'spec.externalName is ignored when spec.type is not "ExternalName"';
  }
  if (field("trafficDistribution") === "PreferClose" && hasChange(release, "preferCloseDeprecated"))
    yield 'spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone"';
}
