/** Authenticates and routes the requests to a served backup. */
import { createHash, timingSafeEqual } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import * as kinds from "../../../kubernetes/schema/index.ts";
import {
  ApiError,
  badRequest,
  internalError,
  noSuchResource,
  unauthorized,
} from "../../../kubernetes/server/api-error.ts";
import { allows, type Rules, type User } from "../../../kubernetes/server/auth/identity.ts";
import { isReview, Reviews } from "../../../kubernetes/server/auth/reviews.ts";
import { type Call, objectOf } from "../../../kubernetes/server/http/call.ts";
import { NonResourceEndpoints } from "../../../kubernetes/server/http/non-resource-endpoints.ts";
import { requestInfo } from "../../../kubernetes/server/http/request-info.ts";
import { sendIndented, sendJson } from "../../../kubernetes/server/http/responses.ts";
import { BUILT_IN } from "../../../kubernetes/server/served-type.ts";
import { READ_VERBS } from "../get/served-type.ts";
import type { Catalog } from "./catalog.ts";
import { Read } from "./reads.ts";
import { serverVersion } from "./version.ts";

export const USER: User = { name: "read-only", groups: ["system:authenticated"] };

/** k9s and `kubectl auth` ask what they may do. These are the only resources that take a POST. */
const SELF_REVIEWS = BUILT_IN.filter(({ group, plural }) => isReview(group) && plural.startsWith("selfsubject"));
const RULES: Rules = {
  resource: [{ verbs: READ_VERBS, apiGroups: ["*"], resources: ["*"] }],
  paths: [{ verbs: ["get"], nonResourceURLs: ["*"] }],
};
/** Subresources that would need a connection to a node, a pod or a service. */
const CONNECTIONS = ["log", "exec", "attach", "portforward", "proxy"];

export interface HandlerOptions {
  readonly catalog: Catalog;
  readonly token: string;
  /** "127.0.0.1:6443" */
  readonly address: () => string;
  /** called with what made a request fail unexpectedly */
  readonly onError: (path: string, error: unknown) => void;
}

export class Handler {
  private readonly endpoints: NonResourceEndpoints;
  private readonly reviews = new Reviews({
    authorize: (_, asked) => Promise.resolve([...RULES.resource, ...RULES.paths].some((rule) => allows(rule, asked))),
    rules: () => Promise.resolve(RULES),
    authentication: { validate: () => Promise.resolve(undefined) },
    clock: Date,
  });

  constructor(private readonly options: HandlerOptions) {
    const { types, definitions, revision } = options.catalog;
    this.endpoints = new NonResourceEndpoints({
      api: { types: [...types, ...SELF_REVIEWS], definitions, revision, apiServices: { unavailable: [] } },
      kinds,
      health: { checks: [{ name: "ping", failure: () => "" }], log: () => undefined },
      accounts: undefined,
      process: undefined,
      address: options.address,
      metrics: () => Promise.resolve(""),
    });
  }

  async handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const gone = new AbortController();
    response.once("close", () => gone.abort());
    const [, path = "", search = ""] = /^([^?]*)\??(.*)$/s.exec(request.url ?? "")!;
    try {
      if (!this.hasToken(request)) throw unauthorized();
      const query = new URLSearchParams(search);
      const info = requestInfo(request.method ?? "", path, query);
      await this.route({ request, response, query, info, user: USER, warnings: [], act: undefined }, gone.signal);
    } catch (error) {
      if (gone.signal.aborted) return;
      if (!(error instanceof ApiError)) this.options.onError(path, error);
      const { code, status } = error instanceof ApiError ? error : internalError("the backup could not be read");
      // A client must not take a list that was cut short for a complete one.
      if (response.headersSent) response.destroy();
      else sendJson(response, code, status);
    }
  }

  /** Digests have the same length, so the comparison takes the same time for any token. */
  private hasToken({ headers }: IncomingMessage): boolean {
    const digest = (text: string): Buffer => createHash("sha256").update(text).digest();
    const [, given = ""] = /^bearer +(\S+)$/i.exec(headers.authorization ?? "") ?? [];
    return timingSafeEqual(digest(given), digest(this.options.token));
  }

  private async route(call: Call, signal: AbortSignal): Promise<void> {
    const { catalog } = this.options;
    const { isResource, path, verb, group, version, plural, namespace, name, subresource } = call.info;
    const review = SELF_REVIEWS.find((one) => one.group === group && one.version === version && one.plural === plural);
    if (review !== undefined && verb === "create") {
      const body = await objectOf(call, kinds, review);
      return sendJson(call.response, 201, await this.reviews.answer(plural, namespace, body, USER));
    }
    if (CONNECTIONS.includes(subresource))
      throw badRequest(
        `${plural}/${subresource} is not available: this is a read-only backup, with no connection to the cluster`,
      );
    if (!READ_VERBS.includes(verb) && verb !== "head")
      throw new ApiError(405, "MethodNotAllowed", "this is a read-only backup: nothing in it can be changed");
    if (/^\/version\/?$/.test(path)) return sendIndented(call.response, serverVersion(catalog));
    if (!isResource) return this.endpoints.answer(call);

    const type = catalog.type(group, version, plural);
    if (type === undefined || (type.namespaced ? namespace === "" && name !== "" : namespace !== ""))
      throw noSuchResource();
    if (subresource !== "" && subresource !== "status")
      throw badRequest(`${plural}/${subresource} is not available: this is a read-only backup, which has only objects`);
    const read = new Read(catalog, type, call, signal);
    return verb === "get" ? read.get() : verb === "list" ? read.list() : read.watch();
  }
}
