/** Puts the backup into a lab that has not started yet, and restores its members from it. */
import { constants } from "node:fs";
import { chmod, copyFile, link, mkdir, rm, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import type { RehearsalSource } from "../recovery/cluster-profile/index.ts";
import { AlarmRequest_AlarmAction as Action } from "../base/proto/gen/etcdserverpb.ts";
import { quote } from "../base/text/shell-quote.ts";
import type { BackupSummary } from "../contract/backups/report.ts";
import type { ClusterProfile, MemberProfile } from "../contract/rehearsal/state.ts";
import type { LabInspector } from "../drills/run/lab-inspector.ts";
import type { Lab } from "../lab/index.ts";
import { LAB_BACKUP, LAB_ENCRYPTION_CONFIG, LAB_KUBEADM_CONFIG, LAB_PREFLIGHT } from "./scenarios/scenario.ts";
import { perform, type UnattendedOptions } from "./unattended.ts";
import { restoreCommand } from "../recovery/procedures/index.ts";
import { clusterToken, initialCluster } from "../recovery/runbook/index.ts";

const REQUEST_MS = 5000;
const RETRY_MS = 200;

/** The user's file is copied, not linked, so that nothing typed in the lab can change it. */
export async function placeBackup(lab: Lab, { databasePath, encryptionConfig }: RehearsalSource): Promise<void> {
  const { files } = lab.hosts[0]!;
  await copyFile(databasePath, files.real(LAB_BACKUP), constants.COPYFILE_FICLONE);
  await chmod(files.real(LAB_BACKUP), 0o600);
  if (encryptionConfig === undefined) return;
  await mkdir(dirname(files.real(LAB_ENCRYPTION_CONFIG)), { recursive: true, mode: 0o700 });
  await writeFile(files.real(LAB_ENCRYPTION_CONFIG), encryptionConfig, { mode: 0o600 });
}

export function placeKubeadmConfig(lab: Lab, text: string): Promise<void> {
  return writeFile(lab.hosts[0]!.files.real(LAB_KUBEADM_CONFIG), text);
}

export async function placePreflight(lab: Lab, script: string): Promise<void> {
  for (const { files } of lab.hosts) await writeFile(files.real(LAB_PREFLIGHT), script);
}

/** The revision is not bumped: this is the cluster as it was when the backup was taken. @returns why it failed, or "" */
export async function restoreMembers(
  profile: ClusterProfile,
  backup: Pick<BackupSummary, "digest" | "revision">,
  options: UnattendedOptions,
): Promise<string> {
  const [first, ...others] = options.lab.hosts.map(({ files }) => files.real(LAB_BACKUP));
  for (const path of others) await link(first!, path).catch(() => copyFile(first!, path));
  const problems = await Promise.all(
    profile.members.map((member) =>
      perform([{ host: member.host, commands: restoreCommands(profile, member, backup) }], [], options),
    ),
  );
  for (const path of others) await rm(path);
  return problems.find(Boolean) ?? "";
}

function restoreCommands(
  { members, service }: ClusterProfile,
  member: MemberProfile,
  { digest, revision }: Pick<BackupSummary, "digest" | "revision">,
): string {
  const directories = [member.dataDir, member.walDir].filter(Boolean).map(quote).join(" ");
  return [
    `rm -rf ${directories}`,
    restoreCommand({
      tool: "etcdutl",
      snapshot: LAB_BACKUP,
      dataDir: quote(member.dataDir),
      walDir: member.walDir === "" ? undefined : quote(member.walDir),
      member: {
        name: quote(member.name),
        peerUrls: quote(member.peerUrls.join(",")),
        initialCluster: quote(initialCluster(members)),
        token: clusterToken({ revision }),
      },
      hasDigest: digest === "valid",
    }),
    ...(service.form !== "manifest" && service.user !== "" ? [`chown -R ${quote(service.user)}: ${directories}`] : []),
  ].join(" &&\n");
}

/** An alarm from the backup would keep the cluster from serving before the incident. Retries until there is a leader. */
export async function disarmAlarms(
  inspector: LabInspector,
  { clock, timeoutMs, signal }: UnattendedOptions,
): Promise<void> {
  const client = inspector.client(inspector.hosts[0]!);
  for (const deadline = clock.monotonic() + timeoutMs; !signal.aborted;) {
    try {
      const { alarms } = await client.alarm({ action: Action.GET }, { timeoutMs: REQUEST_MS });
      for (const alarm of alarms)
        await client.alarm({ ...alarm, action: Action.DEACTIVATE }, { timeoutMs: REQUEST_MS });
      return;
    } catch (error) {
      if (clock.monotonic() > deadline) throw error;
      await new Promise<void>((resolve) => clock.after(RETRY_MS, resolve));
    }
  }
}
