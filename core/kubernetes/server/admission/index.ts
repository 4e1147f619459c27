/**
 * Admission control (kubernetes plugin/pkg/admission): mutating plugins run first, then the object is validated, then
 * validating plugins may reject it.
 */
import { subjectOf } from "../../../base/tls/requests.ts";
import type { KubeObject } from "../../schema/index.ts";
import { containersOf } from "../objects/amounts.ts";
import { ApiError, forbidden, invalid, notFound } from "../api-error.ts";
import { at, isPlainObject, type JsonMap, listAt, textAt } from "../objects/kube-object.ts";
import { isEvent, typeName } from "../served-type.ts";
import { requestIn, SIGNING_REQUESTS } from "../registry/signing-requests.ts";
import { isMirror, part, qosClass } from "../registry/strategies.ts";
import type { Admission } from "../registry/writes.ts";
import { brokenRules } from "./cel.ts";
import { checkResize } from "./claim-resize.ts";
import { checkLimits, applyDefaultLimits } from "./limit-range.ts";
import { type AccountDependencies, applyServiceAccount } from "./pod-account.ts";
import { applyPriority } from "./pod-priority.ts";
import { checkSecurity } from "./pod-security.ts";
import { chargeQuotas } from "./quota.ts";
import { type AddressDependencies, ServiceAddresses } from "./service-addresses.ts";
import { callWebhooks, type WebhookDependencies } from "./webhooks.ts";
import type { Write } from "./write.ts";
import { jsonText } from "../../schema/json-text.ts";

export interface AdmissionDependencies extends AccountDependencies, AddressDependencies, WebhookDependencies {
  /** --enable-admission-plugins and --disable-admission-plugins */
  readonly plugins: ReadonlySet<string>;
  /** Reports to the request trace that a plugin changed the object. */
  changed(plugin: string): void;
  /** From the watch cache, so that an update needs no further call to etcd. */
  cachedNamespace(name: string): Promise<KubeObject | undefined>;
  /** Called when the write has passed admission. */
  admitted(write: Write): void;
}

const NAMESPACES = { group: "", plural: "namespaces", kind: "Namespace" };
/** The namespaces that cannot be deleted (NamespaceLifecycle). */
export const IMMORTAL: readonly string[] = ["default", "kube-system", "kube-public"];
/** The plugins that can be enabled or disabled: first those enabled by default, then the others. */
export const DEFAULT_PLUGINS: readonly string[] = [
  "LimitRanger",
  "ServiceAccount",
  "Priority",
  "RuntimeClass",
  "PodSecurity",
  "PersistentVolumeClaimResize",
  "CertificateSubjectRestriction",
  "MutatingAdmissionWebhook",
  "ValidatingAdmissionWebhook",
  "ResourceQuota",
];
export const OPTIONAL_PLUGINS: readonly string[] = ["AlwaysPullImages", "AlwaysDeny"];

export class StandardAdmission implements Admission {
  private readonly addresses: ServiceAddresses;

  constructor(private readonly ways: AdmissionDependencies) {
    this.addresses = new ServiceAddresses(ways);
  }

  async mutate(write: Write): Promise<void> {
    const { type, object, operation, context } = write;
    const { ways } = this;
    if (ways.plugins.has("AlwaysDeny"))
      throw forbidden(type, object.metadata.name ?? "", "admission control is denying all modifications");
    if (operation !== "DELETE" && type.namespaced) await this.checkNamespace(write);
    if (operation === "CREATE" && typeName(type) === "pods") await this.fillPod(write);
    if (operation === "CREATE" && typeName(type) === SIGNING_REQUESTS) {
      const { username: _, uid: __, groups: ___, extra: ____, ...asked } = part(object, "spec");
      object["spec"] = {
        ...asked,
        username: context.user?.name,
        groups: context.user?.groups,
        ...(context.user?.uid !== undefined && { uid: context.user.uid }),
        ...(context.user?.extra !== undefined && { extra: context.user.extra }),
      };
    }
    if (ways.plugins.has("MutatingAdmissionWebhook"))
      for (const name of await callWebhooks("mutating", write, ways)) ways.changed(`webhook ${name}`);
    if (operation !== "DELETE" && typeName(type) === "services") await this.addresses.give(write);
  }

  async validate(write: Write): Promise<void> {
    const { type, object, old, operation, subresource, context } = write;
    const { ways } = this;
    const { name = "", namespace = "" } = object.metadata;
    const isNew = operation === "CREATE";
    if (type.custom && operation !== "DELETE") {
      const causes = await brokenRules(at(type.schema, "openapi"), object, old, (text) => context.warn(text));
      if (causes.length > 0) throw invalid(type, name, causes);
    }
    if (isNew && typeName(type) === SIGNING_REQUESTS) this.checkRequest(write);
    if (
      isNew &&
      ways.plugins.has("LimitRanger") &&
      ["pods", "persistentvolumeclaims"].includes(typeName(type)) &&
      !isMirror(object)
    )
      checkLimits(write, await ways.list("", "limitranges", namespace));
    if (typeName(type) === "persistentvolumeclaims" && ways.plugins.has("PersistentVolumeClaimResize"))
      await checkResize(write, ways);
    const makesPods =
      object.kind === "Pod"
        ? isNew
        : operation !== "DELETE" &&
          subresource === "" &&
          isPlainObject(at(object, "spec.template") ?? at(object, "spec.jobTemplate"));
    if (makesPods && type.namespaced && ways.plugins.has("PodSecurity"))
      checkSecurity(write, await ways.find("", "namespaces", "", namespace));
    if (ways.plugins.has("ValidatingAdmissionWebhook")) await callWebhooks("validating", write, ways);
    if (isNew && type.namespaced && !isEvent(type) && ways.plugins.has("ResourceQuota"))
      await chargeQuotas(write, ways);
    ways.admitted(write);
  }

  ended(write: Write): void {
    this.addresses.ended(write);
  }

  private async fillPod({ type, object: pod }: Write): Promise<void> {
    const { ways } = this;
    const plugins: Readonly<Record<string, () => unknown>> = {
      LimitRanger: async () =>
        isMirror(pod) || applyDefaultLimits(pod, await ways.list("", "limitranges", pod.metadata.namespace!)),
      AlwaysPullImages: () => containersOf(pod).map((container) => (container["imagePullPolicy"] = "Always")),
      Priority: () =>
        applyPriority(type, pod, { priorityClasses: () => ways.cached("scheduling.k8s.io", "priorityclasses") }),
      ServiceAccount: () => applyServiceAccount(type, pod, ways),
      RuntimeClass: async () => {
        const name = textAt(pod, "spec.runtimeClassName");
        if (name === "") return;
        const found = await ways.find("node.k8s.io", "runtimeclasses", "", name);
        if (found === undefined)
          throw forbidden(
            type,
            pod.metadata.name ?? "",
            `pod rejected: RuntimeClass ${JSON.stringify(name)} not found`,
          );
        giveRuntime(part(pod, "spec"), found);
      },
    };
    for (const [name, fill] of Object.entries(plugins)) {
      if (!ways.plugins.has(name)) continue;
      const before = jsonText(pod);
      await fill();
      if (jsonText(pod) !== before) ways.changed(name);
    }
    part(pod, "status")["qosClass"] = qosClass(pod);
  }

  private checkRequest({ type, object }: Write): void {
    const name = object.metadata.name ?? "";
    let groups: readonly string[];
    try {
      groups = subjectOf(requestIn(object).subject).organizations;
    } catch (error) {
      const message = `Invalid value: "${textAt(object, "spec.request")}": ${(error as Error).message}`;
      throw invalid(type, name, [{ reason: "FieldValueInvalid", message, field: "spec.request" }]);
    }
    if (
      this.ways.plugins.has("CertificateSubjectRestriction") &&
      textAt(object, "spec.signerName") === "kubernetes.io/kube-apiserver-client" &&
      groups.includes("system:masters")
    )
      throw forbidden(
        type,
        name,
        "use of kubernetes.io/kube-apiserver-client signer with system:masters group is not allowed",
      );
  }

  /** Objects that a forced finalize has left behind can be deleted, but not changed. */
  private async checkNamespace({ type, object, operation }: Write): Promise<void> {
    const name = object.metadata.namespace ?? "";
    const cached = operation === "UPDATE" ? await this.ways.cachedNamespace(name) : undefined;
    const found = cached ?? (await this.ways.find("", "namespaces", "", name));
    if (found === undefined) throw notFound(NAMESPACES, name);
    if (operation === "UPDATE" || found.metadata.deletionTimestamp === undefined) return;
    const refusal = forbidden(
      type,
      object.metadata.name ?? "",
      `unable to create new content in namespace ${name} because it is being terminated`,
    );
    throw new ApiError(refusal.code, refusal.reason, refusal.message, {
      ...refusal.details,
      causes: [
        {
          reason: "NamespaceTerminating",
          message: `namespace ${name} is being terminated`,
          field: "metadata.namespace",
        },
      ],
    });
  }
}

function giveRuntime(spec: JsonMap, runtime: KubeObject): void {
  const [overhead, selector] = [at(runtime, "overhead.podFixed"), at(runtime, "scheduling.nodeSelector")];
  if (overhead !== undefined) spec["overhead"] = overhead;
  if (isPlainObject(selector)) Object.assign(part(spec, "nodeSelector"), selector);
  spec["tolerations"] = [...listAt(spec, "tolerations"), ...listAt(runtime, "scheduling.tolerations")];
}
