/** The two levels by which keys are grouped in `size`, and by which the Your cluster view filters them. */
import type { BackupObjectName } from "../../../contract/backups/report.ts";
import type { Backup } from "../backup.ts";
import type { RecordIndex } from "../../etcd-files/index.ts";

const HELM_RELEASE = "sh.helm.release.";
const HELM_SECRETS = "secrets (Helm releases)";
/** A row with this share of the data does not say what fills the database. */
const DOMINANT_SHARE = 0.9;
/** More prefixes than this on one level are IDs, and their parent says more. */
const BRANCHES_MAX = 50;
const DEPTH_MAX = 16;

export class KeyGroups {
  /** the prefixes that are divided into the next level, longest first */
  private readonly divided: readonly string[];

  constructor({ database, summary }: Backup) {
    this.divided = summary.prefixes.length > 0 ? [] : dominantPrefixes(database.records);
  }

  /**
   * For an object, its resource and namespace. For any other key, its prefix at the level where prefixes differ, and the
   * segment after it: `/app/users/` and `1/` for `/app/users/1/name`, if nearly everything is under `/app/`.
   */
  of({ key, resource, namespace, name }: BackupObjectName): readonly [kind: string, part: string] {
    if (resource !== "")
      return [resource === "secrets" && name.startsWith(HELM_RELEASE) ? HELM_SECRETS : resource, namespace];
    const prefix = nextPrefix(key, this.divided.find((one) => key.startsWith(one)) ?? "");
    return [prefix || "(no prefix)", nextPrefix(key, prefix).slice(prefix.length)];
  }
}

/** @returns the key's prefix with one more segment than `parent`, or `parent` if it has no more */
function nextPrefix(key: string, parent: string): string {
  const slash = key.indexOf("/", Math.max(1, parent.length));
  return slash < 0 ? parent : key.slice(0, slash + 1);
}

function dominantPrefixes(records: RecordIndex): string[] {
  const sizes = Float64Array.from(records.keys, (key) => {
    let bytes = 0;
    for (const { storedBytes } of records.history(key)) bytes += storedBytes;
    return bytes;
  });
  const total = sizes.reduce((sum, bytes) => sum + bytes, 0);
  const branchesOf = (parent: string): Map<string, number> => {
    const branches = new Map<string, number>();
    records.keys.forEach((key, index) => {
      const prefix = key.startsWith(parent) ? nextPrefix(key, parent) : parent;
      if (prefix !== parent) branches.set(prefix, (branches.get(prefix) ?? 0) + sizes[index]!);
    });
    return branches;
  };
  const prefixes: string[] = [];
  for (let branches = branchesOf(""); prefixes.length < DEPTH_MAX;) {
    const dominant = [...branches].find(([, bytes]) => bytes >= DOMINANT_SHARE * total);
    if (dominant === undefined) break;
    const [prefix, bytes] = dominant;
    branches = branchesOf(prefix);
    if (branches.size > BRANCHES_MAX && bytes < total) break;
    prefixes.unshift(prefix);
  }
  return prefixes;
}
