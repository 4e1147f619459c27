/**
 * Parses an HTTP request into the verb and path components that authorization uses (apiserver pkg/endpoints/request).
 */

export interface RequestInfo {
  readonly path: string;
  /** false for paths such as /version or discovery */
  readonly isResource: boolean;
  readonly group: string;
  readonly version: string;
  readonly namespace: string;
  readonly plural: string;
  readonly name: string;
  readonly subresource: string;
  /**
   * get, list, watch, create, update, patch, delete or deletecollection; the lowercase method for a non-resource
   * request
   */
  readonly verb: string;
}

const VERBS: Readonly<Record<string, string>> = {
  GET: "get",
  HEAD: "get",
  POST: "create",
  PUT: "update",
  PATCH: "patch",
  DELETE: "delete",
};

export function requestInfo(method: string, path: string, query: URLSearchParams): RequestInfo {
  const none = {
    path,
    isResource: false,
    group: "",
    version: "",
    namespace: "",
    plural: "",
    name: "",
    subresource: "",
    verb: method.toLowerCase(),
  };
  const parts = path
    .split("/")
    .filter((part) => part !== "")
    .map(decode);
  const core = parts[0] === "api";
  if ((!core && parts[0] !== "apis") || parts.length < (core ? 3 : 4)) return none;
  const [group, version] = core ? ["", parts[1]!] : [parts[1]!, parts[2]!];
  let rest = parts.slice(core ? 2 : 3);
  let verb = VERBS[method] ?? method.toLowerCase();
  let watches = false;
  // the deprecated /watch/ path prefix
  if (rest[0] === "watch" && rest.length > 1) {
    watches = true;
    rest = rest.slice(1);
  }
  let namespace = "";
  // /namespaces/x and its subresources refer to the namespace itself
  if (rest[0] === "namespaces" && rest.length > 1) {
    namespace = rest[1]!;
    if (rest.length > 2 && !["status", "finalize"].includes(rest[2]!)) rest = rest.slice(2);
  }
  const [plural = "", name = "", ...sub] = rest;
  if (verb === "get" && name === "") verb = "list";
  if (verb === "list" || verb === "get") {
    if (watches || (name === "" && /^(true|1)$/i.test(query.get("watch") ?? ""))) verb = "watch";
  }
  if (verb === "delete" && name === "") verb = "deletecollection";
  return {
    path,
    isResource: true,
    group,
    version,
    namespace: plural === "namespaces" && group === "" ? "" : namespace,
    plural,
    name,
    // the rest is the path on the proxy target
    subresource: sub[0] === "proxy" ? "proxy" : sub.join("/"),
    verb,
  };
}

export interface RequestSummary {
  readonly verb: string;
  /** plural, with any subresource */
  readonly resource: string;
  readonly name: string;
}

/** The longest name of an object. */
const NAME_CHARS = 253;

/** @param uri path and query @returns undefined for a non-resource request */
export function requestSummary(method: string, uri: string): RequestSummary | undefined {
  const [path = "", query] = uri.split("?");
  const { isResource, verb, plural, subresource, name } = requestInfo(method, path, new URLSearchParams(query));
  const resource = subresource === "" ? plural : `${plural}/${subresource}`;
  return isResource ? { verb, resource: resource.slice(0, NAME_CHARS), name: name.slice(0, NAME_CHARS) } : undefined;
}

function decode(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch (error) {
    if (error instanceof URIError) return part;
    throw error;
  }
}

export interface Accepts {
  /** the requested form: whole objects, Table rows, or only metadata */
  readonly form: "object" | "table" | "partial" | "discovery";
  /** the version of the Table, metadata or discovery document */
  readonly apiVersion: string;
  readonly encoding: "json" | "yaml" | "protobuf";
  /** the content type of the response */
  readonly content: string;
}

export interface Offers {
  /** the response is a discovery document */
  readonly discovery?: boolean;
  /** the objects have a protobuf form */
  readonly protobuf?: boolean;
}

export const PROTOBUF = "application/vnd.kubernetes.protobuf";
const ENCODINGS: Readonly<Record<string, Accepts["encoding"]>> = {
  "application/json": "json",
  "*/*": "json",
  "application/*": "json",
  "application/yaml": "yaml",
  [PROTOBUF]: "protobuf",
};
const CONTENT = { json: "application/json", yaml: "application/yaml", protobuf: PROTOBUF };

/** The first media type in the Accept header that this server supports, or undefined. */
export function accepted(header: string, { discovery = false, protobuf = false }: Offers = {}): Accepts | undefined {
  const wishes = (header === "" ? "*/*" : header).split(",").map((wish) =>
    wish
      .trim()
      .split(";")
      .map((part) => part.trim()),
  );
  for (const [media = "", ...parameters] of wishes) {
    const encoding = ENCODINGS[media];
    if (encoding === undefined) continue;
    const of = new Map(parameters.map((parameter) => parameter.split("=") as [string, string]));
    const as = of.get("as");
    const content = CONTENT[encoding];
    if (as === undefined) {
      if (encoding === "protobuf" && !protobuf) continue;
      return { form: "object", apiVersion: "", encoding, content };
    }
    const version = `${of.get("g") ?? ""}/${of.get("v") ?? ""}`;
    const meta = version === "meta.k8s.io/v1" || version === "meta.k8s.io/v1beta1";
    if (as === "Table" && meta && encoding !== "protobuf")
      return { form: "table", apiVersion: version, encoding, content };
    if ((as === "PartialObjectMetadata" || as === "PartialObjectMetadataList") && version === "meta.k8s.io/v1")
      return { form: "partial", apiVersion: version, encoding, content };
    if (
      as === "APIGroupDiscoveryList" &&
      discovery &&
      encoding === "json" &&
      (version === "apidiscovery.k8s.io/v2" || version === "apidiscovery.k8s.io/v2beta1")
    ) {
      return {
        form: "discovery",
        apiVersion: version,
        encoding,
        content: `application/json;g=apidiscovery.k8s.io;v=${of.get("v")!};as=APIGroupDiscoveryList`,
      };
    }
  }
  return undefined;
}
