/**
 * The non-resource endpoints of an API server: health, version, discovery, OpenAPI, metrics, and service account issuer
 * discovery.
 */
import { createHash } from "node:crypto";
import type { ServerResponse } from "node:http";
import { methodNotAllowed, noSuchResource } from "../api-error.ts";
import { sendIndented, sendJson, sendText } from "./responses.ts";
import type { Api } from "../api.ts";
import type { Call } from "./call.ts";
import * as discovery from "./discovery.ts";
import { checksOf, healthPage, type HealthChecks } from "./health.ts";
import { type ProcessFacts, Z_PAGES, zPage } from "./z-pages.ts";
import type { Kinds } from "../kinds.ts";
import type { JsonMap } from "../objects/kube-object.ts";
import { accepted } from "./request-info.ts";
import type { ServiceAccountTokens } from "../auth/service-account-tokens.ts";
import { jsonText } from "../../schema/json-text.ts";

export interface NonResourceOptions {
  readonly api: Pick<Api, "types" | "definitions" | "revision"> & {
    readonly apiServices: Pick<Api["apiServices"], "unavailable">;
  };
  readonly kinds: Pick<Kinds, "openapiV2" | "openapiV2Json" | "openapiV3" | "openapiV3Index">;
  readonly health: HealthChecks;
  /** undefined in a release without /statusz and /flagz */
  readonly process: ProcessFacts | undefined;
  readonly accounts: ServiceAccountTokens | undefined;
  /** "127.0.1.1:6443" */
  readonly address: () => string;
  /** the text of /metrics */
  readonly metrics: () => Promise<string>;
}

/** The media type that clients request, and the one in the response: Go's parser rejects the first. */
const PROTOBUF_SCHEMA = "application/com.github.proto-openapi.spec.v2@v1.0+protobuf";
const PROTOBUF_SCHEMA_REPORTED = "application/com.github.proto-openapi.spec.v2.v1.0+protobuf";
const CHECKS = ["healthz", "livez", "readyz"];
const MONTHS = "public, max-age=2592000";

/** Outside the resource paths, errors are Go's plain HTTP errors. */
function noPage(response: ServerResponse): void {
  sendText(response, 404, "404 page not found\n");
}

export class NonResourceEndpoints {
  /**
   * The documents are large and rarely requested, so only their ETags are cached, and the protobuf form while memory
   * allows.
   */
  private readonly tags = new Map<string, { readonly revision: number; readonly tag: string }>();
  private second: { readonly revision: number; readonly bytes: WeakRef<Buffer> } | undefined;
  private index: { readonly revision: number; readonly answer: JsonMap } | undefined;

  constructor(private readonly options: NonResourceOptions) {}

  /** @throws ApiError 404, 405 */
  async answer(call: Call): Promise<void> {
    const { response, info, query, request } = call;
    const { api, health, accounts, metrics, process } = this.options;
    const parts = info.path.split("/").filter((part) => part !== "");
    const [first = "", second = "", third = ""] = parts;
    if (CHECKS.includes(first)) {
      const page = await healthPage(first, parts.slice(1).join("/"), query, health);
      if (page === undefined) noPage(response);
      else sendText(response, page.code, page.text);
      return;
    }
    if (request.method !== "GET" && request.method !== "HEAD") throw methodNotAllowed();
    if (process !== undefined && Z_PAGES.includes(info.path))
      return sendText(response, 200, zPage(info.path, request.headers.accept ?? "", process));
    const { unavailable } = api.apiServices;
    let answer: unknown;
    if (parts.length === 0) answer = { paths: this.paths() };
    else if (first === "version" && parts.length === 1) return sendIndented(response, discovery.VERSION);
    else if (first === "metrics" && parts.length === 1) {
      const text = await metrics();
      response.writeHead(200, { "Content-Type": "text/plain; version=0.0.4; charset=utf-8" }).end(text);
      return;
    } else if ((first === "api" || first === "apis") && parts.length === 1) {
      const accepts = accepted(request.headers.accept ?? "", { discovery: true });
      if (accepts?.form === "discovery") {
        sendJson(response, 200, discovery.aggregated(api.types, first === "api", accepts.apiVersion, unavailable), {
          "Content-Type": accepts.content,
        });
        return;
      }
      answer =
        first === "api"
          ? discovery.coreVersions(this.options.address())
          : discovery.groupList([...api.types, ...unavailable]);
    } else if (first === "api" && parts.length === 2) answer = discovery.resourceList(api.types, "", second);
    else if (first === "apis" && parts.length === 2) answer = discovery.groupOf([...api.types, ...unavailable], second);
    else if (first === "apis" && parts.length === 3) answer = discovery.resourceList(api.types, second, third);
    else if (first === "openapi" && second === "v2") {
      this.openapiV2(call);
      return;
    } else if (first === "openapi" && second === "v3") {
      this.openapiV3(call, parts.slice(2).join("/"));
      return;
    } else if (accounts?.signs === true && info.path === "/.well-known/openid-configuration")
      answer = accounts.configuration(this.options.address());
    else if (accounts?.signs === true && info.path === "/openid/v1/jwks") {
      sendJson(response, 200, accounts.keySet(), { "Content-Type": "application/jwk-set+json" });
      return;
    }
    // an unknown group version gets the same error as an unknown resource
    if (answer === undefined && parts.length === (first === "api" ? 2 : first === "apis" ? 3 : 0))
      throw noSuchResource();
    if (answer === undefined) noPage(response);
    else sendJson(response, 200, answer);
  }

  private paths(): string[] {
    const { api, health, process } = this.options;
    const groups = api.types
      .filter(({ group }) => group !== "")
      .flatMap(({ group, version }) => [`/apis/${group}`, `/apis/${group}/${version}`]);
    const checks = CHECKS.flatMap((page) => [
      `/${page}`,
      ...checksOf(page, health).map(({ name }) => `/${page}/${name}`),
    ]);
    return [
      ...new Set([
        "/.well-known/openid-configuration",
        "/api",
        "/api/v1",
        "/apis",
        "/apis/",
        ...groups,
        ...checks,
        ...(process === undefined ? [] : Z_PAGES),
        "/metrics",
        "/openapi/v2",
        "/openapi/v3",
        "/openid/v1/jwks",
        "/version",
      ]),
    ].sort();
  }

  private openapiV2(call: Call): void {
    const { api, kinds } = this.options;
    const accept = call.request.headers.accept ?? "";
    const json = accept.includes("application/json") && !accept.includes(PROTOBUF_SCHEMA);
    const make = (): Buffer => {
      if (json) return Buffer.from(jsonText(kinds.openapiV2Json(api.definitions)));
      let bytes = this.second?.revision === api.revision ? this.second.bytes.deref() : undefined;
      if (bytes === undefined) {
        bytes = kinds.openapiV2(api.definitions);
        this.second = { revision: api.revision, bytes: new WeakRef(bytes) };
      }
      return bytes;
    };
    this.document(call, json ? "v2 json" : "v2", json ? "application/json" : PROTOBUF_SCHEMA_REPORTED, make);
  }

  private openapiV3(call: Call, path: string): void {
    const { api, kinds } = this.options;
    if (path === "") {
      if (this.index?.revision !== api.revision)
        this.index = { revision: api.revision, answer: kinds.openapiV3Index(api.definitions) };
      sendJson(call.response, 200, this.index.answer);
      return;
    }
    this.document(
      call,
      path,
      "application/json",
      () => {
        const document = kinds.openapiV3(path, api.definitions);
        if (document === undefined) throw noSuchResource();
        return Buffer.from(jsonText(document));
      },
      call.query.has("hash"),
    );
  }

  /** Responds with 304 if the client has the document, without building it if the ETag is cached. */
  private document(
    { request, response }: Call,
    name: string,
    content: string,
    make: () => Buffer,
    forEver = false,
  ): void {
    const { revision } = this.options.api;
    const known = this.tags.get(name);
    const wanted = request.headers["if-none-match"];
    let bytes: Buffer | undefined;
    let tag = known?.revision === revision ? known.tag : undefined;
    if (tag === undefined) {
      bytes = make();
      tag = `"${createHash("sha256").update(bytes).digest("hex").toUpperCase()}"`;
      this.tags.set(name, { revision, tag });
    }
    const headers = {
      ETag: tag,
      Vary: "Accept",
      "Cache-Control": forEver ? `${MONTHS}, immutable` : "no-cache, private",
    };
    if (wanted === tag) {
      response.writeHead(304, headers).end();
      return;
    }
    bytes ??= make();
    response.writeHead(200, { ...headers, "Content-Type": content, "Content-Length": bytes.length }).end(bytes);
  }
}
