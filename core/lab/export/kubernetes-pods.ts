/** The pods of a Kubernetes export. All of them meet the restricted Pod Security Standard. */
import { COPY_TOOLS, environmentOf, etcdFlags, etcdImage, MEMBER_SCRIPT, TOOLS_IMAGE } from "./containers.ts";
import type { ExportPlan } from "./plan.ts";

export const MEMBER_LABELS = { "app.kubernetes.io/name": "etcd" };

/** `nonroot` in the distroless image that etcd's is based on. */
const USER = 65532;
const METRICS_PORT = 2381;

const POD = {
  automountServiceAccountToken: false,
  // The Services would become ETCD_* variables, which etcd reads as flags.
  enableServiceLinks: false,
  securityContext: {
    runAsNonRoot: true,
    runAsUser: USER,
    runAsGroup: USER,
    fsGroup: USER,
    fsGroupChangePolicy: "OnRootMismatch",
    seccompProfile: { type: "RuntimeDefault" },
  },
};
const securityContext = {
  allowPrivilegeEscalation: false,
  readOnlyRootFilesystem: true,
  capabilities: { drop: ["ALL"] },
};
const COPY_CONTAINER = {
  name: "tools",
  image: TOOLS_IMAGE,
  command: COPY_TOOLS,
  volumeMounts: [{ name: "tools", mountPath: "/tools" }],
  securityContext,
};
const BACKUPS = { name: "backups", persistentVolumeClaim: { claimName: "etcd-backups" } };

function volumes({ tls }: ExportPlan): object[] {
  return [
    { name: "tools", emptyDir: {} },
    { name: "scripts", configMap: { name: "etcd-scripts" } },
    ...(tls ? [{ name: "tls", secret: { secretName: "etcd-tls", defaultMode: 0o440 } }] : []),
  ];
}

function etcdContainer(plan: ExportPlan, mount: object, variable: object): object {
  const environment = Object.entries(environmentOf(plan));
  const shared = ["tools", "scripts", ...(plan.tls ? ["tls"] : [])];
  return {
    image: etcdImage(plan),
    env: [variable, ...environment.map(([name, value]) => ({ name, value }))],
    volumeMounts: [mount, ...shared.map((name) => ({ name, mountPath: `/${name}`, readOnly: true }))],
    securityContext,
  };
}

export function memberPod(plan: ExportPlan): object {
  const member = { name: "MEMBER", valueFrom: { fieldRef: { fieldPath: "metadata.name" } } };
  const container = etcdContainer(plan, { name: "data", mountPath: "/var/lib/etcd" }, member);
  const probe = (path: string, periodSeconds: number, failureThreshold: number): object => ({
    httpGet: { path, port: "metrics" },
    periodSeconds,
    timeoutSeconds: 10,
    failureThreshold,
  });
  const apart = (topologyKey: string, weight: number): object => ({
    weight,
    podAffinityTerm: { topologyKey, labelSelector: { matchLabels: MEMBER_LABELS } },
  });
  return {
    metadata: { labels: MEMBER_LABELS },
    spec: {
      ...POD,
      affinity: {
        podAntiAffinity: {
          // Not required, so that it also starts on a cluster of one node.
          preferredDuringSchedulingIgnoredDuringExecution: [
            apart("kubernetes.io/hostname", 100),
            apart("topology.kubernetes.io/zone", 50),
          ],
        },
      },
      initContainers: [COPY_CONTAINER, { name: "wait-for-data", command: [...MEMBER_SCRIPT, "wait"], ...container }],
      containers: [
        {
          name: "etcd",
          command: [...MEMBER_SCRIPT, "start"],
          args: [...etcdFlags(plan), `--listen-metrics-urls=http://0.0.0.0:${METRICS_PORT}`],
          ...container,
          ports: [
            { name: "client", containerPort: 2379 },
            { name: "peer", containerPort: 2380 },
            { name: "metrics", containerPort: METRICS_PORT },
          ],
          resources: { requests: { cpu: "100m", memory: "256Mi" } },
          // /livez needs no quorum: restarting the remaining members would not bring one back.
          startupProbe: probe("/livez", 5, 120),
          livenessProbe: probe("/livez", 10, 6),
          readinessProbe: probe("/readyz", 5, 3),
        },
      ],
      volumes: volumes(plan),
    },
  };
}

export function backupPod(plan: ExportPlan, endpoint: string): object {
  const endpoints = { name: "ETCDCTL_ENDPOINTS", value: endpoint };
  const container = etcdContainer(plan, { name: "backups", mountPath: "/backups" }, endpoints);
  return {
    spec: {
      ...POD,
      restartPolicy: "Never",
      initContainers: [COPY_CONTAINER],
      containers: [{ name: "backup", command: ["/tools/sh", "/scripts/backup.sh"], ...container }],
      volumes: [BACKUPS, ...volumes(plan)],
    },
  };
}

/** Tries a backup on a volume of its own, because the members' pods may not be running when one is needed. */
export function verifierPod(plan: ExportPlan, member: string): object {
  const container = etcdContainer(
    plan,
    { name: "trial", mountPath: "/var/lib/etcd" },
    { name: "MEMBER", value: member },
  );
  return {
    spec: {
      ...POD,
      restartPolicy: "Never",
      terminationGracePeriodSeconds: 1,
      initContainers: [COPY_CONTAINER],
      containers: [{ name: "verifier", command: ["/tools/sleep", "3600"], ...container }],
      volumes: [{ name: "trial", emptyDir: {} }, ...volumes(plan)],
    },
  };
}

/** Mounts the backups for `kubectl cp`. It exits after an hour, so that it cannot keep the volume from the CronJob. */
export function readerPod(): object {
  const volumeMounts = [{ name: "backups", mountPath: "/backups", readOnly: true }];
  return {
    spec: {
      ...POD,
      restartPolicy: "Never",
      terminationGracePeriodSeconds: 1,
      containers: [{ name: "reader", image: TOOLS_IMAGE, command: ["sleep", "3600"], volumeMounts, securityContext }],
      volumes: [BACKUPS],
    },
  };
}
