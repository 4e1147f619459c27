import { posix } from "node:path";
import { on } from "../../procedure/shell.ts";
import { NOTHING_TO_UNDO, type ProcedureInput, WORKSTATION } from "../../procedure/step.ts";
import { hostsOf, NODES_ARE_READY, onEach, type VendorProcedures } from "./vendor.ts";

const manager = (cluster: string, command: string): string =>
  `etcd-manager-ctl --backup-store=STATE_STORE/CLUSTER_NAME/backups/etcd/${cluster} ${command}`;

export function kops(input: ProcedureInput): VendorProcedures {
  const { file } = input.backup;
  const main = /(?:^|\/)(\d{4}-\d\d-\d\dT[\d:]+Z-\d+)\/etcd\.backup\.gz$/.exec(posix.join(file.name, file.entry))?.[1];
  return {
    page: "https://kops.sigs.k8s.io/operations/etcd_backup_restore_encryption/",
    needs: [
      "On the workstation: `etcd-manager-ctl` and access to the state store. kOps restores from there, not from a local file.",
      "The values of `STATE_STORE`, such as `s3://bucket`, and `CLUSTER_NAME`: replace both in the commands.",
    ],
    totalLoss: [
      {
        title: "Choose the backups",
        why: "kOps has two etcd clusters, `main` and `events`, each with its own backups.",
        actions: [on(WORKSTATION, manager("main", "list-backups"), manager("events", "list-backups"))],
        verify: { expect: "Both have a backup from the time that you want.", actions: [] },
        backOut: NOTHING_TO_UNDO,
      },
      {
        title: "Request the restore",
        why: `Replace ${main === undefined ? "`MAIN_BACKUP` and " : ""}\`EVENTS_BACKUP\` with your choice.`,
        actions: [
          on(
            WORKSTATION,
            manager("main", `restore-backup ${main ?? "MAIN_BACKUP"}`),
            manager("events", "restore-backup EVENTS_BACKUP"),
          ),
        ],
        verify: { expect: "Both commands succeed. The restore does not begin yet.", actions: [] },
        backOut: { text: "Once it has begun, only another restore undoes it.", actions: [] },
      },
      {
        title: "Restart etcd-manager",
        why: "The kubelet starts the containers again, and they create a new cluster from the backup. Follow `/var/log/etcd.log` and `/var/log/etcd-events.log`.",
        actions: onEach(hostsOf(input), "crictl ps -q --name etcd-manager | xargs -r crictl stop"),
        verify: NODES_ARE_READY,
        backOut: { text: "Only another restore undoes it.", actions: [] },
      },
      {
        title: "Remove the addresses of old API servers",
        why: "If more addresses are listed than you have control-plane nodes, delete the old ones under `/registry/masterleases/`, as the vendor's page shows. Then roll the worker nodes.",
        actions: [on(WORKSTATION, "kubectl get endpoints kubernetes -n default -o yaml")],
        verify: { expect: "Only the running API servers are listed.", actions: [] },
        backOut: NOTHING_TO_UNDO,
      },
    ],
  };
}
