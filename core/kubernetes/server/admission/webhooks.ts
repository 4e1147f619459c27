/**
 * Admission webhooks (plugins MutatingAdmissionWebhook and ValidatingAdmissionWebhook). A webhook with a URL is called.
 * Behind a Service, only a simulated pod that states its policy responds. Otherwise the failurePolicy applies, as in
 * production when the pods are down.
 */
import { jsonPatch, type KubeObject } from "../../schema/index.ts";
import { ApiError, internalError } from "../api-error.ts";
import { at, isPlainObject, type JsonMap, listAt, numberAt, textAt } from "../objects/kube-object.ts";
import { matchesLabels, selectorOf } from "../objects/selectors.ts";
import { evaluator, typed } from "./cel.ts";
import { simulatedResponse } from "./simulated-webhook.ts";
import type { StepResult } from "../tracing/stage-trace.ts";
import { type Lookups, runStep, type Write } from "./write.ts";
import { jsonValue } from "../../schema/json-text.ts";

export interface WebhookDependencies extends Lookups {
  newUid(): string;
  /** @param owner the UID of the webhook configuration @returns why the lab refuses to call this URL, or undefined */
  refusal(url: string, owner: string): Promise<string | undefined>;
  /** @param ca PEM; "" for the system CAs @throws Error with Go's message */
  post(url: string, ca: string, body: unknown, timeoutMs: number): Promise<unknown>;
}

const GROUP = "admissionregistration.k8s.io";

type Phase = "mutating" | "validating";

/** @throws ApiError */
export async function callWebhooks(phase: Phase, write: Write, ways: WebhookDependencies): Promise<void> {
  // webhook configurations are exempt; otherwise a broken one could never be deleted
  if (write.type.group === GROUP) return;
  for (const configuration of await ways.cached(GROUP, `${phase}webhookconfigurations`))
    for (const hook of listAt(configuration, "webhooks").filter(isPlainObject)) {
      if (!listAt(hook, "rules").some((rule) => isAbout(rule, write))) continue;
      const admitter = { name: textAt(hook, "name"), configuration: configuration.metadata.name ?? "" };
      await runStep(write, admitter, () => callWebhook(phase, hook, configuration, write, ways));
    }
}

/** @throws ApiError */
async function callWebhook(
  phase: Phase,
  hook: JsonMap,
  configuration: KubeObject,
  write: Write,
  ways: WebhookDependencies,
): Promise<StepResult> {
  const name = textAt(hook, "name");
  const request = requestOf(write, ways.newUid());
  let response: unknown;
  try {
    if (!(await isSelected(hook, write, request, ways))) return "skipped";
    await checkUrl(hook, configuration, write, ways);
    response = await call(hook, request, ways);
  } catch (error) {
    if (error instanceof ApiError) throw error;
    if (hook["failurePolicy"] === "Ignore") return "ignored";
    throw internalError(`failed calling webhook ${JSON.stringify(name)}: ${(error as Error).message}`);
  }
  for (const warning of listAt(response, "warnings")) write.context.warn(String(warning));
  if (at(response, "allowed") !== true) {
    const why = textAt(response, "status.message") || textAt(response, "status.reason");
    const code = Math.max(400, numberAt(response, "status.code", 400));
    throw new ApiError(
      code,
      textAt(response, "status.reason"),
      `admission webhook ${JSON.stringify(name)} denied the request${why === "" ? " without explanation" : `: ${why}`}`,
    );
  }
  if (phase === "validating" || textAt(response, "patch") === "" || write.operation === "DELETE") return;
  const patched = jsonPatch(
    structuredClone(write.object),
    jsonValue(Buffer.from(textAt(response, "patch"), "base64").toString()) as unknown[],
  );
  for (const key of Object.keys(write.object)) delete write.object[key];
  Object.assign(write.object, patched);
}

/**
 * A refused URL counts as a failed call, so the failurePolicy decides. If the policy is Ignore, the client gets a
 * warning. @throws Error
 */
async function checkUrl(
  hook: JsonMap,
  { kind, metadata }: KubeObject,
  write: Write,
  ways: WebhookDependencies,
): Promise<void> {
  const url = textAt(hook, "clientConfig.url");
  const refusal = url === "" ? undefined : await ways.refusal(url, metadata.uid ?? "");
  if (refusal === undefined) return;
  const reason = `${refusal}. To remove the webhook: kubectl delete ${kind.toLowerCase()} ${metadata.name ?? ""}`;
  if (hook["failurePolicy"] === "Ignore")
    write.context.warn(`webhook ${JSON.stringify(textAt(hook, "name"))} was skipped: ${reason}`);
  throw new Error(reason);
}

function isAbout(rule: unknown, { operation, type, subresource }: Write): boolean {
  const has = (field: string, ...values: readonly string[]): boolean =>
    listAt(rule, field).some((one) => values.includes(String(one)));
  const resources =
    subresource === ""
      ? ["*", "*/*", type.plural]
      : ["*/*", `*/${subresource}`, `${type.plural}/*`, `${type.plural}/${subresource}`];
  const scoped = textAt(rule, "scope") !== (type.namespaced ? "Cluster" : "Namespaced");
  return (
    scoped &&
    has("operations", "*", operation) &&
    has("apiGroups", "*", type.group) &&
    has("apiVersions", "*", type.version) &&
    has("resources", ...resources)
  );
}

async function isSelected(
  hook: JsonMap,
  { object, old, type }: Write,
  request: JsonMap,
  ways: Lookups,
): Promise<boolean> {
  const selects = (field: string, one: KubeObject | undefined): boolean =>
    matchesLabels(selectorOf(hook[field]) ?? [], one?.metadata.labels);
  const namespace = type.namespaced
    ? await ways.find("", "namespaces", "", object.metadata.namespace!)
    : object.kind === "Namespace"
      ? object
      : undefined;
  if (namespace !== undefined && !selects("namespaceSelector", namespace)) return false;
  if (!selects("objectSelector", object) && (old === undefined || !selects("objectSelector", old))) return false;
  for (const condition of listAt(hook, "matchConditions")) {
    const variables = typed({ request, object: request["object"], oldObject: request["oldObject"] }) as JsonMap;
    if ((await evaluator())(textAt(condition, "expression"), variables) !== true) return false;
  }
  return true;
}

function requestOf({ operation, type, subresource, object, old, context }: Write, uid: string): JsonMap {
  const { group, version } = type;
  const [kind, resource] = [
    { group, version, kind: type.kind },
    { group, version, resource: type.plural },
  ];
  const { name = "", namespace = "" } = object.metadata;
  const userInfo = {
    username: context.user?.name ?? "system:kube-controller-manager",
    groups: context.user?.groups ?? ["system:authenticated"],
  };
  const place = {
    ...(subresource !== "" && { subResource: subresource }),
    name,
    ...(namespace !== "" && { namespace }),
  };
  const objects = { object: operation === "DELETE" ? null : object, oldObject: old ?? null };
  return {
    uid,
    kind,
    resource,
    requestKind: kind,
    requestResource: resource,
    ...place,
    operation,
    userInfo,
    ...objects,
    dryRun: context.dryRun,
  };
}

/** @throws Error */
async function call(hook: JsonMap, request: JsonMap, ways: WebhookDependencies): Promise<unknown> {
  const seconds = numberAt(hook, "timeoutSeconds", 10);
  const service = at(hook, "clientConfig.service");
  const [name, namespace, port] = [textAt(service, "name"), textAt(service, "namespace"), textAt(service, "port")];
  const url = `${textAt(hook, "clientConfig.url") || `https://${name}.${namespace}.svc:${port}${textAt(service, "path") || "/"}`}?timeout=${seconds}s`;
  const failed = (why: string): Error => new Error(`failed to call webhook: Post ${JSON.stringify(url)}: ${why}`);
  if (service !== undefined) {
    const found = await ways.find("", "services", namespace, name);
    const response = found && (await simulatedResponse(found, Number(port), request, ways));
    if (response !== undefined) return response;
    throw failed(
      found === undefined
        ? `service ${JSON.stringify(name)} not found`
        : `dial tcp ${textAt(found, "spec.clusterIP")}:${port}: connect: connection refused`,
    );
  }
  const ca = Buffer.from(textAt(hook, "clientConfig.caBundle"), "base64").toString();
  const review = await ways
    .post(url, ca, { kind: "AdmissionReview", apiVersion: "admission.k8s.io/v1", request }, seconds * 1000)
    .catch((error: unknown) => {
      throw failed((error as Error).message);
    });
  if (at(review, "response.uid") !== request["uid"])
    throw new Error(
      `received invalid webhook response: expected response.uid=${JSON.stringify(request["uid"])}, got ${JSON.stringify(textAt(review, "response.uid"))}`,
    );
  return at(review, "response");
}
