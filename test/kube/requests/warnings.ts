/** Objects that are accepted with a warning, and updates to them, because not every update repeats the warning. */
import { collectionPathOf, type Manifest, MERGE, type ApiRequest } from "./api-request.ts";

type Json = Readonly<Record<string, unknown>>;

const namespace = "warnings";
const REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
const PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";
const labels = { app: "x" };
const app = { name: "app", image: "nginx" };
const oldZone = { key: "failure-domain.beta.kubernetes.io/zone", operator: "Exists" };
const claim = {
  accessModes: ["ReadWriteOnce"],
  resources: { requests: { storage: "100m" }, limits: { storage: "1.5" } },
};
const ceph = { monitors: ["192.0.2.1:6789"] };
const base64 = (text: string): string => Buffer.from(text).toString("base64");

const object = (apiVersion: string, kind: string, name: string, rest: Json, metadata: Json = {}): Manifest => ({
  apiVersion,
  kind,
  metadata: { name, namespace, ...metadata },
  ...rest,
});
const tried = (body: Manifest): ApiRequest => ({ method: "POST", path: `${collectionPathOf(body)}?dryRun=All`, body });
const life = (body: Manifest, ...changes: readonly Json[]): ApiRequest[] => [
  { method: "POST", path: collectionPathOf(body), body },
  ...[{ metadata: { labels: { seen: "yes" } } }, ...changes].map((change): ApiRequest => ({
    method: "PATCH",
    path: `${collectionPathOf(body)}/${body.metadata.name}`,
    type: MERGE,
    body: change,
  })),
];

const annotations = (...keys: readonly string[]): Json => ({
  annotations: Object.fromEntries(keys.map((key) => [key, "runtime/default"])),
});
const variables = (...values: readonly string[]): Json => ({
  containers: [{ ...app, env: values.map((value) => ({ name: "PATH", value })) }],
});
const ports = (...all: readonly Json[]): Json => ({
  containers: [{ ...app, ports: all.map((port) => ({ containerPort: 80, ...port })) }],
});

const SPECS: readonly (readonly [spec: Json, metadata?: Json])[] = [
  [
    {
      containers: [
        {
          ...app,
          resources: {
            limits: { cpu: "100m", memory: "128m", "ephemeral-storage": "1.1Gi" },
            requests: { memory: "64m" },
          },
        },
      ],
    },
  ],
  [variables("/bin", "$(PATH):/opt", "$(PATH)", "/opt")],
  [variables(...Array.from({ length: 80 }, String))],
  [ports({}, {}, { protocol: "UDP" })],
  [
    ports(
      { name: "web", hostIP: "192.0.2.1" },
      { hostPort: 80 },
      { hostPort: 80, hostIP: "192.0.2.1" },
      { hostPort: 81 },
    ),
  ],
  [{ initContainers: [{ ...app, name: "first", ports: [{ containerPort: 80 }] }], ...ports({}) }],
  ...["beta.kubernetes.io/os", "node-role.kubernetes.io/master", "constructor"].map(
    (label) => [{ nodeSelector: { [label]: "" } }] as const,
  ),
  [
    {
      affinity: {
        nodeAffinity: {
          [REQUIRED]: { nodeSelectorTerms: [{ matchExpressions: [oldZone] }] },
          [PREFERRED]: [{ weight: 1, preference: { matchExpressions: [oldZone] } }],
        },
        podAffinity: { [REQUIRED]: [{ topologyKey: "zone" }, { topologyKey: "zone", labelSelector: {} }] },
        podAntiAffinity: { [PREFERRED]: [{ weight: 1, podAffinityTerm: { topologyKey: "zone" } }] },
      },
      topologySpreadConstraints: [{ maxSkew: 1, topologyKey: oldZone.key, whenUnsatisfiable: "DoNotSchedule" }],
    },
  ],
  [
    {
      hostAliases: ["a", "b"].map((name) => ({ ip: "192.0.2.1", hostnames: [name] })),
      imagePullSecrets: [{ name: "a" }, { name: "a" }, {}],
    },
  ],
  [
    {
      volumes: [
        { name: "a", gitRepo: { repository: "x" } },
        { name: "b", cephfs: ceph },
        { name: "c", storageos: { volumeName: "x" } },
        { name: "d", ephemeral: { volumeClaimTemplate: { spec: claim } } },
      ],
    },
  ],
  [{}, annotations("scheduler.alpha.kubernetes.io/critical-pod", "security.alpha.kubernetes.io/sysctls")],
  [{}, annotations("seccomp.security.alpha.kubernetes.io/pod", "container.seccomp.security.alpha.kubernetes.io/app")],
  [
    { securityContext: { seccompProfile: { type: "RuntimeDefault" } } },
    annotations("seccomp.security.alpha.kubernetes.io/pod"),
  ],
];

const template = (spec: Json, metadata: Json = {}): Json => ({
  metadata: { labels, ...metadata },
  spec: { containers: [app], ...spec },
});
const OLD = { nodeSelector: { "beta.kubernetes.io/arch": "amd64" } };
const keeping = (spec: Json = OLD, metadata?: Json): Json => ({
  selector: { matchLabels: labels },
  template: template(spec, metadata),
});
const job = { template: template({ ...OLD, restartPolicy: "Never" }) };
const later = { spec: { minReadySeconds: 5 } };
const newer = { spec: { template: { metadata: { annotations: { version: "2" } } } } };

const OF_PODS: readonly ApiRequest[] = [
  ...SPECS.flatMap(([spec, metadata]) => [
    tried(object("v1", "Pod", "one", { spec: { containers: [app], ...spec } }, metadata)),
    tried(object("apps/v1", "Deployment", "one", { spec: keeping(spec, metadata) })),
  ]),
  tried(
    object("apps/v1", "Deployment", "one", {
      spec: keeping(
        { terminationGracePeriodSeconds: -1 },
        annotations("container.apparmor.security.beta.kubernetes.io/app"),
      ),
    }),
  ),
  ...life(object("v1", "Pod", `web.${"x".repeat(60)}`, { spec: { containers: [app], ...OLD } })),
  ...["Deployment", "ReplicaSet", "DaemonSet"].flatMap((kind) =>
    life(object("apps/v1", kind, "web.old", { spec: keeping() }), later, newer),
  ),
  ...life(object("v1", "ReplicationController", "web.old", { spec: { template: template(OLD) } }), later),
  ...life(
    object("apps/v1", "StatefulSet", "db", {
      spec: { ...keeping(), volumeClaimTemplates: [{ metadata: { name: "data" }, spec: claim }] },
    }),
    later,
  ),
  ...life(object("batch/v1", "Job", "once.old", { spec: job }), { spec: { parallelism: 2 } }),
  ...life(object("batch/v1", "CronJob", "often.old", { spec: { schedule: "@daily", jobTemplate: { spec: job } } }), {
    spec: { suspend: true },
  }),
];

const oldClass = { annotations: { "volume.beta.kubernetes.io/storage-class": "slow" } };
const pem = (label: string): string => base64(`-----BEGIN ${label}-----\nAAAA\n-----END ${label}-----\n`);

const OF_OTHERS: readonly Manifest[] = [
  object(
    "v1",
    "Service",
    "near",
    { spec: { externalName: "example.com", ports: [{ port: 80 }] } },
    annotations("service.kubernetes.io/topology-aware-hints"),
  ),
  object("v1", "Service", "far", {
    spec: { type: "ExternalName", externalName: "example.com", externalIPs: ["192.0.2.1"] },
  }),
  object(
    "networking.k8s.io/v1",
    "Ingress",
    "door",
    { spec: { rules: [{ host: "example.com" }] } },
    annotations("kubernetes.io/ingress.class"),
  ),
  object("discovery.k8s.io/v1", "EndpointSlice", "named", {
    addressType: "FQDN",
    endpoints: [{ addresses: ["example.com"] }],
  }),
  ...[
    [base64("paste it here"), ""],
    [pem("PRIVATE KEY"), pem("CERTIFICATE")],
    [pem("CERTIFICATE"), pem("CERTIFICATE")],
    [pem("CERTIFICATE"), pem("PRIVATE KEY")],
  ].map(([cert, key], index) =>
    object("v1", "Secret", `pair-${index}`, { type: "kubernetes.io/tls", data: { "tls.crt": cert, "tls.key": key } }),
  ),
  object("v1", "ServiceAccount", "strict", {}, annotations("kubernetes.io/enforce-mountable-secrets")),
  object("v1", "Node", "numbered", { spec: { externalID: "7" } }),
  object("v1", "PersistentVolumeClaim", "crumb", { spec: claim }, oldClass),
  ...[
    { hostPath: { path: "/data" }, persistentVolumeReclaimPolicy: "Recycle" },
    { cephfs: ceph, nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [oldZone] }] } } },
  ].map((spec, index) =>
    object(
      "v1",
      "PersistentVolume",
      `old-${index}`,
      { spec: { accessModes: claim.accessModes, capacity: { storage: "1Gi" }, ...spec } },
      oldClass,
    ),
  ),
  object("storage.k8s.io/v1", "StorageClass", "zoned", {
    provisioner: "example.com/disk",
    allowedTopologies: [{ matchLabelExpressions: [{ key: oldZone.key, values: ["a"] }] }],
  }),
  object("storage.k8s.io/v1", "CSIStorageCapacity", "zoned", {
    storageClassName: "zoned",
    nodeTopology: { matchLabels: { [oldZone.key]: "a" }, matchExpressions: [oldZone] },
  }),
  object("node.k8s.io/v1", "RuntimeClass", "old", { handler: "runc", scheduling: OLD }),
];

export const WARNINGS_SETUP: readonly ApiRequest[] = [
  { method: "POST", path: "/api/v1/namespaces", body: { metadata: { name: namespace } } },
  { method: "POST", path: `/api/v1/namespaces/${namespace}/serviceaccounts`, body: { metadata: { name: "default" } } },
];

export const WARNINGS: readonly ApiRequest[] = [
  ...OF_PODS,
  ...OF_OTHERS.flatMap((one) => life(one)),
  ...life(
    object(
      "stable.example.com/v1",
      "CronTab",
      "held",
      { spec: { cronSpec: "* * * * *" } },
      { finalizers: ["b.example.com", "a", "example.com/c", "orphan"] },
    ),
    {
      metadata: { finalizers: ["a", "d"] },
    },
  ),
  // an unknown field's name is echoed in the warning, whatever characters it has
  ...["größe", "大きさ", "two\nlines", "x".repeat(5000)].map((field) =>
    tried(object("v1", "ConfigMap", "odd", { [field]: 1 })),
  ),
];
