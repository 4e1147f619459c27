/** Validation of roles and role bindings (pkg/apis/rbac/validation). */
import type { KubeObject } from "../object.ts";
import { type Findings, items, missing, part } from "./findings.ts";
import { strings } from "./printed.ts";

export function binding(findings: Findings, object: KubeObject): void {
  const ref = part(object, "roleRef");
  findings.oneOf("roleRef.apiGroup", ref["apiGroup"], ["rbac.authorization.k8s.io"]);
  findings.mustBe(
    "roleRef.kind",
    ref["kind"],
    object.kind === "ClusterRoleBinding" ? ["ClusterRole"] : ["Role", "ClusterRole"],
  );
  if (ref["name"] === undefined || ref["name"] === "") findings.required("roleRef.name");
  for (const [index, subject] of items(object["subjects"]).entries()) {
    const path = `subjects[${index}]`;
    const { kind, namespace = "" } = subject;
    if (subject["name"] === undefined || subject["name"] === "") findings.required(`${path}.name`);
    findings.mustBe(`${path}.kind`, kind, ["ServiceAccount", "User", "Group"]);
    if (kind === "User" || kind === "Group")
      findings.oneOf(`${path}.apiGroup`, subject["apiGroup"], ["rbac.authorization.k8s.io"]);
    if (kind === "ServiceAccount" && !missing(subject, "name"))
      findings.name(`${path}.name`, subject["name"], "subdomain");
    if (kind === "ServiceAccount" && namespace === "" && object.kind === "ClusterRoleBinding")
      findings.required(`${path}.namespace`);
  }
}

export function role(findings: Findings, object: KubeObject): void {
  for (const [index, rule] of items(object["rules"]).entries()) {
    const some = (name: string): boolean => Array.isArray(rule[name]) && rule[name].length > 0;
    const path = `rules[${index}]`;
    const urls = strings(rule["nonResourceURLs"]);
    if (!some("verbs")) findings.required(`${path}.verbs`, "verbs must contain at least one value");
    if (some("nonResourceURLs")) {
      if (object.kind === "Role")
        findings.invalid(`${path}.nonResourceURLs`, urls, "namespaced rules cannot apply to non-resource URLs");
      if (some("apiGroups") || some("resources") || some("resourceNames"))
        findings.invalid(
          `${path}.nonResourceURLs`,
          urls,
          "rules cannot apply to both regular resources and non-resource URLs",
        );
      continue;
    }
    if (!some("apiGroups")) findings.required(`${path}.apiGroups`, "resource rules must supply at least one api group");
    if (!some("resources")) findings.required(`${path}.resources`, "resource rules must supply at least one resource");
  }
}
