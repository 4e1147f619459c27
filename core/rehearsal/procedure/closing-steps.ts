/** Steps that follow the start of the members, in both recoveries of etcd. */
import type { MemberProfile } from "../../contract/rehearsal.ts";
import { connect, onEndpoints } from "./etcd-tools.ts";
import { code } from "./markdown.ts";
import { BEFORE } from "./member-data.ts";
import { HOST_DIRECTORY, on } from "./shell.ts";
import { NOTHING_TO_UNDO, type ProcedureInput, type Step } from "./step.ts";

const HEALTH = ["etcdctl endpoint health", "etcdctl endpoint status -w table"];

export function areHealthy(members: readonly MemberProfile[], log: string): Step["verify"] {
  return {
    expect: `Every endpoint is healthy, and one is the leader. If not, read etcd's log: ${log}`,
    actions: onEndpoints(members, ...HEALTH),
  };
}

/** The same, before `clearAlarms`: a member with an alarm is reported as unhealthy. */
export function haveStarted(
  { backup }: ProcedureInput,
  members: readonly MemberProfile[],
  log: string,
): Step["verify"] {
  if (backup.alarms.length === 0) return areHealthy(members, log);
  return {
    expect: `Every endpoint answers, and one is the leader. The next step clears the alarms. If not, read etcd's log: ${log}`,
    // Listing the alarms needs a quorum.
    actions: onEndpoints(members, "etcdctl alarm list", "etcdctl endpoint status -w table"),
  };
}

export function clearAlarms({ backup }: ProcedureInput, members: readonly MemberProfile[], log: string): Step[] {
  if (backup.alarms.length === 0) return [];
  const first = members[0]!;
  const isFull = backup.alarms.includes("NOSPACE");
  const compact = [
    `revision=$(etcdctl endpoint status -w fields | awk '/^"Revision"/ { print $3 }')`,
    `{ etcdctl compact --physical --command-timeout=10m "$revision" || true; }`,
  ];
  const why = [
    `The backup has alarms (${[...new Set(backup.alarms)].map(code).join(", ")}), and etcd refuses writes until they are disarmed.`,
    isFull &&
      "Free space first; `required revision has been compacted` is harmless. If the alarm returns, raise `--quota-backend-bytes` on every member.",
    backup.alarms.includes("CORRUPT") &&
      "`CORRUPT` means that members disagreed, and this data may be the wrong copy: prefer a backup from before the alarm.",
  ];
  return [
    {
      id: "clear-alarms",
      title: "Clear the alarms",
      why: why.filter(Boolean).join(" "),
      actions: [
        ...(isFull
          ? [
              on(first.host, connect(first), ...compact),
              ...onEndpoints(members, "etcdctl defrag --command-timeout=10m"),
            ]
          : []),
        on(first.host, connect(first), "etcdctl alarm disarm"),
      ],
      verify: areHealthy(members, log),
      backOut: NOTHING_TO_UNDO,
    },
  ];
}

export function newBackup({ profile }: ProcedureInput): Step {
  const first = profile.members[0]!;
  const file = `${HOST_DIRECTORY}/after-recovery.db`;
  return {
    id: "new-backup",
    title: "Take a new backup",
    why:
      "Copy it to your backup storage, and check that scheduled backups run again. Once you trust the cluster, delete " +
      `${code(HOST_DIRECTORY)} and the ${code(`*${BEFORE}*`)} directories on every host: they hold all your data.`,
    actions: [on(first.host, connect(first), `mkdir -p -m 700 ${HOST_DIRECTORY}`, `etcdctl snapshot save ${file}`)],
    verify: { expect: "The file has today's date.", actions: [on(first.host, `ls -l ${file}`)] },
    backOut: NOTHING_TO_UNDO,
  };
}
