/**
 * The storage strategy of CertificateSigningRequests (kubernetes pkg/registry/certificates): the server sets the
 * requester, and the spec is immutable.
 */
import { requestOfPem } from "../../../base/tls/requests.ts";
import type { ReadRequest } from "../../../base/tls/signed.ts";
import type { KubeObject } from "../../schema/index.ts";
import { isPlainObject, type JsonMap, listAt, textAt } from "../objects/kube-object.ts";

export const SIGNING_REQUESTS = "certificatesigningrequests.certificates.k8s.io";

/** @throws Error if the object has no valid request */
export function requestIn(object: JsonMap): ReadRequest {
  return requestOfPem(Buffer.from(textAt(object, "spec.request"), "base64").toString());
}

/** "Pending", "Approved,Issued" */
export function requestState(request: JsonMap): string {
  const has = (type: string): boolean =>
    listAt(request, "status.conditions").some((one) => textAt(one, "type") === type);
  const decision = ["Denied", "Approved"].find(has) ?? "Pending";
  return `${decision}${has("Failed") ? ",Failed" : ""}${textAt(request, "status.certificate") === "" ? "" : ",Issued"}`;
}

/** The `approval` subresource changes only the conditions; `status` changes everything except the approval decision. */
export function keepDecisions(object: KubeObject, old: KubeObject, subresource: string, now: string): void {
  const isDecision = ({ type }: JsonMap): boolean => type === "Approved" || type === "Denied";
  const [sent, kept] = [object, old].map((one) => listAt(one, "status.conditions").filter(isPlainObject)) as [
    JsonMap[],
    JsonMap[],
  ];
  object["spec"] = old["spec"];
  if (subresource === "") return;
  const conditions = (
    subresource === "approval" ? sent : [...kept.filter(isDecision), ...sent.filter((one) => !isDecision(one))]
  ).map((one) => ({
    ...one,
    lastUpdateTime: one["lastUpdateTime"] ?? now,
    lastTransitionTime: one["lastTransitionTime"] ?? now,
  }));
  object["status"] = {
    ...((subresource === "approval" ? old : object)["status"] as JsonMap),
    ...(conditions.length > 0 && { conditions }),
  };
}
