/** RKE1, k0s and kOps: their pages, and the commands that restore their own backups. Only the runbook has more steps. */
import { linked } from "./linked.ts";

const RANCHER_DOCS = "https://ranchermanager.docs.rancher.com";

/** rancher/rke1-docs, docs/etcd-snapshots/restoring-from-backup; rancher/rke, services/etcd.go. */
export const RKE1 = {
  recovery: "https://rke.docs.rancher.com/etcd-snapshots/restoring-from-backup",
  members: "https://rke.docs.rancher.com/managing-clusters",
  troubleshooting: `${RANCHER_DOCS}/troubleshooting/kubernetes-components/troubleshooting-etcd-nodes`,
  restoreInRancher: `${RANCHER_DOCS}/how-to-guides/new-user-guides/backup-restore-and-disaster-recovery/restore-rancher-launched-kubernetes-clusters-from-backup`,
  snapshots: "/opt/rke/etcd-snapshots",
  /** @param name a shell word */
  restore: (name: string): string => `rke etcd snapshot-restore --config cluster.yml --name=${name}`,
} as const;

/** k0sproject/k0s, docs/backup.md and pkg/backup/etcd_unix.go. */
export const K0S = {
  recovery: "https://docs.k0sproject.io/stable/backup/",
  members: "https://docs.k0sproject.io/stable/remove_controller/",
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

export const OTHERS = { rke1: linked("RKE1", RKE1), k0s: linked("k0s", K0S), kops: linked("kOps", KOPS) };
