/** The profiles of clusters that a test describes. */
import { mkdirSync } from "node:fs";
import { dirname, join } from "node:path";
import type { ClusterProfile } from "../../../contract/rehearsal/state.ts";
import { detectProfile, type ProfileOptions } from "../../cluster-profile/detect-profile.ts";
import { type SnapshotOptions, TestBackups, type Write } from "./backups.ts";
import { membersBucket } from "./clusters.ts";

/** The buckets that make a snapshot one of etcd 3.5. */
export const ETCD_35 = { cluster: { clusterVersion: "3.5.0" }, meta: {} };

export class TestProfiles extends TestBackups {
  private trees = 0;

  readonly profileOf = async (
    writes: readonly Write[],
    members: Parameters<typeof membersBucket>[0],
    options: ProfileOptions = {},
    buckets: SnapshotOptions["buckets"] = {},
  ): Promise<ClusterProfile> => {
    const path = this.snapshot(writes, { buckets: { members: membersBucket(members), ...buckets } });
    return detectProfile(await this.open(path), options);
  };

  /** Writes files, by relative path, into a new directory. @returns their paths, for --config */
  tree(texts: Readonly<Record<string, string>>): string[] {
    const root = `tree-${++this.trees}`;
    return Object.entries(texts).map(([path, text]) => {
      mkdirSync(dirname(join(this.directory, root, path)), { recursive: true });
      return this.file(text, join(root, path));
    });
  }
}
