/** What each distribution's own tool accepts, and its command. No test runs these tools: each entry cites its source. */
import { basename, resolve } from "node:path";
import { quote } from "../../../../base/text/shell-quote.ts";
import { DISTRIBUTION_NAMES, type Vendor } from "../../../../contract/diagnosis/distributions.ts";
import { argument, type Result } from "../../../findings/index.ts";
import {
  bootstrapFrom,
  clusterReset,
  K0S,
  KOPS,
  type Program,
  restoreFlags,
  RKE1,
  scriptPath,
  talosctl,
} from "../../../procedures/index.ts";
import type { Backup } from "../../backup.ts";
import { databaseArgument, repairedName } from "../commands.ts";
import type { CheckContext } from "../context.ts";
import { restoreWithEtcd } from "./etcd.ts";

const GARDENER_NAME = /^Full-\d{8,}-\d{8,}-\d+/;

/**
 * The distribution, if its restore never skips the hash check. See k3s-io/k3s, pkg/etcd/etcd.go (Restore); rancher/rke,
 * services/etcd.go (RestoreEtcdSnapshot); k0sproject/k0s, pkg/backup/etcd_unix.go; kubernetes-sigs/etcd-manager,
 * pkg/etcd/etcdprocess.go (RestoreV3Snapshot); openshift/cluster-etcd-operator, bindata/etcd/cluster-restore.sh; and
 * gardener/etcd-backup-restore, pkg/snapshot/restorer/restorer.go.
 */
export function requiresDigest({ vendor, backup }: CheckContext): string | undefined {
  const { name, entry } = backup.input.file;
  if (vendor === undefined) return GARDENER_NAME.test(basename(entry || name)) ? "Gardener" : undefined;
  return vendor === "talos" ? undefined : DISTRIBUTION_NAMES[vendor];
}

/** What must be done first for a tool that takes a plain snapshot, each followed by a comma. */
function preparation({ input: { file }, summary }: Backup): string {
  return `${file.containers.length > 0 ? "unpack it, " : ""}${summary.digest === "none" ? "add a digest, " : ""}`;
}

/**
 * k3s-io/docs, docs/cli/etcd-snapshot.md; rancher/rke2-docs, docs/datastore/backup_restore.md. The path must be absolute.
 * Its suffix decides whether it is unzipped (k3s-io/k3s, pkg/etcd/etcd.go), and some releases fail on every zip
 * (https://github.com/k3s-io/k3s/issues/14526), so it is always unpacked first.
 */
function k3s(vendor: Program, { backup }: CheckContext): Result {
  const { path, file } = backup.input;
  const isNamedZip = (path ?? file.name).endsWith(".zip");
  const first = preparation(backup) || (isNamedZip ? "remove .zip from its name, " : "");
  const placeholder = `/ABSOLUTE/PATH/${backup.summary.digest === "none" ? repairedName(backup) : "SNAPSHOT"}`;
  const snapshot = first === "" && path !== undefined ? quote(resolve(path)) : placeholder;
  const name = DISTRIBUTION_NAMES[vendor];
  const isRefused = file.name !== "-" && file.containers.join() !== (isNamedZip ? "zip" : "");
  return {
    status: isRefused ? "warning" : "info",
    message: `To restore, ${first}stop all servers, then reset one from the snapshot${vendor === "k3s" ? " (for RKE2, with rke2 in place of k3s)" : ""}.`,
    evidence: isRefused
      ? [`${name} unzips a file whose name ends in .zip, and takes any other for a plain snapshot`]
      : [],
    fix: `${clusterReset(vendor)} ${restoreFlags(snapshot)} --token=TOKEN`,
    ...(isRefused && { caveat: `${name} refuses it in this form` }),
  };
}

/** openshift/cluster-etcd-operator, bindata/etcd/cluster-restore.sh. It takes the last file of each name. */
function openshift({ backup }: CheckContext): Result {
  const { staticResources, path } = backup.input;
  const result: Result = {
    status: "info",
    message: `To restore, ${preparation(backup)}put only this backup's snapshot_*.db and static_kuberesources_*.tar.gz in a directory, and follow OpenShift's procedure.`,
    fix: `${scriptPath("cluster-restore")} BACKUP_DIRECTORY`,
  };
  // Nothing can be beside a pipe or an upload.
  if (staticResources === undefined ? path === undefined : staticResources.problem === "") return result;
  return {
    ...result,
    status: "warning",
    evidence: [
      staticResources?.problem ?? "no readable static_kuberesources archive with the same stamp is beside the snapshot",
      "without the whole archive, the script fails after it has stopped etcd",
    ],
    caveat: `OpenShift's static_kuberesources archive is ${staticResources === undefined ? "missing" : "damaged"}`,
  };
}

/** rancher/rke1-docs, docs/etcd-snapshots/restoring-from-backup; rancher/rke, services/etcd.go. */
function rke1({ backup }: CheckContext): Result {
  const { containers, entry } = backup.input.file;
  const isOwnForm = containers.join() === "zip" && backup.summary.digest !== "none";
  const name = isOwnForm ? /(?:^|\/)backup\/([^/]+)$/.exec(entry)?.[1] : undefined;
  const copy = `copy it to ${RKE1.snapshots}/${name === undefined ? "NAME" : `${name}.zip`} on every etcd node`;
  return {
    status: "info",
    message: `To restore, ${name === undefined ? preparation(backup) : ""}${copy}, and run this, which removes and rebuilds the whole cluster.`,
    fix: RKE1.restore(quote(name ?? "NAME")),
  };
}

/** siderolabs/talos, cmd/talosctl/cmd/talos/bootstrap.go, and the reference of `talosctl bootstrap`. */
function talos({ backup }: CheckContext): Result {
  const { file, digest } = backup.summary;
  return {
    status: "info",
    message: `To restore, ${file.containers.length > 0 ? "unpack it, " : ""}prepare the control plane nodes as in Talos' guide to disaster recovery, then run this for one.`,
    fix: talosctl("NODE", bootstrapFrom(databaseArgument(backup), digest !== "none")),
  };
}

/** k0sproject/k0s, docs/backup.md and pkg/backup/etcd_unix.go. */
function k0s(context: CheckContext): Result {
  const { producer, file, path } = context.backup.input;
  if (producer !== "k0s" || file.containers.join() !== "gzip,tar" || context.backup.summary.digest === "none")
    return withoutVendor(context, 'k0s restores only a complete archive of "k0s backup"');
  return {
    status: "info",
    message: "To restore, run this on a new controller, start it, and join the other controllers again.",
    fix: K0S.restore(argument(path ?? file.name)),
  };
}

/** kubernetes/kops, docs/operations/etcd_backup_restore_encryption.md. */
function kops(context: CheckContext): Result {
  const { file, digest } = context.backup.summary;
  if (file.containers.at(-1) !== "gzip" || digest === "none")
    return withoutVendor(context, "kOps restores only the backups that etcd-manager wrote to its store");
  return {
    status: "info",
    message: "To restore, run this for main and for events, then restart etcd-manager on all control plane hosts.",
    fix: `${KOPS.manager("STATE_STORE/CLUSTER/backups/etcd/main")} restore-backup BACKUP_NAME`,
  };
}

function withoutVendor(context: CheckContext, caveat: string): Result {
  const result = restoreWithEtcd(context);
  return {
    ...result,
    status: "warning",
    message: `${caveat}, so this file needs etcd's own tool. ${result.message}`,
    caveat,
  };
}

export const VENDOR_RESTORES: Readonly<Record<Vendor, (context: CheckContext) => Result>> = {
  k3s: (context) => k3s("k3s", context),
  rke2: (context) => k3s("rke2", context),
  openshift,
  rke1,
  talos,
  k0s,
  kops,
};
