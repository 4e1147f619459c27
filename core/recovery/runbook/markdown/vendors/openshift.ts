import { posix } from "node:path";
import { plain } from "../../../../base/text/markdown.ts";
import {
  DEFRAGMENTING,
  FIRST_WITH_SCRIPTS,
  inContainer,
  onLocalMember,
  OPENSHIFT_DATA_DIR,
  OPENSHIFT_FREE_SPACE,
  OPENSHIFT_SOURCE,
  recoveryPage,
  refuseUnless,
  ROLES,
  scriptPath,
} from "../../../procedures/index.ts";
import { chain, continued, localPath, on, quote } from "../../procedure/shell.ts";
import { type Action, NOTHING_TO_UNDO, type Step, WORKSTATION } from "../../procedure/step.ts";
import type { RunbookInput } from "../input.ts";
import { isClosed, isNotOlder, isSet } from "./guards.ts";
import {
  allPrinted,
  CANNOT_UNDO,
  copyMembers,
  hostsOf,
  onChosenNode,
  onEach,
  type PrintedStep,
  READ_STATUS,
  type VendorRunbook,
} from "./vendor.ts";

const DIRECTORY = "/home/core/etcd-recovery";

const script = (name: string): string => `sudo -E ${scriptPath(name)}`;
const hasScript = (name: string): string =>
  refuseUnless(`[ -x ${scriptPath(name)} ]`, `This host has no ${name}.sh. Follow the documentation of its release.`);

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
  expect:
    "The cluster becomes stable, which can take 15 minutes. If the etcd pods do not roll out, force it: " +
    '`oc patch etcd cluster --type=merge -p "{\\"spec\\":{\\"forceRedeploymentReason\\":\\"recovery-$(date +%s)\\"}}"`.',
  actions: [on(WORKSTATION, "oc adm wait-for-stable-cluster")],
};

/** The two files of one backup have the same timestamp in their names. */
function backupFiles({ backup: { file } }: RunbookInput): string[] {
  const snapshot = posix.join(file.name, file.entry);
  const stamp = /^snapshot_(.+)\.db$/.exec(posix.basename(snapshot))?.[1];
  if (stamp === undefined || file.containers.length > 0) return ["snapshot_*.db", "static_kuberesources_*.tar.gz"];
  return [snapshot, posix.join(posix.dirname(snapshot), `static_kuberesources_${stamp}.tar.gz`)].map(localPath);
}

/** cluster-restore.sh takes the last file of each kind, whether or not they belong together. */
const HAS_ONE_BACKUP = chain(
  `stamp=$(ls ${DIRECTORY} | sed -n 's/^snapshot_\\(.*\\)\\.db$/\\1/p')`,
  refuseUnless(
    `[ "$(ls ${DIRECTORY} | xargs)" = "snapshot_$stamp.db static_kuberesources_$stamp.tar.gz" ]`,
    `${DIRECTORY} must have the two files of one backup, and no others.`,
  ),
);

function disable(title: string, why: string, hosts: readonly string[]): PrintedStep {
  return {
    title,
    why,
    actions: onEach(hosts, hasScript("disable-etcd"), script("disable-etcd")),
    verify: {
      expect: "No process has the database open.",
      actions: onEach(hosts, isClosed(`${OPENSHIFT_DATA_DIR}/member/snap/db`)),
    },
    backOut: {
      text: "Only before the next step: put back the manifest that the script moved.",
      actions: onEach(hosts, "mv -n /home/core/assets/manifests-stopped/etcd-pod.yaml /etc/kubernetes/manifests/"),
    },
  };
}

function totalLoss(input: RunbookInput): PrintedStep[] {
  return [
    // cluster-restore.sh moves the old files aside, but deletes those of an earlier attempt.
    copyMembers(OPENSHIFT_SOURCE, hostsOf(input), true),
    {
      title: "Copy the backup",
      why: "**Open an SSH session to every control-plane host now**: `oc debug` will stop working.",
      actions: [
        on(ROLES.restored, hasScript("disable-etcd"), `install -d -m 700 -o core ${DIRECTORY}`),
        on(WORKSTATION, isSet("NODE"), continued("scp", ...backupFiles(input), onChosenNode(`${DIRECTORY}/`, "core"))),
      ],
      verify: { expect: "The directory has both files of one backup.", actions: [on(ROLES.restored, HAS_ONE_BACKUP)] },
      backOut: NOTHING_TO_UNDO,
    },
    disable("Disable etcd", "A host that you cannot reach must be deleted and recreated afterward.", hostsOf(input)),
    {
      title: "Restore on one host",
      why: "The etcd Operator adds the other members.",
      actions: [on(ROLES.restored, HAS_ONE_BACKUP, `${script("cluster-restore")} ${DIRECTORY}`)],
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
      actions: [on(WORKSTATION, overrides(null))],
      verify: { expect: "Every Operator is available.", actions: [on(WORKSTATION, "oc get clusteroperators")] },
      backOut: NOTHING_TO_UNDO,
    },
  ];
}

function lostQuorum(input: RunbookInput): PrintedStep[] {
  const count = input.profile.members.length;
  const majority = Math.floor(count / 2) + 1;
  const isSurvivor = chain(
    hasScript("quorum-restore"),
    `status=$(${onLocalMember("endpoint status -w fields")})`,
    refuseUnless(`grep -q '"IsLearner" : false' <<< "$status"`, "This member is a learner."),
    `revision=$(awk '/"Revision"/ { print $3; exit }' <<< "$status")`,
    isNotOlder('"$revision"', input),
  );
  return [
    copyMembers(OPENSHIFT_SOURCE, hostsOf(input), false),
    {
      title: "Check the survivor",
      why: "If several members run, choose the one with the highest `RaftIndex`.",
      actions: [on(ROLES.survivor, isSurvivor, 'grep RaftIndex <<< "$status"')],
      verify: { expect: "The block prints `OK`. If no member passes, follow [Total loss](#total-loss).", actions: [] },
      backOut: NOTHING_TO_UNDO,
    },
    disable(
      "Disable etcd on the other hosts",
      `**etcd must be down on at least ${majority} of the ${count} hosts, or the cluster can split.** Power off those that you cannot reach.`,
      [ROLES.others],
    ),
    {
      title: "Restore the quorum",
      why: "Hosts that are online rejoin by themselves.",
      actions: [
        on(
          ROLES.survivor,
          isSurvivor,
          `running=$(${inContainer("etcdctl endpoint status")} 2> /dev/null | wc -l)`,
          refuseUnless(
            `[ "$running" -le ${count - majority} ]`,
            "The cluster could split. Members that still run:",
            '"$running"',
          ),
          script("quorum-restore"),
        ),
      ],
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
  ];
}

function freeSpace(hosts: readonly string[]): PrintedStep[] {
  const shown = (command: string): Action[] => [on(ROLES.healthy, inContainer(`etcdctl ${command}`))];
  return allPrinted(OPENSHIFT_FREE_SPACE, {
    defragment: {
      hosts,
      verify: { expect: "Every `DB SIZE` is well below the quota.", actions: shown("endpoint status -w table") },
    },
    disarm: { verify: { expect: "No alarm is listed.", actions: shown("alarm list") } },
  });
}

export function openshift(input: RunbookInput): VendorRunbook {
  const hosts = hostsOf(input);
  const release = input.profile.vendor?.release;
  const minor = Number(/^4\.(\d+)/.exec(release ?? "")?.[1] ?? Infinity);
  const page = recoveryPage(minor);
  const follow = (what: string): string =>
    `Follow "${what}" in [the OpenShift documentation](${page}), after selecting your release there.`;
  const runs = release === undefined ? "" : `This cluster runs OpenShift ${plain(release)}. `;
  let noSteps = "";
  if (minor < FIRST_WITH_SCRIPTS)
    noSteps = "This runbook has commands only for 4.18 and later, whose recovery scripts this release lacks.";
  else if (hosts.length < 3) noSteps = "This runbook has commands only for three or more control-plane hosts.";
  const pageOnly = noSteps && `${runs}${noSteps} ${follow("Disaster recovery")}`;
  return {
    needs: [
      `Both files of one backup, with their original names, taken on the cluster's current patch release. ${runs}`.trim(),
      "SSH access as `core` to every control-plane host, and `oc` with a certificate-based kubeconfig, such as the installer's.",
    ],
    triage: { actions: onEach(hosts, onLocalMember("endpoint status -w table")), reading: READ_STATUS },
    procedures: {
      "total-loss": pageOnly || {
        page,
        note: `${runs}On the workstation, set \`NODE\` to the name or address of the control-plane host to restore on.`,
        steps: totalLoss(input),
      },
      "lost-quorum": pageOnly || { page, note: runs, steps: lostQuorum(input) },
      "replace-member": `The steps depend on the release, the platform and whether the machine still runs. ${follow("Replacing an unhealthy etcd member")}`,
      nospace: { page: DEFRAGMENTING, steps: freeSpace(hosts) },
    },
  };
}
