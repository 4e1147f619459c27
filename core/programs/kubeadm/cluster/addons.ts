/** The CoreDNS and kube-proxy add-ons. Their objects match kubeadm's, and their pods are simulated. */
import { parse } from "yaml";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import type { JsonMap } from "../../../kubernetes/server/objects/kube-object.ts";
import { yamlText } from "../../../kubernetes/schema/yaml-text.ts";
import {
  clusterServer,
  CONTROL_PLANE,
  kubeadmHas,
  NODE_TOKEN_GROUP,
  type Plan,
  serviceAddress,
} from "../configuration.ts";
import { patched } from "../files/patches.ts";
import type { KubeadmHost } from "../host.ts";
import { imagesOf } from "../images.ts";
import { type Api, clusterBinding, groups, objectOf, readers, SYSTEM } from "./api.ts";

const LINUX = { "kubernetes.io/os": "linux" };
const account = (name: string): JsonMap[] => [{ kind: "ServiceAccount", name, namespace: SYSTEM }];

const corefile = (domain: string): string => `.:53 {
    errors
    health {
       lameduck 5s
    }
    ready
    kubernetes ${domain} in-addr.arpa ip6.arpa {
       pods insecure
       fallthrough in-addr.arpa ip6.arpa
       ttl 30
    }
    prometheus :9153
    forward . /etc/resolv.conf {
       max_concurrent 1000
    }
    cache 30 {
       disable success ${domain}
       disable denial ${domain}
    }
    loop
    reload
    loadbalance
}
`;

export async function applyDns(machine: KubeadmHost, api: Api, plan: Plan): Promise<void> {
  const { cluster } = plan;
  if (cluster.dns.disabled === true) return;
  const labels = { "k8s-app": "kube-dns" };
  const ports = [["dns", 53, "UDP"] as const, ["dns-tcp", 53, "TCP"] as const, ["metrics", 9153, "TCP"] as const];
  const container = {
    name: "coredns",
    image: imagesOf(plan)["coredns"],
    imagePullPolicy: "IfNotPresent",
    args: ["-conf", "/etc/coredns/Corefile"],
    ports: [...ports, ["liveness-probe", 8080, "TCP"], ["readiness-probe", 8181, "TCP"]].map(
      ([name, containerPort, protocol]) => ({ name, containerPort, protocol }),
    ),
    livenessProbe: {
      httpGet: { path: "/health", port: "liveness-probe", scheme: "HTTP" },
      initialDelaySeconds: 60,
      timeoutSeconds: 5,
      successThreshold: 1,
      failureThreshold: 5,
    },
    readinessProbe: { httpGet: { path: "/ready", port: "readiness-probe", scheme: "HTTP" } },
    resources: { limits: { memory: "170Mi" }, requests: { cpu: "100m", memory: "70Mi" } },
    securityContext: {
      allowPrivilegeEscalation: false,
      capabilities: { add: ["NET_BIND_SERVICE"], drop: ["ALL"] },
      readOnlyRootFilesystem: true,
    },
    volumeMounts: [{ name: "config-volume", mountPath: "/etc/coredns", readOnly: true }],
  };
  const apart = {
    labelSelector: { matchExpressions: [{ key: "k8s-app", operator: "In", values: ["kube-dns"] }] },
    topologyKey: "kubernetes.io/hostname",
  };
  const pod = {
    affinity: {
      podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm: apart }] },
    },
    containers: [container],
    dnsPolicy: "Default",
    nodeSelector: LINUX,
    priorityClassName: "system-cluster-critical",
    serviceAccountName: "coredns",
    tolerations: [
      { key: "CriticalAddonsOnly", operator: "Exists" },
      { key: CONTROL_PLANE, effect: "NoSchedule" },
    ],
    volumes: [
      { name: "config-volume", configMap: { name: "coredns", items: [{ key: "Corefile", path: "Corefile" }] } },
    ],
  };
  const watched = (group: string, ...resources: string[]): JsonMap => ({
    apiGroups: [group],
    resources,
    verbs: ["list", "watch"],
  });
  const isNew = machine.isDry || (await api.get("Service", SYSTEM, "kube-dns")) === undefined;
  // an upgrade keeps an administrator's changes to these objects
  const once = (object: KubeObject): KubeObject[] => (isNew ? [object] : []);
  const deployment = objectOf("Deployment", SYSTEM, "coredns", {
    metadata: { labels },
    spec: {
      ...(isNew && { replicas: 2 }),
      selector: { matchLabels: labels },
      strategy: { type: "RollingUpdate", rollingUpdate: { maxUnavailable: 1 } },
      template: { metadata: { labels }, spec: pod },
    },
  });
  await api.put(
    ...once(objectOf("ConfigMap", SYSTEM, "coredns", { data: { Corefile: corefile(cluster.networking.dnsDomain) } })),
    objectOf("ClusterRole", "", "system:coredns", {
      rules: [
        watched("", "endpoints", "services", "pods", "namespaces"),
        watched("discovery.k8s.io", "endpointslices"),
      ],
    }),
    clusterBinding("system:coredns", "system:coredns", account("coredns")),
    objectOf("ServiceAccount", SYSTEM, "coredns"),
    parse(patched(machine, plan.node.patches, "corednsdeployment", yamlText(deployment))) as KubeObject,
    ...once(
      objectOf("Service", SYSTEM, "kube-dns", {
        metadata: {
          annotations: { "prometheus.io/port": "9153", "prometheus.io/scrape": "true" },
          labels: { ...labels, "kubernetes.io/cluster-service": "true", "kubernetes.io/name": "CoreDNS" },
        },
        spec: {
          clusterIP: serviceAddress(cluster, 10),
          ports: ports.map(([name, port, protocol]) => ({ name, port, protocol, targetPort: port })),
          selector: labels,
        },
      }),
    ),
  );
  machine.say("[addons] Applied essential addon: CoreDNS");
}

export async function applyProxy(machine: KubeadmHost, api: Api, plan: Plan): Promise<void> {
  if (plan.cluster.proxy.disabled === true) return;
  const [labels, directory, secrets] = [
    { "k8s-app": "kube-proxy" },
    "/var/lib/kube-proxy",
    "/var/run/secrets/kubernetes.io/serviceaccount",
  ];
  const config = {
    ...{
      apiVersion: "kubeproxy.config.k8s.io/v1alpha1",
      kind: "KubeProxyConfiguration",
      bindAddress: "0.0.0.0",
      mode: kubeadmHas(plan, "explicitProxyMode") ? "iptables" : "",
    },
    ...{
      clientConnection: { kubeconfig: `${directory}/kubeconfig.conf` },
      clusterCIDR: plan.cluster.networking.podSubnet ?? "",
    },
  };
  const kubeconfig = {
    ...{ apiVersion: "v1", kind: "Config", "current-context": "default" },
    clusters: [
      { name: "default", cluster: { "certificate-authority": `${secrets}/ca.crt`, server: clusterServer(plan) } },
    ],
    contexts: [{ name: "default", context: { cluster: "default", namespace: "default", user: "default" } }],
    users: [{ name: "default", user: { tokenFile: `${secrets}/token` } }],
  };
  const map = objectOf("ConfigMap", SYSTEM, "kube-proxy", {
    metadata: { labels: { app: "kube-proxy" } },
    data: { "config.conf": yamlText(config), "kubeconfig.conf": yamlText(kubeconfig) },
  });
  const container = {
    name: "kube-proxy",
    image: imagesOf(plan)["kube-proxy"],
    imagePullPolicy: "IfNotPresent",
    command: ["/usr/local/bin/kube-proxy", `--config=${directory}/config.conf`, "--hostname-override=$(NODE_NAME)"],
    env: [{ name: "NODE_NAME", valueFrom: { fieldRef: { fieldPath: "spec.nodeName" } } }],
    securityContext: { privileged: true },
    volumeMounts: [
      { name: "kube-proxy", mountPath: directory },
      { name: "xtables-lock", mountPath: "/run/xtables.lock" },
      { name: "lib-modules", mountPath: "/lib/modules", readOnly: true },
    ],
  };
  const pod = {
    containers: [container],
    hostNetwork: true,
    nodeSelector: LINUX,
    priorityClassName: "system-node-critical",
    serviceAccountName: "kube-proxy",
    tolerations: [{ operator: "Exists" }],
    volumes: [
      { name: "kube-proxy", configMap: { name: "kube-proxy" } },
      { name: "xtables-lock", hostPath: { path: "/run/xtables.lock", type: "FileOrCreate" } },
      { name: "lib-modules", hostPath: { path: "/lib/modules" } },
    ],
  };
  const daemonSet = objectOf("DaemonSet", SYSTEM, "kube-proxy", {
    metadata: { labels },
    spec: {
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: pod },
      updateStrategy: { type: "RollingUpdate" },
    },
  });
  await api.put(
    map,
    objectOf("ServiceAccount", SYSTEM, "kube-proxy"),
    parse(patched(machine, plan.node.patches, "kubeproxydaemonset", yamlText(daemonSet))) as KubeObject,
    clusterBinding("kubeadm:node-proxier", "system:node-proxier", account("kube-proxy")),
    ...readers("kube-proxy", map, groups(NODE_TOKEN_GROUP)),
  );
  machine.say("[addons] Applied essential addon: kube-proxy");
}
