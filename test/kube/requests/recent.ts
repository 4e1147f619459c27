/** The fields, validation rules and warnings that Kubernetes 1.33 to 1.36 added. Sent after all-types.yaml is created. */
import { type ApiRequest, MERGE } from "./api-request.ts";

const SHOP = "/api/v1/namespaces/shop";
const inShop = (group: string, plural: string): string => `/apis/${group}/namespaces/shop/${plural}`;

const tried = (path: string, object: object): ApiRequest => ({
  method: "POST",
  path: `${path}?dryRun=All&fieldValidation=Strict`,
  body: { metadata: { name: "recent" }, ...object },
});
const withSpecs = (path: string, ...specs: readonly object[]): ApiRequest[] =>
  specs.map((spec) => tried(path, { spec }));

const app = { name: "app", image: "nginx" };
const labels = { app: "recent" };
const workload = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers: [app] } } };
const ports = [{ port: 80 }];
const restartPolicyRules = [{ action: "Restart", exitCodes: { operator: "In", values: [42] } }];
const fromFile = { name: "A", valueFrom: { fileKeyRef: { volumeName: "v", path: "a.env", key: "A" } } };
const scaled = { scaleTargetRef: { apiVersion: "apps/v1", kind: "Deployment", name: "web" }, maxReplicas: 2 };
const pod = `${SHOP}/pods/recent`;

export const RECENT: readonly ApiRequest[] = [
  ...withSpecs(
    `${SHOP}/pods`,
    { containers: [app], hostnameOverride: "other" },
    { containers: [app], hostUsers: false, securityContext: { supplementalGroupsPolicy: "Strict" } },
    { containers: [{ ...app, restartPolicy: "Never", restartPolicyRules }] },
    { containers: [{ ...app, resizePolicy: [{ resourceName: "cpu", restartPolicy: "NotRequired" }] }] },
    { containers: [{ ...app, env: [{ name: "1 a:b", value: "c" }] }] },
    { containers: [{ ...app, env: [{ name: "a=b", value: "c" }] }] },
    { containers: [{ ...app, env: [fromFile] }], volumes: [{ name: "v", emptyDir: {} }] },
    { containers: [{ ...app, lifecycle: { preStop: { sleep: { seconds: 0 } } } }] },
    { containers: [app], volumes: [{ name: "v", image: { reference: "example.com/data:1" } }] },
    { containers: [app], dnsConfig: { searches: ["_tcp.example.com", "."] } },
    {
      containers: [80, 81].map((port) => ({ ...app, name: `c${port}`, ports: [{ name: "web", containerPort: port }] })),
    },
  ),
  // a pod's generation counts the changes of its spec
  { method: "POST", path: `${SHOP}/pods`, body: { metadata: { name: "recent" }, spec: { containers: [app] } } },
  ...[
    [pod, { metadata: { labels } }] as const,
    [pod, { spec: { activeDeadlineSeconds: 60 } }] as const,
    [`${pod}/ephemeralcontainers`, { spec: { ephemeralContainers: [{ ...app, name: "debug" }] } }] as const,
  ].map(([path, body]): ApiRequest => ({ method: "PATCH", path, type: MERGE, body })),
  { method: "DELETE", path: pod },
  tried(`${SHOP}/services`, { metadata: { name: "1st" }, spec: { clusterIP: "None" } }),
  ...withSpecs(
    `${SHOP}/services`,
    { clusterIP: "None", externalIPs: ["192.0.2.1"], loadBalancerIP: "192.0.2.2", sessionAffinity: "ClientIP" },
    { ports, externalIPs: ["192.0.2.1"] },
    ...["PreferClose", "PreferSameZone", "PreferSameNode"].map((trafficDistribution) => ({
      ports,
      trafficDistribution,
    })),
  ),
  {
    method: "GET",
    path: `${SHOP}/endpoints?watch=1&timeoutSeconds=1&fieldSelector=metadata.name%3Dnone`,
  },
  ...withSpecs(
    inShop("networking.k8s.io/v1", "networkpolicies"),
    ...["192.0.2.5/24", "192.0.2.128/25", "2001:db8::1/64", "2001:db8::/32"].map((cidr) => ({
      ingress: [{ from: [{ ipBlock: { cidr } }] }],
    })),
  ),
  ...withSpecs(
    inShop("apps/v1", "statefulsets"),
    { ...workload, serviceName: "Not_valid" },
    { ...workload, volumeClaimTemplates: [{ metadata: { name: "data" }, spec: {} }] },
  ),
  ...withSpecs(
    inShop("autoscaling/v2", "horizontalpodautoscalers"),
    { ...scaled, behavior: { scaleUp: { tolerance: "0.05" } } },
    { ...scaled, scaleTargetRef: { apiVersion: "v1", kind: "ReplicationController", name: "old" } },
  ),
  ...withSpecs(`${SHOP}/resourcequotas`, {
    hard: { cpu: "2", "limits.cpu": "1", "requests.memory": "2Gi", "limits.memory": "1Gi" },
  }),
  ...withSpecs(
    "/apis/storage.k8s.io/v1/csidrivers",
    { tokenRequests: [{ audience: "a" }] },
    { tokenRequests: [{ audience: "a" }], serviceAccountTokenInSecrets: true, nodeAllocatableUpdatePeriodSeconds: 60 },
  ),
];
