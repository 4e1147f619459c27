/** Restores every member from the backup. */
import { posix } from "node:path";
import type { MemberProfile } from "../../contract/rehearsal.ts";
import { databasePath, unpack } from "./backup-file.ts";
import { clearAlarms, haveStarted, newBackup } from "./closing-steps.ts";
import { startControlPlane, stopControlPlane } from "./control-plane.ts";
import { serviceCommands } from "./etcd-service.ts";
import { initialCluster, restoreTool } from "./etcd-tools.ts";
import { code } from "./markdown.ts";
import {
  ABANDONED,
  BEFORE,
  dataPaths,
  hasNoData,
  hasSeparateWal,
  memberDirectory,
  moveDataAside,
  moveDataBack,
} from "./member-data.ts";
import { chain, continued, HOST_DIRECTORY, on, quote, remotePath } from "./shell.ts";
import { type Action, NOTHING_TO_UNDO, type ProcedureInput, type Step, WORKSTATION } from "./step.ts";

const SNAPSHOT = `${HOST_DIRECTORY}/snapshot.db`;
/** A week of 1,500 writes a second, as in etcd's guide to disaster recovery. */
const REVISION_BUMP = 1_000_000_000;

function copyBackup({ profile, backup }: ProcedureInput): Step {
  const tool = restoreTool(profile);
  const hosts = [...new Set(profile.members.map(({ host }) => host))];
  return {
    id: "copy-backup",
    title: "Copy the backup to every member",
    why: "All members must restore the same file. If root cannot log in with SSH, get it to the same path in another way.",
    actions: [
      ...hosts.map((host) => on(host, `mkdir -p -m 700 ${HOST_DIRECTORY}`)),
      on(WORKSTATION, ...hosts.map((host) => `scp ${databasePath(backup.file)} ${remotePath(host, SNAPSHOT)}`)),
    ],
    verify: {
      expect: `Every host prints the same checksum, and has ${code(tool)}.`,
      actions: hosts.map((host) => on(host, `sha256sum ${SNAPSHOT}`, `${tool} version`)),
    },
    backOut: NOTHING_TO_UNDO,
  };
}

/** Restores into a new directory first, because etcdutl refuses a data directory that has anything in it. */
function restore({ profile, backup }: ProcedureInput, member: MemberProfile): string {
  const { service, members } = profile;
  const dataDir = quote(member.dataDir);
  const walDir = hasSeparateWal(member)
    ? quote(member.walDir)
    : member.walDir && `"$new"/data/${quote(posix.relative(member.dataDir, member.walDir))}`;
  const owned = [member.dataDir, ...dataPaths(member).slice(1)].map(quote).join(" ");
  return chain(
    hasNoData(member),
    `mkdir -p -m 700 ${dataDir}`,
    // etcdutl would create it for root only.
    hasSeparateWal(member) ? `mkdir -p ${quote(posix.dirname(member.walDir))}` : "",
    `new=$(mktemp -d ${quote(posix.join(member.dataDir, "restore.XXXXXX"))})`,
    continued(
      `${restoreTool(profile)} snapshot restore ${SNAPSHOT}`,
      `--name=${quote(member.name)}`,
      `--initial-advertise-peer-urls=${quote(member.peerUrls.join(","))}`,
      `--initial-cluster=${quote(initialCluster(members))}`,
      `--initial-cluster-token=restored-${backup.revision}`,
      `--bump-revision=${REVISION_BUMP} --mark-compacted`,
      backup.hasDigest ? "" : "--skip-hash-check",
      walDir && `--wal-dir=${walDir}`,
      `--data-dir="$new"/data`,
    ),
    `mv "$new"/data/member ${dataDir}/`,
    `rmdir "$new"/data "$new"`,
    service.form === "manifest" || service.user === "" ? "" : `chown -R -- ${quote(`${service.user}:`)} ${owned}`,
  );
}

/** A member whose data directory is not the assumed one starts healthy on its old data, without the bump. */
function runOnRestoredData({ expect, actions }: Step["verify"]): Step["verify"] {
  const unbumped = `! etcdctl endpoint status -w fields | grep -E '^"Revision" : [0-9]{1,${String(REVISION_BUMP).length - 1}}$'`;
  return {
    expect: `No revision is printed: one below ${REVISION_BUMP} means that a member uses another data directory than the restored one. ${expect}`,
    actions: actions.map(({ host, commands }) => on(host, commands, unbumped)),
  };
}

export function totalLoss(input: ProcedureInput): Step[] {
  const { profile, backup } = input;
  const { members } = profile;
  const etcd = serviceCommands(profile.service);
  const onAll = (commands: (member: MemberProfile) => string): Action[] =>
    members.map((member) => on(member.host, commands(member)));
  return [
    ...unpack(backup.file),
    copyBackup(input),
    ...stopControlPlane(profile),
    {
      id: "stop-members",
      title: "Stop every member",
      why: "Also stop a member that is crash-looping, or that runs without data.",
      actions: onAll(() => etcd.stop),
      verify: { expect: etcd.whenStopped, actions: onAll(() => etcd.isStopped) },
      backOut: { text: "Start them again.", actions: onAll(() => etcd.start) },
    },
    {
      id: "move-data-aside",
      title: "Move the old data aside",
      why: `It gets the suffix ${code(BEFORE)}; an earlier copy is kept too, with a number. The data directory itself stays, because it may be a mount point.`,
      actions: onAll((member) => chain(etcd.isStopped, moveDataAside(member, BEFORE))),
      verify: { expect: "No member has data.", actions: onAll(hasNoData) },
      backOut: {
        text: "Move it back, on all members or on none.",
        actions: onAll((member) => chain(etcd.isStopped, moveDataBack(member))),
      },
    },
    {
      id: "restore",
      title: "Restore every member",
      why: [
        "The restore creates a new cluster with the same names and addresses, so no configuration changes.",
        "The revision bump makes clients discard their caches, instead of missing changes.",
        backup.hasDigest ? "" : "This backup has no digest, so the restore cannot check it.",
        "The commands do nothing on a member that has data.",
      ]
        .filter(Boolean)
        .join(" "),
      actions: onAll((member) => restore(input, member)),
      verify: {
        expect: "Every member has a database and a WAL.",
        actions: onAll((member) => {
          const directory = memberDirectory(member);
          return `ls -l ${quote(`${directory}/snap/db`)} ${quote(member.walDir || `${directory}/wal`)}/*.wal`;
        }),
      },
      backOut: {
        text: "Move the restored data aside. You can then restore again, for example from another backup.",
        actions: onAll((member) => chain(etcd.isStopped, moveDataAside(member, ABANDONED))),
      },
    },
    {
      id: "start-members",
      title: "Start every member",
      why:
        members.length > 1
          ? "Do not wait for one before you start the next: none is ready until a majority runs."
          : "It starts on the restored data.",
      actions: onAll(() => etcd.start),
      verify: runOnRestoredData(haveStarted(input, members, etcd.log)),
      backOut: { text: "Stop them again, and wait until they have stopped.", actions: onAll(() => etcd.stop) },
    },
    ...clearAlarms(input, members, etcd.log),
    ...startControlPlane(profile),
    newBackup(input),
  ];
}
