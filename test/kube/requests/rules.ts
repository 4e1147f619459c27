/**
 * Objects that fail the validation of their kind, and forbidden updates. Sent after the objects of all-types.yaml are
 * created.
 */
import { APPLY, MERGE, type ApiRequest } from "./api-request.ts";

const SHOP = "/api/v1/namespaces/shop";
const APPS = "/apis/apps/v1/namespaces/shop";
const BATCH = "/apis/batch/v1/namespaces/shop";
const NETWORK = "/apis/networking.k8s.io/v1/namespaces/shop";
const RBAC = "/apis/rbac.authorization.k8s.io/v1";

type Json = Readonly<Record<string, unknown>>;

const trying = (path: string, object: Json, except?: string): ApiRequest => ({
  method: "POST",
  path: `${path}?dryRun=All`,
  body: { metadata: { name: "m" }, ...object },
  ...(except === undefined ? {} : { except }),
});
const all = (path: string, specs: readonly Json[]): ApiRequest[] => specs.map((spec) => trying(path, { spec }));

const c = { name: "c", image: "busybox" };

/** Each is used as the only container of a pod. */
const CONTAINERS: readonly Json[] = [
  ...[{ name: undefined }, { image: undefined }, { name: "Bad_" }, { image: " x" }, { imagePullPolicy: "X" }],
  ...[
    { ports: [{}] },
    { ports: [{ containerPort: 70000 }] },
    {
      ports: [
        { containerPort: 80, protocol: "X" },
        { containerPort: 80, name: "UPPER" },
      ],
    },
  ],
  ...[
    { volumeMounts: [{ name: "v", mountPath: "/x" }] },
    { env: [{}] },
    {
      env: [
        { name: "a", valueFrom: { fieldRef: { fieldPath: "metadata.name" }, secretKeyRef: { name: "x", key: "k" } } },
      ],
    },
    { env: [{ name: "a b=", value: "x" }] },
    { env: [{ name: "a", value: "x", valueFrom: { fieldRef: { fieldPath: "x" } } }] },
  ],
  ...[{ env: [{ name: "a", valueFrom: { configMapKeyRef: { name: "x" } } }] }, { envFrom: [{}] }],
  ...[{ cpu: "x" }, { frob: "1" }].map((limits) => ({ resources: { limits } })),
  ...[{ resources: { limits: { cpu: "1" }, requests: { cpu: "2" } } }, { resources: { requests: { cpu: "-1" } } }],
  ...[{}, { httpGet: { path: "/" } }, { exec: {} }, { tcpSocket: { port: 80 }, httpGet: { port: 80 } }].map(
    (livenessProbe) => ({ livenessProbe }),
  ),
  ...[
    { readinessProbe: { httpGet: { port: 80 }, periodSeconds: -1 } },
    { lifecycle: { preStop: {} } },
    { securityContext: { runAsUser: -1 } },
  ],
];
const VOLUMES: readonly Json[] = [
  { emptyDir: {} },
  { name: "v", emptyDir: {}, hostPath: { path: "/" } },
  ...["configMap", "hostPath", "secret", "persistentVolumeClaim"].map((source) => ({ name: "v", [source]: {} })),
];
const PODS: readonly Json[] = [
  ...[
    {},
    { containers: [] },
    { containers: [c, c] },
    { containers: [{ ...c, volumeMounts: [{ name: "v" }] }], volumes: [{ name: "v" }] },
  ],
  ...CONTAINERS.map((more) => ({ containers: [{ ...c, ...more }] })),
  ...[
    ...VOLUMES.map((volume) => [volume]),
    [
      { name: "v", emptyDir: {} },
      { name: "v", emptyDir: {} },
    ],
  ].map((volumes) => ({ containers: [c], volumes })),
  ...[
    { restartPolicy: "Sometimes" },
    { nodeSelector: { "a b": "x" } },
    { tolerations: [{ operator: "X" }] },
    { tolerations: [{ key: "a", operator: "Exists", value: "x" }] },
    { terminationGracePeriodSeconds: -1 },
  ].map((more) => ({ containers: [c], ...more })),
  ...[
    { activeDeadlineSeconds: 0 },
    { hostNetwork: true },
    { dnsPolicy: "X" },
    { serviceAccountName: "nosuch" },
    { initContainers: [{ name: "c", image: "x" }] },
    { hostname: "A_" },
    { nodeName: "A_" },
  ].map((more) => ({ containers: [c], ...more })),
  ...[
    { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: {} } } },
    { priorityClassName: "nosuch" },
    { priorityClassName: "system-node-critical" },
  ].map((more) => ({ containers: [c], ...more })),
];

const template = { metadata: { labels: { app: "x" } }, spec: { containers: [c] } };
const selector = { matchLabels: { app: "x" } };
const SELECTIONS: readonly Json[] = [
  ...[
    { selector: {}, template },
    { selector: { matchLabels: { app: "y" } }, template },
    { template },
    { selector, template: { ...template, spec: { ...template.spec, restartPolicy: "Never" } } },
  ],
  ...["In", "Z"].map((operator) => ({ selector: { matchExpressions: [{ key: "app", operator }] }, template })),
];
const ROLLOUTS: readonly Json[] = [
  ...[
    { replicas: -1 },
    { strategy: { type: "X" } },
    { strategy: { type: "Recreate", rollingUpdate: { maxSurge: 1 } } },
    { strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 0 } } },
  ],
  ...[{ strategy: { rollingUpdate: { maxSurge: "x%" } } }, { progressDeadlineSeconds: 5, minReadySeconds: 9 }],
].map((more) => ({ selector, template, ...more }));

const port = { port: 80 };
const SERVICES: readonly Json[] = [
  ...[
    [],
    [{}],
    [{ port: 0 }],
    [{ port: 70000 }],
    [port, { port: 81 }],
    [
      { ...port, name: "a" },
      { port: 81, name: "a" },
    ],
    [
      { ...port, name: "a" },
      { ...port, name: "b" },
    ],
    [{ ...port, targetPort: "UPPER_" }],
    [{ ...port, protocol: "X" }],
  ].map((ports) => ({ ports })),
  ...[
    { type: "X" },
    { type: "ClusterIP", ports: [{ ...port, nodePort: 30000 }] },
    { clusterIP: "x" },
    { clusterIP: "9.9.9.9" },
    { sessionAffinity: "X" },
    { externalIPs: ["x"] },
  ].map((more) => ({ ports: [port], ...more })),
  ...[
    { selector: { "a b": "c" } },
    { type: "LoadBalancer", clusterIP: "None" },
    { externalTrafficPolicy: "Local" },
  ].map((more) => ({
    ports: [port],
    ...more,
  })),
  ...[
    {},
    { clusterIP: "None" },
    { type: "ExternalName" },
    { type: "ExternalName", externalName: "a_b" },
    { type: "ExternalName", externalName: "a.b" },
  ],
];

const once = { spec: { restartPolicy: "Never", containers: [c] } };
const target = { kind: "Deployment", name: "a" };
const role = { kind: "Role", name: "a", apiGroup: "rbac.authorization.k8s.io" };
const backend = { service: { name: "a", port: { number: 80 } } };
const mode = { accessModes: ["ReadWriteOnce"] };
const size = (storage: string): Json => ({ resources: { requests: { storage } } });
const capacity = { capacity: { storage: "1Gi" } };

const MADE: readonly ApiRequest[] = [
  ...all(`${SHOP}/pods`, PODS),
  trying(`${SHOP}/pods`, { spec: { containers: [c], schedulingGates: [{ name: "a" }] } }),
  ...["deployments", "replicasets", "statefulsets"].flatMap((plural) => all(`${APPS}/${plural}`, SELECTIONS)),
  ...all(`${APPS}/daemonsets`, SELECTIONS),
  ...["deployments", "daemonsets", "replicasets"].flatMap((plural) => all(`${APPS}/${plural}`, [{}, { selector: {} }])),
  ...all(`${SHOP}/replicationcontrollers`, [
    {},
    { template },
    { template, selector: { app: "y" } },
    { template, replicas: -1 },
    { template, selector: { "a b": "x" } },
    { template: { ...template, spec: { ...template.spec, restartPolicy: "Never" } } },
    { template: { spec: template.spec } },
  ]),
  trying(`${APPS}/statefulsets`, { spec: {} }),
  trying(`${APPS}/statefulsets`, {
    spec: {
      selector: { matchLabels: template.metadata.labels },
      template,
      updateStrategy: { type: "OnDelete", rollingUpdate: { partition: 1 } },
    },
  }),
  ...all(`${APPS}/deployments`, ROLLOUTS),
  ...all(`${SHOP}/services`, SERVICES),
  ...[
    { data: { "a b": "x" } },
    { data: { a: "x" }, binaryData: { a: "eA==" } },
    { binaryData: { a: "!" } },
    { data: { "..": "x" } },
    { immutable: true },
  ].map((map) => trying(`${SHOP}/configmaps`, map)),
  ...[
    { data: { a: "!" } },
    { data: { "a b": "eA==" } },
    ...["tls", "dockerconfigjson", "basic-auth", "service-account-token", "ssh-auth"].map((type) => ({
      type: `kubernetes.io/${type}`,
    })),
  ].map((secret) => trying(`${SHOP}/secrets`, secret)),
  ...[
    {},
    { verbs: ["get"] },
    { verbs: ["get"], resources: ["pods"] },
    { verbs: ["get"], apiGroups: [""], resources: ["pods"], nonResourceURLs: ["/x"] },
    { verbs: ["get"], nonResourceURLs: ["/x"] },
  ].flatMap((rule) =>
    [`${RBAC}/namespaces/shop/roles`, `${RBAC}/clusterroles`].map((path) => trying(path, { rules: [rule] })),
  ),
  ...[
    {},
    { roleRef: {} },
    { roleRef: { ...role, kind: "X" } },
    ...[{}, { kind: "ServiceAccount", name: "x" }, { kind: "User", name: "x", apiGroup: "z" }].map((subject) => ({
      roleRef: role,
      subjects: [subject],
    })),
  ].map((binding) => trying(`${RBAC}/namespaces/shop/rolebindings`, binding)),
  ...all(`${BATCH}/jobs`, [
    {},
    { template: { spec: { containers: [c] } } },
    ...[{ parallelism: -1 }, { completionMode: "Indexed" }, { backoffLimit: -1 }].map((more) => ({
      template: once,
      ...more,
    })),
  ]),
  ...all(`${BATCH}/cronjobs`, [
    {},
    ...[
      { schedule: "x" },
      { concurrencyPolicy: "X" },
      { timeZone: "X/Y" },
      { schedule: "TZ=UTC * * * * *" },
      { startingDeadlineSeconds: -1 },
    ].map((more) => ({
      schedule: "* * * * *",
      jobTemplate: { spec: { template: once } },
      ...more,
    })),
  ]),
  ...all(`${SHOP}/persistentvolumeclaims`, [
    {},
    mode,
    { ...size("1Gi"), accessModes: ["X"] },
    { ...mode, ...size("0") },
  ]),
  ...all("/api/v1/persistentvolumes", [
    {},
    capacity,
    { ...capacity, ...mode },
    { ...capacity, ...mode, hostPath: { path: "" } },
  ]),
  ...all(`${NETWORK}/ingresses`, [
    {},
    { defaultBackend: {} },
    ...[
      { http: {} },
      { http: { paths: [] } },
      { http: { paths: [{ path: "x", pathType: "Prefix", backend: {} }] } },
      { http: { paths: [{ path: "/", backend }] } },
      { host: "A_" },
    ].map((rule) => ({ rules: [rule] })),
  ]),
  ...all(`${NETWORK}/networkpolicies`, [
    {},
    ...[
      { policyTypes: ["X"] },
      { ingress: [{ ports: [{ port: 0 }] }] },
      { egress: [{ to: [{ ipBlock: { cidr: "x" } }] }] },
      { ingress: [{ from: [{}] }] },
    ].map((more) => ({ podSelector: {}, ...more })),
  ]),
  ...all("/apis/autoscaling/v2/namespaces/shop/horizontalpodautoscalers", [
    {},
    ...[
      {},
      { maxReplicas: 0 },
      { minReplicas: 5, maxReplicas: 2 },
      { maxReplicas: 2, metrics: [{ type: "Resource" }] },
    ].map((more) => ({
      scaleTargetRef: target,
      ...more,
    })),
  ]),
];

const merge = (path: string, body: Json | string): ApiRequest => ({ method: "PATCH", path, type: MERGE, body });
const SETTINGS = `${SHOP}/configmaps/settings`;
const WEB = `${APPS}/deployments/web`;
const gone = (path: string, ...policies: readonly string[]): ApiRequest[] =>
  policies.map((policy) => ({ method: "DELETE", path: `${path}?propagationPolicy=${policy}` }));

const CHANGED: readonly ApiRequest[] = [
  ...[
    { containers: [{ name: "c", image: "other" }] },
    { containers: [{ name: "d", image: "other" }] },
    { restartPolicy: "Never" },
    { nodeName: "a" },
  ].map((spec) => merge(`${SHOP}/pods/single`, { spec })),
  ...[{ selector: { matchLabels: { app: "z" } } }, { replicas: 5 }].map((spec) => merge(WEB, { spec })),
  ...[{ serviceName: "x" }, { replicas: 1 }].map((spec) => merge(`${APPS}/statefulsets/db`, { spec })),
  {
    ...merge(`${APPS}/daemonsets/agent`, { spec: { selector: { matchLabels: { app: "z" } } } }),
    except: "for this kind only, Kubernetes lists the error for the immutable field before the others",
  },
  merge(`${APPS}/daemonsets/agent`, { spec: { selector: { matchExpressions: [{ key: "app", operator: "Exists" }] } } }),
  merge(`${APPS}/daemonsets/agent`, { spec: { template: { metadata: { annotations: { a: "1" } } } } }),
  ...[{ clusterIP: "10.96.7.7" }, { type: "NodePort" }, { type: "ClusterIP" }].map((spec) =>
    merge(`${SHOP}/services/web`, { spec }),
  ),
  merge(`${RBAC}/namespaces/shop/rolebindings/readers`, { roleRef: { name: "x" } }),
  ...[{ completions: 3 }, { template: { spec: { restartPolicy: "OnFailure" } } }, { parallelism: 3 }].map((spec) =>
    merge(`${BATCH}/jobs/once`, { spec }),
  ),
  merge("/api/v1/persistentvolumes/disk-0", { spec: { hostPath: { path: "/x" } } }),
  ...[{ type: "x" }, { immutable: true }, { data: { a: "eA==" } }].map((secret) =>
    merge(`${SHOP}/secrets/token`, secret),
  ),
  ...[
    { name: "z" },
    { uid: "z" },
    { resourceVersion: "1" },
    { generation: 9, creationTimestamp: null, selfLink: "x" },
    { finalizers: ["x"] },
    { finalizers: ["example.com/x"] },
  ].map((metadata) => merge(SETTINGS, { metadata })),
  { method: "DELETE", path: SETTINGS },
  { method: "DELETE", path: SETTINGS },
  merge(SETTINGS, { metadata: { finalizers: ["example.com/x", "example.com/y"] } }),
  merge(SETTINGS, { data: { colour: "red" } }),
  merge(SETTINGS, { metadata: { finalizers: null } }),
  { method: "GET", path: SETTINGS },
  ...["replicas: x", { spec: { replicas: -1 } }, { spec: { replicas: 3 } }].map((scale) =>
    merge(`${WEB}/scale`, scale),
  ),
  ...[WEB, `${SHOP}/replicationcontrollers/old`].map((path): ApiRequest => ({ method: "GET", path: `${path}/scale` })),
  { method: "PUT", path: `${WEB}/scale`, body: { metadata: { name: "web" }, spec: { replicas: 4 } } },
  {
    method: "PUT",
    path: `${WEB}/status`,
    body: { metadata: { name: "web", labels: { z: "z" } }, status: { replicas: 4 } },
  },
  { method: "POST", path: `${SHOP}/pods/single/binding`, body: { target: { name: "spare" } } },
  ...["spare", "spare"].map((name): ApiRequest => ({
    method: "POST",
    path: `${SHOP}/pods/single/binding`,
    body: { metadata: { name: "single" }, target: { name } },
  })),
  { method: "GET", path: `${SHOP}/pods/single` },
  { method: "DELETE", path: `${SHOP}/pods/single?gracePeriodSeconds=0` },
  ...[
    WEB,
    `${APPS}/statefulsets/db`,
    `${BATCH}/cronjobs/nightly`,
    "/api/v1/persistentvolumes/disk-0",
    "/api/v1/nodes/spare",
    "/apis/stable.example.com/v1/namespaces/shop/crontabs/nightly",
  ].flatMap((path) => gone(path, "Foreground", "Background")),
  { method: "DELETE", path: `${BATCH}/jobs/once` },
  ...gone(`${SHOP}/services/web`, "Background"),
  ...gone("/api/v1/namespaces/default", "Background"),
  ...gone(SHOP, "Foreground", "Background"),
  { method: "POST", path: `${SHOP}/configmaps`, body: { metadata: { name: "late" } } },
  { method: "GET", path: SHOP },
  { method: "POST", path: "/api/v1/namespaces/nosuch/configmaps", body: { metadata: { name: "late" } } },
];

/** As `kubectl create --dry-run -o yaml` writes it, with empty parts. */
const GENERATED = {
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "shared", creationTimestamp: null },
  spec: {
    selector: { matchLabels: { app: "shared" } },
    strategy: {},
    template: {
      metadata: { labels: { app: "shared" } },
      spec: { containers: [{ ...c, env: [], resources: {}, ports: [{ containerPort: 443 }, { containerPort: 80 }] }] },
    },
  },
  status: {},
};
const applying = (manager: string, body: Json, name = "shared"): ApiRequest => ({
  method: "PATCH",
  path: `${APPS}/deployments/${name}?fieldManager=${manager}`,
  type: APPLY,
  body,
});
const generatedWith = (replicas: number, image: string): Json => ({
  ...GENERATED,
  spec: {
    ...GENERATED.spec,
    replicas,
    template: { ...GENERATED.spec.template, spec: { containers: [{ ...c, image }] } },
  },
});

/**
 * A manager that applies an existing value shares its ownership: the field remains when the other manager drops it, and
 * changing it is a conflict.
 */
export const SHARING: readonly ApiRequest[] = [
  applying("a", GENERATED),
  applying("b", GENERATED),
  applying("b", generatedWith(1, "busybox")),
  applying("a", generatedWith(2, "other")),
  applying("a", { ...GENERATED, spec: undefined }),
  applying("a", { ...GENERATED, metadata: { name: "nosuch", uid: "11111111-2222-3333-4444-555555555555" } }, "nosuch"),
  applying("a", { ...GENERATED, metadata: { name: "fresh", uid: "" } }, "fresh"),
];

export const RULES: readonly ApiRequest[] = [...MADE, ...CHANGED];
