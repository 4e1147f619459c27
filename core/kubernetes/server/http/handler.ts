/**
 * The HTTP handler of an API server: authenticates, authorizes, and routes to a resource or a non-resource endpoint. It
 * takes Node's request and response objects, from an HTTPS server or a test.
 */
import { type IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import type { Clock } from "../../../base/platform/clock.ts";
import type { KubeObject } from "../../schema/index.ts";
import { ApiError, forbidden, internal, methodNotAllowed, noSuchResource, type Status } from "../api-error.ts";
import type { Api, Resource } from "../api.ts";
import { IMMORTAL } from "../admission/index.ts";
import { Responder, sendText } from "./responses.ts";
import type { Audit, AuditedRequest } from "./audit.ts";
import { actingAs, type Authentication } from "../auth/authentication.ts";
import { allComponents, component, type Components, DEPRECATED } from "../registry/component-statuses.ts";
import { deleteBody, parsePatch, patchTypeOf, readBody } from "./body.ts";
import { type Call, objectOf, writeContext } from "./call.ts";
import { type DeleteOptions, deleteOptions } from "./delete-options.ts";
import type { HealthChecks } from "./health.ts";
import { ANONYMOUS, type Authorize, refuse } from "../auth/identity.ts";
import type { KubeletClient } from "../registry/kubelet-client.ts";
import type { Kinds } from "../kinds.ts";
import { timeText } from "../objects/kube-object.ts";
import { listOptions, type ListOptions, revisionText } from "./list-options.ts";
import { NonResourceEndpoints, type NonResourceOptions } from "./non-resource-endpoints.ts";
import { ReadTimeout, withTimeout } from "./request-timeout.ts";
import { requestInfo } from "./request-info.ts";
import type { RequestMeters } from "../metrics/request-meters.ts";
import { isReview, Reviews, type ReviewsOptions } from "../auth/reviews.ts";
import { BUILT_IN, fieldsOf, typeName } from "../served-type.ts";
import type { ServiceAccountTokens } from "../auth/service-account-tokens.ts";
import { Subresources } from "../registry/subresources.ts";
import { deprecationOf } from "../warnings/index.ts";
import { serveWatch } from "./watch-response.ts";
import { type RequestTraceStart, controllerBehind } from "../tracing/request-trace.ts";

export interface HandlerOptions {
  readonly api: Api;
  readonly kinds: Kinds;
  readonly authentication: Authentication;
  readonly authorize: Authorize;
  readonly rules: ReviewsOptions["rules"];
  readonly accounts: ServiceAccountTokens | undefined;
  readonly kubelets: KubeletClient;
  readonly audit: Audit;
  readonly meters: RequestMeters;
  readonly metrics: () => Promise<string>;
  readonly health: HealthChecks;
  readonly process: NonResourceOptions["process"];
  readonly components: Components;
  /** "127.0.1.1:6443" */
  readonly address: () => string;
  readonly clock: Clock;
  readonly draw: () => number;
  readonly newUid: () => string;
  /** called when each request has finished */
  readonly onRequest: (line: {
    readonly verb: string;
    readonly uri: string;
    readonly user: string;
    readonly agent: string;
    readonly code: number;
    readonly ms: number;
  }) => void;
}

const COMPONENTS = BUILT_IN.find(({ plural }) => plural === "componentstatuses")!;

export class Handler {
  private readonly answers: Responder;
  private readonly pages: NonResourceEndpoints;
  private readonly reviews: Reviews;
  private readonly subresources: Subresources;

  constructor(private readonly options: HandlerOptions) {
    this.answers = new Responder(options.kinds, options.clock, options.api.release);
    this.pages = new NonResourceEndpoints(options);
    this.reviews = new Reviews(options);
    this.subresources = new Subresources({
      ...options,
      now: () => timeText(options.clock.now()),
      answers: this.answers,
      patch: (call, resource) => this.patch(call, resource),
    });
  }

  /** Sends the response; never rejects. */
  handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    return this.serve(request, response, async (call) => {
      const { path, isResource } = call.info;
      if (
        this.options.api.apiServices.unavailable.some(({ group, version }) =>
          `${path}/`.startsWith(`/apis/${group}/${version}/`),
        )
      )
        sendText(response, 503, "service unavailable\n");
      else await (isResource ? this.resource(call) : this.pages.answer(call));
    });
  }

  /** Handles a protocol upgrade, for exec, attach or port-forward. Never rejects. */
  async upgrade(request: IncomingMessage, socket: Socket, head: Buffer): Promise<void> {
    const response = new ServerResponse(request);
    response.assignSocket(socket);
    response.once("finish", () => socket.end());
    response.shouldKeepAlive = false;
    await this.serve(request, response, async (call) => {
      const resource = this.found(call);
      response.detachSocket(socket);
      try {
        await this.subresources.join(call, resource, head);
      } catch (error) {
        response.assignSocket(socket);
        throw error;
      }
    });
  }

  private async serve(
    request: IncomingMessage,
    response: ServerResponse,
    work: (call: Call) => Promise<void>,
  ): Promise<void> {
    const { api, audit, clock, meters, newUid } = this.options;
    const started = clock.monotonic();
    const uri = request.url ?? "/";
    // not resolved against a base URL, because a path with two leading slashes would be read as a host, or throw
    const url = new URL(URL.canParse(uri) ? uri : `https://localhost/${uri.replace(/^\//, "")}`);
    const info = requestInfo(request.method ?? "GET", url.pathname, url.searchParams);
    let user = ANONYMOUS;
    let audited: AuditedRequest | undefined;
    let failure: ApiError | undefined;
    const warnings: string[] = [];
    const client = clientOf(request);
    // the constant reads of cluster components are not worth tracing
    const act =
      client.from === "controller" && ["get", "list", "watch"].includes(info.verb)
        ? undefined
        : api.trace.begin({
            verb: info.verb,
            group: info.group,
            resource: info.plural,
            subresource: info.subresource,
            namespace: info.namespace,
            name: info.name,
            uri,
            ...client,
          });
    const ended = meters.begin(info);
    const id = newUid();
    response.setHeader("Audit-Id", id);
    try {
      const sender = await this.options.authentication.user(request, (how) => void (act && (act.knownBy = how)));
      user = await actingAs(request.headers, sender, this.options.authorize, refuse);
      audited = {
        id,
        uri,
        info,
        user: sender,
        impersonated: user === sender ? undefined : user,
        address: (request.socket.remoteAddress ?? "").replace(/^::ffff:/, ""),
        agent: request.headers["user-agent"] ?? "",
        received: clock.now(),
      };
      audit.report("RequestReceived", audited, undefined, "", clock.now());
      const call: Call = { request, response, query: url.searchParams, info, user, warnings, act };
      if (act !== undefined) act.user = user.name;
      await this.authorizeCall(call);
      if (info.verb === "watch") audit.report("ResponseStarted", audited, { code: 200 }, "allow", clock.now());
      await api.trace.within(act, () => withTimeout(info, clock, () => work(call)));
    } catch (error) {
      act?.failed(error);
      failure =
        error instanceof ApiError
          ? error
          : internal(error instanceof Error ? error.message : String(error), { cause: error });
      await this.fail(request, response, failure, warnings);
    }
    ended();
    act?.end(response.statusCode);
    const ms = clock.monotonic() - started;
    meters.over(info, response.statusCode, ms);
    if (audited !== undefined)
      audit.report(
        "ResponseComplete",
        audited,
        failure === undefined
          ? { code: response.statusCode }
          : { code: failure.code, message: failure.message, reason: failure.reason },
        failure?.code === 403 ? "forbid" : "allow",
        clock.now(),
      );
    this.options.onRequest({
      verb: info.verb.toUpperCase(),
      uri,
      user: user.name,
      agent: request.headers["user-agent"] ?? "",
      code: response.statusCode,
      ms,
    });
  }

  private async fail(
    request: IncomingMessage,
    response: ServerResponse,
    error: ApiError,
    warnings: readonly string[],
  ): Promise<void> {
    if (response.headersSent) {
      response.destroy();
      return;
    }
    if (error instanceof ReadTimeout) sendText(response, error.code, error.body);
    else await this.answers.failure(response, request.headers.accept ?? "", error, warnings);
  }

  private async authorizeCall({ info, user, request, act }: Call): Promise<void> {
    const verb =
      info.isResource && request.headers["content-type"]?.startsWith("application/apply-patch") === true
        ? "patch"
        : info.verb;
    const attributes = {
      verb,
      group: info.group,
      resource: info.plural,
      subresource: info.subresource,
      namespace: info.namespace,
      name: info.name,
      path: info.isResource ? "" : info.path,
    };
    if (!(await this.options.authorize(user, attributes, (rule) => void (act && (act.allowedBy = rule)))))
      refuse(user, attributes);
  }

  /** @throws ApiError 404, 405 */
  private found({ info }: Call): Resource {
    const resource = this.options.api.resource(info.group, info.version, info.plural);
    if (resource === undefined) throw noSuchResource();
    const { type } = resource;
    if (type.namespaced && info.namespace === "" && !["list", "watch"].includes(info.verb)) throw methodNotAllowed();
    if (!type.namespaced && info.namespace !== "") throw noSuchResource();
    return resource;
  }

  private async resource(call: Call): Promise<void> {
    const { info } = call;
    if (isReview(info.group)) {
      await this.review(call);
      return;
    }
    if (info.group === "" && info.version === COMPONENTS.version && info.plural === COMPONENTS.plural) {
      await this.components(call);
      return;
    }
    if (info.group === "" && info.version === "v1" && info.plural === "bindings") {
      await this.subresources.bindings(call);
      return;
    }
    const resource = this.found(call);
    const { type, reads, writes } = resource;
    if (info.subresource !== "") {
      await this.subresources.answer(call, resource);
      return;
    }
    // the name in the path is ignored when a custom resource is created
    if (!type.verbs.includes(info.verb) || (info.verb === "create" && info.name !== "" && !type.custom))
      throw methodNotAllowed();
    // Kubernetes rejects an unsupported patch type while routing, before it warns
    if (info.verb === "patch") patchTypeOf(call.request, type);
    call.warnings.push(...deprecationOf(type, this.options.api.release));
    switch (info.verb) {
      case "get":
        await this.answer(
          call,
          resource,
          200,
          await reads.get(info.namespace, info.name, revisionText(call.query.get("resourceVersion") ?? "")),
        );
        return;
      case "list":
        await this.list(call, resource);
        return;
      case "watch":
        await this.watch(call, resource);
        return;
      case "create":
        await this.answer(
          call,
          resource,
          201,
          await writes.create(info.namespace, await objectOf(call, this.options.kinds, type), writeContext(call)),
        );
        return;
      case "update":
        await this.answer(
          call,
          resource,
          200,
          await writes.update(
            info.namespace,
            info.name,
            "",
            await objectOf(call, this.options.kinds, type),
            writeContext(call),
          ),
        );
        return;
      case "patch":
        await this.patch(call, resource);
        return;
      case "delete":
        await this.remove(call, resource);
        return;
      case "deletecollection":
        await this.removeAll(call, resource);
        return;
      default:
        throw methodNotAllowed();
    }
  }

  private async review(call: Call): Promise<void> {
    const { info, user } = call;
    if (info.version !== "v1") throw noSuchResource();
    if (info.verb !== "create") throw methodNotAllowed();
    const answer = await this.reviews.answer(
      info.plural,
      info.namespace,
      await objectOf(call, this.options.kinds, {
        kind: BUILT_IN.find(({ group, plural }) => group === info.group && plural === info.plural)?.kind ?? "",
      }),
      user,
    );
    if (answer === undefined) throw noSuchResource();
    await this.answers.plain(call, 201, answer);
  }

  private async components(call: Call): Promise<void> {
    const { components } = this.options;
    const { verb, name } = call.info;
    call.warnings.push(DEPRECATED);
    if (verb === "list") await this.answers.list(call, COMPONENTS, await allComponents(components), {});
    else if (verb === "get") await this.answers.object(call, COMPONENTS, 200, await component(components, name));
    else throw methodNotAllowed();
  }

  private async answer(call: Call, { type }: Resource, code: number, object: KubeObject): Promise<void> {
    call.act?.about(object.metadata);
    if (call.act !== undefined && call.info.verb !== "get") call.act.owners = this.options.api.ownersOf(object);
    await this.answers.object(call, type, code, object);
  }

  private async list(call: Call, resource: Resource): Promise<void> {
    const { info, query } = call;
    const list = await resource.reads.list(info.namespace, listOptions(query, fieldsOf(resource.type)));
    call.act?.listed(list.resourceVersion, list.items.length);
    await this.answers.list(call, resource.type, list.items, {
      resourceVersion: list.resourceVersion,
      ...(list.continue === "" ? {} : { continue: list.continue }),
      ...(list.remaining === undefined || list.continue === "" ? {} : { remainingItemCount: list.remaining }),
    });
  }

  private async watch(call: Call, resource: Resource): Promise<void> {
    const { info, query, response } = call;
    const known = listOptions(query, fieldsOf(resource.type));
    const options: ListOptions =
      info.name === ""
        ? known
        : { ...known, fields: [...known.fields, { path: "metadata.name", equal: true, value: info.name }] };
    const { clock, draw, api } = this.options;
    const form = this.answers.watch(call, resource.type);
    // a trace is reported when it ends, so a watch's trace ends once the watch is open
    call.act?.end(200);
    const stream = api.trace.stream({
      group: info.group,
      resource: info.plural,
      namespace: info.namespace,
      user: call.user.name,
      ...clientOf(call.request),
      asked: options.resourceVersion,
    });
    await serveWatch(response, { resource, namespace: info.namespace, options, form, clock, draw, stream });
  }

  private async patch(call: Call, resource: Resource): Promise<void> {
    const { info, query, request } = call;
    const kind = patchTypeOf(request, resource.type);
    const context = writeContext(call);
    const patch = await parsePatch(await readBody(request), kind);
    const force = /^(true|1)$/.test(query.get("force") ?? "");
    const { object, created } = await resource.writes.patch(
      info.namespace,
      info.name,
      info.subresource,
      kind,
      patch,
      force,
      context,
    );
    await this.answer(call, resource, created ? 201 : 200, object);
  }

  private async remove(call: Call, resource: Resource): Promise<void> {
    const { info } = call;
    if (typeName(resource.type) === "namespaces" && IMMORTAL.includes(info.name))
      throw forbidden(resource.type, info.name, "this namespace may not be deleted");
    const options = await this.deleteOptions(call, resource);
    const gone = await resource.writes.delete(info.namespace, info.name, options, {
      ...writeContext(call),
      dryRun: options.dryRun,
    });
    if (isStatus(gone)) await this.answers.plain(call, 200, gone);
    else await this.answer(call, resource, 200, gone);
  }

  /** Only Jobs orphan their pods by default, for compatibility with clients from 2016. */
  private async deleteOptions({ request, query, warnings }: Call, { type }: Resource): Promise<DeleteOptions> {
    const options = deleteOptions(await deleteBody(request, this.options.kinds), query);
    if (typeName(type) !== "jobs.batch" || options.propagation !== "") return options;
    warnings.push(
      "child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning",
    );
    return { ...options, propagation: "Orphan" };
  }

  private async removeAll(call: Call, resource: Resource): Promise<void> {
    const { info, query } = call;
    const options = await this.deleteOptions(call, resource);
    const list = await resource.reads.list(info.namespace, listOptions(query, fieldsOf(resource.type)));
    for (const { metadata } of list.items) {
      try {
        await resource.writes.delete(metadata.namespace ?? "", metadata.name!, options);
      } catch (error) {
        // another client deleted it first
        if (!(error instanceof ApiError) || error.reason !== "NotFound") throw error;
      }
    }
    call.act?.listed(list.resourceVersion, list.items.length);
    await this.answers.list(call, resource.type, list.items, { resourceVersion: list.resourceVersion });
  }
}

/**
 * The client as it identifies itself. kubectl sends its command, and one session ID for all requests of that command.
 */
function clientOf({ headers }: IncomingMessage): Pick<RequestTraceStart, "from" | "agent" | "command" | "session"> {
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

function isStatus(value: KubeObject | Status): value is Status {
  return value.kind === "Status";
}
