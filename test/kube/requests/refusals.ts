/** Malformed requests: invalid bodies, patches, options, selectors and paths. */
import { APPLY, MERGE, OPERATIONS, type ApiRequest, STRATEGIC } from "./api-request.ts";

const MAPS = "/api/v1/namespaces/default/configmaps";
const TABS = "/apis/stable.example.com/v1/namespaces/default/crontabs";
const SETS = "/apis/apps/v1/namespaces/default/deployments";
const YAML_WORDS = "another YAML parser has other words";

const post = (path: string, body: unknown, more: Partial<ApiRequest> = {}): ApiRequest => ({
  method: "POST",
  path,
  body,
  ...more,
});

const BODIES = [
  "{",
  "",
  "x",
  "[]",
  "null",
  '{"a":}',
  '{"kind":1}',
  '{"kind":"Pod","apiVersion":"v1"}',
  '{"metadata":{"name":"q"}, "data": {"a": 1}}',
  '{"metadata":{"name":"q"}, "data": []}',
  '{"metadata":[]}',
  "{} x",
];

function bodies(): ApiRequest[] {
  const twice = '{"metadata":{"name":"qq","name":"q"}, "datum": 1}';
  return [
    ...BODIES.flatMap((body) => [post(`${MAPS}?dryRun=All`, body), post(`${TABS}?dryRun=All`, body)]),
    post(`${MAPS}?dryRun=All`, twice, {
      except: "a field that stands there twice is not told of: JSON.parse takes the last one, as Go does",
    }),
    post(TABS, { kind: "CronTab", metadata: { name: "z" } }),
    post(TABS, { apiVersion: "stable.example.com/v1", kind: "Frob", metadata: { name: "z" } }),
    post(MAPS, "x", { type: "text/plain" }),
    post(TABS, "x", { type: "text/plain" }),
    post(MAPS, "a: b: c", { type: "application/yaml", except: YAML_WORDS }),
  ];
}

function patches(path: string, custom: boolean): ApiRequest[] {
  const patch = (
    type: string,
    body: unknown,
    more: Partial<ApiRequest> = {},
    query = "?fieldManager=z",
  ): ApiRequest => ({
    method: "PATCH",
    path: `${path}${query}`,
    type,
    body,
    ...more,
  });
  const map = { apiVersion: "v1", kind: "ConfigMap" };
  return [
    ...["{", "[]", "x"].map((body) => patch(MERGE, body)),
    ...["{", "[]", { $patch: "frob" }].map((body) => patch(STRATEGIC, body)),
    ...[
      "{",
      "{}",
      [{ op: "frob", path: "/a" }],
      [{ op: "add", path: "a", value: 1 }],
      [{ op: "add", path: "/data/x", value: 5 }],
    ].map((body) => patch(OPERATIONS, body)),
    ...(custom ? [] : [patch(OPERATIONS, [{ op: "replace", path: "/data/none", value: "1" }])]),
    patch(APPLY, "{"),
    ...[
      "x",
      {},
      { apiVersion: "v1", kind: "Pod" },
      { ...map, metadata: { name: "b" } },
      { ...map, metadata: { name: "a", managedFields: [] } },
      { ...map, data: { x: 1 } },
      { ...map, frob: 1 },
    ].map((body) => patch(APPLY, body)),
    patch("text/plain", "x"),
    patch("application/json", {}),
    patch(MERGE, { frob: 1 }, {}, "?fieldManager=z&fieldValidation=Strict"),
    patch(OPERATIONS, [{ op: "add", path: "/frob", value: 1 }], {}, "?fieldManager=z&fieldValidation=Strict"),
    patch(MERGE, { frob: 1 }, {}, "?fieldValidation=Frob"),
    patch(MERGE, { frob: 1 }, {}, "?force=true"),
    patch(MERGE, { frob: 1 }, {}, `?fieldManager=${"x".repeat(200)}`),
    ...[
      {},
      { metadata: { name: "b" } },
      { metadata: { name: "a", namespace: "b" } },
      { metadata: { name: "a", uid: "b" } },
    ].map((body): ApiRequest => ({
      method: "PUT",
      path,
      body,
    })),
    {
      method: "PUT",
      path: `${path}zz`,
      body: {
        apiVersion: custom ? "stable.example.com/v1" : "v1",
        kind: custom ? "CronTab" : "ConfigMap",
        metadata: { name: "azz" },
      },
    },
    { method: "POST", path },
    ...["?propagationPolicy=Frob", "?dryRun=Frob"].map((query): ApiRequest => ({
      method: "DELETE",
      path: `${path}${query}`,
    })),
    ...["{", { kind: "Pod" }, { preconditions: { uid: "x" } }, { preconditions: { resourceVersion: "1" } }].map(
      (body): ApiRequest => ({
        method: "DELETE",
        path,
        body,
      }),
    ),
    { method: "DELETE", path, body: { gracePeriodSeconds: -1 } },
  ];
}

const SELECTORS = [
  "a b",
  "a=b=c",
  "a==b",
  "a!=b",
  "a in (b",
  "a in b",
  "a in (b,c)",
  "a notin ()",
  "!a",
  "!",
  "a,",
  ",a",
  "a,,b",
  "a>1",
  "a>x",
  "a=b c",
  "-a",
  "a=-b",
  "a=",
  "a in (b c)",
  "(",
  "a/b/c",
  `${"x".repeat(80)}=1`,
  `a=${"x".repeat(80)}`,
];
const LISTS = [
  "limit=x",
  "limit=-1",
  "continue=x",
  "resourceVersion=x",
  "fieldSelector=metadata.name=a",
  "resourceVersionMatch=Exact",
  "resourceVersion=0&resourceVersionMatch=Exact",
  "timeoutSeconds=x&limit=1",
  "watch=true&resourceVersion=x",
  "sendInitialEvents=true",
];

function lists(): ApiRequest[] {
  const get = (path: string, except?: string): ApiRequest => ({
    method: "GET",
    path,
    ...(except === undefined ? {} : { except }),
  });
  const unknown = "fieldSelector=frob=1";
  return [
    ...[...LISTS, ...SELECTORS.map((text) => `labelSelector=${encodeURIComponent(text)}`)].flatMap((query) => [
      get(`${MAPS}?${query}`),
      get(`${TABS}?${query}`),
    ]),
    get(`${MAPS}?${unknown}`),
    ...["pods", "nodes", "events", "secrets", "services", "namespaces", "endpoints"].map((plural) =>
      get(`/api/v1/${plural}?${unknown}`),
    ),
    ...["deployments", "replicasets"].map((plural) => get(`/apis/apps/v1/${plural}?${unknown}`)),
    get(`${TABS}?${unknown}`, "custom resources say it in other words"),
    get(`/apis/batch/v1/jobs?${unknown}`, "jobs say it in words of their own"),
    ...[
      "/api/v2",
      "/apis/frob",
      "/apis/apps/v9",
      "/apis/apps/v1/frobs",
      "/api/v1/namespaces/default/frobs",
      "/api/v1/namespaces/nosuch/pods",
      "/api/v1/namespaces/default/pods/x/log",
      "/api/v1/namespaces/default/pods/x/frob",
    ].map((path) => get(path)),
    ...["/frob", `${MAPS}/a/status`, "/healthz", "/livez", "/readyz/ping", "/readyz/frob", "/openapi/v2x"].map((path) =>
      get(path),
    ),
  ];
}

/** Applied configurations that do not match the type's schema. */
function untyped(): ApiRequest[] {
  const apply = (path: string, body: object, except?: string): ApiRequest => ({
    method: "PATCH",
    path: `${path}/s?fieldManager=z`,
    type: APPLY,
    body,
    ...(except === undefined ? {} : { except }),
  });
  const set = (spec: object): object => ({ apiVersion: "apps/v1", kind: "Deployment", spec });
  const tab = { apiVersion: "stable.example.com/v1", kind: "CronTab" };
  return [
    ...[[1], "a", { a: { b: [1, "x", true, null] } }].map((data) =>
      apply(MAPS, { apiVersion: "v1", kind: "ConfigMap", data }),
    ),
    apply(SETS, set({ replicas: "x" })),
    apply(SETS, set({ template: { spec: { containers: {} } } })),
    apply(
      SETS,
      set({ paused: 1, template: { spec: { containers: [{ name: "c", frob: 1 }] } } }),
      "of several faults only the first is told",
    ),
    apply(TABS, { ...tab, frob: 1 }),
    apply(TABS, { ...tab, spec: { cronSpec: 1 } }, "custom resources are judged by their schema after the merge"),
  ];
}

export const REFUSALS: readonly ApiRequest[] = [
  post(MAPS, { metadata: { name: "a" }, data: { x: "1" } }),
  post(TABS, {
    apiVersion: "stable.example.com/v1",
    kind: "CronTab",
    metadata: { name: "a" },
    spec: { cronSpec: "x" },
  }),
  ...bodies(),
  ...patches(`${MAPS}/a`, false),
  ...patches(`${TABS}/a`, true),
  ...lists(),
  ...untyped(),
];
