/**
 * API validation for the rules that users commonly encounter, with Kubernetes' messages (each group's validation
 * package in pkg/apis, and util/validation). Not every rule is implemented, but those that are give the upstream
 * message.
 */
import type { FieldError, FieldErrorType, KubeObject } from "../object.ts";
import { RESOURCES } from "../resources.ts";
import type { Schema } from "../schema.ts";
import { groupOf, messageOf } from "../table/registry.ts";
import { binding, role } from "./access.ts";
import { validateSchema } from "./custom.ts";
import { configuration, secret } from "./data.ts";
import { definition } from "./definition.ts";
import { event } from "./events.ts";
import { Findings, part } from "./findings.ts";
import { budget, limitRange, node, quota } from "./limits.ts";
import { validateMetadata } from "./metadata.ts";
import { endpoints, endpointSlice, ingress, ingressClass, networkPolicy, service } from "./network.ts";
import { pod } from "./pod.ts";
import { attachment, capacity, driver, driversOfNode, storageClass, validateClaimSpec, volume } from "./storage.ts";
import { autoscaler, cronJob, job, replicationController, workload } from "./workloads.ts";
import { apiService, runtimeClass, signingRequest } from "./extensions.ts";
import { webhooks } from "./webhooks.ts";
import { goJson } from "../go-text.ts";

export { validateUpdate } from "./update.ts";

const RULES: Readonly<Record<string, (findings: Findings, object: KubeObject) => void>> = {
  Pod: pod,
  Node: node,
  Event: event,
  PodDisruptionBudget: budget,
  LimitRange: limitRange,
  ResourceQuota: quota,
  Deployment: workload,
  ReplicaSet: workload,
  ReplicationController: replicationController,
  DaemonSet: workload,
  StatefulSet: workload,
  Job: job,
  CronJob: cronJob,
  HorizontalPodAutoscaler: autoscaler,
  Service: service,
  Endpoints: endpoints,
  EndpointSlice: endpointSlice,
  Ingress: ingress,
  IngressClass: ingressClass,
  NetworkPolicy: networkPolicy,
  RoleBinding: binding,
  ClusterRoleBinding: binding,
  Role: role,
  ClusterRole: role,
  ConfigMap: configuration,
  Secret: secret,
  PersistentVolume: volume,
  PersistentVolumeClaim: (findings, object) => validateClaimSpec(findings, "spec", part(object, "spec")),
  StorageClass: storageClass,
  CSIDriver: driver,
  CSINode: driversOfNode,
  CSIStorageCapacity: capacity,
  VolumeAttachment: attachment,
  CustomResourceDefinition: definition,
  MutatingWebhookConfiguration: webhooks,
  ValidatingWebhookConfiguration: webhooks,
  RuntimeClass: runtimeClass,
  APIService: apiService,
  CertificateSigningRequest: signingRequest,
  Lease: (findings, object) => {
    const duration = part(object, "spec")["leaseDurationSeconds"];
    if (typeof duration === "number" && duration <= 0)
      findings.invalid("spec.leaseDurationSeconds", duration, "must be greater than 0");
  },
};

/** Validates an object after defaulting. @param schema the schema of a custom resource @param release defaults to the current release */
export function validate(object: KubeObject, schema?: Schema, release?: string): FieldError[] {
  const findings = new Findings(release);
  const { group, version } = groupOf(object.apiVersion);
  const resource = RESOURCES.find((one) => one.kind === object.kind && one.group === group && one.version === version);
  validateMetadata(findings, object, resource?.namespaced);
  if (messageOf(object.apiVersion, object.kind) !== undefined) RULES[object.kind]?.(findings, object);
  else if (schema?.openapi !== undefined) validateSchema(schema.openapi, object, "", findings.errors);
  return findings.errors;
}

/** For an object that does not pass through the API server, which would find that no such namespace exists. */
export function validateNamespace({ metadata }: KubeObject): FieldError[] {
  const findings = new Findings();
  if (metadata.namespace) findings.name("metadata.namespace", metadata.namespace, "label");
  return findings.errors;
}

function shown(value: unknown): string {
  if (typeof value === "string") return JSON.stringify(value);
  return value === null || typeof value !== "object" ? String(value) : goJson(value);
}

const TITLES: Readonly<Record<FieldErrorType, string>> = {
  FieldValueRequired: "Required value",
  FieldValueInvalid: "Invalid value",
  FieldValueNotSupported: "Unsupported value",
  FieldValueDuplicate: "Duplicate value",
  FieldValueForbidden: "Forbidden",
  FieldValueTooLong: "Too long",
  FieldValueTooMany: "Too many",
  FieldValueTypeInvalid: "Invalid value",
  FieldValueNotFound: "Not found",
};

/** The error without its field, as in the `message` of a Status cause. */
function fieldErrorDetail(error: FieldError): string {
  const title = TITLES[error.type];
  const withValue =
    error.value !== undefined &&
    !["FieldValueRequired", "FieldValueForbidden", "FieldValueTooLong"].includes(error.type);
  return `${title}${withValue ? `: ${shown(error.value)}` : ""}${error.detail === "" ? "" : `: ${error.detail}`}`;
}

/** `spec.replicas: Invalid value: -1: must be greater than or equal to 0` */
export function fieldErrorText(error: FieldError): string {
  return `${error.field}: ${fieldErrorDetail(error)}`;
}
