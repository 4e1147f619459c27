/** The input of every rule of `check`. */
import type { BackupObjectName } from "../../../contract/backups/report.ts";
import type { DetectedPlatform } from "../../../contract/diagnosis/platforms.ts";
import type { Vendor } from "../../../contract/diagnosis/distributions.ts";
import { isUnavailable } from "../../findings/index.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import type { Backup } from "../backup.ts";
import type { ObjectEntry, ObjectStore } from "../objects/object-store.ts";
import { checkpoint, type Task } from "../../etcd-files/index.ts";
import type { ConfigFiles, Settings } from "../../configuration/index.ts";
import type { FileTime } from "./file-time.ts";
import type { Inventory } from "./inventory.ts";

export interface CheckContext {
  readonly backup: Backup;
  readonly objects: ObjectStore;
  readonly inventory: Inventory;
  readonly platform: DetectedPlatform | undefined;
  /** the distribution, if it restores etcd with its own tool */
  readonly vendor: Vendor | undefined;
  /** 32 for Kubernetes 1.32; undefined if neither an API server's image nor a node shows it */
  readonly kubernetesMinor: number | undefined;
  /** undefined without --config */
  readonly config: ConfigFiles | undefined;
  /** for each program from --config, or else from its mirror pods */
  readonly settings: readonly Settings[];
  readonly now: number;
  /** when the file was written; undefined for a pipe */
  readonly fileTime: FileTime | undefined;
  readonly maxAgeMs: number | undefined;
  /** whether the check watches a backup job */
  readonly isWatching: boolean;
  readonly task: Task;
}

/**
 * Decodes objects one at a time, and skips those that cannot be read: other rules report them.
 * @param marker only values that contain this text are decoded, which is much faster than decoding all
 */
export async function* readEach(
  { objects, task }: Pick<CheckContext, "objects" | "task">,
  entries: readonly ObjectEntry[],
  marker = "",
): AsyncGenerator<{ readonly entry: BackupObjectName; readonly object: KubeObject }> {
  for (const [done, entry] of entries.entries()) {
    await checkpoint(task, "decoding", done, entries.length);
    if (marker !== "") {
      const value = objects.plainValue(entry.record);
      if (isUnavailable(value) || !value.includes(marker)) continue;
    }
    const { object } = objects.read(entry.record);
    if (object !== undefined) yield { entry, object };
  }
}
