/**
 * Deletes the custom resources of a terminating CustomResourceDefinition, and then removes its finalizer (kubernetes
 * apiextensions-apiserver pkg/controller/finalizer).
 */
import type { Clock, Timer } from "../../../base/platform/clock.ts";
import type { KubeObject } from "../../schema/index.ts";
import type { Write } from "../admission/write.ts";
import { ApiError, forbidden } from "../api-error.ts";
import type { Api, Resource } from "../api.ts";
import { PLAIN_DELETE } from "../http/delete-options.ts";
import { EVERYTHING } from "../http/list-options.ts";
import { textAt } from "../objects/kube-object.ts";
import { typeName } from "../served-type.ts";
import { controllerTraceStart, type RequestTraceStart } from "../tracing/request-trace.ts";
import { CRD_CLEANUP } from "./crd-conditions.ts";

const CONTEXT = { manager: "kube-apiserver", dryRun: false, fieldValidation: "Ignore", warn: () => undefined } as const;
/** The interval for checking whether the finalizers of the custom resources have been removed. */
const AGAIN_MS = 1000;

function traceStart(verb: string, { type }: Resource, { metadata }: KubeObject): RequestTraceStart {
  const { namespace = "", name = "" } = metadata;
  return { ...controllerTraceStart(CONTEXT.manager, verb), group: type.group, resource: type.plural, namespace, name };
}

export class CrdCleanup {
  /** the definitions that have a deletionTimestamp, by name */
  private readonly terminating = new Map<string, KubeObject>();
  private timer: Timer | undefined;
  private running = false;
  private closed = false;

  constructor(
    private readonly api: Api,
    private readonly clock: Clock,
  ) {}

  /** @param crd undefined if it was removed */
  observe(name: string, crd: KubeObject | undefined): void {
    if (crd?.metadata.deletionTimestamp === undefined) this.terminating.delete(name);
    else this.terminating.set(name, crd);
    this.runIn(0);
  }

  /** @throws ApiError 403 */
  refuseCreate({ operation, type, object }: Write): void {
    if (operation === "CREATE" && type.custom && this.terminating.has(typeName(type)))
      throw forbidden(
        type,
        object.metadata.name ?? "",
        "create not allowed while custom resource definition is terminating",
      );
  }

  close(): void {
    this.closed = true;
    this.timer?.cancel();
  }

  private get due(): KubeObject[] {
    return [...this.terminating.values()].filter(({ metadata }) => metadata.finalizers?.includes(CRD_CLEANUP));
  }

  private runIn(ms: number): void {
    if (this.closed || this.running || this.due.length === 0) return;
    this.timer?.cancel();
    this.timer = this.api.trace.outside(() => this.clock.after(ms, () => void this.run()));
  }

  private async run(): Promise<void> {
    this.running = true;
    for (const crd of this.due)
      await this.cleanUp(crd).catch((error: unknown) => {
        // the next round tries again
        if (!(error instanceof ApiError)) throw error;
      });
    this.running = false;
    this.runIn(AGAIN_MS);
  }

  private async cleanUp(crd: KubeObject): Promise<void> {
    const { api } = this;
    // a definition that was never established has no resource
    const custom = api.named(textAt(crd, "spec.group"), textAt(crd, "spec.names.plural"));
    if (custom?.type.custom === true && !(await this.deleteAll(custom))) return;
    const definitions = api.named("apiextensions.k8s.io", "customresourcedefinitions")!;
    const { name = "", uid = "" } = crd.metadata;
    await api.trace.during(traceStart("update", definitions, crd), () =>
      definitions.writes.change("", name, "", CONTEXT, ({ metadata, ...rest }) => ({
        ...rest,
        metadata: { ...metadata, uid, finalizers: (metadata.finalizers ?? []).filter((one) => one !== CRD_CLEANUP) },
      })),
    );
  }

  /** @returns whether no object remains */
  private async deleteAll(resource: Resource): Promise<boolean> {
    const { items } = await resource.reads.list("", EVERYTHING);
    const due = items.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
    for (const object of due) {
      const { namespace = "", name = "" } = object.metadata;
      await this.api.trace.during(traceStart("delete", resource, object), () =>
        resource.writes.delete(namespace, name, PLAIN_DELETE),
      );
    }
    return (due.length === 0 ? items : (await resource.reads.list("", EVERYTHING)).items).length === 0;
  }
}
