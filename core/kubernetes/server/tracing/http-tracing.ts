/** Decides which HTTP requests are traced, and begins their traces. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { ApiError } from "../api-error.ts";
import type { RequestInfo } from "../http/request-info.ts";
import { controllerBehind, type RequestTrace, type RequestTraceStart } from "./request-trace.ts";
import { publicUri } from "./secret-values.ts";
import type { Trace } from "./trace.ts";

const RELISTS_MAX = 512;

export class HttpTracing {
  /** the components and resources whose watch got a 410, and that have not listed since */
  private readonly relists = new Set<string>();

  constructor(private readonly trace: Trace) {}

  /** @returns undefined outside a lab, and for the constant reads of components, except for the list after a 410 */
  begin(request: IncomingMessage, response: ServerResponse, url: URL, info: RequestInfo): RequestTrace | undefined {
    const client = clientOf(request);
    const { verb, group, plural: resource, subresource, namespace, name } = info;
    if (client.from === "controller" && ["get", "list", "watch"].includes(verb))
      if (verb !== "list" || !this.relists.delete(watcherOf(request, info))) return undefined;
    if (!this.trace.on) return undefined;
    const act = this.trace.begin({
      verb,
      group,
      resource,
      subresource,
      namespace,
      name,
      uri: publicUri(url),
      ...client,
    });
    // Without quorum, the response can take a minute, and a user who gave up wants to see why at once.
    if (client.from === "http")
      response.once("close", () => {
        if (response.headersSent) return;
        act?.failed(new ApiError(0, "ClientDisconnected", "the client disconnected before the response"));
        act?.end(0);
      });
    return act;
  }

  watchExpired(request: IncomingMessage, info: RequestInfo): void {
    if (this.relists.size >= RELISTS_MAX) this.relists.clear();
    this.relists.add(watcherOf(request, info));
  }
}

function watcherOf({ headers }: IncomingMessage, { group, plural }: RequestInfo): string {
  return `${headers["user-agent"] ?? ""} ${group} ${plural}`;
}

/**
 * The client as it identifies itself. kubectl sends its command, and one session ID for all requests of that command.
 */
export function clientOf({
  headers,
}: IncomingMessage): Pick<RequestTraceStart, "from" | "agent" | "command" | "session"> {
  const text = (value: string | string[] | undefined): string => (typeof value === "string" ? value : "");
  const agent = text(headers["user-agent"]);
  const controller = controllerBehind(agent);
  return {
    from: controller === undefined ? "http" : "controller",
    agent: controller ?? agent,
    command: text(headers["kubectl-command"]),
    session: text(headers["kubectl-session"]),
  };
}
