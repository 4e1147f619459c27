import { posix } from "node:path";
import { continued, localPath, on, quote, remotePath } from "../../procedure/shell.ts";
import { NOTHING_TO_UNDO, type ProcedureInput, type Step, WORKSTATION } from "../../procedure/step.ts";
import { CANNOT_UNDO, hostsOf, onEach, type VendorProcedures } from "./vendor.ts";

const DIRECTORY = "/home/core/etcd-recovery";
const script = (name: string): string => `sudo -E /usr/local/bin/${name}.sh`;
const overrides = (value: object | null): string =>
  continued(
    "oc patch etcd/cluster --type=merge",
    `-p ${quote(JSON.stringify({ spec: { unsupportedConfigOverrides: value } }))}`,
  );

const API_ANSWERS: Step["verify"] = {
  expect: "The API server answers, which takes several minutes.",
  actions: [on(WORKSTATION, "oc get nodes")],
};
const IS_STABLE: Step["verify"] = {
  expect: "The cluster becomes stable, which can take 15 minutes.",
  actions: [on(WORKSTATION, "oc adm wait-for-stable-cluster")],
};

/** The two files of one backup have the same timestamp in their names. */
function backupFiles({ backup: { file } }: ProcedureInput): string[] {
  const snapshot = posix.join(file.name, file.entry);
  const stamp = /^snapshot_(.+)\.db$/.exec(posix.basename(snapshot))?.[1];
  if (stamp === undefined || file.containers.length > 0)
    return ["snapshot_TIMESTAMP.db", "static_kuberesources_TIMESTAMP.tar.gz"];
  return [snapshot, posix.join(posix.dirname(snapshot), `static_kuberesources_${stamp}.tar.gz`)].map(localPath);
}

export function openshift(input: ProcedureInput): VendorProcedures {
  const hosts = hostsOf(input);
  const [first] = hosts;
  const guardOn = on(WORKSTATION, overrides(null));
  return {
    page: "https://docs.redhat.com/en/documentation/openshift_container_platform/4.19/html/etcd/backing-up-and-restoring-etcd-data",
    needs: [
      "Both files of one backup, with their original names, taken on the cluster's current patch release.",
      "SSH access as `core` to every control-plane host, and `oc` with a certificate-based kubeconfig, such as the installer's.",
      "The vendor's page for your release. These steps are for 4.19; older releases, single-node and two-node clusters differ.",
    ],
    totalLoss: [
      {
        title: "Copy the backup to the recovery host",
        why: "**Open an SSH session to every control-plane host now**: `oc debug` will stop working.",
        actions: [
          on(first, `install -d -m 700 -o core ${DIRECTORY}`),
          on(WORKSTATION, continued("scp", ...backupFiles(input), remotePath(first, `${DIRECTORY}/`, "core"))),
        ],
        verify: { expect: "The directory has these two files only.", actions: [on(first, `ls -l ${DIRECTORY}`)] },
        backOut: NOTHING_TO_UNDO,
      },
      {
        title: "Disable etcd",
        why: "A host that you cannot reach must be deleted and recreated afterward.",
        actions: onEach(hosts, script("disable-etcd")),
        verify: { expect: "The script reports that each container has stopped.", actions: [] },
        backOut: { text: "The vendor documents no way back: go on with the restore.", actions: [] },
      },
      {
        title: "Restore on the recovery host",
        why: "The etcd Operator adds the other members.",
        actions: [on(first, `${script("cluster-restore")} ${DIRECTORY}`)],
        verify: API_ANSWERS,
        backOut: CANNOT_UNDO,
      },
      {
        title: "Turn the quorum guard off",
        why: "It would keep the Operator from rolling out etcd.",
        actions: [on(WORKSTATION, overrides({ useUnsupportedUnsafeNonHANonProductionUnstableEtcd: true }))],
        verify: IS_STABLE,
        backOut: { text: "Do the next step.", actions: [] },
      },
      {
        title: "Turn the quorum guard on",
        why: "**Do not skip this.** Without the guard, a rollout can cost the quorum.",
        actions: [guardOn],
        verify: { expect: "Every Operator is available.", actions: [on(WORKSTATION, "oc get clusteroperators")] },
        backOut: NOTHING_TO_UNDO,
      },
    ],
    lostQuorum: [
      {
        title: "Restore the quorum on the survivor",
        why: "Choose a member that is not a learner and has the highest Raft index. Hosts that are online rejoin by themselves.",
        actions: [on(first, script("quorum-restore"))],
        verify: API_ANSWERS,
        backOut: CANNOT_UNDO,
      },
      {
        title: "Replace the hosts that are offline",
        why: "Delete and recreate their machines one at a time, as the vendor's page describes for your platform. **Do not delete the survivor's.**",
        actions: [on(WORKSTATION, "oc get machines -n openshift-machine-api -o wide")],
        verify: IS_STABLE,
        backOut: CANNOT_UNDO,
      },
    ],
  };
}
