/** The rules of what extends a cluster: webhooks, runtime classes, other servers, requests for certificates. */
import type { KubeObject } from "../object.ts";
import { type Findings, items, part } from "./findings.ts";

export function webhooks(findings: Findings, object: KubeObject): void {
  for (const [index, hook] of items(object["webhooks"]).entries()) {
    const path = `webhooks[${index}]`;
    const name = String(hook["name"] ?? "");
    if (name === "") findings.required(`${path}.name`);
    else if (name.split(".").length < 3) findings.invalid(`${path}.name`, name, "should be a domain with at least three segments separated by dots");
    findings.oneOf(`${path}.failurePolicy`, hook["failurePolicy"], ["Fail", "Ignore"]);
    if (hook["sideEffects"] === undefined || hook["sideEffects"] === null) findings.required(`${path}.sideEffects`, "must specify one of None, NoneOnDryRun");
    else findings.oneOf(`${path}.sideEffects`, hook["sideEffects"], ["None", "NoneOnDryRun"]);
    const { url, service } = part(hook, "clientConfig");
    if ((url === undefined) === (service === undefined)) findings.required(`${path}.clientConfig`, "exactly one of url or service is required");
    else if (typeof url === "string" && !url.startsWith("https://"))
      findings.invalid(`${path}.clientConfig.url`, url.split(":")[0], "'https' is the only allowed URL scheme; desired format: https://host[/path]");
    if (!Array.isArray(hook["admissionReviewVersions"]) || hook["admissionReviewVersions"].length === 0)
      findings.required(`${path}.admissionReviewVersions`, "must specify one of v1, v1beta1");
  }
}

export function apiService(findings: Findings, object: KubeObject): void {
  const { version = "", group = "" } = part(object, "spec");
  const wanted = `${String(version)}.${String(group)}`;
  if (object.metadata.name !== wanted)
    findings.invalid("metadata.name", object.metadata.name, `must be \`spec.version+"."+spec.group\`: ${JSON.stringify(wanted)}`);
}

export function signingRequest(findings: Findings, object: KubeObject): void {
  const { usages, signerName = "", expirationSeconds } = part(object, "spec");
  if (!Array.isArray(usages) || usages.length === 0) findings.required("spec.usages");
  if (signerName === "") findings.required("spec.signerName");
  else if (String(signerName).split("/").length !== 2)
    findings.invalid("spec.signerName", signerName, "must be a fully qualified domain and path of the form 'example.com/signer-name'");
  if (typeof expirationSeconds === "number" && expirationSeconds < 600)
    findings.invalid("spec.expirationSeconds", expirationSeconds, "may not specify a duration less than 600 seconds (10 minutes)");
}
