/** Restores every member from the backup. The restore comes first, so a wrong file or tool is found while nothing has stopped. */
import { code } from "../../../base/text/markdown.ts";
import { restoreTool, REVISION_BUMP } from "../../findings/index.ts";
import { restoreCommand } from "../../procedures/index.ts";
import { databasePath, unpack } from "./backup-file.ts";
import { startControlPlane, stopControlPlane } from "./control-plane.ts";
import { clusterToken, minorVersion } from "./etcd-tools.ts";
import { placesOf } from "./places.ts";
import { BEFORE } from "./preflight/facts.ts";
import { clearAlarms, finish, JOIN, orReadLog, preflightStep } from "./shared-steps.ts";
import { HOST_DIRECTORY, on, quote, remotePath } from "./shell.ts";
import { CHECKS_ITSELF, NOTHING_TO_UNDO, type ProcedureInput, type Step, WORKSTATION } from "./step.ts";

const COPY_BACKUP = "Copy the backup to every member";
const SNAPSHOT = `${HOST_DIRECTORY}/snapshot.db`;
const CHECKSUM = `${HOST_DIRECTORY}/snapshot.sha256`;
/** In the data directory, so that it can be moved into place. etcdutl refuses a directory that has anything in it. */
const RESTORED = '"$DATA_DIR/restored"';
const EXPECTED = '"$WORK/expected-revision"';
const IS_RESTORED = `{ [ -e ${EXPECTED} -a -d ${RESTORED} ] || refuse "No restored copy waits here: it was not made, or is in place already."; }`;

function copyBackup({ profile, backup }: ProcedureInput): Step {
  const hosts = [...new Set(profile.members.map(({ host }) => host))];
  return {
    id: "copy-backup",
    title: COPY_BACKUP,
    why: `If root cannot log in with SSH, get it to ${code(SNAPSHOT)} in another way, and write its SHA-256 checksum to ${code(CHECKSUM)}.`,
    actions: [
      on(
        WORKSTATION,
        `backup=${databasePath(backup.file)}`,
        `sum=$(sha256sum < "$backup")`,
        `prepare="mkdir -p -m 700 ${HOST_DIRECTORY} && echo $sum > ${CHECKSUM}"`,
        ...hosts.map(
          (host) => `ssh -n ${quote(`root@${host}`)} "$prepare" && scp "$backup" ${remotePath(host, SNAPSHOT)}`,
        ),
      ),
    ],
    verify: CHECKS_ITSELF,
    backOut: NOTHING_TO_UNDO,
  };
}

function restore(input: ProcedureInput): Step {
  const { profile, backup } = input;
  const { voters } = placesOf(input);
  const discard = `rm -rf ${RESTORED} ${EXPECTED}`;
  return {
    id: "restore",
    title: "Restore the backup next to the old data",
    why:
      "Nothing is stopped or replaced yet. The revision bump makes clients discard their caches, instead of missing changes." +
      (backup.hasDigest ? "" : " This backup has no digest, so the restore cannot check it."),
    actions: voters(
      `is_new_recovery && backup_was_copied && ${discard} && snapshot=$WORK/snapshot.db`,
      'is_of_this_cluster "$snapshot" "The backup"',
      '{ revision=$(revision_of "$snapshot") || refuse "The backup is damaged."; }',
      `bump=\${BUMP:-${REVISION_BUMP}} && is_above_all_revisions $((revision + bump))`,
      restoreCommand({
        tool: restoreTool(minorVersion(profile)),
        snapshot: '"$snapshot"',
        dataDir: RESTORED,
        member: {
          name: '"$NAME"',
          peerUrls: '"$PEER_URLS"',
          initialCluster: '"$INITIAL_CLUSTER"',
          token: clusterToken(backup),
        },
        hasDigest: backup.hasDigest,
        bump: '"$bump"',
      }),
      `echo $((revision + bump)) > ${EXPECTED} && rm "$WORK/snapshot.sha256"`,
    ),
    verify: CHECKS_ITSELF,
    backOut: { text: "Remove the restored copy.", actions: voters(discard) },
  };
}

function swapData(input: ProcedureInput): Step {
  const { voters } = placesOf(input);
  const hasWalDirs = input.profile.members.some(({ walDir }) => walDir !== "");
  const moveWal = `if [ -n "$WAL_DIR" ] && [ "$WAL_DIR" != "$DATA_DIR/member/wal" ]; then\n  mkdir -p "\${WAL_DIR%/*}" && mv -T "$DATA_DIR/member/wal" "$WAL_DIR"\nfi`;
  return {
    id: "move-data-aside",
    title: "Replace the old data",
    why: `The old data gets the suffix ${code(BEFORE)} and the time. The names and addresses stay, so no setting changes.`,
    actions: voters(
      IS_RESTORED,
      "has_stopped && others_are_down && move_data_aside",
      `mv "$DATA_DIR/restored/member" "$DATA_DIR/" && rmdir ${RESTORED}`,
      hasWalDirs ? moveWal : "",
      'give_to_owner && sync -f "${DATA[@]}"',
    ),
    verify: CHECKS_ITSELF,
    backOut: {
      text: `Put the old data back, on all members or on none. The cluster is then as it was before. **This sets the restored copy aside**, so to go on after all, begin again at "${COPY_BACKUP}".`,
      actions: voters("put_data_back"),
    },
  };
}

function addLearners(input: ProcedureInput): Step[] {
  if (input.profile.learners.length === 0) return [];
  const { learners } = placesOf(input);
  return [
    {
      id: "add-learners",
      title: "Add the learners again",
      why: "The restored cluster has only the voting members.",
      actions: learners(...JOIN),
      verify: { expect: `It is listed as \`started\`. ${orReadLog(input)}`, actions: [] },
      backOut: { text: "Stop it, and put its old data back.", actions: learners("stop_etcd && put_data_back") },
    },
  ];
}

export function totalLoss(input: ProcedureInput): Step[] {
  const { members, voters, learners, anyVoter } = placesOf(input);
  return [
    preflightStep(input, "every host"),
    ...unpack(input.backup.file),
    copyBackup(input),
    restore(input),
    ...stopControlPlane(input),
    {
      id: "stop-members",
      title: "Stop every member",
      why: "Also stop a member that is crash-looping, or that runs without data. The block waits until no process has the database open.",
      actions: [...voters(IS_RESTORED, "stop_etcd"), ...learners("stop_etcd")],
      verify: CHECKS_ITSELF,
      backOut: { text: "Start them again.", actions: members("start_etcd") },
    },
    swapData(input),
    {
      id: "start-members",
      title: "Start every member",
      why: "Start them all before you verify: none is ready until a majority runs.",
      actions: voters(
        `{ [ -e ${EXPECTED} -a ! -e ${RESTORED} ] || refuse "The old data is not replaced here yet."; }`,
        "start_etcd",
      ),
      verify: {
        expect: `All members have the bumped revision, equal hashes and one member list. ${orReadLog(input)}`,
        actions: anyVoter("retry cluster_is_whole"),
      },
      backOut: { text: "Stop them again.", actions: voters("stop_etcd") },
    },
    clearAlarms(anyVoter),
    ...addLearners(input),
    ...startControlPlane(input),
    finish(input, members),
  ];
}
