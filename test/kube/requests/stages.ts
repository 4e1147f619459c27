/** Requests that are refused at each stage, and requests with planted secrets. */
import { APPLY, type ApiRequest, MERGE, OPERATIONS, STRATEGIC } from "./api-request.ts";

type Json = Readonly<Record<string, unknown>>;

const inside = (plural: string, namespace = "staged"): string => `/api/v1/namespaces/${namespace}/${plural}`;
const named = (name: string, webhooks = "allow", more: Json = {}): Json => ({
  metadata: { name, labels: { webhooks }, ...more },
});
const post = (path: string, body: unknown, more: Partial<ApiRequest> = {}): ApiRequest => ({
  method: "POST",
  path,
  body,
  ...more,
});
/** A dry run, so that the request can be repeated until the plugins have seen the setup. */
const trial = (path: string, body: unknown, more?: Partial<ApiRequest>): ApiRequest =>
  post(`${path}?dryRun=All`, body, more);
const pod = (spec: Json = {}, container: Json = {}, metadata = named("p")): Json => ({
  ...metadata,
  spec: { containers: [{ name: "c", image: "nginx", ...container }], ...spec },
});
const as = (user: string): Partial<ApiRequest> => ({ headers: { "impersonate-user": user } });

const [MAPS, PODS, SECRETS] = [inside("configmaps"), inside("pods"), inside("secrets")];
const RBAC = "/apis/rbac.authorization.k8s.io/v1/namespaces/staged";
const DIALS = "/apis/stages.example.com/v1/namespaces/staged/dials";
const HARD = { secrets: "100", replicationcontrollers: "0" };
const DIAL_SPEC = {
  type: "object",
  properties: { level: { type: "integer" }, password: { type: "string", pattern: "^[0-9]+$" } },
  "x-kubernetes-validations": [{ rule: "!has(self.level) || self.level < 11" }],
};
const dial = (spec: Json): Json => ({ apiVersion: "stages.example.com/v1", kind: "Dial", ...named("d"), spec });

export const STAGES_SETUP: readonly ApiRequest[] = [
  post("/api/v1/namespaces", {
    metadata: { name: "staged", labels: { "pod-security.kubernetes.io/enforce": "baseline" } },
  }),
  post("/api/v1/namespaces", { metadata: { name: "staged-ending", finalizers: ["example.com/hold"] } }),
  { method: "DELETE", path: "/api/v1/namespaces/staged-ending" },
  post(inside("serviceaccounts"), { metadata: { name: "default" } }),
  post(inside("limitranges"), {
    metadata: { name: "l" },
    spec: { limits: [{ type: "Container", max: { cpu: "1" } }] },
  }),
  post(inside("resourcequotas"), { metadata: { name: "q" }, spec: { hard: HARD } }),
  {
    method: "PATCH",
    path: `${inside("resourcequotas")}/q/status`,
    type: MERGE,
    body: { status: { hard: HARD, used: { secrets: "0", replicationcontrollers: "0" } } },
  },
  post(`${RBAC}/roles`, {
    metadata: { name: "maker" },
    rules: [{ verbs: ["create"], apiGroups: [""], resources: ["pods"] }],
  }),
  post(`${RBAC}/rolebindings`, {
    metadata: { name: "makers" },
    roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "Role", name: "maker" },
    subjects: [{ kind: "ServiceAccount", name: "default", namespace: "staged" }],
  }),
  post(MAPS, named("there")),
  post(MAPS, named("kept", "deny-validating")),
  post("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", {
    metadata: { name: "dials.stages.example.com" },
    spec: {
      group: "stages.example.com",
      scope: "Namespaced",
      names: { plural: "dials", kind: "Dial" },
      versions: [
        {
          name: "v1",
          served: true,
          storage: true,
          schema: { openAPIV3Schema: { type: "object", properties: { spec: DIAL_SPEC } } },
        },
      ],
    },
  }),
];

export const ROBOT = "system:serviceaccount:staged:default";
export const PATCHED_POD = trial(
  PODS,
  pod({}, { env: [{ name: "A", value: "bcdef" }] }, named("p", "patch")),
  as(ROBOT),
);
/** Both servers refuse these once they call the webhooks. */
export const WEBHOOKS_READY = ["deny-mutating", "deny-validating"].map((order) => trial(MAPS, named("m", order)));
export const DIALS_READY: ApiRequest = { method: "GET", path: DIALS };
export const STALE_AND_INVALID: ApiRequest = {
  method: "PUT",
  path: `${MAPS}/there`,
  body: { ...named("there", "allow", { resourceVersion: "1" }), data: { "bad key": "" } },
};

/** The status code only shows that the setup has taken effect. The stage is observed on the upstream server. */
export const REFUSED: readonly (readonly [title: string, code: number, request: ApiRequest])[] = [
  ["a wrong token", 401, trial(MAPS, named("m"), { anonymous: true, headers: { authorization: "Bearer wrong" } })],
  ["impersonation without permission", 403, trial(MAPS, named("m"), { anonymous: true, ...as("jane") })],
  ["no credentials", 403, trial(MAPS, named("m"), { anonymous: true })],
  ["a user without a rule", 403, trial(MAPS, named("m"), as(ROBOT))],
  ["malformed JSON", 400, post(MAPS, "{")],
  ["an unknown field", 400, post(`${MAPS}?fieldValidation=Strict`, { ...named("m"), colour: "red" })],
  ["a missing namespace", 404, trial(inside("configmaps", "staged-missing"), named("m"))],
  ["a terminating namespace", 403, trial(inside("configmaps", "staged-ending"), named("m"))],
  ["deleting the default namespace", 403, { method: "DELETE", path: "/api/v1/namespaces/default" }],
  [
    "a missing service account, before a missing PriorityClass",
    403,
    trial(PODS, pod({ serviceAccountName: "none", priorityClassName: "none" })),
  ],
  ["a missing PriorityClass", 403, trial(PODS, pod({ priorityClassName: "none" }))],
  ["a missing RuntimeClass", 403, trial(PODS, pod({ runtimeClassName: "none" }))],
  ["a mutating webhook, before an invalid name", 403, trial(MAPS, named("Bad_Name", "deny-mutating"))],
  ["an invalid name, before a validating webhook", 422, trial(MAPS, named("Bad_Name", "deny-validating"))],
  ["no name", 422, trial(MAPS, named(""))],
  ["a CEL rule", 422, trial(DIALS, dial({ level: 11 }))],
  [
    "a cluster IP out of range",
    422,
    post(inside("services"), { ...named("s"), spec: { clusterIP: "192.0.2.1", ports: [{ port: 80 }] } }),
  ],
  ["a limit above a LimitRange", 403, trial(PODS, pod({}, { resources: { limits: { cpu: "2" } } }))],
  ["Pod Security, for a user whom RBAC allows", 403, trial(PODS, pod({ hostPID: true }), as(ROBOT))],
  ["a validating webhook", 403, trial(MAPS, named("m", "deny-validating"))],
  ["a validating webhook, on delete", 403, { method: "DELETE", path: `${MAPS}/kept?dryRun=All` }],
  [
    "an exceeded quota",
    403,
    trial(inside("replicationcontrollers"), {
      ...named("r"),
      spec: { template: pod({}, {}, { metadata: { labels: { a: "b" } } }) },
    }),
  ],
  ["a name that exists", 409, post(MAPS, named("there"))],
  ["a resourceVersion on create", 500, post(MAPS, named("m", "allow", { resourceVersion: "5" }))],
  ["an update of a missing object", 404, { method: "PUT", path: `${MAPS}/none`, body: named("none") }],
];

/** Every planted value contains this word. */
export const PLANTED = "planted";
const VALUE = "planted-value";
const encoded = Buffer.from(VALUE).toString("base64");
const secret = (name: string, webhooks: string): Json => ({ ...named(name, webhooks), data: { password: encoded } });
const applied = {
  annotations: { "kubectl.kubernetes.io/last-applied-configuration": `{"stringData":{"a":"${VALUE}"}}` },
};
const env = { env: [{ name: "PASSWORD", value: VALUE }] };
const patch = (path: string, type: string, body: unknown): ApiRequest => ({ method: "PATCH", path, type, body });
const JOBS = "/apis/batch/v1/namespaces/staged/jobs";
const bearer = { anonymous: true, headers: { authorization: `Bearer ${VALUE}` } };

/** With whether the response quotes the value, which shows that the case would leak. */
export const WITH_SECRETS: readonly (readonly [isQuoted: boolean, request: ApiRequest])[] = [
  [true, post(SECRETS, { ...named("s", "allow", applied), stringData: { password: VALUE } })],
  [true, post(SECRETS, secret("patched", "patch"))],
  [true, post(SECRETS, secret("denied", "deny-mutating"))],
  [true, post(SECRETS, secret("denied", "deny-validating"))],
  [true, post(SECRETS, `{"data":{"a":"${VALUE}"`)],
  [true, patch(`${SECRETS}/s`, MERGE, { immutable: "yes" })],
  [true, patch(`${SECRETS}/s?fieldValidation=Strict`, STRATEGIC, { colour: "red" })],
  [false, patch(`${SECRETS}/s`, OPERATIONS, [{ op: "test", path: "/data/password", value: VALUE }])],
  [true, patch(`${SECRETS}/s?fieldManager=m`, APPLY, { apiVersion: "v1", kind: "Secret", immutable: [VALUE] })],
  [true, trial(PODS, pod({}, env, named("p", "patch")))],
  [true, trial(PODS, pod({}, env, named("p", "deny-validating")))],
  [true, post(JOBS, { ...named("j"), spec: { template: pod({ restartPolicy: "Never" }, env, {}) } })],
  [true, patch(`${JOBS}/j`, MERGE, { spec: { template: { spec: { hostname: "other" } } } })],
  [true, trial(DIALS, dial({ password: VALUE }))],
  [true, post(DIALS, `spec:\n  password: ${VALUE}\n`, { type: "application/yaml" })],
  [false, { method: "GET", path: `${SECRETS}?access_token=${VALUE}&${VALUE}`, ...bearer }],
  [false, { method: "GET", path: `${PODS}/none/exec?command=${VALUE}` }],
  [true, post("/apis/authentication.k8s.io/v1/tokenreviews", { spec: { token: VALUE } })],
  [true, post("/apis/authentication.k8s.io/v1/tokenreviews", `{"spec":{"token":"${VALUE.slice(0, 8)}`)],
];

export const TOKEN_REQUEST = post(`${inside("serviceaccounts")}/default/token`, { spec: {} });
