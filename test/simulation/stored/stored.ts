/** Disks of clusters that earlier releases stored, by the release's commit. Files end in holes, as on a real disk. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";

export interface StoredCluster {
  /** the store's revision */
  readonly revision: number;
  /** by host, then by path in the data directory */
  readonly disks: Readonly<
    Record<string, Readonly<Record<string, { readonly size: number; /** base64 */ readonly bytes: string }>>>
  >;
}

export function storedBy(commit: string): StoredCluster {
  return JSON.parse(
    gunzipSync(readFileSync(join("test", "simulation", "stored", `${commit}.json.gz`))).toString(),
  ) as StoredCluster;
}
