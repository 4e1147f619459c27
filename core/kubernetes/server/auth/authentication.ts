/**
 * Authenticates a request (apiserver pkg/authentication, in kube-apiserver's order): front proxy headers, a client
 * certificate, or a bearer token (from the token file, of a service account, or a bootstrap token). Otherwise the
 * request is anonymous.
 */
import type { X509Certificate } from "node:crypto";
import type { IncomingHttpHeaders, IncomingMessage } from "node:http";
import type { TLSSocket } from "node:tls";
import { PURPOSE, chainProblem, type PeerChain, peerChain } from "../../../base/tls/chain-problem.ts";
import type { Identity } from "../../../base/probe/request-stages.ts";
import { aggregate } from "../admission/write.ts";
import { type ApiError, internalError, unauthorized } from "../api-error.ts";
import { certificateFailure, tokenFailures } from "./authentication-failure.ts";
import { ANONYMOUS, type Authorize, certificateUser, type User } from "./identity.ts";
import { textAt } from "../objects/kube-object.ts";
import type { Find, TokenValidation, ServiceAccountTokens } from "./service-account-tokens.ts";

/** --requestheader-* */
export interface FrontProxy {
  /** SHA-256 fingerprints of the CAs for front proxy certificates, in Node's format */
  readonly authorities: ReadonlySet<string>;
  /** the allowed common names; empty allows any */
  readonly names: readonly string[];
  readonly userHeaders: readonly string[];
  readonly groupHeaders: readonly string[];
  readonly extraPrefixes: readonly string[];
}

export interface AuthenticationOptions {
  /** SHA-256 fingerprints of the CAs in --client-ca-file; if empty, client certificates are ignored */
  readonly authorities: ReadonlySet<string>;
  readonly frontProxy: FrontProxy | undefined;
  /** the client and front proxy CA certificates, as PEM */
  readonly certificates: string;
  /** --token-auth-file */
  readonly tokens: ReadonlyMap<string, User>;
  readonly accounts: ServiceAccountTokens | undefined;
  /** --enable-bootstrap-token-auth: reads the token Secrets; undefined if disabled */
  readonly bootstrap: Find | undefined;
  readonly anonymous: boolean;
  readonly now: () => number;
  /** receives the reason why credentials were rejected, which the client does not see */
  readonly onRefusal?: (reason: string) => void;
  /** receives the remaining lifetime of each request's client certificate, in seconds */
  readonly onCertificate?: (seconds: number) => void;
}

const BOOTSTRAP = /^([a-z0-9]{6})\.([a-z0-9]{16})$/;

interface Presented {
  readonly subject: Parameters<typeof certificateUser>[0];
  readonly leaf: X509Certificate;
  /** Go's verification error; "" if the certificate is trusted */
  readonly problem: string;
  /** the fingerprint of the root CA; "" if the certificate was not verified */
  readonly authority: string;
}

export class Authentication {
  /** a connection's certificate does not change */
  private readonly presented = new WeakMap<
    TLSSocket,
    { readonly chain: PeerChain; readonly subject: Presented["subject"] }
  >();

  constructor(private readonly options: AuthenticationOptions) {}

  /** The same authentication, for a request that must not appear in the log or the metrics. */
  unreported(): Authentication {
    const { onRefusal: _, onCertificate: __, ...options } = this.options;
    return new Authentication(options);
  }

  /** @param report receives the method, and the user or the reason for the rejection @throws ApiError 401 */
  async user(request: IncomingMessage, report?: (identity: Identity) => void): Promise<User> {
    const { options } = this;
    const accepted = (method: string, user: User): User => {
      report?.({ method, user: { name: user.name, groups: user.groups } });
      return user;
    };
    const refusal = (method: string, reasons: readonly string[]): ApiError => {
      options.onRefusal?.(aggregate(reasons));
      report?.({ method, failure: aggregate(reasons) });
      return unauthorized();
    };
    const certificate = this.certificate(request.socket as TLSSocket);
    if (certificate !== undefined && options.frontProxy?.authorities.has(certificate.authority) === true) {
      const user = proxied(request.headers, certificate, options.frontProxy, (why) => refusal("front proxy", [why]));
      if (user !== undefined) return accepted("front proxy", user);
    }
    if (certificate !== undefined && options.authorities.has(certificate.authority)) {
      const user = certificateUser(certificate.subject, certificate.leaf.fingerprint256);
      if (user !== undefined) return accepted("client certificate", user);
    }
    const token = /^Bearer\s+(.+)$/i.exec(request.headers.authorization ?? "")?.[1]?.trim();
    if (token !== undefined) {
      const validation = await this.validate(token);
      if (validation === undefined || "failure" in validation)
        throw refusal("bearer token", [
          ...this.certificateFailures(certificate),
          ...tokenFailures(validation?.failure),
        ]);
      const kind = options.tokens.has(token) ? "static" : BOOTSTRAP.test(token) ? "bootstrap" : "service account";
      return accepted(`${kind} token`, validation.user);
    }
    if (certificate !== undefined && certificate.authority === "" && options.authorities.size > 0)
      throw refusal("client certificate", this.certificateFailures(certificate));
    if (options.anonymous) return accepted("no credentials", ANONYMOUS);
    report?.({ method: "no credentials", failure: "anonymous requests are disabled" });
    throw unauthorized();
  }

  /** Identifies a token's user. @param audiences the accepted audiences; empty for this server's */
  async validate(token: string, audiences: readonly string[] = []): Promise<TokenValidation> {
    const { tokens, accounts, bootstrap } = this.options;
    const own = accounts?.audiences ?? [];
    const fromFile = tokens.get(token);
    if (fromFile !== undefined) return { user: fromFile, audiences: own };
    const validation = await accounts?.validate(token, audiences);
    if (validation !== undefined) return validation;
    const [, id = "", secret = ""] = BOOTSTRAP.exec(token) ?? [];
    if (bootstrap === undefined || id === "") return undefined;
    const found = await bootstrap("", "secrets", "kube-system", `bootstrap-token-${id}`);
    const data = (name: string): string => Buffer.from(textAt(found, `data.${name}`), "base64").toString("utf8");
    const ends = data("expiration");
    const good =
      found?.metadata.deletionTimestamp === undefined &&
      textAt(found, "type") === "bootstrap.kubernetes.io/token" &&
      data("token-id") === id &&
      data("token-secret") === secret &&
      data("usage-bootstrap-authentication") === "true";
    if (!good || (ends !== "" && !(Date.parse(ends) > this.options.now()))) return undefined;
    const groups = data("auth-extra-groups")
      .split(",")
      .filter((group) => group.startsWith("system:bootstrappers:"));
    return {
      user: { name: `system:bootstrap:${id}`, groups: ["system:bootstrappers", ...groups, "system:authenticated"] },
      audiences: own,
    };
  }

  /** The front proxy's authenticator reports first, then that of --client-ca-file. */
  private certificateFailures(certificate: Presented | undefined): string[] {
    if (certificate === undefined || certificate.problem === "") return [];
    const { frontProxy, authorities } = this.options;
    const { leaf, problem } = certificate;
    return [
      ...(frontProxy === undefined ? [] : [problem]),
      ...(authorities.size === 0 ? [] : [certificateFailure(leaf, problem)]),
    ];
  }

  private certificate(socket: TLSSocket): Presented | undefined {
    if (socket.encrypted !== true) return undefined;
    const known = this.presented.get(socket) ?? {
      chain: peerChain(socket, this.options.certificates, PURPOSE.client),
      subject: socket.getPeerCertificate()?.subject as unknown as Presented["subject"],
    };
    this.presented.set(socket, known);
    const { chain, subject } = known;
    if (chain.path[0] === undefined) return undefined;
    // for each request, as in Kubernetes: a certificate may expire while its connection is open
    const problem = chainProblem(chain, this.options.now());
    this.options.onCertificate?.((Date.parse(chain.path[0].validTo) - this.options.now()) / 1000);
    return {
      subject,
      leaf: chain.path[0],
      problem: problem?.text ?? "",
      authority: problem === undefined ? chain.path.at(-1)!.fingerprint256 : "",
    };
  }
}

function headerValues(headers: IncomingHttpHeaders, name: string): string[] {
  const found = headers[name.toLowerCase()];
  return found === undefined
    ? []
    : [found]
        .flat()
        .flatMap((one) => one.split(",").map((value) => value.trim()))
        .filter((one) => one !== "");
}

/** Returns undefined if the headers name no user. @throws ApiError 401 if the proxy's common name is not allowed */
function proxied(
  headers: IncomingHttpHeaders,
  { subject }: Presented,
  proxy: FrontProxy,
  refusal: (reason: string) => ApiError,
): User | undefined {
  const name = proxy.userHeaders.flatMap((header) => headerValues(headers, header))[0];
  if (name === undefined) return undefined;
  const own = [subject.CN ?? []].flat()[0] ?? "";
  if (proxy.names.length > 0 && !proxy.names.includes(own))
    throw refusal(`x509: subject with cn=${own} is not in the allowed list`);
  const extra: Record<string, string[]> = {};
  for (const prefix of proxy.extraPrefixes.map((one) => one.toLowerCase())) {
    for (const header of Object.keys(headers))
      if (header.startsWith(prefix))
        extra[decodeURIComponent(header.slice(prefix.length))] = headerValues(headers, header);
  }
  const groups = proxy.groupHeaders.flatMap((header) => headerValues(headers, header));
  return {
    name,
    groups: [...groups, ...(groups.includes("system:authenticated") ? [] : ["system:authenticated"])],
    ...(Object.keys(extra).length === 0 ? {} : { extra }),
  };
}

const AUTHENTICATION = "authentication.k8s.io";
const ACCOUNT = /^system:serviceaccount:([^:]+):([^:]+)$/;

/** Applies impersonation (`kubectl --as`), if the user is allowed to. @throws ApiError 403, 500 */
export async function actingAs(
  headers: IncomingHttpHeaders,
  user: User,
  authorize: Authorize,
  refuse: (user: User, ask: Parameters<Authorize>[1]) => never,
): Promise<User> {
  const one = (name: string): string => [headers[name] ?? ""].flat()[0] ?? "";
  const name = one("impersonate-user");
  const uid = one("impersonate-uid");
  // Node joins repeated headers
  const groups = headerValues(headers, "impersonate-group");
  const extra: Record<string, string[]> = {};
  for (const header of Object.keys(headers))
    if (header.startsWith("impersonate-extra-"))
      extra[decodeURIComponent(header.slice("impersonate-extra-".length))] = headerValues(headers, header);
  const others = groups.length > 0 || uid !== "" || Object.keys(extra).length > 0;
  if (name === "") {
    if (others) throw internalError("requested groups, uid or extra without impersonating a user");
    return user;
  }
  const may = async (
    group: string,
    resource: string,
    subresource: string,
    namespace: string,
    whom: string,
  ): Promise<void> => {
    const ask = { verb: "impersonate", group, resource, subresource, namespace, name: whom, path: "" };
    if (!(await authorize(user, ask))) refuse(user, ask);
  };
  const [, namespace = "", account = ""] = ACCOUNT.exec(name) ?? [];
  if (account === "") await may("", "users", "", "", name);
  else await may("", "serviceaccounts", "", namespace, account);
  for (const group of groups) await may("", "groups", "", "", group);
  if (uid !== "") await may(AUTHENTICATION, "uids", "", "", uid);
  for (const [key, values] of Object.entries(extra))
    for (const value of values) await may(AUTHENTICATION, "userextras", key, "", value);
  const own =
    account !== "" && groups.length === 0 ? ["system:serviceaccounts", `system:serviceaccounts:${namespace}`] : [];
  const last = name === ANONYMOUS.name ? ANONYMOUS.groups : ["system:authenticated"];
  return {
    name,
    ...(uid === "" ? {} : { uid }),
    groups: [...new Set([...groups, ...own, ...last])],
    ...(Object.keys(extra).length === 0 ? {} : { extra }),
  };
}
