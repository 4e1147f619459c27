/**
 * Values that are allocated on create or update, and the updates that are allowed later. These requests are not dry
 * runs, because dry runs allocate nothing.
 */
import { MERGE, type ApiRequest } from "./api-request.ts";

const SPACE = "/namespaces/changes";
const SERVICES = `/api/v1${SPACE}/services`;
const CLAIMS = `/api/v1${SPACE}/persistentvolumeclaims`;
const JOBS = `/apis/batch/v1${SPACE}/jobs`;
const PODS = `/api/v1${SPACE}/pods`;

type Json = Readonly<Record<string, unknown>>;

const make = (path: string, name: string, spec: Json): ApiRequest => ({
  method: "POST",
  path,
  body: { metadata: { name }, spec },
});
const merge = (path: string, body: Json): ApiRequest => ({ method: "PATCH", path, type: MERGE, body });
/** Creates an object, then applies each change in order. */
const life = (path: string, name: string, spec: Json, ...changes: readonly Json[]): ApiRequest[] => [
  make(path, name, spec),
  ...changes.map((change) => merge(`${path}/${name}`, { spec: change })),
];

const http = { name: "http", port: 80 };
const https = { name: "https", port: 443 };
const selector = { app: "x" };
const dns = (more: Json): Json[] =>
  ["TCP", "UDP"].map((protocol) => ({ name: protocol.toLowerCase(), port: 53, protocol, ...more }));

const OF_SERVICES: readonly ApiRequest[] = [
  ...[8080, 32000, 30001, 30001].map((nodePort, index) =>
    make(SERVICES, `fixed-${index}`, { type: "NodePort", ports: [https, { ...http, nodePort }] }),
  ),
  make(SERVICES, "twice", { type: "NodePort", ports: [http, https].map((port) => ({ ...port, nodePort: 30002 })) }),
  make(SERVICES, "dns", { type: "NodePort", ports: dns({ nodePort: 30053 }) }),
  make(SERVICES, "headless", { type: "NodePort", clusterIP: "None", ports: [http] }),
  make(SERVICES, "outer", { externalIPs: ["192.0.2.1"], ports: [http] }),
  ...life(
    SERVICES,
    "web",
    { selector, ports: [http] },
    { type: "NodePort" },
    { ports: [http, https] },
    { ports: [{ ...http, nodePort: 30001 }] },
    { ports: [{ ...http, nodePort: 80 }] },
    { type: "LoadBalancer" },
    { externalTrafficPolicy: "Local" },
    { healthCheckNodePort: 30003 },
    { externalTrafficPolicy: "Cluster" },
    { type: "ClusterIP" },
    { type: "ExternalName", externalName: "example.com" },
    { type: "NodePort", externalName: null },
  ),
  ...life(
    SERVICES,
    "direct",
    { type: "LoadBalancer", allocateLoadBalancerNodePorts: false, ports: [http] },
    { type: "NodePort" },
  ),
  ...[
    ...["RequireDualStack", "PreferDualStack", "Both"].map((ipFamilyPolicy) => ({ ipFamilyPolicy })),
    ...["IPv6", "ipv4"].map((family) => ({ ipFamilies: [family] })),
    { clusterIP: "None", ipFamilies: ["IPv6"] },
    { clusterIP: "None", ipFamilyPolicy: "SingleStack", selector: null },
  ].map((more, index) => make(SERVICES, `family-${index}`, { selector, ports: [http], ...more })),
];

const size = (storage: string): Json => ({ resources: { requests: { storage } } });
const claim = { accessModes: ["ReadWriteOnce"], ...size("2Gi") };

const OF_CLAIMS: readonly ApiRequest[] = [
  ...life(
    CLAIMS,
    "waiting",
    claim,
    size("3Gi"),
    { accessModes: ["ReadWriteMany"] },
    { storageClassName: "a" },
    { storageClassName: "b" },
  ),
  ...["growing", "rigid"].flatMap((name) => [
    ...life(CLAIMS, name, { ...claim, storageClassName: name }, { volumeName: "a" }, { volumeName: "b" }),
    merge(`${CLAIMS}/${name}/status`, { status: { phase: "Bound", capacity: { storage: "2Gi" } } }),
    ...["1Gi", "9Gi", "3Gi"].map((storage) => merge(`${CLAIMS}/${name}`, { spec: size(storage) })),
  ]),
  ...[{ reclaimPolicy: "Retain" }, { parameters: { a: "1" } }, { allowVolumeExpansion: true }].map((change) =>
    merge("/apis/storage.k8s.io/v1/storageclasses/rigid", change),
  ),
];

const containers = [{ name: "c", image: "busybox" }];
const once = { spec: { restartPolicy: "Never", containers } };
const elsewhere = { nodeSelector: { disk: "ssd" } };
const uid = { "batch.kubernetes.io/controller-uid": "6f0c2f0e-5d51-4b7c-9a55-0d1c3e5f7a91" };
const labelled = (labels: Json): Json => ({ template: { ...once, metadata: { labels } } });

const OF_JOBS: readonly ApiRequest[] = [
  // as `get -o yaml` printed it, in a cluster that was lost
  make(JOBS, "restored", { selector: { matchLabels: uid }, ...labelled(uid) }),
  make(JOBS, "named", labelled({ "job-name": "another" })),
  make(JOBS, "labelled", labelled(selector)),
  ...[{}, { selector: { matchLabels: { app: "y" } } }, { selector: { matchLabels: selector } }].map((more, index) =>
    make(JOBS, `manual-${index}`, { manualSelector: true, ...labelled(selector), ...more }),
  ),
  ...life(
    JOBS,
    "held",
    { suspend: true, template: once },
    { template: { spec: elsewhere } },
    { template: { spec: { restartPolicy: "OnFailure" } } },
  ),
  ...life(
    JOBS,
    "indexed",
    { completionMode: "Indexed", completions: 2, template: once },
    { completions: 3 },
    { completions: 3, parallelism: 3 },
  ),
];

const OF_PODS: readonly ApiRequest[] = [
  ...life(
    PODS,
    "plain",
    { containers, automountServiceAccountToken: false, tolerations: [{ key: "a", operator: "Exists" }] },
    { tolerations: [] },
    { tolerations: ["a", "b"].map((key) => ({ key, operator: "Exists" })) },
    { containers: [...containers, { name: "d", image: "busybox" }] },
    { terminationGracePeriodSeconds: 5 },
    elsewhere,
  ),
  make(`/apis/networking.k8s.io/v1${SPACE}/networkpolicies`, "outside", {
    podSelector: {},
    egress: [{ to: [{ ipBlock: { cidr: "10.0.0.0/16", except: ["10.0.1.0/24", "10.1.0.0/24", "10.0.0.0/8"] } }] }],
  }),
];

const BINDINGS = `/api/v1${SPACE}/bindings`;
const binding = (name: string, target: Json, metadata: Json = {}): ApiRequest => ({
  method: "POST",
  path: BINDINGS,
  body: { metadata: { name, ...metadata }, target },
});
const node = { kind: "Node", name: "spare" };

const OF_BINDINGS: readonly ApiRequest[] = [
  make(PODS, "gated", { containers, schedulingGates: [{ name: "example.com/wait" }] }),
  {
    method: "POST",
    path: PODS,
    body: { metadata: { name: "leaving", finalizers: ["example.com/hold"] }, spec: { containers } },
  },
  { method: "DELETE", path: `${PODS}/leaving` },
  ...["gated", "leaving", "absent"].map((name) => binding(name, node)),
  ...[{}, { kind: "Pod" }, { kind: "node", name: "spare" }].map((target) => binding("plain", target)),
  ...[`${PODS}/plain/binding`, `${BINDINGS}?dryRun=All`].map((path) => ({
    ...binding("plain", node, { uid: "00000000-0000-4000-8000-000000000000" }),
    path,
  })),
  ...["first", "second"].map((by) => binding("plain", node, { annotations: { by } })),
  ...[`${PODS}/plain`, BINDINGS, `${BINDINGS}/plain`, "/api/v1/bindings"].map((path): ApiRequest => ({
    method: "GET",
    path,
  })),
];

const OF_REQUESTS: readonly ApiRequest[] = [
  make("/apis/certificates.k8s.io/v1/certificatesigningrequests", "none", {
    signerName: "example.com/own",
    usages: ["any"],
    request: "bm90IG9uZQ==",
  }),
  { method: "POST", path: "/apis/authentication.k8s.io/v1/selfsubjectreviews", body: {} },
];

export const CHANGES_SETUP: readonly ApiRequest[] = [
  make("/api/v1/namespaces", "changes", {}),
  { method: "POST", path: `/api/v1${SPACE}/serviceaccounts`, body: { metadata: { name: "default" } } },
  ...["growing", "rigid"].map((name): ApiRequest => ({
    method: "POST",
    path: "/apis/storage.k8s.io/v1/storageclasses",
    body: { metadata: { name }, provisioner: "example.com/disks", allowVolumeExpansion: name === "growing" },
  })),
];

export const CHANGES: readonly ApiRequest[] = [
  ...OF_SERVICES,
  ...OF_JOBS,
  ...OF_PODS,
  ...OF_BINDINGS,
  ...OF_REQUESTS,
  ...OF_CLAIMS,
];
