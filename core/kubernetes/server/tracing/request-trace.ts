/** The trace of one request: its stages, its etcd calls, the source of its response, and its result. */
import type { Clock } from "../../../base/platform/clock.ts";
import type { DeletionStep, EtcdOperation, ObjectName, RequestFact } from "../../../base/probe/apiserver-channel.ts";
import { StageTrace } from "./stage-trace.ts";

/** The maximum number of etcd calls reported per request; a list with many pages makes more. */
const OPERATIONS_MAX = 64;
const TEXT_MAX = 500;

export interface RequestTraceStart {
  readonly from: RequestFact["from"];
  readonly verb: string;
  readonly group: string;
  readonly resource: string;
  readonly subresource: string;
  readonly namespace: string;
  readonly name: string;
  readonly uri: string;
  readonly agent: string;
  readonly command: string;
  readonly session: string;
  readonly owners?: readonly ObjectName[];
}

/** The trace fields that all requests of a controller share. */
export function controllerTraceStart(
  agent: string,
  verb: string,
): Pick<RequestTraceStart, "from" | "verb" | "subresource" | "uri" | "agent" | "command" | "session"> {
  return { from: "controller", verb, subresource: "", uri: "", agent, command: "", session: "" };
}

/** The controller's event source name for a User-Agent; undefined if the client is not a cluster component. */
export function controllerBehind(agent: string): string | undefined {
  const [, program] = /^(kube-controller-manager|kube-scheduler|kubelet)\//.exec(agent) ?? [];
  return program === "kube-scheduler"
    ? "default-scheduler"
    : program && (/:kube-system:([\w-]+)$/.exec(agent)?.[1] ?? program);
}

export class RequestTrace {
  user = "";
  readonly stages = new StageTrace();
  owners: readonly ObjectName[];
  private readonly at: number;
  private readonly began: number;
  private readonly operations: EtcdOperation[] = [];
  private readonly deletions: DeletionStep[] = [];
  private more = 0;
  private cached = false;
  private name: string;
  private namespace: string;
  private resourceVersion = "";
  private items = -1;
  private reason = "";
  private message = "";
  private over = false;

  constructor(
    private readonly id: number,
    private readonly clock: Clock,
    private readonly start: RequestTraceStart,
    private readonly report: (fact: RequestFact) => void,
  ) {
    this.at = clock.now();
    this.began = clock.monotonic();
    this.owners = start.owners ?? [];
    this.name = start.name;
    this.namespace = start.namespace;
  }

  did(operation: EtcdOperation): void {
    if (this.operations.length < OPERATIONS_MAX) this.operations.push(operation);
    else this.more++;
  }

  deleted(step: DeletionStep): void {
    if (this.deletions.length < OPERATIONS_MAX) this.deletions.push(step);
  }

  readCache(): void {
    this.cached = true;
  }

  /** Records the object in the response, since a created object may have had no name before. */
  about(
    metadata: { readonly name?: string; readonly namespace?: string; readonly resourceVersion?: string } | undefined,
  ): void {
    if (this.name === "") this.name = metadata?.name ?? "";
    if (this.namespace === "") this.namespace = metadata?.namespace ?? "";
    this.resourceVersion = metadata?.resourceVersion ?? "";
  }

  listed(resourceVersion: string, items: number): void {
    this.resourceVersion = resourceVersion;
    this.items = items;
  }

  failed(error: unknown): void {
    const { reason, message } = this.stages.refuse(error);
    this.reason = reason.slice(0, TEXT_MAX);
    this.message = message.slice(0, TEXT_MAX);
    this.name ||= this.stages.objectName.slice(0, TEXT_MAX);
  }

  /** Reports the trace once; later calls are not included. @param code the HTTP status; 0 for a controller */
  end(code: number): void {
    if (this.over) return;
    this.over = true;
    const { start, id, at, name, namespace, user, reason, message, resourceVersion, items, operations } = this;
    const { from, verb, group, resource, subresource, uri, agent, command, session } = start;
    const isHeartbeat = from === "controller" && resource === "leases" && message === "";
    const cut = (text: string): string => text.slice(0, TEXT_MAX);
    this.report({
      kind: "request",
      id,
      at,
      ms: this.clock.monotonic() - this.began,
      from,
      verb,
      group,
      resource,
      subresource,
      namespace,
      name,
      uri: cut(uri),
      user,
      ...(!isHeartbeat && { stages: this.stages.fact() }),
      agent: cut(agent),
      command: cut(command),
      session: cut(session),
      code,
      reason,
      message,
      // a consistent list asks etcd for its revision only
      source:
        this.cached && (operations.length === 0 || verb === "list") ? "cache" : operations.length > 0 ? "etcd" : "own",
      resourceVersion,
      items,
      ...(this.deletions.length > 0 && { deletions: this.deletions }),
      owners: this.owners,
      operations,
      moreOperations: this.more,
    });
  }
}
