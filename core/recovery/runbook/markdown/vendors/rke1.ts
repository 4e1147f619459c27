import { copyOne, RKE1, ROLES } from "../../../procedures/index.ts";
import { posix } from "node:path";
import { backupName } from "../../procedure/backup-file.ts";
import { HOST_DIRECTORY, localPath, on, quote } from "../../procedure/shell.ts";
import { NOTHING_TO_UNDO, WORKSTATION } from "../../procedure/step.ts";
import type { RunbookInput } from "../input.ts";
import {
  allPrinted,
  CANNOT_UNDO,
  copyDatabaseTo,
  copyMembers,
  copyTo,
  FROM_HEALTHY,
  hostsOf,
  needsDigest,
  NODES_ARE_READY,
  onEach,
  printed,
  type PrintedStep,
  READ_STATUS,
  type VendorRunbook,
} from "./vendor.ts";

const SNAPSHOTS = RKE1.snapshots;
const COPY = `${HOST_DIRECTORY}/backup`;

const etcdctl = (command: string): string => `${RKE1.etcdctl} ${command}`;

function freeSpace(hosts: readonly string[]): PrintedStep[] {
  const healthy = [ROLES.healthy];
  return [
    printed(copyOne(RKE1.source, FROM_HEALTHY.options), FROM_HEALTHY.additions),
    ...allPrinted(RKE1.freeSpace, {
      compact: { hosts: healthy, backOut: CANNOT_UNDO },
      defragment: {
        hosts: healthy,
        verify: {
          expect: "`DB SIZE` is well below the quota.",
          actions: onEach(hosts, etcdctl("endpoint status -w table")),
        },
      },
      disarm: {
        hosts: healthy,
        verify: { expect: "No alarm is listed.", actions: onEach(healthy, etcdctl("alarm list")) },
      },
    }),
  ];
}

export function rke1(input: RunbookInput): VendorRunbook {
  const { file } = input.backup;
  const hosts = hostsOf(input);
  // RKE looks for /backup/NAME inside NAME.zip, so a renamed archive gets its name back.
  const own = file.containers.join() === "zip" ? /^\/?backup\/([^/]+)$/.exec(file.entry)?.[1] : undefined;
  const name = own ?? "recovery";
  const path = quote(posix.join(SNAPSHOTS, own === undefined ? name : `${name}.zip`));
  const steps: PrintedStep[] = [
    copyMembers(RKE1.source, hosts, true),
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
      actions: [on(WORKSTATION, RKE1.restore(quote(name)))],
      verify: NODES_ARE_READY,
      backOut: CANNOT_UNDO,
    },
  ];
  return {
    needs: [
      `On the workstation: \`rke\`, and the cluster's \`cluster.yml\` and \`cluster.rkestate\`. If Rancher created the cluster, [restore it in Rancher](${RKE1.restoreInRancher}) instead.`,
      ...needsDigest(input),
    ],
    triage: { actions: onEach(hosts, etcdctl("endpoint status -w table")), reading: READ_STATUS },
    procedures: {
      "total-loss": { page: RKE1.recovery, steps },
      "lost-quorum": `Otherwise follow [Total loss](#total-loss), or "Recovering etcd without a Snapshot" in [Rancher's documentation](${RKE1.restoreInRancher}).`,
      "replace-member": `Remove the node from \`cluster.yml\` and run \`rke up\`, then add a clean node and run it again, as in [RKE's documentation](${RKE1.members}).`,
      nospace: {
        page: RKE1.troubleshooting,
        steps: freeSpace(hosts),
      },
    },
  };
}
