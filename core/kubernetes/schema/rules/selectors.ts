/** Validation of label selectors and node selectors. */
import { type Findings, items, type Json, qualified, texts, validateLabels } from "./findings.ts";

/** @param compares allows the numeric operators of node selectors */
function requirement(findings: Findings, path: string, one: Json, compares: boolean): void {
  const { operator = "" } = one;
  const { length } = texts(one["values"]);
  if (operator === "In" || operator === "NotIn") {
    if (length === 0) findings.required(`${path}.values`, "must be specified when `operator` is 'In' or 'NotIn'");
  } else if (operator === "Exists" || operator === "DoesNotExist") {
    if (length > 0)
      findings.forbidden(`${path}.values`, "may not be specified when `operator` is 'Exists' or 'DoesNotExist'");
  } else if (compares && (operator === "Gt" || operator === "Lt")) {
    if (length !== 1)
      findings.required(`${path}.values`, "must be specified single value when `operator` is 'Lt' or 'Gt'");
  } else findings.invalid(`${path}.operator`, operator, "not a valid selector operator");
  qualified(findings, `${path}.key`, one["key"]);
}

/** @returns whether the selector is valid */
export function validateSelector(findings: Findings, field: string, selector: Json): boolean {
  const before = findings.errors.length;
  validateLabels(findings, `${field}.matchLabels`, selector["matchLabels"]);
  for (const [index, one] of items(selector["matchExpressions"]).entries()) {
    const path = `${field}.matchExpressions[${index}]`;
    requirement(findings, path, one, false);
    for (const [at, value] of texts(one["values"]).entries())
      findings.name(`${path}.values[${at}]`, value, "labelValue");
  }
  return findings.errors.length === before;
}

export function validateNodeSelector(findings: Findings, field: string, selector: Json): void {
  const terms = items(selector["nodeSelectorTerms"]);
  if (terms.length === 0) findings.required(`${field}.nodeSelectorTerms`, "must have at least one node selector term");
  for (const [index, term] of terms.entries())
    for (const [at, one] of items(term["matchExpressions"]).entries())
      requirement(findings, `${field}.nodeSelectorTerms[${index}].matchExpressions[${at}]`, one, true);
}
