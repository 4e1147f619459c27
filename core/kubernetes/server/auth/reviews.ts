/**
 * Access, token and identity reviews (authorization.k8s.io, authentication.k8s.io), which are evaluated but never
 * stored (kubernetes pkg/registry/authorization and pkg/registry/authentication).
 */
import { aggregate } from "../admission/write.ts";
import { tokenFailures } from "./authentication-failure.ts";
import type { Clock } from "../../../base/platform/clock.ts";
import { badRequest, internalError } from "../api-error.ts";
import type { Authentication } from "./authentication.ts";
import { type Attributes, type Authorize, type Rules, type User } from "./identity.ts";
import { isPlainObject, type JsonMap, listAt, textAt, timeText } from "../objects/kube-object.ts";

export interface ReviewsOptions {
  readonly authorize: Authorize;
  /** undefined if the authorizer is not rule-based */
  readonly rules: ((user: User, namespace: string) => Promise<Rules>) | undefined;
  readonly authentication: Pick<Authentication, "validate">;
  readonly clock: Pick<Clock, "now">;
}

const AUTHORIZATION = "authorization.k8s.io/v1";
const AUTHENTICATION = "authentication.k8s.io/v1";

/** Whether the group's kinds are evaluated instead of stored. */
export function isReview(group: string): boolean {
  return group === "authorization.k8s.io" || group === "authentication.k8s.io";
}

export class Reviews {
  constructor(private readonly options: ReviewsOptions) {}

  /** The review with its result; undefined for an unknown resource. @throws ApiError 400 */
  async answer(plural: string, namespace: string, body: JsonMap, user: User): Promise<JsonMap | undefined> {
    const review = (kind: string, apiVersion: string, status: JsonMap, metadata: JsonMap = {}): JsonMap => ({
      kind,
      apiVersion,
      metadata,
      ...(body["spec"] === undefined ? {} : { spec: body["spec"] }),
      status,
    });
    switch (plural) {
      case "selfsubjectaccessreviews":
        return review("SelfSubjectAccessReview", AUTHORIZATION, await this.access(user, body));
      case "subjectaccessreviews":
        return review("SubjectAccessReview", AUTHORIZATION, await this.access(subject(body), body));
      case "localsubjectaccessreviews":
        if (textAt(body, "spec.resourceAttributes.namespace") !== namespace)
          throw badRequest(
            `namespace ${textAt(body, "spec.resourceAttributes.namespace")} does not match URL namespace ${namespace}`,
          );
        return review("LocalSubjectAccessReview", AUTHORIZATION, await this.access(subject(body), body), {
          namespace,
        });
      case "selfsubjectrulesreviews":
        return review("SelfSubjectRulesReview", AUTHORIZATION, await this.rules(user, textAt(body, "spec.namespace")));
      case "selfsubjectreviews":
        return review(
          "SelfSubjectReview",
          AUTHENTICATION,
          { userInfo: userInfo(user) },
          { creationTimestamp: timeText(this.options.clock.now()) },
        );
      case "tokenreviews":
        return review("TokenReview", AUTHENTICATION, await this.token(body));
      default:
        return undefined;
    }
  }

  private async access(user: User, body: JsonMap): Promise<JsonMap> {
    const about = attributes(body);
    return { allowed: await this.options.authorize(user, about) };
  }

  private async rules(user: User, namespace: string): Promise<JsonMap> {
    if (namespace === "") throw badRequest("no namespace on request");
    const { rules } = this.options;
    if (rules === undefined) {
      const all = ["*"];
      return {
        resourceRules: [{ verbs: all, apiGroups: all, resources: all }],
        nonResourceRules: [{ verbs: all, nonResourceURLs: all }],
        incomplete: false,
      };
    }
    const { resource, paths } = await rules(user, namespace);
    return { resourceRules: resource, nonResourceRules: paths, incomplete: false };
  }

  private async token(body: JsonMap): Promise<JsonMap> {
    const token = textAt(body, "spec.token");
    if (token === "") throw badRequest("token is required for TokenReview in authentication");
    const asked = listAt(body, "spec.audiences").map(String);
    let validation: Awaited<ReturnType<Authentication["validate"]>>;
    try {
      validation = await this.options.authentication.validate(token, asked);
    } catch (error) {
      throw internalError((error as Error).message, { cause: error });
    }
    if (validation === undefined) return { user: {}, error: "invalid bearer token" };
    if ("failure" in validation) return { user: {}, error: aggregate(tokenFailures(validation.failure)) };
    return {
      authenticated: true,
      user: userInfo(validation.user),
      ...(validation.audiences.length === 0 ? {} : { audiences: validation.audiences }),
    };
  }
}

function userInfo({ name, uid, groups, extra }: User): JsonMap {
  return { username: name, ...(uid === undefined ? {} : { uid }), groups, ...(extra === undefined ? {} : { extra }) };
}

/** @throws ApiError 400 */
function subject(body: JsonMap): User {
  const name = textAt(body, "spec.user");
  const groups = listAt(body, "spec.groups").map(String);
  if (name === "" && groups.length === 0)
    throw badRequest('spec.user: Invalid value: "": at least one of user or group must be specified');
  return { name, groups };
}

function attributes(body: JsonMap): Attributes {
  const spec = isPlainObject(body["spec"]) ? body["spec"] : {};
  const get = (path: string): string => textAt(spec, path);
  if (isPlainObject(spec["nonResourceAttributes"]))
    return {
      verb: get("nonResourceAttributes.verb"),
      group: "",
      resource: "",
      subresource: "",
      namespace: "",
      name: "",
      path: get("nonResourceAttributes.path"),
    };
  if (!isPlainObject(spec["resourceAttributes"]))
    throw badRequest(
      "spec.resourceAttributes: Invalid value: null: exactly one of nonResourceAttributes or resourceAttributes must be specified",
    );
  const of = (name: string): string => get(`resourceAttributes.${name}`);
  return {
    verb: of("verb"),
    group: of("group"),
    resource: of("resource"),
    subresource: of("subresource"),
    namespace: of("namespace"),
    name: of("name"),
    path: "",
  };
}
