/** Validation of downward API references in environment variables and volumes. */
import { isPlainObject } from "../../../base/proto/plain-object.ts";
import { type Findings, type Json, missing } from "./findings.ts";

const OWN_FIELDS =
  /^(?:metadata\.(?:name|namespace|uid|labels(?:\['.+'\])?|annotations(?:\['.+'\])?)|spec\.(?:nodeName|serviceAccountName|restartPolicy)|status\.(?:phase|hostIPs?|podIPs?))$/;
const AMOUNTS = ["limits", "requests"].flatMap((kind) =>
  ["cpu", "ephemeral-storage", "memory"].map((name) => `${kind}.${name}`),
);

/** @param inVolume a volume belongs to no container, so it must name one */
export function validateDownward(
  findings: Findings,
  path: string,
  { fieldRef, resourceFieldRef }: Json,
  inVolume: boolean,
): void {
  if (isPlainObject(fieldRef)) {
    const own = String(fieldRef["fieldPath"] ?? "");
    if (own === "") findings.required(`${path}.fieldRef.fieldPath`);
    else if (!OWN_FIELDS.test(own))
      findings.invalid(
        `${path}.fieldRef.fieldPath`,
        own,
        `error converting fieldPath: field label not supported: ${own}`,
      );
  }
  if (!isPlainObject(resourceFieldRef)) return;
  const { resource } = resourceFieldRef;
  if (inVolume && missing(resourceFieldRef, "containerName"))
    findings.required(`${path}.resourceFieldRef.containerName`);
  else if (missing(resourceFieldRef, "resource")) findings.required(`${path}.resourceFieldRef.resource`);
  else if (!/^(limits|requests)\.hugepages-/.test(String(resource)))
    findings.oneOf(`${path}.resourceFieldRef.resource`, resource, AMOUNTS);
}
