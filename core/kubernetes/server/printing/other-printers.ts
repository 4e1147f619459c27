/** The columns of the built-in kinds that the lab does not serve, but that the backup of a real cluster has. */
import type { KubeObject } from "../../schema/index.ts";
import { conditionOf } from "../objects/conditions.ts";
import { at, listAt, textAt } from "../objects/kube-object.ts";
import { labelSelectorText, selectorOf } from "../objects/selectors.ts";
import { AGE, type Column, column, count, NAME, NONE, size, text } from "./columns.ts";

const UNSET = "<unset>";
const QUEUING = "spec.limited.limitResponse.queuing";

const joined = (parts: readonly string[], separator: string): string =>
  parts.filter((part) => part !== "").join(separator);

/** A number, or `<none>` for a priority level that has no such limit. */
const limit = (name: string, path: string): Column => column(name, (level) => at(level, path) ?? NONE);

const paramKind = column(
  "ParamKind",
  (policy) =>
    joined([textAt(policy, "spec.paramKind.apiVersion"), textAt(policy, "spec.paramKind.kind")], "/") || UNSET,
);

function paramRef(binding: KubeObject): string {
  const name = textAt(binding, "spec.paramRef.name");
  if (name !== "") return `${textAt(binding, "spec.paramRef.namespace") || "*"}/${name}`;
  const selector = selectorOf(at(binding, "spec.paramRef.selector"));
  return selector === undefined ? UNSET : labelSelectorText(selector);
}

const POLICY_BINDING = [NAME, text("PolicyName", "spec.policyName", ""), column("ParamRef", paramRef), AGE];

function parentRef(address: KubeObject): string {
  const part = (name: string): string => textAt(address, `spec.parentRef.${name}`);
  const resource = joined([part("resource"), part("group")], ".").toLowerCase();
  return joined([resource, part("namespace"), part("name")], "/") || NONE;
}

function claimState(claim: KubeObject): string {
  const deleted = claim.metadata.deletionTimestamp === undefined ? "" : "deleted";
  if (at(claim, "status.allocation") === undefined) return deleted || "pending";
  return joined([deleted, "allocated", listAt(claim, "status.reservedFor").length > 0 ? "reserved" : ""], ",");
}

/** By "plural.group". */
export const OTHER_PRINTERS: Readonly<Record<string, readonly Column[]>> = {
  "flowschemas.flowcontrol.apiserver.k8s.io": [
    NAME,
    text("PriorityLevel", "spec.priorityLevelConfiguration.name", ""),
    count("MatchingPrecedence", "spec.matchingPrecedence", "string"),
    text("DistinguisherMethod", "spec.distinguisherMethod.type"),
    AGE,
    column("MissingPL", (schema) => textAt(conditionOf(schema, "Dangling"), "status") || "?"),
  ],
  "prioritylevelconfigurations.flowcontrol.apiserver.k8s.io": [
    NAME,
    text("Type", "spec.type", ""),
    limit("NominalConcurrencyShares", "spec.limited.nominalConcurrencyShares"),
    limit("Queues", `${QUEUING}.queues`),
    limit("HandSize", `${QUEUING}.handSize`),
    limit("QueueLengthLimit", `${QUEUING}.queueLengthLimit`),
    AGE,
  ],
  "ipaddresses.networking.k8s.io": [NAME, column("ParentRef", parentRef)],
  "servicecidrs.networking.k8s.io": [NAME, column("CIDRs", (range) => listAt(range, "spec.cidrs").join(",")), AGE],
  "validatingadmissionpolicies.admissionregistration.k8s.io": [
    NAME,
    size("Validations", "integer", "spec.validations"),
    paramKind,
    AGE,
  ],
  "validatingadmissionpolicybindings.admissionregistration.k8s.io": POLICY_BINDING,
  "mutatingadmissionpolicies.admissionregistration.k8s.io": [
    NAME,
    size("Mutations", "integer", "spec.mutations"),
    paramKind,
    AGE,
  ],
  "mutatingadmissionpolicybindings.admissionregistration.k8s.io": POLICY_BINDING,
  "volumeattributesclasses.storage.k8s.io": [NAME, text("DriverName", "driverName", ""), AGE],
  "deviceclasses.resource.k8s.io": [NAME, AGE],
  "resourceclaims.resource.k8s.io": [NAME, column("State", claimState), AGE],
  "resourceclaimtemplates.resource.k8s.io": [NAME, AGE],
  "resourceslices.resource.k8s.io": [
    NAME,
    text("Node", "spec.nodeName", ""),
    text("Driver", "spec.driver", ""),
    text("Pool", "spec.pool.name", ""),
    AGE,
  ],
  "clustertrustbundles.certificates.k8s.io": [NAME, text("SignerName", "spec.signerName")],
  "leasecandidates.coordination.k8s.io": [
    NAME,
    text("LeaseName", "spec.leaseName", ""),
    text("BinaryVersion", "spec.binaryVersion", ""),
    text("EmulationVersion", "spec.emulationVersion", ""),
    AGE,
  ],
};
