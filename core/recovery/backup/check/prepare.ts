/** Gathers the input of the rules from a backup and the options of `check`. */
import { basename, relative } from "node:path";
import type { Platform } from "../../../contract/diagnosis/platforms.ts";
import { VENDORS } from "../../../contract/diagnosis/distributions.ts";
import type { Backup } from "../backup.ts";
import type { PkiCopy, UnreadableCopy } from "../pki/copy.ts";
import { readNodes } from "./nodes.ts";
import { detectPlatform } from "./platform.ts";
import type { Task } from "../../etcd-files/index.ts";
import { type ConfigFiles, readConfigFiles } from "../../configuration/index.ts";
import { mirrorPodSettings } from "./mirror-pods.ts";
import type { CheckContext } from "./context.ts";
import { type FileTime, fileTimesOf } from "./file-time.ts";
import { takeInventory } from "./inventory.ts";

export interface CheckOptions extends Task {
  /** files and directories: manifests, units, environment files, configuration files and certificates */
  readonly configPaths?: readonly string[] | undefined;
  /** `configPaths`, if they have been read already: a pipe cannot be read for each of several backups */
  readonly config?: ConfigFiles | undefined;
  /** the saved files of a kubeadm control plane */
  readonly pki?: PkiCopy | UnreadableCopy | undefined;
  /** in place of the modification time */
  readonly fileTime?: FileTime | undefined;
  /** in place of the detected one */
  readonly platform?: Platform | undefined;
  /** an older backup is an error */
  readonly maxAgeMs?: number | undefined;
  /** The check watches a job, so an old backup is an error, also without `maxAgeMs`. */
  readonly isWatching?: boolean | undefined;
  /** in ms; by default the current time */
  readonly now?: number | undefined;
}

/** @throws BackupError if one of `configPaths` cannot be read */
export async function prepareContext(backup: Backup, task: CheckOptions): Promise<CheckContext> {
  const { maxAgeMs, now = Date.now() } = task;
  const config = await configOf(task);
  const { objects } = backup;
  const fileTime = task.fileTime ?? ownFileTime(backup, now);
  const inventory = await takeInventory(backup, task);
  const given = config?.settings ?? [];
  const mirrored = await mirrorPodSettings({ objects, task });
  const settings = [...given, ...mirrored.filter(({ program }) => !given.some((one) => one.program === program))];
  const nodes = await readNodes(backup, task);
  const platform = task.platform ? { id: task.platform, from: "" } : detectPlatform(backup, nodes, settings);
  const vendor = VENDORS.find((one) => one === platform?.id);
  const kubernetesMinor = newestMinor([
    ...settings.filter(({ program }) => program !== "etcd").map(({ version }) => version),
    ...nodes.map(({ kubeletVersion }) => kubeletVersion),
  ]);
  return {
    backup,
    objects,
    inventory,
    platform,
    vendor,
    kubernetesMinor,
    config,
    settings,
    now,
    fileTime,
    maxAgeMs,
    isWatching: task.isWatching === true || maxAgeMs !== undefined,
    task,
  };
}

/** The directories above the input say nothing about the backup, and a member may run in a dated data directory. */
function ownFileTime({ input, summary: { file } }: Backup, now: number): FileTime | undefined {
  if (file.modifiedAt === "") return undefined;
  const name =
    file.kind === "data-directory" ? "" : relative(file.name, input.path ?? file.name) || basename(file.name);
  return fileTimesOf([{ name, modifiedMs: Date.parse(file.modifiedAt) }], now)[0];
}

/** @throws BackupError if one of `configPaths` cannot be read */
export async function configOf(options: CheckOptions): Promise<ConfigFiles | undefined> {
  const { config, configPaths = [] } = options;
  return config ?? (configPaths.length === 0 ? undefined : readConfigFiles(configPaths, options));
}

function newestMinor(versions: readonly string[]): number | undefined {
  const minors = versions.flatMap((version) => /^v?1\.(\d+)\./.exec(version)?.[1] ?? []).map(Number);
  return minors.sort((a, b) => b - a)[0];
}
