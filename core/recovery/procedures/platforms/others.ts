/** RKE1, k0s and kOps: their pages, and the commands that restore their own backups. Only the runbook has more steps. */
import { copyingFirst, filesOverSsh } from "../copies.ts";
import { ownClient, spaceSteps, whereToRun } from "../etcdctl.ts";
import { linked } from "./linked.ts";

const RANCHER_DOCS = "https://ranchermanager.docs.rancher.com";

/** The container has etcdctl's settings (rancher/rancher-docs, troubleshooting-etcd-nodes.md). */
const RKE1_ETCDCTL = "docker exec etcd etcdctl";
const rke1Client = ownClient((situation, target) => ({
  program: RKE1_ETCDCTL,
  note: whereToRun(situation, target, "etcd node"),
}));
const [RKE1_DATA, K0S_DATA] = ["/var/lib/etcd", "/var/lib/k0s/etcd"];

/** rancher/rke1-docs, docs/etcd-snapshots/restoring-from-backup; rancher/rke, services/etcd.go. */
export const RKE1 = {
  recovery: "https://rke.docs.rancher.com/etcd-snapshots/restoring-from-backup",
  members: "https://rke.docs.rancher.com/managing-clusters",
  troubleshooting: `${RANCHER_DOCS}/troubleshooting/kubernetes-components/troubleshooting-etcd-nodes`,
  restoreInRancher: `${RANCHER_DOCS}/how-to-guides/new-user-guides/backup-restore-and-disaster-recovery/restore-rancher-launched-kubernetes-clusters-from-backup`,
  data: RKE1_DATA,
  source: filesOverSsh(RKE1_DATA),
  etcdctl: RKE1_ETCDCTL,
  freeSpace: spaceSteps(() => ({ program: RKE1_ETCDCTL, note: "" }), {}),
  snapshots: "/opt/rke/etcd-snapshots",
  /** @param name a shell word */
  restore: (name: string): string => `rke etcd snapshot-restore --config cluster.yml --name=${name}`,
} as const;

/** k0sproject/k0s, docs/backup.md and pkg/backup/etcd_unix.go. */
export const K0S = {
  recovery: "https://docs.k0sproject.io/stable/backup/",
  members: "https://docs.k0sproject.io/stable/remove_controller/",
  data: K0S_DATA,
  unit: "k0scontroller",
  source: filesOverSsh(K0S_DATA),
  /** @param words shell words, the last of which is the archive */
  restore: (...words: readonly string[]): string => `k0s restore ${words.join(" ")}`,
} as const;

const KOPS_PAGE = "https://kops.sigs.k8s.io/operations/etcd_backup_restore_encryption/";

/** kubernetes/kops, docs/operations/etcd_backup_restore_encryption.md. */
export const KOPS = {
  recovery: KOPS_PAGE,
  members: "https://github.com/kubernetes-sigs/etcd-manager#leader-control-loop",
  /** @param store a shell word */
  manager: (store: string): string => `etcd-manager-ctl --backup-store=${store}`,
} as const;

export const OTHERS = {
  rke1: copyingFirst(linked("RKE1", RKE1, rke1Client), () => RKE1.source),
  k0s: { ...copyingFirst(linked("k0s", K0S), () => K0S.source), log: undefined },
  kops: copyingFirst(linked("kOps", KOPS)),
};
