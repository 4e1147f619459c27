/**
 * APIServices that name a Service (kube-aggregator, pkg/controllers/status/remote): their condition Available follows
 * the Service and its endpoints, and discovery reports those that are unavailable. No request is ever sent to one: its
 * pods are simulated.
 */
import type { Clock, Timer } from "../../../base/platform/clock.ts";
import type { KubeObject } from "../../schema/index.ts";
import { ApiError } from "../api-error.ts";
import type { Api, Resource } from "../api.ts";
import { conditionOf, withStatusCondition } from "../objects/conditions.ts";
import type { GroupVersion } from "../http/discovery.ts";
import { at, isPlainObject, type JsonMap, listAt, numberAt, textAt, timeText } from "../objects/kube-object.ts";
import { EVERYTHING } from "../http/list-options.ts";
import type { WatchSink } from "./reads.ts";
import { controllerTraceStart } from "../tracing/request-trace.ts";

const GROUP = "apiregistration.k8s.io";
const CONTEXT = { manager: "kube-apiserver", dryRun: false, fieldValidation: "Ignore", warn: () => undefined } as const;
/** The interval for checking Services and endpoints, and for reopening a failed watch. */
const EVERY_MS = 2000;

export class ApiServices {
  /** the APIServices that name a Service, by name */
  private remote = new Map<string, KubeObject>();
  private endWatch: (() => void) | undefined;
  private watchTimer: Timer | undefined;
  private checkTimer: Timer | undefined;
  private checking = false;
  private closed = false;

  constructor(
    private readonly api: Api,
    private readonly clock: Clock,
  ) {}

  /** Versions that are registered, and that neither this server nor a Service serves. */
  get unavailable(): GroupVersion[] {
    return [...this.remote.values()]
      .filter((one) => conditionOf(one, "Available")?.["status"] !== "True")
      .map((one) => ({ group: textAt(one, "spec.group"), version: textAt(one, "spec.version") }))
      .filter(({ group, version }) => !this.api.types.some((type) => type.group === group && type.version === version));
  }

  start(): void {
    const remote = new Map<string, KubeObject>();
    const again = (): void => {
      if (!this.closed) this.watchTimer = this.clock.after(EVERY_MS, () => this.start());
    };
    const sink: WatchSink = {
      event: (type, object) => {
        if (type === "BOOKMARK") return;
        if (type === "DELETED" || !isPlainObject(at(object, "spec.service"))) remote.delete(object.metadata.name!);
        else remote.set(object.metadata.name!, object);
        this.checkIn(0);
      },
      error: again,
    };
    this.resource.reads.watch("", { ...EVERYTHING, resourceVersion: "0" }, sink).then((end) => {
      this.remote = remote;
      this.endWatch = end;
      if (this.closed) end();
      this.checkIn(0);
    }, again);
  }

  close(): void {
    this.closed = true;
    this.endWatch?.();
    this.watchTimer?.cancel();
    this.checkTimer?.cancel();
  }

  private get resource(): Resource {
    return this.api.named(GROUP, "apiservices")!;
  }

  private checkIn(ms: number): void {
    if (this.closed || this.checking || this.remote.size === 0) return;
    this.checkTimer?.cancel();
    this.checkTimer = this.api.trace.outside(() => this.clock.after(ms, () => void this.checkAll()));
  }

  private async checkAll(): Promise<void> {
    this.checking = true;
    for (const one of [...this.remote.values()]) {
      await this.check(one).catch((error: unknown) => {
        // the next round tries again
        if (!(error instanceof ApiError)) throw error;
      });
    }
    this.checking = false;
    this.checkIn(EVERY_MS);
  }

  private async check(apiService: KubeObject): Promise<void> {
    const wanted = { type: "Available", ...(await this.availability(apiService)) };
    const known = conditionOf(apiService, "Available");
    if (Object.entries(wanted).every(([field, value]) => known?.[field] === value)) return;
    const name = apiService.metadata.name!;
    const act = {
      ...controllerTraceStart(CONTEXT.manager, "update"),
      group: GROUP,
      resource: "apiservices",
      subresource: "status",
      namespace: "",
      name,
    };
    const now = timeText(this.clock.now());
    await this.api.trace.during(act, () =>
      this.resource.writes.change("", name, "status", CONTEXT, (current) => withStatusCondition(current, wanted, now)),
    );
  }

  private async availability(apiService: KubeObject): Promise<JsonMap> {
    const [namespace, name] = [textAt(apiService, "spec.service.namespace"), textAt(apiService, "spec.service.name")];
    const subject = `service/${name} in "${namespace}"`;
    const failed = (reason: string, message: string): JsonMap => ({ status: "False", reason, message });
    const service = await this.cached("services", namespace, name);
    if (service === undefined) return failed("ServiceNotFound", `${subject} is not present`);
    if (textAt(service, "spec.type") === "ClusterIP") {
      const number = numberAt(apiService, "spec.service.port", 443);
      const port = listAt(service, "spec.ports").find((one) => at(one, "port") === number);
      if (port === undefined) return failed("ServicePortError", `${subject} is not listening on port ${number}`);
      const endpoints = await this.cached("endpoints", namespace, name);
      if (endpoints === undefined) return failed("EndpointsNotFound", `cannot find endpoints for ${subject}`);
      const portName = textAt(port, "name");
      const serves = (subset: unknown): boolean =>
        listAt(subset, "addresses").length > 0 &&
        listAt(subset, "ports").some((one) => textAt(one, "name") === portName);
      if (!listAt(endpoints, "subsets").some(serves))
        return failed("MissingEndpoints", `endpoints for ${subject} have no addresses with port name "${portName}"`);
    }
    // a simulated pod that is ready counts as answering, or a healthy metrics-server would block the deletion of every
    // namespace
    return { status: "True", reason: "Passed", message: "all checks passed" };
  }

  private async cached(plural: string, namespace: string, name: string): Promise<KubeObject | undefined> {
    try {
      return await this.api.named("", plural)!.reads.get(namespace, name, "0");
    } catch (error) {
      if (error instanceof ApiError && error.code === 404) return undefined;
      throw error;
    }
  }
}
