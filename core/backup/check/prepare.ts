/** Gathers the input of the rules from a backup and the options of `check`. */
import { BackupError } from "../backup-error.ts";
import type { Backup } from "../backup.ts";
import { Keyring } from "../objects/keyring.ts";
import { ObjectStore } from "../objects/object-store.ts";
import type { Task } from "../task.ts";
import { type Bootstrap, openBootstrap } from "./bootstrap.ts";
import { readConfigFiles } from "./config/files.ts";
import { mirrorPodSettings } from "./config/mirror-pods.ts";
import type { CheckContext } from "./context.ts";
import { takeInventory } from "./inventory.ts";

export interface CheckOptions extends Task {
  /** the content of the K3s or RKE2 token file */
  readonly token?: string | undefined;
  /** files and directories: manifests, units, environment files, configuration files and certificates */
  readonly configPaths?: readonly string[] | undefined;
  /** an older backup is an error */
  readonly maxAgeMs?: number | undefined;
  /** in ms; by default the current time */
  readonly now?: number | undefined;
}

/** @throws BackupError if one of `configPaths` cannot be read */
export async function prepareContext(backup: Backup, task: CheckOptions): Promise<CheckContext> {
  const { configPaths = [], maxAgeMs, now = Date.now() } = task;
  const config = configPaths.length === 0 ? undefined : await readConfigFiles(configPaths, task);
  const bootstrap = openBootstrap(backup.database, task.token);
  const objects = unlockedObjects(backup, bootstrap);
  const inventory = await takeInventory(backup, task);
  const given = config?.settings ?? [];
  const mirrored = await mirrorPodSettings({ objects, task });
  const settings = [...given, ...mirrored.filter(({ program }) => !given.some((one) => one.program === program))];
  return { backup, objects, inventory, bootstrap, config, settings, now, maxAgeMs, task };
}

function unlockedObjects({ database, objects }: Backup, { encryptionConfig }: Bootstrap): ObjectStore {
  if (encryptionConfig === undefined || objects.keyring.config !== undefined) return objects;
  try {
    return new ObjectStore(database, objects.layout, new Keyring(encryptionConfig));
  } catch (error) {
    // The keys are then reported as not checked.
    if (error instanceof BackupError) return objects;
    throw error;
  }
}
