/** Writes an export for Kubernetes: a StatefulSet in a namespace of its own, with Services, policies and backups. */
import { inTlsDirectory, issueCertificates, MOUNTED_CERTIFICATES } from "./certificates.ts";
import { type ExportFiles, type Placement, urlOf, yamlOf } from "./containers.ts";
import { backupPod, MEMBER_LABELS, memberPod, readerPod, verifierPod } from "./kubernetes-pods.ts";
import type { ExportPlan } from "./plan.ts";
import { commands, readme, RESTORE_BACKUP, restoreCommands, VERIFY_BACKUP } from "./readme.ts";
import { BACKUP_SCRIPT, BACKUPS_KEPT, memberScript, WAIT_FOR_DATA } from "./scripts.ts";

const GIB = 1024 ** 3;
const VERIFIER = "etcd-backup-verifier";

export function kubernetesFiles(plan: ExportPlan, now: Date): ExportFiles {
  const members = plan.members.map((name, at): Placement => ({
    name,
    container: `etcd-${at}`,
    hostname: `etcd-${at}.etcd.${plan.project}.svc`,
  }));
  const service = `etcd-client.${plan.project}.svc`;
  const names = [...members.map(({ hostname }) => hostname), service];
  const hostnames = [...names, ...names.map((name) => `${name}.cluster.local`), "etcd-client"];
  const certificates = issueCertificates(plan, hostnames, now);
  const data = Object.fromEntries(MOUNTED_CERTIFICATES.map((name) => [name, btoa(certificates[name] ?? "")]));
  const start = ["kubectl apply -f manifests", ...uploads(plan, members, "restore < snapshot.db")];
  return {
    files: {
      // kubectl applies a directory in alphabetical order, and the namespace must be first.
      "manifests/etcd.yaml": yamlOf(...clusterObjects(plan, members)),
      "manifests/scheduled-backup.yaml": yamlOf(...backupObjects(plan, service)),
      "backup-reader.yaml": yamlOf(object(plan, "v1", "Pod", "etcd-backup-reader", readerPod())),
      "backup-verifier.yaml": yamlOf(object(plan, "v1", "Pod", VERIFIER, verifierPod(plan, members[0]!.container))),
      "README.md": kubernetesReadme(plan, members, service, start),
    },
    secrets: {
      ...inTlsDirectory(certificates),
      ...(plan.tls && { "manifests/tls-secret.yaml": yamlOf(object(plan, "v1", "Secret", "etcd-tls", { data })) }),
    },
    start,
  };
}

function object({ project }: ExportPlan, apiVersion: string, kind: string, name: string, rest: object): object {
  return { apiVersion, kind, metadata: { name, namespace: project }, ...rest };
}

const claim = (bytes: number): object => ({
  accessModes: ["ReadWriteOnce"],
  resources: { requests: { storage: `${Math.ceil(bytes / GIB)}Gi` } },
});

/** The size that the database can reach. */
function databaseBytes({ flags, snapshot }: ExportPlan): number {
  const quota = Number(flags.find((flag) => flag.startsWith("--quota-backend-bytes="))?.split("=")[1]);
  return Math.max(quota > 0 ? quota : 2 * GIB, snapshot.bytes);
}

function clusterObjects(plan: ExportPlan, members: readonly Placement[]): object[] {
  const selector = { matchLabels: MEMBER_LABELS };
  const client = { name: "client", port: 2379 };
  return [
    {
      apiVersion: "v1",
      kind: "Namespace",
      metadata: {
        name: plan.project,
        labels: { "pod-security.kubernetes.io/enforce": "restricted" },
        annotations: { "quorum-lab/exported-from": plan.labName },
      },
    },
    object(plan, "networking.k8s.io/v1", "NetworkPolicy", "etcd", {
      spec: { podSelector: selector, policyTypes: ["Ingress"], ingress: [{ from: [{ podSelector: {} }] }] },
    }),
    object(plan, "v1", "ConfigMap", "etcd-scripts", {
      data: { "member.sh": memberScript(plan, members, WAIT_FOR_DATA), "backup.sh": BACKUP_SCRIPT },
    }),
    object(plan, "v1", "Service", "etcd", {
      spec: {
        clusterIP: "None",
        // Members must find each other before any of them is ready.
        publishNotReadyAddresses: true,
        selector: MEMBER_LABELS,
        ports: [client, { name: "peer", port: 2380 }],
      },
    }),
    object(plan, "v1", "Service", "etcd-client", { spec: { selector: MEMBER_LABELS, ports: [client] } }),
    object(plan, "policy/v1", "PodDisruptionBudget", "etcd", { spec: { maxUnavailable: 1, selector } }),
    object(plan, "apps/v1", "StatefulSet", "etcd", {
      spec: {
        serviceName: "etcd",
        replicas: members.length,
        // The first member is not ready without a quorum.
        podManagementPolicy: "Parallel",
        selector,
        template: memberPod(plan),
        // A defragmentation or a restore needs room for a second copy. The rest is for the WAL.
        volumeClaimTemplates: [{ metadata: { name: "data" }, spec: claim(2 * databaseBytes(plan) + GIB) }],
      },
    }),
  ];
}

function backupObjects(plan: ExportPlan, service: string): object[] {
  const template = backupPod(plan, urlOf(plan, service, 2379));
  return [
    object(plan, "v1", "PersistentVolumeClaim", "etcd-backups", {
      spec: claim((BACKUPS_KEPT + 1) * databaseBytes(plan)),
    }),
    object(plan, "batch/v1", "CronJob", "etcd-backup", {
      spec: {
        schedule: "0 3 * * *",
        concurrencyPolicy: "Forbid",
        jobTemplate: { spec: { backoffLimit: 3, activeDeadlineSeconds: 3600, template } },
      },
    }),
  ];
}

const inInitContainer = ({ project }: ExportPlan, pod: string): string =>
  `kubectl -n ${project} exec -i ${pod} -c wait-for-data -- sh /scripts/member.sh`;

const untilWaiting = ({ project }: ExportPlan, pods: readonly string[]): string =>
  `kubectl -n ${project} wait --timeout=5m --for=jsonpath='{.status.initContainerStatuses[1].started}'=true pod ${pods.join(" ")}`;

/** An upload works for any size. A ConfigMap or a Secret holds at most 1 MiB. */
function uploads(plan: ExportPlan, members: readonly Placement[], action: string): string[] {
  const pods = members.map(({ container }) => container);
  return [
    `kubectl -n ${plan.project} wait --timeout=5m --for=jsonpath='{.status.replicas}'=${pods.length} statefulset etcd`,
    untilWaiting(plan, pods),
    ...pods.map((pod) => `${inInitContainer(plan, pod)} ${action}`),
  ];
}

function kubernetesReadme(
  plan: ExportPlan,
  members: readonly Placement[],
  service: string,
  start: readonly string[],
): string {
  const kubectl = `kubectl -n ${plan.project}`;
  const last = members.at(-1)!.container;
  return readme(plan, {
    start: `You need Kubernetes and kubectl 1.31 or later, and a default StorageClass.
Each pod waits until you upload the snapshot, once.

${commands(...start, `${kubectl} rollout status statefulset etcd`, `${kubectl} exec etcd-0 -c etcd -- etcdctl endpoint health --cluster`)}

The pods are ${members.map(({ name, container }) => `${container} (${name})`).join(", ")}. Changing \`replicas\` does not change etcd's membership.`,
    access: `Clients use \`${urlOf(plan, service, 2379)}\`, or \`${kubectl} port-forward service/etcd-client 2379\`.
A NetworkPolicy admits only pods of this namespace. **If your network plugin does not enforce NetworkPolicies, every pod
in the cluster can connect.**`,
    backup: `The CronJob \`etcd-backup\` saves a snapshot every day to the volume \`etcd-backups\`, and keeps ${BACKUPS_KEPT}. Deleting the namespace
deletes them too, so copy them elsewhere:

${commands(
  "kubectl apply -f backup-reader.yaml",
  `${kubectl} wait --timeout=5m --for=condition=Ready pod etcd-backup-reader`,
  `${kubectl} cp etcd-backup-reader:/backups backups`,
  "kubectl delete -f backup-reader.yaml",
)}`,
    replace: commands(
      `${kubectl} delete pvc data-${last} --wait=false`,
      `${kubectl} delete pod ${last}`,
      `${kubectl} wait --timeout=5m --for=create pod ${last}`,
      untilWaiting(plan, [last]),
      `${inInitContainer(plan, last).replace(" -i ", " ")} rejoin`,
    ),
    restore: `If the namespace no longer exists, run \`kubectl apply -f manifests\` first.

${restoreCommands(
  "kubectl delete -f backup-verifier.yaml --ignore-not-found",
  "kubectl apply -f backup-verifier.yaml",
  `${kubectl} wait --timeout=5m --for=condition=Ready pod ${VERIFIER}`,
  `${kubectl} exec -i ${VERIFIER} -c verifier -- sh /scripts/member.sh ${VERIFY_BACKUP}`,
  "kubectl delete -f backup-verifier.yaml",
  `${kubectl} delete statefulset etcd --cascade=foreground --ignore-not-found`,
  `${kubectl} delete pvc ${members.map(({ container }) => `data-${container}`).join(" ")} --ignore-not-found`,
  "kubectl apply -f manifests",
  ...uploads(plan, members, RESTORE_BACKUP),
)}`,
  });
}
