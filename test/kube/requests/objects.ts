/**
 * Requests that apply to any object: create it, read it in each format, update it in each way, and make common
 * mistakes.
 */
import {
  APPLY,
  collectionPathOf,
  type Manifest,
  MERGE,
  OPERATIONS,
  type ApiRequest,
  STRATEGIC,
} from "./api-request.ts";

const TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json";

const METADATA = "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1,application/json";
const START =
  "/api/v1/namespaces/shop/configmaps?watch=1&allowWatchBookmarks=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&timeoutSeconds=1";

/** A watch with initial events, as client-go's informers use. */
export const WATCHES: readonly ApiRequest[] = [
  { method: "GET", path: START },
  { method: "GET", path: START, accept: METADATA },
  {
    method: "GET",
    path: START.replace("/api/v1/namespaces/shop/configmaps", "/apis/stable.example.com/v1/namespaces/shop/crontabs"),
  },
  { method: "GET", path: `${START}&fieldSelector=metadata.name%3Dnosuch` },
];

export function creationRequest(object: Manifest): ApiRequest {
  return {
    method: "POST",
    path: `${collectionPathOf(object)}?fieldManager=kubectl-create&fieldValidation=Strict`,
    body: object,
  };
}

/** Creates the object, sets the status from its file, and reads it as `kubectl get` does. */
export function withStatus(object: Manifest): readonly ApiRequest[] {
  const { status, ...wanted } = object;
  const path = `${collectionPathOf(object)}/${object.metadata.name}`;
  const reported: ApiRequest = {
    method: "PATCH",
    path: `${path}/status?fieldManager=k`,
    type: MERGE,
    body: { status },
  };
  return [
    creationRequest(wanted as Manifest),
    ...(status === undefined ? [] : [reported]),
    { method: "GET", path: `${path}?includeObject=None`, accept: TABLE },
  ];
}

export function commonRequests(object: Manifest): readonly ApiRequest[] {
  const home = collectionPathOf(object);
  const { metadata, kind } = object;
  const path = `${home}/${metadata.name}`;
  const named = (name: string | undefined, more: object = {}): Manifest => ({
    ...object,
    metadata: { ...metadata, name, ...more } as Manifest["metadata"],
  });
  const patch = (type: string, body: unknown, query = "?fieldManager=k"): ApiRequest => ({
    method: "PATCH",
    path: `${path}${query}`,
    type,
    body,
  });
  const post = (body: unknown, query = ""): ApiRequest => ({ method: "POST", path: `${home}${query}`, body });
  const labelled = named(metadata.name, { labels: { a: "c" } });
  const unknown = { spec: { frob: 1 }, frob: { a: 1 } };
  const isRole = kind === "ClusterRole" || kind === "ClusterRoleBinding";
  const table: ApiRequest = { method: "GET", path: home, accept: TABLE };
  return [
    { method: "GET", path },
    post(object),
    ...(isRole
      ? []
      : [
          kind === "DaemonSet"
            ? { ...table, except: "Kubernetes leaves the annotation of the template's generation out of tables" }
            : table,
        ]),
    patch(MERGE, { metadata: { labels: { a: "b" } } }),
    patch(APPLY, labelled, "?fieldManager=ssa"),
    patch(APPLY, labelled, "?fieldManager=ssa&force=true"),
    { method: "PUT", path, body: named(metadata.name, { resourceVersion: "1" }) },
    { method: "GET", path: `${path}/status` },
    patch(STRATEGIC, { metadata: { annotations: { a: "b" } } }),
    patch(MERGE, unknown),
    patch(MERGE, unknown, "?fieldManager=k&fieldValidation=Strict"),
    patch(
      APPLY,
      { ...object, spec: { ...(object["spec"] as object | undefined), frob: 1 } },
      "?fieldManager=ssa&force=true",
    ),
    patch(OPERATIONS, [{ op: "test", path: "/metadata/name", value: "x" }]),
    patch(OPERATIONS, [{ op: "remove", path: "/metadata/nosuch" }]),
    patch(APPLY, object, ""),
    patch("text/plain", "x"),
    { method: "GET", path: `${path}x` },
    { method: "DELETE", path: `${path}x` },
    post(named("Bad_Name")),
    {
      ...post(named(undefined)),
      ...(kind === "Service" && {
        except: "Kubernetes first fails to create the IPAddress object of a nameless Service",
      }),
    },
    post(named("ok", { labels: { "-x": "b" }, annotations: { "a b": "x" } })),
    post({ ...object, kind: "Frob" }),
    post({ ...object, apiVersion: "v9" }),
    post("{"),
    post({ ...object, spec: "x" }),
    post(named("dry"), "?dryRun=All"),
    post(object, "?dryRun=Some"),
  ];
}
