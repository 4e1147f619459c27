/**
 * Validation of Events (pkg/apis/core/validation/events.go). Those written through events.k8s.io have more required
 * fields.
 */
import type { KubeObject } from "../object.ts";
import { isPlainObject } from "../../../base/proto/plain-object.ts";
import { type Findings, missing, part, qualified } from "./findings.ts";

export function event(findings: Findings, object: KubeObject): void {
  const { namespace: about = "" } = part(object, "involvedObject");
  const { eventTime, series, type = "" } = object;
  if (object.apiVersion === "v1") {
    if (missing(object, "eventTime") && object.metadata.namespace !== (about === "" ? "default" : about))
      findings.invalid("involvedObject.namespace", about, "does not match event.namespace");
    return;
  }
  if (isPlainObject(series)) {
    if (Number(series["count"] ?? 0) < 2) findings.invalid("series.count", "", "should be at least 2");
    findings.given("series", series, "lastObservedTime");
  }
  if (type !== "Normal" && type !== "Warning") findings.invalid("type", "", `has invalid value: ${String(type)}`);
  if (typeof eventTime !== "string") return findings.required("eventTime");
  findings.given("", object, "reportingController", "reportingInstance", "action", "reason");
  qualified(findings, "reportingController", object["reportingController"]);
}
