import { posix } from "node:path";
import { backupName } from "../../procedure/backup-file.ts";
import { HOST_DIRECTORY, localPath, on, quote } from "../../procedure/shell.ts";
import { NOTHING_TO_UNDO, type ProcedureInput, WORKSTATION } from "../../procedure/step.ts";
import {
  CANNOT_UNDO,
  copyDatabaseTo,
  copyTo,
  hostsOf,
  needsDigest,
  NODES_ARE_READY,
  onEach,
  type VendorProcedures,
} from "./vendor.ts";

const SNAPSHOTS = "/opt/rke/etcd-snapshots";
const COPY = `${HOST_DIRECTORY}/backup`;

export function rke1(input: ProcedureInput): VendorProcedures {
  const { file } = input.backup;
  const hosts = hostsOf(input);
  // RKE looks for /backup/NAME inside NAME.zip, so a renamed archive gets its name back.
  const own = file.containers.join() === "zip" ? /^\/?backup\/([^/]+)$/.exec(file.entry)?.[1] : undefined;
  const name = own ?? "recovery";
  const path = quote(posix.join(SNAPSHOTS, own === undefined ? name : `${name}.zip`));
  return {
    page: "https://rke.docs.rancher.com/etcd-snapshots/restoring-from-backup",
    needs: [
      "On the workstation: `rke`, and the cluster's `cluster.yml` and `cluster.rkestate`. If Rancher created the cluster, restore it in Rancher instead.",
      ...needsDigest(input),
    ],
    totalLoss: [
      ...(own === undefined ? copyDatabaseTo(hosts, input, COPY) : [copyTo(hosts, localPath(backupName(file)), COPY)]),
      {
        title: "Put it where RKE looks for it",
        why: "RKE compares the file on all etcd nodes.",
        actions: onEach(hosts, `mkdir -p ${SNAPSHOTS}`, `cp --backup=numbered ${COPY} ${path}`),
        verify: { expect: "Every host prints the same checksum.", actions: onEach(hosts, `sha256sum ${path}`) },
        backOut: NOTHING_TO_UNDO,
      },
      {
        title: "Restore the cluster",
        why: "**This removes the whole Kubernetes cluster and builds it again.** Run it in the directory of `cluster.yml`, after replacing dead nodes in that file.",
        actions: [on(WORKSTATION, `rke etcd snapshot-restore --config cluster.yml --name=${quote(name)}`)],
        verify: NODES_ARE_READY,
        backOut: CANNOT_UNDO,
      },
    ],
  };
}
