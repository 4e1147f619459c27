/** The README.md of an export: the parts that do not depend on the target. */
import { plural } from "../../base/text/numbers.ts";
import { BUMP_FLAGS } from "../../recovery/findings/index.ts";
import type { ExportPlan } from "./plan.ts";

/** Markdown for each section. */
export interface ReadmeParts {
  readonly start: string;
  readonly access: string;
  readonly backup: string;
  readonly replace: string;
  readonly restore: string;
}

/** Kubernetes' watch caches need a revision that never goes back. */
export const VERIFY_BACKUP = `verify ${BUMP_FLAGS} < backup.db`;
/** With a new token, a member that has kept its data from an earlier restore of the same backup cannot join. */
export const RESTORE_BACKUP = `restore ${BUMP_FLAGS} --initial-cluster-token="$token" < backup.db`;

export const commands = (...lines: readonly string[]): string => `\`\`\`sh\n${lines.join("\n")}\n\`\`\``;

/** One command, so that it stops at the first line that fails, also when it is pasted. */
export const restoreCommands = (...lines: readonly string[]): string =>
  commands(["token=$(date +%s)", ...lines].join(" &&\n"));

const escaped = (text: string): string => text.replace(/[!-/:-@[-`{-~]/g, "\\$&");

export function readme(plan: ExportPlan, parts: ReadmeParts): string {
  const { members, release, snapshot, notes } = plan;
  const replace =
    members.length < 3
      ? `A cluster of ${plural(members.length, "member")} has no quorum without one of them. Restore a backup instead.`
      : `A member that has lost its volume does not start, because the snapshot is outdated by then. While all other members
run, add it again. It then gets its data from the leader. If several members are lost, restore a backup.

${parts.replace}`;
  const sections = [
    `# etcd cluster of the lab ${escaped(plan.labName)}`,
    `etcd ${release} with ${members.join(", ")}. \`snapshot.db\` has ${plural(snapshot.keys, "key")} at revision ${snapshot.revision}. It holds all
of the lab's data, so keep this directory private and out of version control.`,
    ...(notes.length > 0 ? [notes.map((note) => `- ${note.replace(/[<[`]/g, "\\$&")}`).join("\n")] : []),
    `## Start\n\n${parts.start}`,
    `## Access\n\n${parts.access}\n\n${security(plan)}`,
    `## Back up\n\n${parts.backup}`,
    `## Replace a member\n\n${replace}`,
    `## Restore a backup

Copy the backup that you want to \`backup.db\` in this directory.
The block **deletes the data of all members** and starts a new cluster from that file, but first restores the backup on
trial and starts etcd on it. Run it as a whole. It stops at the first line that fails; remove the cause, and run
all of it again. The revision bump makes clients that watch, such as a Kubernetes API server, reload their caches.

${parts.restore}`,
  ];
  return `${sections.join("\n\n")}\n`;
}

function security({ tls, auth }: ExportPlan): string {
  if (!tls) return "As in the lab, there is no TLS and no auth: whoever can connect can read and change everything.";
  const certificates = `Clients and peers need a certificate from the new CA in \`tls/\`. Use \`--cacert tls/ca.crt --cert tls/root.crt --key
tls/root.key\`. The certificates expire after one year; \`tls/ca.key\` signs new ones.`;
  return auth
    ? `${certificates}

The lab's users, roles and passwords are in the snapshot. A lab's default passwords are public: change them with
\`etcdctl user passwd NAME\`. \`root.crt\` authenticates as root. Give other users \`client.crt\` and \`client.key\`, which
work only together with \`--user NAME\`.`
    : `${certificates} Auth is disabled, so every certificate has full access.`;
}
