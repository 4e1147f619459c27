/**
 * Admission defaults and rejections: limits, quotas, Pod Security, runtime classes, webhooks, and the CEL rules of a
 * custom resource.
 */
import { MERGE, type ApiRequest } from "./api-request.ts";

type Json = Readonly<Record<string, unknown>>;

const make = (path: string, name: string, object: Json): ApiRequest => ({
  method: "POST",
  path,
  body: { metadata: { name }, ...object },
});
const inside = (namespace: string, plural: string): string => `/api/v1/namespaces/${namespace}/${plural}`;
const pod = (namespace: string, container: Json = {}, spec: Json = {}): ApiRequest =>
  make(`${inside(namespace, "pods")}?dryRun=All`, "p", {
    spec: { containers: [{ name: "c", image: "nginx", ...container }], ...spec },
  });
const namespace = (name: string, labels: Json = {}): ApiRequest[] => [
  make("/api/v1/namespaces", name, { metadata: { name, labels } }),
  make(inside(name, "serviceaccounts"), "default", {}),
];
const security = (mode: string, level: string): Json => ({ [`pod-security.kubernetes.io/${mode}`]: level });

const HARD = { pods: "2", "requests.cpu": "1", "limits.memory": "1Gi", configmaps: "0" };
const WEBHOOKS = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";
const webhook = (name: string, failurePolicy: string): ApiRequest =>
  make(WEBHOOKS, name, {
    webhooks: [
      {
        name: `${name}.example.com`,
        clientConfig: { service: { namespace: "hooked", name: "gone" } },
        rules: [{ apiGroups: [""], apiVersions: ["v1"], operations: ["CREATE"], resources: ["secrets"] }],
        namespaceSelector: { matchLabels: { hook: name } },
        failurePolicy,
        sideEffects: "None",
        admissionReviewVersions: ["v1"],
      },
    ],
  });

const SPEC = {
  type: "object",
  properties: {
    min: { type: "integer" },
    max: { type: "integer" },
    zone: { type: "string", "x-kubernetes-validations": [{ rule: "self == oldSelf", message: "zone is immutable" }] },
    names: { type: "array", maxItems: 5, items: { type: "string", maxLength: 20 } },
  },
  "x-kubernetes-validations": [
    { rule: "self.min <= self.max" },
    { rule: "!has(self.names) || self.names.all(n, n.startsWith('a'))", message: "names begin with a" },
  ],
};
const RANGES = "/apis/rules.example.com/v1/namespaces/default/ranges";

/** The objects that the requests below depend on. Plugins see them after a short delay. */
export const ADMISSION_SETUP: readonly ApiRequest[] = [
  ...namespace("limited"),
  make(inside("limited", "limitranges"), "l", {
    spec: {
      limits: [
        {
          type: "Container",
          default: { cpu: "500m", memory: "128Mi" },
          defaultRequest: { cpu: "100m" },
          min: { cpu: "50m" },
          max: { cpu: "1" },
        },
      ],
    },
  }),
  ...namespace("counted"),
  make(inside("counted", "resourcequotas"), "q", { spec: { hard: HARD } }),
  {
    method: "PATCH",
    path: `${inside("counted", "resourcequotas")}/q/status`,
    type: MERGE,
    body: {
      status: { hard: HARD, used: { pods: "1", "requests.cpu": "800m", "limits.memory": "0", configmaps: "0" } },
    },
  },
  ...namespace("baseline", security("enforce", "baseline")),
  ...namespace("restricted", security("enforce", "restricted")),
  ...namespace("warned", security("warn", "restricted")),
  make("/apis/node.k8s.io/v1/runtimeclasses", "gvisor", {
    handler: "runsc",
    overhead: { podFixed: { cpu: "250m" } },
    scheduling: { nodeSelector: { sandbox: "yes" } },
  }),
  ...namespace("strict", { hook: "strict" }),
  ...namespace("lenient", { hook: "lenient" }),
  webhook("strict", "Fail"),
  webhook("lenient", "Ignore"),
  make("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", "ranges.rules.example.com", {
    spec: {
      group: "rules.example.com",
      scope: "Namespaced",
      names: { plural: "ranges", kind: "Range" },
      versions: [
        {
          name: "v1",
          served: true,
          storage: true,
          schema: { openAPIV3Schema: { type: "object", properties: { spec: SPEC } } },
        },
      ],
    },
  }),
];

/** Returns 200 once the last setup object is served. */
export const ADMISSION_READY: ApiRequest = { method: "GET", path: RANGES };

const range = (name: string, spec: Json): ApiRequest =>
  make(RANGES, name, { apiVersion: "rules.example.com/v1", kind: "Range", spec });

export const ADMISSION: readonly ApiRequest[] = [
  ...[{}, { limits: { cpu: "2" } }, { requests: { cpu: "10m" } }, { requests: { cpu: "700m" } }].map((resources) =>
    pod("limited", { resources }),
  ),
  ...[
    {},
    { requests: { cpu: "300m" }, limits: { memory: "2Gi" } },
    { requests: { cpu: "200m" }, limits: { memory: "1Gi" } },
  ].map((resources) => pod("counted", { resources })),
  make(inside("counted", "configmaps"), "c", {}),
  ...["baseline", "restricted", "warned"].flatMap((name) => [
    pod(name),
    pod(name, {
      securityContext: { privileged: true, capabilities: { add: ["SYS_ADMIN"] } },
      ports: [{ containerPort: 80, hostPort: 80 }],
    }),
    pod(
      name,
      {},
      {
        hostNetwork: true,
        hostPID: true,
        volumes: [{ name: "v", hostPath: { path: "/" } }],
        securityContext: { runAsUser: 0 },
      },
    ),
    pod(
      name,
      { securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } } },
      { securityContext: { runAsNonRoot: true, seccompProfile: { type: "RuntimeDefault" } } },
    ),
  ]),
  ...["gvisor", "none"].map((runtimeClassName) => pod("baseline", {}, { runtimeClassName })),
  ...["strict", "lenient"].map((name) => make(inside(name, "secrets"), "s", {})),
  range("a", { min: 2, max: 1 }),
  range("a", { min: 1, max: 2, names: ["a", "b"] }),
  range("a", { min: 1, max: 2, zone: "x" }),
  { method: "PATCH", path: `${RANGES}/a`, type: MERGE, body: { spec: { zone: "y" } } },
  {
    method: "DELETE",
    path: "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/ranges.rules.example.com?dryRun=All",
  },
];
