/** The context of one HTTP request while it is being handled. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { type Cause, invalidOptions } from "../api-error.ts";
import { mediaType, parseObject, readBody } from "./body.ts";
import { dryRunOf } from "./delete-options.ts";
import type { User } from "../auth/identity.ts";
import type { Kinds } from "../kinds.ts";
import { type JsonMap, textAt } from "../objects/kube-object.ts";
import type { RequestInfo } from "./request-info.ts";
import type { ServedType } from "../served-type.ts";
import type { RequestTrace } from "../tracing/request-trace.ts";
import type { WriteContext } from "../registry/writes.ts";

export interface Call {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly query: URLSearchParams;
  readonly info: RequestInfo;
  readonly user: User;
  readonly warnings: string[];
  /** undefined if the request is not traced */
  readonly act: RequestTrace | undefined;
  /** the name of the object in the body, once it has been read */
  bodyName?: string;
}

const MANAGER_MAX = 128;
const VALIDATIONS = ["", "Ignore", "Strict", "Warn"];
const OPTIONS: Readonly<Record<string, string>> = {
  create: "CreateOptions",
  update: "UpdateOptions",
  patch: "PatchOptions",
};

/** Parses the request's write options (apimachinery meta/v1/validation). @throws ApiError 422 */
export function writeContext({ request, query, warnings, info, user }: Call): WriteContext {
  const causes: Cause[] = [];
  const wish = query.get("fieldValidation") ?? "";
  const isApply = mediaType(request.headers["content-type"]) === "application/apply-patch+yaml";
  const agent = (request.headers["user-agent"] ?? "unknown").split("/")[0]!;
  const manager = query.get("fieldManager") ?? "";
  if (info.verb === "patch" && !isApply && query.has("force"))
    causes.push({
      reason: "FieldValueForbidden",
      message: "Forbidden: may not be specified for non-apply patch",
      field: "force",
    });
  if (info.verb === "patch" && isApply && manager === "")
    causes.push({
      reason: "FieldValueRequired",
      message: "Required value: is required for apply patch",
      field: "fieldManager",
    });
  if (Buffer.byteLength(manager) > MANAGER_MAX)
    causes.push({
      reason: "FieldValueTooLong",
      message: `Too long: may not be more than ${MANAGER_MAX} bytes`,
      field: "fieldManager",
    });
  const dryRun = dryRunOf(query.getAll("dryRun"), causes);
  if (!VALIDATIONS.includes(wish))
    causes.push({
      reason: "FieldValueNotSupported",
      message: `Unsupported value: ${JSON.stringify(wish)}: supported values: ${VALIDATIONS.map((one) => JSON.stringify(one)).join(", ")}`,
      field: "fieldValidation",
    });
  if (causes.length > 0) throw invalidOptions(OPTIONS[info.verb] ?? "CreateOptions", causes);
  return {
    manager: manager === "" && !isApply ? agent : manager,
    dryRun,
    user,
    fieldValidation: (wish === "" ? "Warn" : wish) as WriteContext["fieldValidation"],
    warn: (text) => void warnings.push(text),
  };
}

/** @param wanted the type that the path expects @throws ApiError 400, 413, 415 */
export async function objectOf(
  call: Call,
  kinds: Pick<Kinds, "decodeProtobuf">,
  wanted: Pick<ServedType, "kind"> & Partial<Pick<ServedType, "custom">>,
): Promise<JsonMap> {
  const { request } = call;
  const object = await parseObject(await readBody(request), mediaType(request.headers["content-type"]), kinds, wanted);
  call.bodyName = textAt(object, "metadata.name");
  return object;
}
