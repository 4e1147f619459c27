/** Validation of webhook configurations (kubernetes pkg/apis/admissionregistration). */
import type { KubeObject } from "../object.ts";
import { type Findings, items, type Json, missing, part, qualified, texts } from "./findings.ts";
import { strings } from "./printed.ts";
import { validateSelector } from "./selectors.ts";

const REVIEW_VERSIONS = ["v1", "v1beta1"];
const URL_FORM = "; desired format: https://host[/path]";

export function webhooks(findings: Findings, object: KubeObject): void {
  const all = items(object["webhooks"]);
  for (const [index, hook] of all.entries()) {
    const path = `webhooks[${index}]`;
    name(findings, `${path}.name`, String(hook["name"] ?? ""));
    for (const [at, one] of items(hook["rules"]).entries()) rule(findings, `${path}.rules[${at}]`, one);
    findings.oneOf(`${path}.failurePolicy`, hook["failurePolicy"], ["Fail", "Ignore"]);
    findings.oneOf(`${path}.matchPolicy`, hook["matchPolicy"], ["Equivalent", "Exact"]);
    if (hook["sideEffects"] === undefined || hook["sideEffects"] === null)
      findings.required(`${path}.sideEffects`, "must specify one of None, NoneOnDryRun");
    else findings.mustBe(`${path}.sideEffects`, hook["sideEffects"], ["None", "NoneOnDryRun"]);
    const seconds = hook["timeoutSeconds"];
    if (typeof seconds === "number" && (seconds < 1 || seconds > 30))
      findings.invalid(`${path}.timeoutSeconds`, seconds, "the timeout value must be between 1 and 30 seconds");
    for (const field of ["namespaceSelector", "objectSelector"])
      validateSelector(findings, `${path}.${field}`, part(hook, field));
    findings.oneOf(`${path}.reinvocationPolicy`, hook["reinvocationPolicy"], ["IfNeeded", "Never"]);
    destination(findings, `${path}.clientConfig`, part(hook, "clientConfig"));
    conditions(findings, `${path}.matchConditions`, items(hook["matchConditions"]));
    reviewVersions(findings, `${path}.admissionReviewVersions`, texts(hook["admissionReviewVersions"]));
  }
  findings.distinct(
    all.map((hook, index) => hook["name"] || index),
    (index) => `webhooks[${index}].name`,
  );
}

function name(findings: Findings, field: string, value: string): void {
  const before = findings.errors.length;
  if (value === "") findings.required(field);
  else findings.name(field, value, "subdomain");
  if (findings.errors.length === before && value.split(".").length < 3)
    findings.invalid(field, value, "should be a domain with at least three segments separated by dots");
}

function rule(findings: Findings, path: string, one: Json): void {
  for (const [field, words] of Object.entries({
    operations: "operations",
    apiGroups: "API groups",
    apiVersions: "API versions",
    resources: "",
  })) {
    const values = texts(one[field]);
    if (values.length === 0) findings.required(`${path}.${field}`);
    if (field !== "resources" && values.length > 1 && values.includes("*"))
      findings.invalid(`${path}.${field}`, strings(values), `if '*' is present, must not specify other ${words}`);
    for (const [index, value] of values.entries()) {
      if (field === "operations")
        findings.mustBe(`${path}.operations[${index}]`, value, ["*", "CONNECT", "CREATE", "DELETE", "UPDATE"]);
      else if (value === "" && field !== "apiGroups") findings.required(`${path}.${field}[${index}]`);
    }
  }
  findings.oneOf(`${path}.scope`, one["scope"], ["*", "Cluster", "Namespaced"]);
}

function destination(findings: Findings, path: string, config: Json): void {
  const { url } = config;
  if ((url === undefined) === (config["service"] === undefined))
    findings.required(path, "exactly one of url or service is required");
  else if (typeof url === "string") {
    const [, scheme = "", host = ""] = /^(?:([a-z][a-z\d+.-]*):)?(?:\/\/([^/?#]*))?/i.exec(url) ?? [];
    if (scheme.toLowerCase() !== "https")
      findings.invalid(`${path}.url`, scheme, `'https' is the only allowed URL scheme${URL_FORM}`);
    if (host === "") findings.invalid(`${path}.url`, host, `host must be specified${URL_FORM}`);
  } else {
    const service = part(config, "service");
    for (const field of ["name", "namespace"])
      if (missing(service, field)) findings.required(`${path}.service.${field}`, `service ${field} is required`);
    const port = Number(service["port"]);
    if (port < 1 || port > 65535)
      findings.invalid(`${path}.service.port`, port, "port is not valid: must be between 1 and 65535, inclusive");
    if (!missing(service, "path") && !String(service["path"]).startsWith("/"))
      findings.invalid(`${path}.service.path`, service["path"], "must start with a '/'");
  }
}

function conditions(findings: Findings, path: string, all: readonly Json[]): void {
  for (const [index, one] of all.entries()) {
    findings.given(`${path}[${index}]`, one, "expression", "name");
    if (!missing(one, "name")) qualified(findings, `${path}[${index}].name`, one["name"]);
  }
  findings.distinct(
    all.map((one, index) => one["name"] || index),
    (index) => `${path}[${index}].name`,
  );
}

function reviewVersions(findings: Findings, field: string, versions: readonly string[]): void {
  for (const [index, version] of versions.entries()) {
    if (versions.indexOf(version) < index) findings.invalid(`${field}[${index}]`, version, "duplicate version");
    else findings.name(`${field}[${index}]`, version, "dns1035");
  }
  if (versions.length === 0) findings.required(field, `must specify one of ${REVIEW_VERSIONS.join(", ")}`);
  else if (!versions.some((one) => REVIEW_VERSIONS.includes(one)))
    findings.invalid(field, strings(versions), `must include at least one of ${REVIEW_VERSIONS.join(", ")}`);
}
